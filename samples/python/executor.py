#!/usr/bin/env python3
"""A Mesos executor that runs the data of each task as a shell command, on Python's standard
library alone. It sends each message of its scheduler back.

An agent starts it; see executor_framework.py.
"""

import base64
import contextlib
import http.client
import json
import os
import queue
import random
import re
import signal
import subprocess
import sys
import threading
import time
import uuid

AGENT = os.environ["MESOS_AGENT_ENDPOINT"]
IDS = {"framework_id": {"value": os.environ["MESOS_FRAMEWORK_ID"]},
       "executor_id": {"value": os.environ["MESOS_EXECUTOR_ID"]}}
CHECKPOINTS = os.environ.get("MESOS_CHECKPOINT") == "1"
CALL_TIMEOUT = 10  # all times are seconds
KILL_GRACE = 3
FAILURES = (OSError, ValueError, http.client.HTTPException)
UNITS = {"ms": 0.001, "secs": 1, "mins": 60, "hrs": 3600, "days": 86400, "weeks": 604800}


def log(text):
    print(time.strftime("%H:%M:%S"), text, file=sys.stderr, flush=True)


def seconds_of(variable):
    """Reads a duration of the agent, such as 15mins."""
    number, unit = re.fullmatch(r"([\d.]+)(\w+)", os.environ.get(variable, "0secs")).groups()
    return float(number) * UNITS.get(unit, 0)


def post(kind, body):
    connection = http.client.HTTPConnection(AGENT, timeout=CALL_TIMEOUT)
    call = {**IDS, "type": kind, kind.lower(): body}
    connection.request("POST", "/api/v1/executor", json.dumps(call),
                       {"Content-Type": "application/json", "Accept": "application/json"})
    return connection


class Executor:
    """One thread owns all state. Other threads send it their news through a queue."""

    def __init__(self):
        self.news = queue.Queue()
        self.processes = {}  # task id -> its process
        self.killed = set()
        self.tasks = {}  # task id -> TaskInfo, until an update of it is acknowledged
        self.updates = {}  # uuid -> update, until it is acknowledged
        self.lost_at = None
        self.stopping = False

    def run(self):
        self.subscribe()
        while not self.stopping or self.processes or (self.updates and not self.lost_at):
            handle, *arguments = self.news.get()
            handle(*arguments)

    def subscribe(self):
        """The agent may have missed anything that it has not acknowledged."""
        body = {"unacknowledged_tasks": list(self.tasks.values()),
                "unacknowledged_updates": list(self.updates.values())}
        threading.Thread(target=self.read_events, args=(body,), daemon=True).start()

    def read_events(self, body):
        try:
            with contextlib.closing(post("SUBSCRIBE", body)) as connection:
                sock, response = connection.sock, connection.getresponse()
                if response.status != 200:
                    raise ConnectionError(f"{response.status} {response.read().decode()}")
                sock.settimeout(None)
                while length := response.readline():
                    self.news.put((self.on_event, json.loads(response.read(int(length)))))
            self.news.put((self.on_lost, "the stream ended"))
        except FAILURES as error:
            self.news.put((self.on_lost, error))

    def on_lost(self, cause):
        log(f"no subscription: {cause}")
        self.lost_at = self.lost_at or time.monotonic()
        if CHECKPOINTS and time.monotonic() - self.lost_at < seconds_of("MESOS_RECOVERY_TIMEOUT"):
            # A restarted agent waits only as long as the longest backoff.
            pause = random.uniform(0.1, 0.25) * seconds_of("MESOS_SUBSCRIPTION_BACKOFF_MAX")
            self.later(pause, self.subscribe)
        else:
            self.shut_down()

    def on_event(self, event):
        kind = event.get("type")  # what is not named here is ignored
        body = event.get(str(kind).lower())
        if kind == "SUBSCRIBED":
            log(f"subscribed at {body['agent_info']['hostname']}")
            self.lost_at = None
            for update in list(self.updates.values()):  # some are newer than the SUBSCRIBE
                self.call("UPDATE", update)
        elif kind == "LAUNCH":
            self.launch(body["task"])
        elif kind == "LAUNCH_GROUP":
            for task in body["task_group"]["tasks"]:
                self.launch(task)
        elif kind == "KILL":
            grace = body.get("kill_policy", {}).get("grace_period", {}).get("nanoseconds")
            self.kill(body["task_id"]["value"], KILL_GRACE if grace is None else grace / 1e9)
        elif kind == "ACKNOWLEDGED":
            self.updates.pop(body["uuid"], None)
            self.tasks.pop(body["task_id"]["value"], None)
        elif kind == "MESSAGE":
            self.call("MESSAGE", body)
        elif kind == "SHUTDOWN":
            self.shut_down()
        elif kind == "ERROR":
            log(f"error of the agent: {body['message']}")

    def launch(self, task):
        task_id = task["task_id"]["value"]
        self.tasks[task_id] = task
        command = base64.b64decode(task.get("data", "")).decode()
        process = subprocess.Popen(command, shell=True, start_new_session=True)
        self.processes[task_id] = process
        self.update(task_id, "TASK_RUNNING")
        threading.Thread(target=lambda: self.news.put((self.on_exit, task_id, process.wait())),
                         daemon=True).start()

    def on_exit(self, task_id, code):
        del self.processes[task_id]
        state = ("TASK_KILLED" if task_id in self.killed
                 else "TASK_FINISHED" if code == 0 else "TASK_FAILED")
        self.killed.discard(task_id)
        self.update(task_id, state, message=f"The command ended with {code}")

    def kill(self, task_id, grace):
        if process := self.processes.get(task_id):
            self.killed.add(task_id)
            self.signal(process, signal.SIGTERM)
            self.later(grace, self.signal, process, signal.SIGKILL)

    def signal(self, process, number):
        if process.poll() is None:
            with contextlib.suppress(ProcessLookupError):
                os.killpg(process.pid, number)

    def shut_down(self):
        self.stopping = True
        for task_id in list(self.processes):
            self.kill(task_id, seconds_of("MESOS_EXECUTOR_SHUTDOWN_GRACE_PERIOD") / 2)

    def update(self, task_id, state, **more):
        log(f"{task_id} {state}")
        key = base64.b64encode(uuid.uuid4().bytes).decode()
        self.updates[key] = {"status": {
            "task_id": {"value": task_id}, "executor_id": IDS["executor_id"], "state": state,
            "source": "SOURCE_EXECUTOR", "uuid": key, "timestamp": time.time(), **more}}
        if not self.lost_at:
            self.call("UPDATE", self.updates[key])

    def call(self, kind, body):
        """An update that fails here is sent again with the next SUBSCRIBE."""
        try:
            with contextlib.closing(post(kind, body)) as connection:
                if (response := connection.getresponse()).status != 202:
                    log(f"{kind} failed: {response.status} {response.read().decode()}")
        except FAILURES as error:
            log(f"{kind} failed: {error}")

    def later(self, seconds, *news):
        timer = threading.Timer(seconds, self.news.put, [news])
        timer.daemon = True
        timer.start()


if __name__ == "__main__":
    Executor().run()
