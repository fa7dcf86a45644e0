#!/usr/bin/env python3
"""A Mesos framework that keeps three tasks running, on Python's standard library alone.

    python3 framework.py [MASTER_URL]

It survives a crash if MESOSMOCK_STATE_DIR names a folder for its state.
"""

import contextlib
import http.client
import json
import os
import queue
import random
import signal
import socket
import sys
import threading
import time
from dataclasses import dataclass
from urllib.parse import urljoin, urlsplit

NEEDS = {"cpus": 0.1, "mem": 32}
CALL_TIMEOUT = 10  # all times are seconds
ASK_AGAIN = 30  # when a launch, a KILL or a RECONCILE has had no answer
RECONCILE_EVERY = 300
FILTERS = {"refuse_seconds": 60}  # long: REVIVE brings offers back when there is work
# An unreachable task may still run. It is replaced now, and killed if it comes back.
ENDED = {"TASK_FINISHED", "TASK_FAILED", "TASK_KILLED", "TASK_ERROR", "TASK_LOST", "TASK_DROPPED",
         "TASK_GONE", "TASK_GONE_BY_OPERATOR", "TASK_UNREACHABLE", "TASK_UNKNOWN"}
FAILURES = (OSError, ValueError, http.client.HTTPException)
STATE_DIR = os.environ.get("MESOSMOCK_STATE_DIR")
STATE_FILE = STATE_DIR and os.path.join(STATE_DIR, "state.json")

now = time.monotonic


def log(text):
    print(time.strftime("%H:%M:%S"), text, flush=True)


def rename(source: str, target: str) -> None:
    """On Windows, a virus scanner may hold a new file for a moment."""
    for _ in range(20):
        with contextlib.suppress(PermissionError):
            os.replace(source, target)
            return
        time.sleep(0.05)
    os.replace(source, target)


@dataclass
class Slot:
    """A task that should run, and the launch that stands for it now."""
    name: str
    task: dict = None  # its task_id and agent_id; None while nothing is launched
    launches: int = 0
    state: str = None
    launched_at: float = 0
    pause: float = 0
    due: float = 0  # without a task: when to launch; with one: when to reconcile it


