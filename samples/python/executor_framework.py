#!/usr/bin/env python3
"""The framework of framework.py, whose tasks run in an executor of its own: executor.py.

    mesosmock --run-tasks
    python3 executor_framework.py [MASTER_URL]
"""

import base64
import os
import sys

import framework

FOLDER = os.path.dirname(os.path.abspath(__file__))
EXECUTOR = {
    "executor_id": {"value": "shell"},
    "command": {
        # The agent copies each URI into the sandbox, where the command starts.
        "uris": [{"value": os.path.join(FOLDER, "executor.py")}],
        "shell": False, "value": sys.executable, "arguments": [sys.executable, "executor.py"]},
}


class ExecutorFramework(framework.Framework):
    def work_of(self, slot):
        command = f"while echo {slot.name} is serving; do sleep 5; done"
        return {"executor": EXECUTOR, "data": base64.b64encode(command.encode()).decode()}


if __name__ == "__main__":
    framework.main(ExecutorFramework)
