"""A mock Mesos cluster in a test. `mesosmock help testing` has the manual."""

from __future__ import annotations

import asyncio
import contextlib
import functools
import http.client
import json
import os
import shutil
import subprocess
import sys
import tempfile
import urllib.error
import urllib.parse
import urllib.request
import warnings
from collections.abc import Callable, Coroutine, Mapping, Sequence
from concurrent.futures import ThreadPoolExecutor
from importlib import metadata
from pathlib import Path
from typing import TYPE_CHECKING, Any, TypeVar, Union

from mesosmock._data import Call, Finding, Task, read_all

if TYPE_CHECKING:
    from typing_extensions import Concatenate, ParamSpec

    _Arguments = ParamSpec("_Arguments")
    _Result = TypeVar("_Result")

__all__ = [
    "AsyncCalls",
    "Call",
    "ControlError",
    "Finding",
    "MockCluster",
    "NotVerifiedWarning",
    "Task",
]

_Word = Union[str, int, os.PathLike[str]]

# pytest then shows the test's line and the report, and not this file.
__tracebackhide__ = True

_TIMEOUT_SECONDS = 60

# The mock itself gives a framework 10 s to end.
_STOP_SECONDS = 30

# A mock that does not know the action refuses it with this status.
_UNKNOWN_ACTION = 400

# pytest shows the evidence of all of these, whichever fixture has started them.
_running: list[MockCluster] = []


class ControlError(Exception):
    """The mock did not start, refused a request, or ended with an error."""

    _status: int | None = None


class NotVerifiedWarning(UserWarning):
    """An expectation has passed, but only weakly, or the mock could not verify all of it."""