class Framework:
    def __init__(self, master):
        self.home = self.leader = self.url = master.rstrip("/") + "/api/v1/scheduler"
        self.id = self.stream_id = self.written = None
        self.slots = [Slot(f"web-{i}") for i in range(3)]
        self.strays = {}  # task id -> when to send the next KILL
        self.unused = []  # ids of offers that are still to be declined
        self.pause = self.silence_max = self.decline_at = self.revive_at = self.reconcile_at = 0
        self.stopping = self.hinted = False
        self.load()

    def load(self):
        if STATE_FILE and os.path.exists(STATE_FILE):
            with open(STATE_FILE) as file:
                saved = json.load(file)
            self.id, self.strays = saved["id"], dict.fromkeys(saved["strays"], 0)
            self.slots = [Slot(**slot) for slot in saved["slots"]]

    def save(self):
        """Stores what a restart needs. The rename is atomic: a crash leaves a whole file."""
        if not STATE_FILE:
            return
        slots = [{"name": s.name, "task": s.task, "launches": s.launches} for s in self.slots]
        text = json.dumps({"id": self.id, "slots": slots, "strays": list(self.strays)})
        if text == self.written:  # most updates change nothing, and a disk is slow
            return
        os.makedirs(STATE_DIR, exist_ok=True)
        with open(STATE_FILE + ".new", "w") as file:
            file.write(text)
        rename(STATE_FILE + ".new", STATE_FILE)
        self.written = text

    def start_anew(self):
        self.id, self.strays = None, {}
        self.slots = [Slot(slot.name) for slot in self.slots]
        self.save()

    def run(self):
        while not self.stopping:
            try:
                self.subscribe()
                return
            except FAILURES as error:
                self.pause = min(max(2 * self.pause, 1), 15)
                log(f"no subscription: {error}")
            until = now() + self.pause * random.uniform(0.5, 1)
            while not self.stopping and now() < until:
                time.sleep(0.1)

    def subscribe(self):
        """Follows one event stream. Returns after Ctrl-C; raises when the stream is lost."""
        info = {"user": "nobody", "name": "sample-python", "checkpoint": True,
                "failover_timeout": 7 * 24 * 3600, "capabilities": [{"type": "PARTITION_AWARE"}]}
        call = {"type": "SUBSCRIBE", "subscribe": {"framework_info": info}}
        if self.id:
            call["framework_id"] = info["id"] = self.id
        self.url, self.leader = self.leader, self.home
        with self.post(call, {}) as (response, sock):
            if response.status == 307:
                self.leader = urljoin(self.url, response.getheader("Location"))
            if response.status != 200:
                raise ConnectionError(f"{response.status} {response.read().decode().strip()}")
            self.stream_id = response.getheader("Mesos-Stream-Id")
            sock.settimeout(None)
            events = queue.Queue()
            threading.Thread(target=read_records, args=(response, events), daemon=True).start()
            self.follow(events)
            if self.id and self.call("TEARDOWN"):
                self.start_anew()
                log("torn down")

    def follow(self, events):
        heard_at, self.silence_max, subscribed = now(), CALL_TIMEOUT, False
        while not self.stopping:
            try:
                event = events.get(timeout=0.2)
            except queue.Empty:
                if now() - heard_at > self.silence_max:
                    raise TimeoutError("no heartbeats") from None
            else:
                if isinstance(event, Exception):
                    raise event
                heard_at = now()
                subscribed |= event.get("type") == "SUBSCRIBED"
                self.on_event(event)
            if subscribed:
                self.do_what_is_due()

    def on_event(self, event):
        kind = event.get("type")  # what is not named here is ignored
        if kind == "SUBSCRIBED":
            self.on_subscribed(event["subscribed"])
        elif kind == "OFFERS":
            for offer in event["offers"].get("offers", []):
                self.on_offer(offer)
        elif kind == "UPDATE":
            self.on_update(event["update"]["status"])
        elif kind == "ERROR":
            self.on_error(event["error"]["message"])

    def on_subscribed(self, subscribed):
        self.id = subscribed["framework_id"]
        self.save()
        self.silence_max = 5 * subscribed.get("heartbeat_interval_seconds", 15)
        self.pause = self.revive_at = self.reconcile_at = 0
        self.unused = []  # offers end with their subscription
        log(f"subscribed as {self.id['value']}")

    def on_offer(self, offer):
        slot = self.waiting_slot()
        offered = {r["name"]: r["scalar"]["value"] for r in offer["resources"] if "scalar" in r}
        if not slot or any(offered.get(name, 0) < need for name, need in NEEDS.items()):
            self.unused.append(offer["id"])
            return
        slot.launches += 1
        task_id = f"{slot.name}.{slot.launches}"  # never the same id twice
        slot.task = {"task_id": {"value": task_id}, "agent_id": offer["agent_id"]}
        slot.launched_at, slot.due, self.revive_at = now(), now() + ASK_AGAIN, 0
        self.save()  # before the call: a launch that is not stored would be made twice
        task = {**slot.task, "name": slot.name, **self.work_of(slot),
                "resources": [{"name": name, "type": "SCALAR", "scalar": {"value": need}}
                              for name, need in NEEDS.items()]}
        log(f"{task_id} launching on {offer['hostname']}")
        launch = {"type": "LAUNCH", "launch": {"task_infos": [task]}}
        if not self.call("ACCEPT", {"offer_ids": [offer["id"]], "operations": [launch],
                                    "filters": FILTERS}):
            self.unused.append(offer["id"])  # reconciliation tells whether the task exists

    def work_of(self, slot):
        return {"command": {"value": "sleep 1000000"}}

    def on_update(self, status):
        task_id, state = status["task_id"]["value"], status.get("state")
        slot = next((s for s in self.slots if s.task and s.task["task_id"]["value"] == task_id),
                    None)
        if not slot or slot.state != state:
            log(f"{task_id} {state} {status.get('reason', '')}".strip())
        if slot and state in ENDED:
            crashed = state != "TASK_FINISHED" and now() - slot.launched_at < 60
            slot.pause = min(max(2 * slot.pause, 0.5), 30) if crashed else 0
            slot.task, slot.state, slot.due = None, None, now() + slot.pause
        elif slot:
            slot.state, slot.due = state, now() + RECONCILE_EVERY
        elif state in ENDED:
            self.strays.pop(task_id, None)
        else:
            self.strays.setdefault(task_id, 0)
        self.save()  # before the acknowledgement: after it, the update never comes again
        if "uuid" in status:
            self.call("ACKNOWLEDGE", {key: status[key] for key in ("agent_id", "task_id", "uuid")})
        if state == "TASK_FINISHED" and not self.hinted:
            self.hinted = True
            log("hint: tasks run on with `mesosmock --like-mesos`, unless a rule has run_for")

    def on_error(self, message):
        if message == "Framework failed over":
            sys.exit("another scheduler has taken over")
        if message == "Framework has been removed":  # its id and its tasks are gone for good
            self.start_anew()
        raise ConnectionError(message)

    def do_what_is_due(self):
        if self.unused and now() >= self.decline_at:
            if self.call("DECLINE", {"offer_ids": self.unused, "filters": FILTERS}):
                self.unused = []
            else:
                self.decline_at = now() + 5
        if self.waiting_slot() and now() >= self.revive_at:
            self.revive_at = now() + 10
            self.call("REVIVE")
        everything = now() >= self.reconcile_at
        asked = [slot for slot in self.slots if slot.task and (everything or now() >= slot.due)]
        for slot in asked:
            slot.due = now() + ASK_AGAIN
        if asked:  # finds tasks that the master does not know
            self.call("RECONCILE", {"tasks": [slot.task for slot in asked]})
        if everything:  # finds tasks that we do not know
            self.reconcile_at = now() + RECONCILE_EVERY
            self.call("RECONCILE", {"tasks": []})
        for task_id in [stray for stray, due in self.strays.items() if now() >= due]:
            self.strays[task_id] = now() + ASK_AGAIN
            log(f"{task_id} was replaced: killing it")
            self.call("KILL", {"task_id": {"value": task_id}})

    def waiting_slot(self):
        return next((slot for slot in self.slots if not slot.task and now() >= slot.due), None)

    def call(self, kind, body=None):
        """Tells whether the master took the call."""
        call = {"type": kind, "framework_id": self.id, **({kind.lower(): body} if body else {})}
        try:
            with self.post(call, {"Mesos-Stream-Id": self.stream_id}) as (response, _):
                status, text = response.status, response.read().decode().strip()
        except FAILURES as error:
            status, text = 0, error
        if status in (307, 403):  # this master no longer leads, or has dropped the subscription
            raise ConnectionError(f"{kind}: {status} {text}")
        if status != 202:
            log(f"{kind} failed: {status or 'no answer'} {text}")
        return status == 202

    @contextlib.contextmanager
    def post(self, call, headers):
        url = urlsplit(self.url)
        connection = http.client.HTTPConnection(url.netloc, timeout=CALL_TIMEOUT)
        with contextlib.closing(connection):
            connection.request("POST", url.path, json.dumps(call), {
                "Content-Type": "application/json", "Accept": "application/json", **headers})
            sock = connection.sock
            try:
                yield connection.getresponse(), sock
            finally:
                with contextlib.suppress(OSError):
                    sock.shutdown(socket.SHUT_RDWR)  # wakes the thread that reads


def read_records(stream, events):
    """RecordIO: a length in bytes, a newline, that many bytes. HTTP's chunks mean nothing."""
    try:
        while length := stream.readline():
            events.put(json.loads(stream.read(int(length))))
        events.put(ConnectionError("the stream ended"))
    except Exception as error:  # whatever it is, the other thread must hear of it
        events.put(ConnectionError(f"the stream broke: {error}"))


def main(kind):
    framework = kind(sys.argv[1] if len(sys.argv) > 1
                     else os.environ.get("MESOSMOCK_URL") or "http://127.0.0.1:5050")
    # Only Ctrl-C tears down. A deployment sends SIGTERM, and the tasks must outlive it.
    signal.signal(signal.SIGINT, lambda *_: setattr(framework, "stopping", True))
    signal.signal(signal.SIGTERM, lambda *_: sys.exit())
    framework.run()


if __name__ == "__main__":
    main(Framework)
