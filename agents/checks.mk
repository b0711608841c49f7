# SPDX-License-Identifier: GPL-2.0-or-later
# Ready checks for the heuristics: a script, installed beside qarbd.
check-text = sed 's,@version@,$(VERSION),g' agents/qarb-check

$(BUILD)/release/qarb-check: agents/qarb-check Makefile
	$(call SHOW,CHECK,$@)mkdir -p $(@D) && $(check-text) >$@.$$$$ && chmod 755 $@.$$$$ && mv -f $@.$$$$ $@

.PHONY: install-checks uninstall-checks
lab-build lint-build: $(BUILD)/release/qarb-check
install: install-checks
install-checks: $(BUILD)/release/qarb-check
	$(INSTALL) -d $(DESTDIR)$(sbindir)
	$(INSTALL) -m 755 $< $(DESTDIR)$(sbindir)/
uninstall: uninstall-checks
uninstall-checks:
	rm -f $(DESTDIR)$(sbindir)/qarb-check