class MockCluster:
    """A mock on a free port, with the framework that it runs.

    An unmet expectation raises an AssertionError with the mock's report.
    Outside pytest, use the cluster in a `with` statement.
    """

    def __init__(self) -> None:
        self.url = ""
        """The master's address, once it has started."""
        self._timeout: float | None = None
        self._control_url = ""
        self._token = ""
        self._has_failed = False
        self._process: subprocess.Popen[bytes] | None = None

    def __enter__(self) -> MockCluster:
        return self

    def __exit__(self, kind: object = None, error: object = None, *_: object) -> None:
        try:
            if isinstance(error, KeyboardInterrupt):
                self._abandon()
            elif error is not None and not isinstance(error, GeneratorExit) and self in _running:
                print(self.evidence(), file=sys.stderr)
        finally:
            self.close()

    @property
    def timeout(self) -> float:
        """The seconds that an expectation may take. Once set, it replaces [framework] timeout."""
        return _TIMEOUT_SECONDS if self._timeout is None else self._timeout

    @timeout.setter
    def timeout(self, seconds: float) -> None:
        self._timeout = seconds

    @property
    def aio(self) -> AsyncCalls:
        """The same calls as coroutines, for a framework that runs in the test's event loop."""
        return AsyncCalls(self)

    def start(
        self,
        *command: _Word | Sequence[_Word],
        agents: int | None = None,
        config: str | None = None,
        config_file: str | os.PathLike[str] | None = None,
        scenario: str | os.PathLike[str] | None = None,
        env: Mapping[str, _Word | None] | None = None,
        cwd: str | os.PathLike[str] | None = None,
        flags: Sequence[_Word] = (),
    ) -> None:
        """Starts the mock and the framework's command, in which {url} stands for the master.

        One of `config` (TOML), `config_file` and `scenario` may describe the cluster. `env` adds
        variables for the framework, and `cwd` is its folder. `flags` are options of mesosmock.
        """
        self._expect_unused()
        words = [_find_program(), "--json", *_words_of(flags), "--exit-with", str(os.getpid())]
        paths = {"--config": config_file, "--scenario": scenario, "--cwd": cwd}
        for name, path in paths.items():
            if path is not None:
                words += [name, os.fspath(path)]
        if config is not None:
            words += ["--config", "-"]
        for name, value in (env or {}).items():
            # Anybody can read a command line, and an inherited variable may be a secret.
            if value is not None and _word_of(value) != os.environ.get(name):
                words += ["--env", f"{name}={_word_of(value)}"]
        words += _defaults_for(words, agents)
        if command:
            words += ["--", *_words_of(command)]

        self._log = tempfile.TemporaryFile()
        with tempfile.TemporaryFile() as text:
            text.write((config or "").encode())
            text.seek(0)
            # In a session of its own the mock gets no Ctrl-C, so the test can end it in order.
            self._process = subprocess.Popen(
                words, stdin=text, stdout=subprocess.PIPE, stderr=self._log, start_new_session=True
            )
        _running.append(self)
        assert self._process.stdout is not None
        line = self._process.stdout.readline()
        if not line:
            self._stop()
            raise ControlError("mesosmock printed no address")

        started = json.loads(line)
        self.url = started["url"]
        self._control_url = started["control_url"]
        self._token = started.get("control_token", os.environ.get("MESOSMOCK_TOKEN", "").strip())

    def connect(self, url: str) -> None:
        """Uses a mock that runs already, as in a container, in place of start(). It runs on."""
        self._expect_unused()
        self.url = url.rstrip("/")
        self._control_url = urllib.parse.urljoin(url, "/mesosmock/v1")
        self._token = os.environ.get("MESOSMOCK_TOKEN", "").strip()
        try:
            self._get("state", only="clock")
        except ControlError:
            # The caller may try again, as while a container starts.
            self._control_url = ""
            self._has_failed = False
            raise

    def reset(self) -> None:
        """Gives a fresh cluster at the same address. The mock starts its framework again."""
        try:
            # A crash in a shared mock is that of an earlier test.
            if self._process is not None and not self._has_failed:
                self._expect_no_crash()
        finally:
            self._replace_cluster()

    def act(self, action: str) -> None:
        """Runs an action, such as "agents kill agent(S0)"."""
        # A restart would hide an earlier crash.
        self._expect_no_crash()
        self._post("actions", action=action)

    def wait_for(self, expression: str) -> None:
        """Waits until an expression holds. Calls and events count from the last action."""
        self._wait(expression, self.timeout)

    def expect_never(self, expression: str, during: float) -> None:
        """Expects that an expression stays false for so many seconds."""
        self._wait(expression, during, never=True)

    def expect_steady(self) -> None:
        """Waits until the framework is healthy, after the planned end of any failure."""
        self._judge("recovery", timeout=self._timeout)

    def expect_no_findings(self, severity: str = "warning") -> None:
        """Expects that the linter has found nothing of this severity, or worse, so far."""
        self._wait(f"not lint({severity})", 0)

    def expect_recovery(self, action: str) -> None:
        """Expects a steady framework before and after an action, and no error of the linter."""
        # None would only wait, and pass.
        self._judge("recovery", action=action or "", timeout=self._timeout)

    def run_check(self, name: str) -> None:
        """Plays a check of `mesosmock grade`, such as "agent-dies", and expects a pass."""
        self._judge("checks/run", check=name, timeout=self._timeout)

    def run_scenario(self) -> None:
        """Plays the file that start() has got as `scenario`, and expects a pass."""
        self._judge("scenario")

    def wait_for_exit(self) -> int:
        """Waits until the framework has exited, and returns its exit code."""
        return int(self._post("wait/exit", timeout=self.timeout)["exit_code"])

    def tasks(self, selector: str = "task(*)") -> list[Task]:
        """The tasks, including those that have ended, the oldest first."""
        return read_all(Task, self._get("tasks", match=selector)["tasks"])

    def calls(self, type: str = "*") -> list[Call]:
        """The calls of a type such as "ACCEPT" since the start, the oldest first."""
        return read_all(Call, self._get("calls", type=type)["calls"])

    def findings(self, severity: str = "hint") -> list[Finding]:
        """The linter's findings of this severity, or worse."""
        return read_all(Finding, self._get("lint", severity=severity)["findings"])

    def evidence(self) -> str:
        """Writes the journal to a file. Returns the framework's output, and that file's path."""
        try:
            return str(self._post("evidence")["text"])
        except ControlError as error:
            # The test's own failure matters more.
            return str(error)

    def close(self) -> None:
        """Ends what start() has started. Fails if the framework has crashed unnoticed."""
        try:
            if self._control_url and not self._has_failed:
                self._expect_no_crash()
        finally:
            self._stop()

    def _expect_unused(self) -> None:
        if self._process is not None or self._control_url:
            raise ControlError("the cluster has started already")

    def _replace_cluster(self) -> None:
        try:
            self._post("actions", action="cluster reset")
        except ControlError as error:
            if error._status != _UNKNOWN_ACTION:
                raise
            raise ControlError("reset needs mesosmock 0.10.0 or later") from None
        self._has_failed = False

    def _abandon(self) -> None:
        """After Ctrl-C, an error of the mock would only hide the results so far."""
        with contextlib.suppress(ControlError):
            self._stop()

    def _stop(self) -> None:
        process = self._process
        if process is None or self not in _running:
            self._control_url = ""
            return

        _running.remove(self)
        try:
            self._send("stop", b"{}", _STOP_SECONDS)
        except ControlError:
            # The mock has not started, or it refuses. On Windows this is no orderly end.
            process.terminate()
        self._control_url = ""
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

    def _expect_no_crash(self) -> None:
        self._wait("", 0)

    def _judge(self, route: str, **body: object) -> None:
        self._show_notes(self._post(route, **body))

    def _show_notes(self, answer: Any) -> None:
        notes = [f"not verified: {clause}" for clause in answer.get("unverified", [])]
        if answer.get("verdict") == "weak" and "explanation" in answer:
            notes.append(f"weak: {answer['explanation']}")
        elif "weakness" in answer:
            notes.append(f"weak: {answer['weakness']}")
        for note in notes:
            try:
                warnings.warn(note, NotVerifiedWarning, stacklevel=4)
            except NotVerifiedWarning as warning:
                # A pass stays a pass under -W error.
                test = sys._getframe(3)
                warnings.showwarning(warning, type(warning), test.f_code.co_filename, test.f_lineno)

    def _wait(self, expr: str, timeout: float, never: bool = False) -> None:
        answer = self._post(
            "wait", expr=expr, timeout=timeout, after="last-action", never=never, fail_on_exit=True
        )
        self._show_notes(answer)

    def _get(self, route: str, **query: str) -> Any:
        return self._send(f"{route}?{urllib.parse.urlencode(query)}", None)

    def _post(self, route: str, **body: object) -> Any:
        return self._send(route, json.dumps(body).encode())

    def _send(self, route: str, body: bytes | None, timeout: float | None = None) -> Any:
        if not self._control_url:
            raise ControlError("no mock with a control API runs; call start() or connect() first")

        request = urllib.request.Request(
            f"{self._control_url}/{route}", body, {"Content-Type": "application/json"}
        )
        if self._token:
            request.add_header("Authorization", f"Bearer {self._token}")
        without_proxy = urllib.request.build_opener(urllib.request.ProxyHandler({}))
        try:
            # A verdict may take longer than socket.setdefaulttimeout() allows.
            with without_proxy.open(request, timeout=timeout) as response:
                return json.loads(response.read().decode(errors="replace"))
        except urllib.error.HTTPError as error:
            with error:
                status, refusal = error.code, json.load(error)
        except (OSError, http.client.HTTPException) as error:
            self._has_failed = True
            raise ControlError(f"mesosmock does not answer: {error}") from None

        if "report" not in refusal:
            failure = ControlError("\n  ".join([refusal["error"], *refusal.get("nearest", [])]))
            failure._status = status
            raise failure
        self._has_failed = True
        raise AssertionError(refusal["report"])


