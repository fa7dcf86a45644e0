"""A mock Mesos cluster in a test. `mesosmock help testing` has the manual."""

from __future__ import annotations

import json
import os
import subprocess
import tempfile
import urllib.error
import urllib.request
from collections.abc import Sequence
from importlib import metadata
from pathlib import Path

__all__ = ["ControlError", "MockCluster"]

# pytest then shows the test's line and the report, and not this file.
__tracebackhide__ = True

_ALWAYS = "count(agent(*)) >= 0"

# The mock itself gives a framework 10 s to end.
_STOP_SECONDS = 30


class ControlError(Exception):
    """The mock did not start, refused a request, or ended with an error."""


class MockCluster:
    """A mock on a free port, with the framework that it runs.

    An unmet expectation raises an AssertionError with the mock's report.
    Outside pytest, use the cluster in a `with` statement.
    """

    def __init__(self) -> None:
        self.url = ""
        """The master's address, once it has started."""
        self.timeout: float = 60
        """The seconds that an expectation may take."""
        self._control_url = ""
        self._token = ""
        self._has_failed = False
        self._process: subprocess.Popen[bytes] | None = None

    def __enter__(self) -> MockCluster:
        return self

    def __exit__(self, *_: object) -> None:
        self.close()

    def start(
        self,
        *command: str | os.PathLike[str],
        agents: int | None = None,
        config_file: str | os.PathLike[str] | None = None,
        flags: Sequence[str] = (),
    ) -> None:
        """Starts the mock and the framework's command, in which {url} stands for the master.

        There are three agents, or those of the file. `flags` are further options of mesosmock.
        """
        if self._process is not None:
            raise ControlError("the cluster has started already")

        words = [_find_program(), "--json", "--port", "0", "--like-mesos", *flags]
        words += ["--exit-with", str(os.getpid())]
        if config_file is not None:
            words += ["--config", os.fspath(config_file)]

        given = {word.split("=")[0] for word in words}
        has_file = not given.isdisjoint(["--config", "-config", "-c"])
        seed = os.environ.get("MESOSMOCK_SEED")
        if "--seed" not in given and (seed or not has_file):
            words += ["--seed", seed or "1"]
        if agents is None and not has_file and "--from-state" not in given:
            agents = 3
        if agents is not None and "--agents" not in given:
            words += ["--agents", str(agents)]
        if command:
            words += ["--", *(os.fspath(word) for word in command)]

        self._log = tempfile.TemporaryFile()
        self._process = subprocess.Popen(
            words, stdin=subprocess.DEVNULL, stdout=subprocess.PIPE, stderr=self._log
        )
        assert self._process.stdout is not None
        line = self._process.stdout.readline()
        if not line:
            self._stop()
            raise ControlError("mesosmock printed no address")

        started = json.loads(line)
        self.url = started["url"]
        self._control_url = started["control_url"]
        self._token = os.environ.get("MESOSMOCK_TOKEN", "").strip()

    def act(self, action: str) -> None:
        """Runs an action, such as "agents kill agent(S0)"."""
        # A restart would hide an earlier crash.
        self._wait(_ALWAYS, 0)
        self._post("actions", action=action)

    def wait_for(self, expression: str) -> None:
        """Waits until an expression holds. Calls and events count from the last action."""
        self._wait(expression, self.timeout)

    def expect_never(self, expression: str, during: float) -> None:
        """Expects that an expression stays false for so many seconds."""
        self._wait(expression, during, never=True)

    def expect_steady(self) -> None:
        """Waits until the framework is healthy. The first call learns which tasks it runs."""
        self.wait_for("steady")

    def expect_no_findings(self, severity: str = "warning") -> None:
        """Expects that the linter has found nothing of this severity, or worse, so far."""
        self._wait(f"not lint({severity})", 0)

    def expect_recovery(self, action: str) -> None:
        """Expects a steady framework before and after an action, and no error of the linter."""
        self.expect_steady()
        self.act(action)
        self.expect_steady()
        self.expect_no_findings("error")

    def close(self) -> None:
        """Ends the mock and the framework. Fails if the framework has crashed unnoticed."""
        try:
            if self._control_url and not self._has_failed:
                self._wait(_ALWAYS, 0)
        finally:
            self._stop()

    def _stop(self) -> None:
        process = self._process
        if process is None or process.returncode is not None:
            return

        self._control_url = ""
        process.terminate()
        try:
            process.communicate(timeout=_STOP_SECONDS)
        except subprocess.TimeoutExpired:
            process.kill()
            process.communicate()

        with self._log as log:
            log.seek(0)
            text = log.read().decode(errors="replace")
        if process.returncode != 0:
            raise ControlError(f"mesosmock exited with code {process.returncode}:\n{text}")

    def _wait(self, expr: str, timeout: float, never: bool = False) -> None:
        self._post(
            "wait", expr=expr, timeout=timeout, after="last-action", never=never, fail_on_exit=True
        )

    def _post(self, route: str, **body: object) -> None:
        if not self._control_url:
            raise ControlError("no mock with a control API runs; call start() first")

        request = urllib.request.Request(
            f"{self._control_url}/{route}",
            json.dumps(body).encode(),
            {"Content-Type": "application/json"},
        )
        if self._token:
            request.add_header("Authorization", f"Bearer {self._token}")
        without_proxy = urllib.request.build_opener(urllib.request.ProxyHandler({}))
        try:
            without_proxy.open(request).close()
            return
        except urllib.error.HTTPError as error:
            with error:
                refusal = json.load(error)

        if "report" not in refusal:
            raise ControlError("\n  ".join([refusal["error"], *refusal.get("nearest", [])]))
        self._has_failed = True
        raise AssertionError(refusal["report"])


def _find_program() -> str:
    """The wheel's program is not on PATH unless its environment is activated."""
    for wheel in metadata.distributions(name="mesosmock"):
        for file in wheel.files or []:
            path = Path(str(file.locate()))
            if path.name == "mesosmock" and path.is_file():
                return str(path)
    return "mesosmock"
