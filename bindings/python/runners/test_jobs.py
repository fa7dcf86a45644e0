from pathlib import Path
from urllib.request import urlopen

import pytest

from mesosmock import MockCluster


@pytest.mark.parametrize("check", ["task-failed", "stream-closed"])
def test_a_job_survives(mesos: MockCluster, tmp_path: Path, check: str) -> None:
    api = tmp_path / "api"
    config = "framework = { replicas = 1, calm_time = '1s' }"
    mesos.start("python3", "scheduler.py", "{url}", env={"API_FILE": api}, config=config)
    mesos.wait_for("event(SUBSCRIBED)")
    urlopen(api.read_text(), b"./serve").close()

    mesos.run_check(check)

    assert [task.command for task in mesos.tasks("task(state=RUNNING)")] == ["./serve"]
