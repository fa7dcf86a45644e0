#!/usr/bin/env python3
"""The framework of the command `growth`. It keeps a number of services or jobs running.

It waits for the answer to each call before it sends the next, and answers each offer by a call of
its own. Each task has a port and a label, and belongs to one of eight tenants of different sizes.
"""

from __future__ import annotations

import argparse
import contextlib
import http.client
import json
import socket
import time
from collections import deque
from collections.abc import Iterator
from pathlib import Path
from typing import Any
from urllib.parse import urlsplit

Json = dict[str, Any]

API = "/api/v1/scheduler"
TENANTS = ("ads", "billing", "chat", "docs", "edge", "feed", "geo", "hotel")
LIVE = ("TASK_STAGING", "TASK_STARTING", "TASK_RUNNING")
MEMORY_STEP = 32
MEMORY_MAX = MEMORY_STEP * len(TENANTS)
TASKS_PER_OFFER = 10
STARTING_MAX = 2000
TASKS_PER_RECONCILE = 500
REFUSE_SECONDS = 3600
RETRY_SECONDS = 0.5

# This file tells the benchmark that all tasks run, at no cost to the mock.
READY = Path("ready")


class Caller:
    """Sends the calls of one subscription. http.client would take longer than the master."""

    def __init__(self, address: tuple[str, int], stream_id: str) -> None:
        self.socket = socket.create_connection(address)
        self.answers = self.socket.makefile("rb")
        self.head = (
            f"POST {API} HTTP/1.1\r\nHost: {address[0]}\r\nMesos-Stream-Id: {stream_id}\r\n"
            "Content-Type: application/json\r\nContent-Length: "
        )

    def send(self, call: Json) -> None:
        body = json.dumps(call)
        self.socket.sendall(f"{self.head}{len(body)}\r\n\r\n{body}".encode())
        status = self.answers.readline()
        if b" 202 " not in status:
            raise ConnectionError(status)
        while self.answers.readline().strip():
            pass


