"""pytest finds this module through the wheel's entry point."""

from collections.abc import Generator, Iterator
from typing import Any

import pytest

from mesosmock import MockCluster, _running


@pytest.fixture
def mesos() -> Iterator[MockCluster]:
    """A mock Mesos cluster that ends with the test. Call its start() or connect() first."""
    with MockCluster() as cluster:
        yield cluster


@pytest.hookimpl(hookwrapper=True)
def pytest_runtest_makereport() -> Generator[None, Any, None]:
    outcome = yield
    report = outcome.get_result()
    if not report.failed:
        return

    for cluster in _running:
        # As a part of the failure, it is also in the file of --junitxml.
        if hasattr(report.longrepr, "addsection"):
            report.longrepr.addsection("mesosmock", cluster.evidence())
        else:
            report.sections.append(("mesosmock", cluster.evidence()))


def pytest_keyboard_interrupt() -> None:
    for cluster in list(_running):
        cluster._abandon()
