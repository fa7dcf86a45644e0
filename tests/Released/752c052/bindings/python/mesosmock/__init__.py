"""A mock Mesos cluster in a test. `mesosmock help testing` has the manual."""

from __future__ import annotations

import asyncio
import contextlib
import errno
import functools
import http.client
import json
import os
import shutil
import subprocess
import sys
import tempfile
import time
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

# The mock itself opens a port after 30 s, if the fault conn.refused has closed it.
_RETRY_SECONDS = 40
_RETRY_PAUSE_SECONDS = 0.2

# Where IPv6 is off, the last address of a refusing localhost gives the second error.
_REFUSALS = (errno.ECONNREFUSED, errno.EADDRNOTAVAIL)

# An older mock refuses what it does not know with these statuses.
_UNKNOWN_ACTION = 400
_UNKNOWN_ROUTE = 404

# A proxy answers so while the mock refuses connections.
_BAD_GATEWAY = 502

# By this header the mock notices that another test has reset the cluster.
_CLUSTER_HEADER = "MesosMock-Cluster"

# pytest shows the evidence of all of these, whichever fixture has started them.
_running: list[MockCluster] = []


class ControlError(Exception):
    """The mock did not start, refused a request, or ended with an error."""

    _status: int | None = None


class _RefusedError(ControlError):
    """The request has not reached the mock."""


class NotVerifiedWarning(UserWarning):
    """A pass is weak or not fully verified, or the settings of a shared mock may mislead."""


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
        self._cluster_id = ""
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
        self._begin()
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
        self._begin()
        self.url = (url if "://" in url else f"http://{url}").rstrip("/")
        parts = urllib.parse.urlsplit(self.url)
        host = parts.netloc.rpartition("@")[2]
        self._control_url = f"{parts.scheme}://{host}{parts.path.rstrip('/')}/mesosmock/v1"
        self._token = os.environ.get("MESOSMOCK_TOKEN", "").strip()
        try:
            self._greet()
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

    def _begin(self) -> None:
        if self._process is not None or self._control_url:
            raise ControlError("the cluster has started already")
        self._cluster_id = ""

    def _greet(self) -> None:
        try:
            answer = self._get("connect")
        except ControlError as error:
            if error._status != _UNKNOWN_ROUTE:
                raise
            self._get("state", only="clock")
            return

        self.url = answer.get("url", self.url)
        if "control_url" in answer:
            self._control_url = urllib.parse.urljoin(f"{self._control_url}/", answer["control_url"])
            answer = self._get("connect")
        _show([f"mesosmock: {warning}" for warning in answer.get("warnings", [])])

    def _replace_cluster(self) -> None:
        try:
            answer = self._post("actions", action="cluster reset")
        except ControlError as error:
            if error._status != _UNKNOWN_ACTION:
                raise
            raise ControlError("reset needs mesosmock 0.10.0 or later") from None
        self._has_failed = False
        if answer.get("warning"):
            _show([f"mesosmock: {answer['warning']}"])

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
        _show(_notes_of(self._post(route, **body)))

    def _wait(self, expr: str, timeout: float, never: bool = False) -> None:
        answer = self._post(
            "wait", expr=expr, timeout=timeout, after="last-action", never=never, fail_on_exit=True
        )
        _show(_notes_of(answer))

    def _get(self, route: str, **query: str) -> Any:
        return self._send(f"{route}?{urllib.parse.urlencode(query)}" if query else route, None)

    def _post(self, route: str, **body: object) -> Any:
        return self._send(route, json.dumps(body).encode())

    def _send(self, route: str, body: bytes | None, timeout: float | None = None) -> Any:
        if not self._control_url:
            raise ControlError("no mock with a control API runs; call start() or connect() first")

        try:
            status, answer = self._ask_patiently(f"{self._control_url}/{route}", body, timeout)
        except ControlError:
            self._has_failed = True
            raise

        if status == 200:
            return answer
        if "report" not in answer:
            failure = ControlError("\n  ".join([answer["error"], *answer.get("nearest", [])]))
            failure._status = status
            raise failure
        self._has_failed = True
        raise AssertionError(answer["report"])

    def _ask_patiently(
        self, url: str, body: bytes | None, timeout: float | None
    ) -> tuple[int, Any]:
        deadline = time.monotonic() + _RETRY_SECONDS
        while time.monotonic() < deadline:
            with contextlib.suppress(_RefusedError):
                return self._ask(url, body, timeout)
            time.sleep(_RETRY_PAUSE_SECONDS)
        raise ControlError(
            f"mesosmock does not answer at {self._control_url} for {_RETRY_SECONDS} s; if it runs, "
            "set [control] port, which keeps the control API open during conn.refused"
        )

    def _ask(self, url: str, body: bytes | None, timeout: float | None) -> tuple[int, Any]:
        request = urllib.request.Request(url, body, {"Content-Type": "application/json"})
        if self._token:
            request.add_header("Authorization", f"Bearer {self._token}")
        if self._cluster_id:
            request.add_header(_CLUSTER_HEADER, self._cluster_id)
        is_shared = self._process is None
        try:
            with _open(request, timeout) as response:
                status, text = response.status, response.read().decode(errors="replace")
                self._cluster_id = response.headers.get(_CLUSTER_HEADER, self._cluster_id)
        except (OSError, http.client.HTTPException) as error:
            if is_shared and getattr(getattr(error, "reason", None), "errno", 0) in _REFUSALS:
                raise _RefusedError from None
            raise ControlError(f"mesosmock does not answer: {error}") from None

        answer = _answer_of(status, text)
        if answer is not None:
            return status, answer
        if is_shared and status == _BAD_GATEWAY:
            raise _RefusedError
        raise ControlError(
            f"HTTP {status} from {url} is not an answer of mesosmock; "
            "a proxy is the likely cause: check its path and its time limits"
        )


def _open(request: urllib.request.Request, timeout: float | None) -> Any:
    without_proxy = urllib.request.build_opener(urllib.request.ProxyHandler({}))
    try:
        # A verdict may take longer than socket.setdefaulttimeout() allows.
        return without_proxy.open(request, timeout=timeout)
    except urllib.error.HTTPError as response:
        return response


def _answer_of(status: int, text: str) -> dict[str, Any] | None:
    """None if the text is not from the mock."""
    try:
        answer = json.loads(text)
    except ValueError:
        return None
    if not isinstance(answer, dict):
        return None
    has_reason = isinstance(answer.get("report", answer.get("error")), str)
    return answer if status == 200 or has_reason else None


def _notes_of(answer: Any) -> list[str]:
    notes = [f"not verified: {clause}" for clause in answer.get("unverified", [])]
    if answer.get("verdict") == "weak" and "explanation" in answer:
        notes.append(f"weak: {answer['explanation']}")
    elif "weakness" in answer:
        notes.append(f"weak: {answer['weakness']}")
    return notes


def _show(notes: list[str]) -> None:
    """Names the test's line, so exactly two methods must lie between the test and this."""
    for note in notes:
        try:
            warnings.warn(note, NotVerifiedWarning, stacklevel=4)
        except NotVerifiedWarning as warning:
            # A pass stays a pass under -W error.
            test = sys._getframe(3)
            warnings.showwarning(warning, type(warning), test.f_code.co_filename, test.f_lineno)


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
