# SPDX-License-Identifier: GPL-2.0-or-later
# shellcheck shell=bash
#
# Completion of qarbctl, qarb-crm and qarb-witness for bash. Commands, options and their values are
# read from the output of --help, so that they match the installed version.

# _qarb_offers PATH WANT: read a help text and print the words that may follow PATH, one per line.
# PATH is the program and the commands that were typed. WANT is "commands", "options", or an option
# whose values are wanted. For an option, "/" means that the help does not list its values.
_qarb_offers()
{
	awk -v path="$1" -v want="$2" '
	function has(list, word) { return index("|" list "|", "|" word "|") != 0 }

	# text is "--name", "--name=VALUE", "--name VALUE" or "--name[=VALUE]".  returns: the name.
	function learn(text,  name, value)
	{
		sub(/\[=.*/, "", text)
		name = text
		sub(/[= ].*/, "", name)
		value = substr(text, length(name) + 2)
		if (!(name in values) || value ~ /[|]/)
			values[name] = value
		assign[name] = text ~ /=/ ? "=" : ""
		return name
	}

	# Parse a "Usage:" line. Only lines that begin with the path are relevant.
	function usage(line,  word, count, i)
	{
		count = split(line, word, " ")
		for (i = 1; i < depth; i++)
			if (!has(word[i], part[i]))
				return
		siblings = siblings "|" word[depth]
		if (!has(word[depth], part[depth]))
			return
		if (word[depth + 1] ~ /^[a-z][a-z|]*$/) {
			commands = commands "|" word[depth + 1]
			return
		}
		for (i = depth + 1; i <= count; i++) {
			gsub(/^\[|\](\.\.\.)?$/, "", word[i])
			if (word[i] == "COMMAND")
				table = 1
			if (word[i] == "OPTION" || word[i] == "COMMAND")
				every = 1
			else if (word[i] ~ /^--/)
				options = options "|" learn(word[i])
		}
	}

	BEGIN { depth = split(path, part, " ") }

	/^Usage: / || (in_usage && /^       [^ ]/) {
		in_usage = 1
		usage(substr($0, 8))
		next
	}
	{ in_usage = 0 }

	# If one help text covers several commands, a line that begins with a command introduces the options
	# of that command.
	/^[a-z]/ && has(siblings, $1) { section = $1 }

	table && /^  [a-z]+  / { commands = commands "|" $1 }

	/^ +(-[A-Za-z], )?--[a-z]/ {
		short = $1 ~ /^-[A-Za-z],$/ ? substr($1, 1, 2) : ""
		sub(/^ +(-[A-Za-z], )?/, "")
		about = $0
		sub(/^[^ ]+( [^ ]+)?  +/, "", about)
		sub(/  .*/, "")
		name = learn($0)
		if (values[name] == "FORM") {
			gsub(/\([^)]*\)/, "", about)
			gsub(/ *, *| +or +/, "|", about)
			gsub(/ /, "", about)
			values[name] = about
		}
		if (short == want)
			want = name
		if (every && (section == "" || section == part[depth]))
			options = options "|" name
	}

	END {
		if (want == "commands")
			list = commands
		else if (want == "options")
			list = options "|--help"
		else if (values[want] != "")
			list = values[want] ~ /[|]/ ? values[want] : "/"
		count = split(list, word, "|")
		for (i = 1; i <= count; i++)
			if (word[i] != "" && !(word[i] in seen)) {
				seen[word[i]] = 1
				print word[i] (want == "options" ? assign[word[i]] : "")
			}
	}'
}

_qarb_complete()
{
	local program=$1 path=${1##*/} current=${COMP_WORDS[COMP_CWORD]}
	local before=${COMP_WORDS[COMP_CWORD - 1]} offers='' help i
	COMPREPLY=()
	help=$("$program" --help 2>/dev/null) || return 0
	for ((i = 1; i < COMP_CWORD; i++)); do
		_qarb_offers "$path" commands <<<"$help" | grep -qxF -e "${COMP_WORDS[i]}" || break
		path+=" ${COMP_WORDS[i]}"
		# The help of a command may already cover its subcommands.
		[[ $help == *" $path "* ]] || help=$("$program" "${COMP_WORDS[i]}" --help 2>/dev/null) || return 0
	done

	# Bash makes three words of --option=value.
	if [[ $current == = ]]; then
		current=
	elif [[ $before == = ]]; then
		before=${COMP_WORDS[COMP_CWORD - 2]}
	fi
	if [[ $before == -* ]]; then
		offers=$(_qarb_offers "$path" "$before" <<<"$help")
	fi
	if [[ -z $offers && $current == -* ]]; then
		offers=$(_qarb_offers "$path" options <<<"$help")
	elif [[ -z $offers ]]; then
		offers=$(_qarb_offers "$path" commands <<<"$help")
	fi
	if [[ -z $offers || $offers == / ]]; then
		compopt -o default 2>/dev/null
		return 0
	fi
	mapfile -t COMPREPLY < <(compgen -W "$offers" -- "$current")
	if [[ ${COMPREPLY[0]-} == *= ]]; then
		compopt -o nospace 2>/dev/null
	fi
	return 0
}

complete -F _qarb_complete qarbctl qarb-crm qarb-witness