def _in_thread(
    method: Callable[Concatenate[MockCluster, _Arguments], _Result],
) -> Callable[Concatenate[AsyncCalls, _Arguments], Coroutine[Any, Any, _Result]]:
    @functools.wraps(method)
    async def call(
        calls: AsyncCalls, /, *args: _Arguments.args, **kwargs: _Arguments.kwargs
    ) -> _Result:
        # A loop waits for its default executor, so it could not end after a cancelled call.
        thread = ThreadPoolExecutor(1)
        result = thread.submit(method, calls._cluster, *args, **kwargs)
        thread.shutdown(wait=False)
        return await asyncio.wrap_future(result)

    return call


class AsyncCalls:
    """The calls of a MockCluster as coroutines."""

    def __init__(self, cluster: MockCluster) -> None:
        self._cluster = cluster

    start = _in_thread(MockCluster.start)
    connect = _in_thread(MockCluster.connect)
    reset = _in_thread(MockCluster.reset)
    act = _in_thread(MockCluster.act)
    wait_for = _in_thread(MockCluster.wait_for)
    expect_never = _in_thread(MockCluster.expect_never)
    expect_steady = _in_thread(MockCluster.expect_steady)
    expect_no_findings = _in_thread(MockCluster.expect_no_findings)
    expect_recovery = _in_thread(MockCluster.expect_recovery)
    run_check = _in_thread(MockCluster.run_check)
    run_scenario = _in_thread(MockCluster.run_scenario)
    wait_for_exit = _in_thread(MockCluster.wait_for_exit)
    tasks = _in_thread(MockCluster.tasks)
    calls = _in_thread(MockCluster.calls)
    findings = _in_thread(MockCluster.findings)
    evidence = _in_thread(MockCluster.evidence)
    close = _in_thread(MockCluster.close)


def _word_of(value: _Word) -> str:
    return str(value) if isinstance(value, int) else os.fsdecode(value)


def _words_of(values: Sequence[_Word | Sequence[_Word]]) -> list[str]:
    words = []
    for value in values:
        if isinstance(value, Sequence) and not isinstance(value, str):
            words += _words_of(value)
        else:
            words.append(_word_of(value))
    return words


def _defaults_for(words: list[str], agents: int | None) -> list[str]:
    given = {word.split("=")[0] for word in words}
    has_file = not given.isdisjoint(["--config", "-config", "-c", "--scenario"])
    seed = os.environ.get("MESOSMOCK_SEED")
    defaults = [] if "--scenario" in given else ["--like-mesos"]
    if "--port" not in given:
        defaults += ["--port", "0"]
    if "--seed" not in given and (seed or not has_file):
        defaults += ["--seed", seed or "1"]
    if agents is None and not has_file and "--from-state" not in given:
        agents = 3
    if agents is not None and "--agents" not in given:
        defaults += ["--agents", str(agents)]
    return defaults


def _find_program() -> str:
    """The wheel's program is not on PATH unless its environment is activated."""
    for wheel in metadata.distributions(name="mesosmock"):
        for file in wheel.files or []:
            path = Path(str(file.locate()))
            if path.name == "mesosmock" and path.is_file():
                return str(path)
    if program := shutil.which("mesosmock"):
        return program
    raise ControlError(
        "the program mesosmock is not on PATH, and this wheel has none; "
        "install it as a .NET tool: see docs/INSTALL.md of MesosMock"
    )
