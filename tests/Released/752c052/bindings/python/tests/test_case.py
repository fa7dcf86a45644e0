"""Plays a case of cases.json. $STEPS has a line for each step, with tabs between its words."""

import os
import subprocess
from typing import Any

import pytest

from mesosmock import MockCluster


def shell(script: str, url: str) -> str:
    return subprocess.check_output(["sh", "-ec", script, "sh", url], text=True).strip()


def test_case(mesos: MockCluster, request: pytest.FixtureRequest) -> None:
    assert mesos.url == ""
    options: dict[str, Any] = {}
    started = ""
    for line in os.environ["STEPS"].splitlines():
        verb, *words = line.split("\t")
        if verb == "start":
            mesos.start(*words[2:], agents=int(words[0]), flags=words[1].split(), **options)
            started = mesos.url
        elif verb == "connect":
            mesos = MockCluster()
            request.addfinalizer(mesos.close)
            mesos.connect(shell(words[0], started) if words else started)
        elif verb == "shell":
            shell(words[0], started)
        elif verb == "url":
            print("url", mesos.url, "of", started)
        elif verb in ("config", "cwd", "scenario"):
            options[verb] = "\n".join(words)
        elif verb == "env":
            options["env"] = {**os.environ, "UNSET": None, words[0]: words[1]}
        elif verb == "tasks":
            for task in mesos.tasks(*words):
                print("task", task.id, task.state, task.agent_id, task.resources["cpus"])
                print("info", task.info["name"], task.command, task.statuses[-1]["state"])
        elif verb == "calls":
            for call in mesos.calls(*words):
                print("call", call.framework, call.body["type"], call.status, *call.task_ids)
        elif verb == "findings":
            for finding in mesos.findings(*words):
                print("finding", finding.severity, finding.rule, finding.count)
        elif verb == "wait_for_exit":
            print("exit code", mesos.wait_for_exit())
        elif verb == "fail":
            raise ValueError("the test's own mistake")
        elif verb == "timeout":
            mesos.timeout = int(words[0])
        elif verb == "expect_never":
            mesos.expect_never(words[0], during=1)
        elif verb == "await_exit":
            subprocess.run(["sh", "../await-exit.sh", mesos.url], check=True)
        elif verb == "die":
            os._exit(9)
        else:
            getattr(mesos, verb)(*words)
