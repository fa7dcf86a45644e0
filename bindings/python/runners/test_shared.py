"""A suite for the mock at $SHARED. It passes framework.py, and fails buggy.py."""

import os
import subprocess
import sys
from collections.abc import Iterator

import pytest

from mesosmock import ControlError, MockCluster


@pytest.fixture
def shared(mesos: MockCluster) -> MockCluster:
    mesos.connect(os.environ["SHARED"])
    mesos.reset()
    mesos.timeout = 120
    return mesos


@pytest.fixture(params=["framework.py"])
def framework(shared: MockCluster, request: pytest.FixtureRequest) -> Iterator[None]:
    with subprocess.Popen([sys.executable, request.param, shared.url]) as process:
        yield
        process.kill()


def test_survives_refused_connections(shared: MockCluster, framework: None) -> None:
    shared.expect_steady()
    shared.act("fault add conn.refused lasts=3s")
    shared.expect_recovery("frameworks disconnect all")


def test_an_endless_refusal_is_refused(shared: MockCluster) -> None:
    with pytest.raises(ControlError, match=r"\[control\] port"):
        shared.act("fault add conn.refused lasts=never")


@pytest.mark.parametrize("framework", ["buggy.py", "framework.py"], indirect=True)
def test_reconnects(shared: MockCluster, framework: None) -> None:
    shared.expect_recovery("frameworks disconnect all")
