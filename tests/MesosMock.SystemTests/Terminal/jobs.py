"""An endless job queue that runs three jobs at a time, and retries those that fail."""

import http.client
import itertools
import json
import sys

MASTER = sys.argv[1].split("//")[1]
JSON = {"Content-Type": "application/json", "Accept": "application/json"}
LIVE = {"TASK_STAGING", "TASK_STARTING", "TASK_RUNNING"}


def post(message, headers):
    connection = http.client.HTTPConnection(MASTER)
    connection.request("POST", "/api/v1/scheduler", json.dumps(message), JSON | headers)
    return connection.getresponse()


class Queue:
    def __init__(self, framework_id, stream_id):
        self.framework_id = framework_id
        self.stream_id = stream_id
        self.names = (f"job-{number}" for number in itertools.count(1))
        self.launches = itertools.count(1)
        self.waiting = [next(self.names) for _ in range(3)]
        self.running = {}

    def call(self, kind, body):
        message = {"type": kind, "framework_id": self.framework_id, kind.lower(): body}
        post(message, {"Mesos-Stream-Id": self.stream_id}).close()

    def on_offer(self, offer):
        answer = {"offer_ids": [offer["id"]], "filters": {"refuse_seconds": 1}}
        if not self.waiting:
            self.call("DECLINE", answer)
            return

        name = self.waiting.pop(0)
        task_id = f"{name}.{next(self.launches)}"
        self.running[task_id] = name
        task = {
            "name": name,
            "task_id": {"value": task_id},
            "agent_id": offer["agent_id"],
            "resources": [{"name": "cpus", "type": "SCALAR", "scalar": {"value": 1}}],
            "command": {"value": f"run {name}"},
        }
        launch = {"type": "LAUNCH", "launch": {"task_infos": [task]}}
        self.call("ACCEPT", answer | {"operations": [launch]})

    def on_update(self, status):
        task_id, state = status["task_id"]["value"], status["state"]
        print(task_id, state, flush=True)
        if state not in LIVE and task_id in self.running:
            name = self.running.pop(task_id)
            self.waiting.append(next(self.names) if state == "TASK_FINISHED" else name)
        if "uuid" in status:
            self.call("ACKNOWLEDGE", {key: status[key] for key in ("agent_id", "task_id", "uuid")})


def main():
    info = {"user": "jobs", "name": "jobs", "checkpoint": True, "failover_timeout": 604800}
    stream = post({"type": "SUBSCRIBE", "subscribe": {"framework_info": info}}, {})
    events = (json.loads(stream.read(int(length))) for length in stream)
    queue = Queue(next(events)["subscribed"]["framework_id"], stream.getheader("Mesos-Stream-Id"))
    for event in events:
        if event["type"] == "OFFERS":
            for offer in event["offers"]["offers"]:
                queue.on_offer(offer)
        elif event["type"] == "UPDATE":
            queue.on_update(event["update"]["status"])


main()