class Tenants:
    def __init__(self, count: int, runs_jobs: bool) -> None:
        self.runs_jobs = runs_jobs
        self.id: Json | None = None
        self.caller: Caller | None = None
        self.waiting = deque(range(count))
        self.next_number = count
        self.launches = 0
        self.has_filters = False
        self.offers: dict[str, Json] = {}
        # The number of the service or job of each current task, by its id.
        self.numbers: dict[str, int] = {}
        self.unconfirmed: set[str] = set()

    def subscribe(self, address: tuple[str, int]) -> None:
        """Handles events until the stream ends."""
        info: Json = {
            "user": "tenants",
            "name": "tenants",
            "roles": ["tenants"],
            "checkpoint": True,
            "failover_timeout": 86400,
            "capabilities": [{"type": "MULTI_ROLE"}, {"type": "PARTITION_AWARE"}],
        }
        call: Json = {"type": "SUBSCRIBE", "subscribe": {"framework_info": info}}
        if self.id:
            call["framework_id"] = info["id"] = self.id
        with contextlib.closing(http.client.HTTPConnection(*address, timeout=75)) as stream:
            stream.request("POST", API, json.dumps(call), {"Content-Type": "application/json"})
            events = stream.getresponse()
            if events.status != 200:
                return
            self.caller = Caller(address, events.headers["Mesos-Stream-Id"])
            while length := events.readline():
                self.handle(json.loads(events.read(int(length))))

    def call(self, kind: str, **body: object) -> None:
        assert self.caller is not None
        self.caller.send({"framework_id": self.id, "type": kind, kind.lower(): body})

    def handle(self, event: Json) -> None:
        if event["type"] == "SUBSCRIBED":
            self.id = event["subscribed"]["framework_id"]
            self.unconfirmed = set(self.numbers)
            self.has_filters = True
            self.offers.clear()
            self.reconcile()
        elif event["type"] == "HEARTBEAT":
            self.reconcile()
        elif event["type"] == "OFFERS":
            self.offers |= {offer["id"]["value"]: offer for offer in event["offers"]["offers"]}
        elif event["type"] == "RESCIND":
            self.offers.pop(event["rescind"]["offer_id"]["value"], None)
        elif event["type"] == "UPDATE":
            self.update(event["update"]["status"])
        elif event["type"] == "ERROR":
            raise SystemExit(event["error"]["message"])
        self.answer_offers()
        if self.waiting and self.has_filters and not self.offers and event["type"] != "OFFERS":
            self.has_filters = False
            self.call("REVIVE")

    def reconcile(self) -> None:
        tasks = [{"task_id": {"value": task_id}} for task_id in sorted(self.unconfirmed)]
        for start in range(0, len(tasks), TASKS_PER_RECONCILE):
            self.call("RECONCILE", tasks=tasks[start : start + TASKS_PER_RECONCILE])

    def answer_offers(self) -> None:
        """Launches in waves, so that no update waits long for its acknowledgement."""
        filters = {"refuse_seconds": REFUSE_SECONDS}
        while self.offers and (len(self.unconfirmed) < STARTING_MAX or not self.waiting):
            _, offer = self.offers.popitem()
            if tasks := list(self.fill(offer)):
                launch = {"type": "LAUNCH", "launch": {"task_infos": tasks}}
                self.call("ACCEPT", offer_ids=[offer["id"]], operations=[launch], filters=filters)
            else:
                self.call("DECLINE", offer_ids=[offer["id"]], filters=filters)
            self.has_filters = True

    def fill(self, offer: Json) -> Iterator[Json]:
        free = {resource["name"]: resource for resource in offer["resources"]}
        if not free.keys() >= {"cpus", "mem", "ports"}:
            return
        cpus, memory = (free[name]["scalar"]["value"] for name in ("cpus", "mem"))
        room = min(TASKS_PER_OFFER, int(cpus), int(memory // MEMORY_MAX))
        ranges = free["ports"]["ranges"]["range"]
        ports = (port for one in ranges for port in range(one["begin"], one["end"] + 1))
        for _, port in zip(range(min(room, len(self.waiting))), ports):
            yield self.describe(self.waiting.popleft(), offer["agent_id"], port)

    def describe(self, number: int, agent_id: Json, port: int) -> Json:
        kind = number % len(TENANTS)
        name = f"{TENANTS[kind]}-{number}"
        self.launches += 1
        task_id = f"{name}__{self.launches:08x}"
        self.numbers[task_id] = number
        self.unconfirmed.add(task_id)
        ports = {"range": [{"begin": port, "end": port}]}
        return {
            "name": name,
            "task_id": {"value": task_id},
            "agent_id": agent_id,
            "command": {"value": f"./{TENANTS[kind]} --shard {number}"},
            "labels": {"labels": [{"key": "tenant", "value": TENANTS[kind]}]},
            "resources": [
                {"name": "cpus", "type": "SCALAR", "scalar": {"value": 1}},
                {"name": "mem", "type": "SCALAR", "scalar": {"value": MEMORY_STEP * (1 + kind)}},
                {"name": "ports", "type": "RANGES", "ranges": ports},
            ],
        }

    def update(self, status: Json) -> None:
        task_id, state = status["task_id"]["value"], status["state"]
        if task_id not in self.numbers:
            if state in LIVE:
                self.call("KILL", task_id=status["task_id"], agent_id=status["agent_id"])
        elif state not in LIVE:
            self.replace(task_id, has_finished=state == "TASK_FINISHED")
        elif state == "TASK_RUNNING":
            self.unconfirmed.discard(task_id)
            if not self.unconfirmed and (self.runs_jobs or not self.waiting):
                READY.touch()
        if "uuid" in status:
            keys = ("agent_id", "task_id", "uuid")
            self.call("ACKNOWLEDGE", **{key: status[key] for key in keys})

    def replace(self, task_id: str, has_finished: bool) -> None:
        number = self.numbers.pop(task_id)
        self.unconfirmed.discard(task_id)
        if self.runs_jobs and has_finished:
            self.waiting.append(self.next_number)
            self.next_number += 1
        else:
            self.waiting.appendleft(number)


def main() -> None:
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument("url")
    parser.add_argument("count", type=int, help="how many tasks run at a time")
    parser.add_argument("--jobs", action="store_true", help="a new job follows a finished one")
    options = parser.parse_args()
    url = urlsplit(options.url)
    tenants = Tenants(options.count, options.jobs)
    while True:
        # The master has failed over, or has closed the stream.
        with contextlib.suppress(OSError, ValueError, http.client.HTTPException):
            tenants.subscribe((url.hostname, url.port))
        time.sleep(RETRY_SECONDS)


if __name__ == "__main__":
    main()
