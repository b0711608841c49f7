# SPDX-License-Identifier: GPL-2.0-or-later
"""How a Python script reports its tests in TAP, the Test Anything Protocol. testing.md has the conventions."""
from __future__ import annotations

import sys
import unittest

reported: list[str] = []


def _report(line: str, details: str = "") -> None:
    reported.append(line)
    # One write, so that the lines of two threads do not mix.
    sys.stdout.write("".join([f"{line}\n", *(f"#   {text}\n" for text in details.splitlines())]))
    sys.stdout.flush()


def _one_line(text: str) -> str:
    return text.replace("\n", " ").replace("#", "\\#")


def result(passed: bool, name: str, details: str = "") -> None:
    _report(f"{'ok' if passed else 'not ok'} - {_one_line(name)}", details)


def skip(name: str, reason: str) -> None:
    _report(f"ok - {_one_line(name)} # SKIP {_one_line(reason)}")


def end() -> int:
    """Prints the plan. Returns the exit code: 1 if a test has failed or none has run."""
    failed = [line.removeprefix("not ok - ") for line in reported if line.startswith("not ok - ")]
    for name in failed:
        print(f"# failed: {name}")
    print(f"1..{len(reported)}")
    return 1 if failed or not reported else 0


def run_unittests() -> int:
    """Runs the test cases of the main module. Returns the exit code."""
    for suite in unittest.defaultTestLoader.loadTestsFromModule(sys.modules["__main__"]):
        assert isinstance(suite, unittest.TestSuite)
        for test in suite:
            assert isinstance(test, unittest.TestCase)
            name, outcome = test.id().removeprefix("__main__."), unittest.TestResult()
            unittest.TestSuite([test]).run(outcome)
            if outcome.skipped and outcome.wasSuccessful():
                skip(name, outcome.skipped[0][1])
            else:
                result(outcome.wasSuccessful(), name, "".join(trace for _, trace in outcome.failures + outcome.errors))
    return end()
