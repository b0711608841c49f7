# SPDX-License-Identifier: GPL-2.0-or-later
"""The code that the pages show, in Markdown and in manual pages. `pages` and `typed` check it."""
import functools
import glob
import os
import re
import textwrap
from collections.abc import Iterator

INDEX = "doc/README.md"
# What a user reads, apart from the manual pages.
FOR_USERS = ["README.md", "NEWS.md", *sorted(p for p in glob.glob("doc/*/*.md") if not p.startswith("doc/internals/"))]
# These show the commands and files of other products, or the commands of benchmarks.
WITH_OTHER_CODE = {"ansible.md", "bucket.md", "databases.md", "drbd.md", "measurements.md", "proxmox.md", "tutorial.md"}
# In these pages each block of code is a sample, a list of commands, or a command with its answer.
FOR_ADMINISTRATORS = [*(page for page in FOR_USERS if os.path.basename(page) not in WITH_OTHER_CODE),
                      *sorted(glob.glob("doc/man/*"))]
PAGES = sorted({*FOR_ADMINISTRATORS, INDEX, *glob.glob("doc/*/*.md"), "tests/README.md",
                *glob.glob("tests/*/README.md"), *glob.glob("tests/sim/*/README.md")})


def read(path: str) -> str:
    with open(path, encoding="utf-8") as f:
        return f.read()


@functools.cache
def markdown(page: str) -> str:
    """A page without pictures and line continuations. In a manual page, .Bd and .Dl become blocks, and .Ql and .Cm get backticks."""
    text = read(page)
    if page.endswith(".md"):
        return re.sub(r"^```.*?^```|\\\n +", "", text, flags=re.M | re.S)
    text = re.sub(r"\\&|\\e\n +", "", text).replace(r"\(aq", "'").replace(r"\e", "\\")
    text = re.sub(r"^\.Bd .*?\n(.*?)^\.Ed$", lambda m: "\n" + textwrap.indent(m[1], "    "), text, flags=re.M | re.S)
    text = re.sub(r"(?:^\.Dl .*\n)+", lambda m: "\n" + re.sub(r"(?m)^\.Dl ", "    ", m[0]) + "\n", text, flags=re.M)
    return re.sub(r"^\.(?:Pq )?(?:Ql|Cm) (.*?)(?: [.,:;](?: .*)?)?$", r"`\1`", text, flags=re.M)


def blocks(page: str) -> Iterator[str]:
    """Each block of code, without its margin."""
    for block in re.findall(r"(?<=\n\n)(?: {4,}.*\n)+", markdown(page)):
        yield textwrap.dedent(block)


def split(line: str) -> Iterator[list[str]]:
    """The commands of a line as words, without comments, redirections and the shell's own words."""
    line = re.sub(r"\s#.*|\s>+ ?\S+", "", line.strip().removeprefix("# ").removeprefix("program: "))
    for call in re.findall(r"""(?:"[^"]*"|'[^']*'|[^&;|])+""", line):
        words = re.findall(r"""(?:"[^"]*"|'[^']*'|\S)+""", call)
        words = words[1:] if words[:1] == ["do"] else words
        if words and words[0] not in ("for", "done"):
            yield words


def calls(page: str) -> Iterator[list[str]]:
    """Each command between backticks, in a line of code, or after a prompt."""
    for line in re.findall(r"^(?:node\d|arbiter)# (.*)", read(page), re.M):
        yield from split(line)
    for match in re.finditer(r"`([^`\n]+)`|^ {4,}([^`\n]*)$", markdown(page), re.M):
        yield from split(match[1] or match[2])


def options(words: list[str]) -> list[str]:
    return [w.split("=")[0] for w in words[1:] if re.match(r"--?[A-Za-z]", w)]


def has_word(text: str, word: str) -> bool:
    return re.search(rf"(?<![\w-]){re.escape(word)}(?![\w-])", text) is not None
