#!/usr/bin/env python3
"""A Mesos framework that works through a queue of jobs, on Python's standard library alone.

    python3 jobs.py [MASTER_URL] [--count N]

The queue is endless unless you give --count. The exit code is 1 if a job was given up.
It survives a crash if MESOSMOCK_STATE_DIR names a folder for its state.
"""

from __future__ import annotations

import argparse
import contextlib
import http.client
import json
import math
import os
import queue
import random
import signal
import socket
import sys
import threading
import time
from collections.abc import Iterator
from dataclasses import dataclass
from typing import Any
from urllib.parse import urljoin, urlsplit

NEEDS = {"cpus": 0.1, "mem": 32}
OPEN_JOBS_MAX = 3
LAUNCHES_MAX = 8  # of one job; then it is given up
BACKOFF_MAX = 30  # all times are seconds
CALL_TIMEOUT = 10
ASK_AGAIN = 15  # when a launch, a KILL or a RECONCILE has had no answer
RECONCILE_EVERY = 300
FILTERS = {"refuse_seconds": 60}  # long: REVIVE brings offers back when there is work
# An unreachable task may still run. Its job is retried now, and it is killed if it comes back.
ALIVE = {"TASK_STAGING", "TASK_STARTING", "TASK_RUNNING", "TASK_KILLING"}
FAILURES = (OSError, ValueError, http.client.HTTPException)
STATE_DIR = os.environ.get("MESOSMOCK_STATE_DIR", "")
STATE_FILE = os.path.join(STATE_DIR, "jobs.json")

Json = dict[str, Any]
now = time.monotonic


@dataclass
class Job:
    """A job that has left the queue, and has neither finished nor been given up."""

    name: str
    command: str
    launches: int = 0
    task: Json | None = None  # the task_id and agent_id of the launch that stands for it now
    due: float = 0  # without a task: when to launch; with one: when to reconcile it


def job_at(position: int) -> Job:
    """Put your own work here. A job must be safe to repeat: a lost task may have done its work."""
    return Job(f"job-{position}", f"sleep 3 && echo result of job {position}")


