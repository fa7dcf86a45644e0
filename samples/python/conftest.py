"""A pytest fixture: each test that takes `mesos` gets a mock of its own. Copy this file."""
import json
import os
import subprocess
import urllib.error
import urllib.request

import pytest

__tracebackhide__ = True  # a failure shows the test's line and the report, not this file


class Mesos:
    def __init__(self, *options):
        self._frameworks = []
        self._after = 0
        seed = os.environ.get("MESOSMOCK_SEED", "1")
        self._process = subprocess.Popen(
            ["mesosmock", "--json", "--port", "0", "--seed", seed,
             "--exit-with", str(os.getpid()), *options],
            stdout=subprocess.PIPE)
        line = self._process.stdout.readline()
        assert line, "mesosmock did not start; its standard error says why"
        started = json.loads(line)
        self.url, self._api = started["url"], started["control_url"]

    def start(self, *command):
        """Starts a framework; {url} stands for the master."""
        self._frameworks.append(
            subprocess.Popen([word.replace("{url}", self.url) for word in command]))

    def do(self, action):
        """Runs a line of `mesosmock ctl`."""
        self._post("actions", action=action)
        self._after = "last-action"

    def wait(self, expression, timeout="30s"):
        """Waits until an expression holds. Events and calls count from the last action."""
        self._post("wait", expr=expression, timeout=timeout, after=self._after)

    def stop(self):
        for process in [*self._frameworks, self._process]:
            process.terminate()
            try:
                process.communicate(timeout=10)
            except subprocess.TimeoutExpired:
                process.kill()

    def _post(self, route, **body):
        request = urllib.request.Request(
            f"{self._api}/{route}", json.dumps(body).encode(),
            {"Content-Type": "application/json"})
        without_proxy = urllib.request.build_opener(urllib.request.ProxyHandler({}))
        try:
            with without_proxy.open(request) as answer:
                return json.load(answer)
        except urllib.error.HTTPError as error:
            refusal = json.load(error)
            raise AssertionError(refusal.get("report") or f"{body}: {refusal['error']}") from None


@pytest.fixture
def mesos():
    mock = Mesos("--keep-tasks-running", "--speed", "5")
    yield mock
    mock.stop()
