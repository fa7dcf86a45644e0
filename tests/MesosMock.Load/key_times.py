#!/usr/bin/env python3
"""Measures how soon the console answers each key of the README's tour. It needs tmux.

Each argument is a command that starts mesosmock. The commands take turns.
"""

import argparse
import re
import statistics
import subprocess
import tempfile
import time

POLL_SECONDS = 0.01
WAIT_SECONDS_MAX = 60

# A quick reader needs this long between an offer on the screen and the key.
READING_SECONDS = 0.5

# The title of a pane begins with its number.
DIALOG = r"╔╡\D"
NO_DIALOG = rf"(?s)\A(?!.*{DIALOG})"

# For each key: a pattern for its offer, and one for its first answer.
TOUR = [
    ("P", "Press P to plant a bug", DIALOG),
    ("1", DIALOG, NO_DIALOG),
    ("f", "Press f d to trigger the bug", DIALOG),
    ("d", DIALOG, f"{NO_DIALOG}.*(force|dropped|drop task)"),
    ("o", "o for its output", "0 Output ─"),
    ("P", "P 0 to remove the bug", DIALOG),
    ("0", DIALOG, NO_DIALOG),
    (".", r"Press \. to replay the failure", "replay|fresh"),
    ("E", "E to export it as a test", "export: drop task"),
    ("Enter", DIALOG, "Exported from the console"),
    ("Escape", DIALOG, NO_DIALOG),
    ("q", "✓ replay, pass", DIALOG),
]


class Terminal:
    def __init__(self, folder: str) -> None:
        self.socket = f"{folder}/tmux"

    def run(self, *words: str) -> str:
        command = ["tmux", "-u", "-f", "/dev/null", "-S", self.socket, *words]
        return subprocess.check_output(command, encoding="utf-8")

    def wait_for(self, pattern: str) -> None:
        deadline = time.monotonic() + WAIT_SECONDS_MAX
        while not re.search(pattern, screen := self.run("capture-pane", "-p")):
            if time.monotonic() > deadline:
                raise TimeoutError(f"{pattern} did not appear on\n{screen}")
            time.sleep(POLL_SECONDS)


def play(terminal: Terminal) -> list[float]:
    """Returns the seconds until the first screen, until the first offer, and for each key."""
    start = time.monotonic()
    seconds = []
    for pattern in ("MesosMock", TOUR[0][1]):
        terminal.wait_for(pattern)
        seconds.append(time.monotonic() - start)
    for key, offer, answer in TOUR:
        terminal.wait_for(offer)
        time.sleep(READING_SECONDS)
        start = time.monotonic()
        terminal.run("send-keys", key)
        terminal.wait_for(answer)
        seconds.append(time.monotonic() - start)
    terminal.run("send-keys", "Enter")
    terminal.wait_for("2 verdicts")
    return seconds


def measure(command: str) -> list[float]:
    with tempfile.TemporaryDirectory() as folder:
        terminal = Terminal(folder)
        line = f"LC_ALL=C.UTF-8 {command} demo --port 0 --seed 7; read line"
        terminal.run("new-session", "-d", "-x", "80", "-y", "24", "-c", folder, line)
        try:
            return play(terminal)
        finally:
            terminal.run("kill-server")


def main() -> None:
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument("commands", nargs="+", metavar="COMMAND")
    parser.add_argument("--runs", type=int, default=5)
    options = parser.parse_args()

    rounds = [[measure(command) for command in options.commands] for _ in range(options.runs)]

    print("seconds as median (maximum); a column for each command")
    for row, name in enumerate(["first screen", "first offer", *(key for key, _, _ in TOUR)]):
        cells = []
        for column in range(len(options.commands)):
            seconds = [one[column][row] for one in rounds]
            cells.append(f"{statistics.median(seconds):.2f} ({max(seconds):.2f})")
        print(f"{name:12}", *cells, sep="  ")


if __name__ == "__main__":
    main()
