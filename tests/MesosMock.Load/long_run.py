#!/usr/bin/env python3
"""Measures the memory of a console in a long run with ratios. It needs Linux and tmux.

It prints a table for docs/results/PERFORMANCE.md, with the resident memory in each period.
"""

import argparse
import json
import shlex
import statistics
import tempfile
import time
import urllib.request
from pathlib import Path

from key_times import Terminal

# Each period ends at one of these simulated hours.
PERIOD_ENDS = (1, 2, 4, 8, 16, 32, 64, 96, 128, 160)
POLL_SECONDS = 1

CONFIGURATION = """
seed = 1
speed = 400
log.file = "mock.log"
journal.file = "journal.jsonl"
[[agents]]
count = 30
resources = "cpus:4;mem:8192"
[emulation.task_state]
ratio_task_failed = 0.1
ratio_task_dropped = 0.05
[emulation.agent]
ratio_agent_partitioned = 0.03
ratio_agent_restarted = 0.02
ratio_agent_new_id = 0.005
"""


def read_metrics(port: int) -> dict[str, float]:
    without_proxy = urllib.request.build_opener(urllib.request.ProxyHandler({}))
    with without_proxy.open(f"http://127.0.0.1:{port}/metrics/snapshot") as response:
        metrics: dict[str, float] = json.load(response)
    return metrics


def read_megabytes(pid: int) -> float:
    lines = Path(f"/proc/{pid}/status").read_text().splitlines()
    resident = next(line for line in lines if line.startswith("VmRSS:"))
    return int(resident.split()[1]) * 1024 / 1e6


def measure(port: int, pid: int) -> None:
    print("| simulated hours | launches so far | MB: median (range) |")
    print("| --- | --- | --- |")
    for start, end in zip((0, *PERIOD_ENDS), PERIOD_ENDS):
        sizes = [read_megabytes(pid)]
        while (metrics := read_metrics(port))["master/uptime_secs"] < end * 3600:
            time.sleep(POLL_SECONDS)
            sizes.append(read_megabytes(pid))
        launches = metrics["master/messages_launch_tasks"]
        memory = f"{statistics.median(sizes):.0f} ({min(sizes):.0f}-{max(sizes):.0f})"
        print(f"| {start} to {end} | {launches:,.0f} | {memory} |", flush=True)


def main() -> None:
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument("program", type=Path, help="the native program")
    program = shlex.quote(str(parser.parse_args().program.resolve()))
    with tempfile.TemporaryDirectory() as folder:
        Path(folder, "cluster.toml").write_text(CONFIGURATION)
        command = f"exec {program} demo -c cluster.toml --port 0 --port-file port"
        terminal = Terminal(folder)
        terminal.run("new-session", "-d", "-x", "160", "-y", "48", "-c", folder, command)
        try:
            terminal.wait_for("services")
            terminal.run("send-keys", "R", "5", "Enter")
            terminal.wait_for("failing 5% of tasks")
            pid = int(terminal.run("display-message", "-p", "#{pane_pid}"))
            measure(int(Path(folder, "port").read_text()), pid)
        finally:
            terminal.run("kill-server")


if __name__ == "__main__":
    main()