class Framework:
    def __init__(self, master: str, count: float) -> None:
        self.home = self.leader = self.url = master.rstrip("/") + "/api/v1/scheduler"
        self.id: Json | None = None
        self.stream_id = ""
        self.count = count
        self.taken = 0  # how many jobs have left the queue
        self.jobs: dict[str, Job] = {}  # the open ones, by name
        self.given_up: list[str] = []
        self.strays: dict[str, float] = {}  # task id -> when to send the next KILL
        self.unused: list[Json] = []  # ids of offers that are still to be declined
        self.pause = self.silence_max = self.decline_at = self.revive_at = self.reconcile_at = 0.0
        self.stopping = False
        self.load()
        self.take_jobs()

    # The jobs

    def take_jobs(self) -> None:
        while len(self.jobs) < OPEN_JOBS_MAX and self.taken < self.count:
            job = job_at(self.taken)
            self.jobs[job.name] = job
            self.taken += 1

    def waiting_jobs(self) -> list[Job]:
        return [job for job in self.jobs.values() if not job.task and now() >= job.due]

    def on_offer(self, offer: Json) -> None:
        offered = {r["name"]: r["scalar"]["value"] for r in offer["resources"] if "scalar" in r}
        room = min(int(offered.get(name, 0) / need) for name, need in NEEDS.items())
        tasks = [self.assign(job, offer) for job in self.waiting_jobs()[:room]]
        if not tasks:
            self.unused.append(offer["id"])
            return
        self.save()  # before the call: a launch that is not stored would be made twice
        launch = {"type": "LAUNCH", "launch": {"task_infos": tasks}}
        accept = {"offer_ids": [offer["id"]], "operations": [launch], "filters": FILTERS}
        if not self.call("ACCEPT", accept):
            self.unused.append(offer["id"])  # reconciliation tells whether the tasks exist

    def assign(self, job: Job, offer: Json) -> Json:
        """Gives the job a new task, and returns its TaskInfo."""
        job.launches += 1
        task_id = f"{job.name}.{job.launches}"  # never the same id twice
        job.task = {"task_id": {"value": task_id}, "agent_id": offer["agent_id"]}
        job.due = now() + ASK_AGAIN
        log(f"{task_id} launching on {offer['hostname']}")
        needs = [{"name": n, "type": "SCALAR", "scalar": {"value": v}} for n, v in NEEDS.items()]
        return {**job.task, "name": job.name, "command": {"value": job.command}, "resources": needs}

    def on_update(self, status: Json) -> None:
        task_id, state = status["task_id"]["value"], status["state"]
        log(f"{task_id} {state} {status.get('reason', '')}".strip())
        job = self.jobs.get(task_id.rpartition(".")[0])
        current_id = job.task["task_id"]["value"] if job and job.task else None
        if job and state == "TASK_FINISHED":  # also of an earlier launch, after a partition
            self.close(job, "finished")
            if current_id and current_id != task_id:
                self.strays[current_id] = 0  # the retry is no longer needed
        elif job and current_id == task_id:
            if state in ALIVE:
                job.due = now() + RECONCILE_EVERY
            else:
                self.retry(job)
        elif state in ALIVE:
            self.strays.setdefault(task_id, 0)
        if state not in ALIVE:
            self.strays.pop(task_id, None)
        self.save()  # before the acknowledgement: after it, the update never comes again
        if "uuid" in status:
            self.call("ACKNOWLEDGE", {key: status[key] for key in ("agent_id", "task_id", "uuid")})

    def retry(self, job: Job) -> None:
        job.task = None
        job.due = now() + min(2 ** (job.launches - 1), BACKOFF_MAX)
        if job.launches >= LAUNCHES_MAX:
            self.given_up.append(job.name)
            self.close(job, "given up")

    def close(self, job: Job, outcome: str) -> None:
        log(f"{job.name} {outcome}, launches: {job.launches}")
        del self.jobs[job.name]
        self.take_jobs()

    def do_what_is_due(self) -> None:
        if self.unused and now() >= self.decline_at:
            if self.call("DECLINE", {"offer_ids": self.unused, "filters": FILTERS}):
                self.unused = []
            else:
                self.decline_at = now() + 5
        if self.waiting_jobs() and now() >= self.revive_at:
            self.revive_at = now() + 5
            self.call("REVIVE")
        everything = now() >= self.reconcile_at
        asked = [job for job in self.jobs.values() if job.task and (everything or now() >= job.due)]
        for job in asked:
            job.due = now() + ASK_AGAIN
        if asked:  # finds tasks that the master does not know
            self.call("RECONCILE", {"tasks": [job.task for job in asked]})
        if everything:  # finds tasks that we do not know
            self.reconcile_at = now() + RECONCILE_EVERY
            self.call("RECONCILE", {"tasks": []})
        for task_id in [stray for stray, due in self.strays.items() if now() >= due]:
            self.strays[task_id] = now() + ASK_AGAIN
            log(f"{task_id} is a copy: killing it")
            self.call("KILL", {"task_id": {"value": task_id}})

    # The state

    def load(self) -> None:
        if STATE_DIR and os.path.exists(STATE_FILE):
            with open(STATE_FILE) as file:
                saved = json.load(file)
            self.id = saved["id"]
            self.taken = saved["taken"]
            self.jobs = {job["name"]: Job(**job) for job in saved["jobs"]}
            self.given_up = saved["given_up"]
            self.strays = dict.fromkeys(saved["strays"], 0)

    def save(self) -> None:
        """Stores what a restart needs. The rename is atomic: a crash leaves a whole file."""
        if STATE_DIR:
            saved = {
                "id": self.id,
                "taken": self.taken,
                "jobs": [{**vars(job), "due": 0} for job in self.jobs.values()],
                "given_up": self.given_up,
                "strays": list(self.strays),
            }
            os.makedirs(STATE_DIR, exist_ok=True)
            with open(STATE_FILE + ".new", "w") as file:
                json.dump(saved, file)
            rename(STATE_FILE + ".new", STATE_FILE)

    def forget_id(self) -> None:
        """The jobs stay. Reconciliation under the next id reports their tasks as ended."""
        self.id = None
        self.save()

    # The subscription

    def run(self) -> None:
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

    def subscribe(self) -> None:
        """Follows one event stream. Returns after TEARDOWN; raises when the stream is lost."""
        info: Json = {
            "user": "nobody",
            "name": "sample-jobs",
            "checkpoint": True,
            "failover_timeout": 7 * 24 * 3600,
            "capabilities": [{"type": "PARTITION_AWARE"}],
        }
        call: Json = {"type": "SUBSCRIBE", "subscribe": {"framework_info": info}}
        if self.id:
            call["framework_id"] = info["id"] = self.id
        self.url, self.leader = self.leader, self.home
        with self.post(call, {}) as (response, sock):
            if response.status == 307:
                self.leader = urljoin(self.url, response.getheader("Location"))
            if response.status != 200:
                raise ConnectionError(f"{response.status} {response.read().decode().strip()}")
            self.stream_id = response.getheader("Mesos-Stream-Id", "")
            sock.settimeout(None)
            events: queue.Queue[Json | Exception] = queue.Queue()
            threading.Thread(target=read_records, args=(response, events), daemon=True).start()
            self.follow(events)
            if not self.call("TEARDOWN"):
                raise ConnectionError("TEARDOWN failed")
            self.forget_id()
            log("torn down")

    def follow(self, events: queue.Queue[Json | Exception]) -> None:
        """Returns after the last job, or after Ctrl-C."""
        heard_at, self.silence_max, subscribed = now(), CALL_TIMEOUT, False
        while not self.stopping and (self.jobs or not subscribed):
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

    def on_event(self, event: Json) -> None:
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

    def on_subscribed(self, subscribed: Json) -> None:
        self.id = subscribed["framework_id"]
        self.save()
        self.silence_max = 5 * subscribed.get("heartbeat_interval_seconds", 15)
        self.pause = self.revive_at = self.reconcile_at = 0
        self.unused = []  # offers end with their subscription
        log(f"subscribed as {subscribed['framework_id']['value']}")

    def on_error(self, message: str) -> None:
        if message == "Framework failed over":
            sys.exit("another scheduler has taken over")
        if message == "Framework has been removed":  # its id and its tasks are gone for good
            self.forget_id()
        raise ConnectionError(message)

    def call(self, kind: str, body: Json | None = None) -> bool:
        """Tells whether the master took the call."""
        call = {"type": kind, "framework_id": self.id, **({kind.lower(): body} if body else {})}
        try:
            with self.post(call, {"Mesos-Stream-Id": self.stream_id}) as (response, _):
                status, text = response.status, response.read().decode().strip()
        except FAILURES as error:
            status, text = 0, str(error)
        if status in (307, 403):  # this master no longer leads, or has dropped the subscription
            raise ConnectionError(f"{kind}: {status} {text}")
        if status != 202:
            log(f"{kind} failed: {status or 'no answer'} {text}")
        return status == 202

    @contextlib.contextmanager
    def post(
        self, call: Json, headers: dict[str, str]
    ) -> Iterator[tuple[http.client.HTTPResponse, socket.socket]]:
        url = urlsplit(self.url)
        formats = {"Content-Type": "application/json", "Accept": "application/json"}
        connection = http.client.HTTPConnection(url.netloc, timeout=CALL_TIMEOUT)
        with contextlib.closing(connection):
            connection.request("POST", url.path, json.dumps(call), formats | headers)
            sock = connection.sock
            try:
                yield connection.getresponse(), sock
            finally:
                with contextlib.suppress(OSError):
                    sock.shutdown(socket.SHUT_RDWR)  # wakes the thread that reads


