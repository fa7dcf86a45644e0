"""Runs `mesosmock grade` for one mutant, and reads its report."""

import contextlib
import json
import os
import shlex
import signal
import subprocess
import threading
import time
import uuid
from dataclasses import dataclass, field
from enum import StrEnum
from pathlib import Path
from typing import Any

PROFILES = ("quick", "standard", "full")

# The check baseline begins every profile. Alone it needs one mock, and it finds many mutants.
STAGES = ("baseline", *PROFILES)

TRIES_MAX = 3
POLL_SECONDS = 0.5
FINDING_SECONDS = 2  # checks that end with the first finding still get into the report
STOP_SECONDS = 30
GRADE_SECONDS_MAX = 30 * 60
NO_SUBSCRIPTION_EXIT_CODE = 3

# Every process of one grade inherits this variable, also one that has left its process group.
MARK_VARIABLE = "MUTANT_GRADE"

Report = dict[str, Any]


class Outcome(StrEnum):
    FAILED = "failed"
    WEAK = "weak"
    NEVER_SUBSCRIBED = "never subscribed"
    NEVER_STEADY = "never steady"
    UNCLEAR = "unclear"
    PASSED = "passed"


@dataclass
class Framework:
    """A mutant that is ready to run."""

    command: list[str]
    statement: tuple[str, ...]  # the options that tell grade its design


@dataclass
class Result:
    """What one stage says of one mutant."""

    outcome: Outcome
    checks: list[str]  # those that found the mutant, or those that have no verdict
    causes: list[str] = field(default_factory=list)
    seconds: float = 0
    processor_seconds: float = 0

    @property
    def is_finding(self) -> bool:
        return self.outcome not in (Outcome.UNCLEAR, Outcome.PASSED)


class StoppedError(Exception):
    """The user has stopped the run."""


class GradeError(Exception):
    """The program did not write a report."""


@dataclass
class Grader:
    program: str
    is_whole: bool
    stop: threading.Event

    def checks_of(self, stage: str) -> list[str]:
        """The checks that a stage runs: baseline, and those that no smaller profile has."""
        if stage == "baseline":
            return ["baseline"]
        profiles = PROFILES[: PROFILES.index(stage) + 1] if self.is_whole else (stage,)
        return [
            check
            for check, profile in self.list_checks(stage)
            if check == "baseline" or profile in profiles
        ]

    def list_checks(self, profile: str) -> list[tuple[str, str]]:
        """Each check of a profile, with the smallest profile that has it."""
        command = [self.program, "grade", "--list", "--profile", profile]
        lines = subprocess.check_output(command, text=True).splitlines()
        rows = [line.split() for line in lines if line[:1].isalpha()]
        return [(row[0], row[1]) for row in rows]

    def grade(self, framework: Framework, folder: Path, stage: str, checks: list[str]) -> Result:
        """Runs the checks, and repeats those that get no verdict."""
        runs: list[Result] = []
        for attempt in range(1, TRIES_MAX + 1):
            name = f"{stage}-{attempt}"
            runs.append(self.grade_once(framework, folder, name, stage, checks))
            if runs[-1].is_finding and stage != "baseline" and not self.is_whole:
                # So many checks at once can starve a framework, which then looks slow or deaf.
                alone = runs[-1].checks[:1]
                runs.append(self.grade_once(framework, folder, f"{name}-alone", stage, alone))
                if not runs[-1].is_finding:
                    runs.append(Result(Outcome.UNCLEAR, [], ["its finding did not come again"]))
            if runs[-1].outcome != Outcome.UNCLEAR:
                break
            checks = runs[-1].checks or checks
        result = runs[-1]
        result.seconds = round(sum(run.seconds for run in runs), 1)
        result.processor_seconds = round(sum(run.processor_seconds for run in runs), 1)
        return result

    def grade_once(
        self, framework: Framework, folder: Path, name: str, stage: str, checks: list[str]
    ) -> Result:
        began = time.monotonic()
        processor_seconds = self.run(self.command_of(framework, name, stage, checks), folder, name)
        report = read_report(folder / f"{name}.json")
        if report is None:
            raise GradeError(f"grade wrote no report; see {folder / name}.txt")
        result = judge(report, stage)
        result.seconds = time.monotonic() - began
        result.processor_seconds = processor_seconds
        return result

    def command_of(
        self, framework: Framework, name: str, stage: str, checks: list[str]
    ) -> list[str]:
        return [
            *(self.program, "grade", "--profile", profile_of(stage), "--only", ",".join(checks)),
            *(*framework.statement, "--timeout", "40s"),
            *("--jobs", str(len(checks)), "--json-file", f"{name}.json", "--output", name),
            *("--env", "MESOSMOCK_STATE_DIR={state_dir}"),
            # A mutant in a hot loop must not starve the mocks.
            *("--", "nice", "-n", "5", *framework.command, "{url}"),
        ]

    def run(self, command: list[str], folder: Path, name: str) -> float:
        """Runs grade, and returns the processor time of it and the processes that it waited for."""
        report = folder / f"{name}.json"
        report.unlink(missing_ok=True)
        mark = uuid.uuid4().hex
        with (folder / f"{name}.txt").open("w") as output:
            print("$", shlex.join(command), file=output, flush=True)
            process = subprocess.Popen(
                command,
                cwd=folder,
                env={**os.environ, MARK_VARIABLE: mark},
                stdin=subprocess.DEVNULL,
                stdout=output,
                stderr=subprocess.STDOUT,
                start_new_session=True,
            )
        try:
            self.await_finding(process.pid, report)
            os.kill(process.pid, signal.SIGINT)
            await_exit(process.pid, STOP_SECONDS)
        finally:
            kill_marked(mark)
            _, status, usage = os.wait4(process.pid, 0)
            process.returncode = os.waitstatus_to_exitcode(status)
        if self.stop.is_set():
            raise StoppedError
        return usage.ru_utime + usage.ru_stime

    def await_finding(self, pid: int, report: Path) -> None:
        """Waits until grade has ended or should end. It writes its report after each finding."""
        deadline = time.monotonic() + GRADE_SECONDS_MAX
        while time.monotonic() < deadline and not self.stop.is_set():
            if await_exit(pid, POLL_SECONDS):
                return
            if not self.is_whole and findings_of(read_report(report) or {}):
                await_exit(pid, FINDING_SECONDS)
                return


