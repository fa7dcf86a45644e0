"""Times recovery tests of the Python sample, and prints rows for docs/results/PERFORMANCE.md.

It uses the program on PATH and the binding on PYTHONPATH, and needs pytest with xdist.
"""

import subprocess
import sys
import tempfile
import time
from collections.abc import Callable
from pathlib import Path

import pytest

from mesosmock import MockCluster

SAMPLE = Path(__file__).resolve().parents[2] / "samples/python/framework.py"
TASK = "task(state=RUNNING) --mode one"
AGENT = "agent(framework=*) --mode one"
FAILURES = [
    f"agents partition {AGENT}",
    f"tasks force {TASK} FAILED",
    "master failover",
    f"tasks force {TASK} LOST",
    f"agents kill {AGENT}",
    f"tasks force {TASK} DROPPED",
    f"agents restart {AGENT}",
    f"tasks force {TASK} GONE",
    f"agents new-id {AGENT}",
    f"tasks force {TASK} FINISHED",
    f"agents maintenance {AGENT} --in 2s",
    f"tasks kill {TASK}",
    f"agents gone {AGENT}",
    "tasks force task(state=RUNNING) FAILED",
    f"agents drain {AGENT}",
    "frameworks disconnect all",
    f"agents remove {AGENT}",
    "frameworks reset all",
    "scheduler restart",
    "frameworks expire all",
]


def write_config(folder: Path, calm_time: str = "5s") -> Path:
    path = folder / "cluster.toml"
    path.write_text(f"seed = 1\n[framework]\nreplicas = 3\ncalm_time = '{calm_time}'\n")
    return path


def recover(action: str, config: Path) -> None:
    with MockCluster() as mesos:
        mesos.start(sys.executable, SAMPLE, "{url}", agents=3, config_file=config)
        mesos.expect_recovery(action)


@pytest.mark.parametrize("action", FAILURES)
def test_recovers(action: str, tmp_path: Path) -> None:
    recover(action, write_config(tmp_path))


def time_new_id(folder: Path) -> float:
    """The seconds from the SUBSCRIBE without the id to the test's failure."""
    stamp = folder / "subscribed"
    broken = folder / "broken.py"
    never = f"if open({str(stamp)!r}, 'w').close():"
    broken.write_text(SAMPLE.read_text().replace("if self.id:", never))
    with MockCluster() as mesos:
        mesos.start(sys.executable, broken, "{url}", agents=3, config_file=write_config(folder))
        with pytest.raises(AssertionError, match="new id"):
            mesos.expect_recovery("master failover")
        return time.time() - stamp.stat().st_mtime


def show(title: str, work: Callable[[], object]) -> None:
    start = time.monotonic()
    work()
    print(f"| {title} | {time.monotonic() - start:.1f} s |", flush=True)


def main(folder: Path) -> None:
    def run(*command: str | Path) -> None:
        subprocess.run(command, cwd=folder, check=True, stdout=sys.stderr)

    fail = f"tasks force {TASK} FAILED"
    show("a failed task", lambda: recover(fail, write_config(folder)))
    show("the same, calm time 1 s", lambda: recover(fail, write_config(folder, "1s")))
    print(f"| from a SUBSCRIBE with a new id to the failure | {time_new_id(folder):.1f} s |")
    suite = ["pytest", "-q", "-n", "4", "-p", "no:cacheprovider", "--durations", "20"]
    show("twenty failures", lambda: run(sys.executable, "-m", *suite, Path(__file__).resolve()))


if __name__ == "__main__":
    with tempfile.TemporaryDirectory() as name:
        main(Path(name))