def read_records(stream: http.client.HTTPResponse, events: queue.Queue[Json | Exception]) -> None:
    """RecordIO: a length in bytes, a newline, that many bytes. HTTP's chunks mean nothing."""
    try:
        while length := stream.readline():
            events.put(json.loads(stream.read(int(length))))
        events.put(ConnectionError("the stream ended"))
    except Exception as error:  # whatever it is, the other thread must hear of it
        events.put(ConnectionError(f"the stream broke: {error}"))


def rename(source: str, target: str) -> None:
    """On Windows, a virus scanner may hold a new file for a moment."""
    for _ in range(20):
        with contextlib.suppress(PermissionError):
            os.replace(source, target)
            return
        time.sleep(0.05)
    os.replace(source, target)


def log(text: str) -> None:
    print(time.strftime("%H:%M:%S"), text, flush=True)


def main() -> int:
    parser = argparse.ArgumentParser(description="Works through a queue of jobs on Mesos.")
    master = os.environ.get("MESOSMOCK_URL") or "http://127.0.0.1:5050"
    parser.add_argument("master", nargs="?", default=master, help="default: %(default)s")
    parser.add_argument("--count", type=int, default=math.inf, help="end after this many jobs")
    options = parser.parse_args()
    framework = Framework(options.master, options.count)
    # Only Ctrl-C tears down early. A deployment sends SIGTERM, and the tasks must outlive it.
    signal.signal(signal.SIGINT, lambda *_: setattr(framework, "stopping", True))
    framework.run()

    given_up, left = len(framework.given_up), len(framework.jobs)
    log(f"jobs: {framework.taken - given_up - left} finished, {given_up} given up, {left} open")
    if left:
        return 130
    return 1 if given_up else 0


if __name__ == "__main__":
    sys.exit(main())