def profile_of(stage: str) -> str:
    return PROFILES[0] if stage == "baseline" else stage


def await_exit(pid: int, seconds: float) -> bool:
    """Tells whether a child has ended in time. It is not reaped, so its id stays in use."""
    deadline = time.monotonic() + seconds
    while os.waitid(os.P_PID, pid, os.WEXITED | os.WNOHANG | os.WNOWAIT) is None:
        if time.monotonic() >= deadline:
            return False
        time.sleep(POLL_SECONDS)
    return True


def kill_marked(mark: str) -> None:
    entry = f"{MARK_VARIABLE}={mark}".encode()
    for process in Path("/proc").glob("[0-9]*"):
        # The process may have ended, or belong to another user.
        with contextlib.suppress(OSError):
            if entry in (process / "environ").read_bytes().split(b"\0"):
                os.kill(int(process.name), signal.SIGKILL)


def read_report(path: Path) -> Report | None:
    """Returns None if the report is missing, or is being written."""
    try:
        report: Report = json.loads(path.read_bytes())
    except (FileNotFoundError, ValueError):
        return None
    return report


def judge(report: Report, stage: str) -> Result:
    findings = findings_of(report)
    causes = [f"{cause['title']}; fix: {cause['remedy'] or 'none'}" for cause in report["causes"]]
    if report["trouble"] is not None:
        # A mutant that reaches a later stage has been steady before, so it is tried again.
        is_doubtful = stage != "baseline" or was_too_slow(report)
        if is_doubtful and not findings:
            return Result(Outcome.UNCLEAR, [], [report["trouble"]])
        has_subscribed = report["exit_code"] != NO_SUBSCRIPTION_EXIT_CODE
        outcome = Outcome.NEVER_STEADY if has_subscribed else Outcome.NEVER_SUBSCRIBED
        return Result(outcome, ["baseline"], causes or [report["trouble"]])

    if findings:
        has_failed = any(check["verdict"] == "fail" for check in findings)
        outcome = Outcome.FAILED if has_failed else Outcome.WEAK
        sentences = [findings[0]["sentence"]]
        return Result(outcome, [id_of(check) for check in findings], causes or sentences)

    unjudged = [check for check in report["checks"] if check["verdict"] in ("unclear", "skipped")]
    if unjudged:
        ids = [id_of(check) for check in unjudged]
        return Result(Outcome.UNCLEAR, ids, [unjudged[0]["sentence"]])
    return Result(Outcome.PASSED, [])


def findings_of(report: Report) -> list[Report]:
    """The failed checks, then the weak ones, and then those that ask about a difference."""
    # A check that only ran because another builds on it is in `not_counted`.
    checks = report.get("checks", []) + report.get("not_counted", [])
    judged = [check for word in ("fail", "weak") for check in checks if check["verdict"] == word]
    asking = [check for check in checks if check["verdict"] == "unclear" and "difference" in check]
    return judged + asking


def was_too_slow(report: Report) -> bool:
    """The report has this reason only as text."""
    return "the computer was too slow" in report["trouble"]


def id_of(check: Report) -> str:
    """The id that grade prints. The field `id` keeps the first id of a check that was renamed."""
    words = shlex.split(check["again"])
    return words[words.index("--only") + 1]
