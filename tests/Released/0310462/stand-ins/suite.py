"""suite.py PROGRAM: a suite that relies on docs/STAND_INS.md of 0.4.0. Run it in an empty folder.

The scripts beside it are those that 0.4.0 wrote, with {program} and {folder} for their paths.
"""

import json
import os
import re
import shutil
import signal
import subprocess
import sys
import time
import urllib.request
from pathlib import Path

PATIENCE = 120
NAMES = ["mesos-master", "mesos-agent", "mesos-slave"]
DOMAIN = {"fault_domain": {"region": {"name": "eu"}, "zone": {"name": "eu-1"}}}
HTTP = urllib.request.build_opener(urllib.request.ProxyHandler({}))
started = []


class Program(subprocess.Popen):
    def __init__(self, name, *flags, **variables):
        self.log = Path(f"{len(started)}-{name}.log")
        with self.log.open("w") as log:
            super().__init__(
                [f"./{name}", *flags], stdout=log, stderr=log, env=os.environ | variables
            )
        started.append(self)

    def says(self, pattern):
        def find():
            has_ended = self.poll() is not None
            found = re.search(pattern, self.log.read_text())
            assert found or not has_ended, f"{self.log} lacks {pattern}"
            return found

        return until(find)

    def exits_with(self, code):
        assert self.wait(PATIENCE) == code, self.returncode


def until(condition):
    end = time.monotonic() + PATIENCE
    while not (result := condition()):
        assert time.monotonic() < end, "timed out"
        time.sleep(0.05)
    return result


def ask(port, path, body=None):
    data = json.dumps(body).encode() if body else None
    request = urllib.request.Request(
        f"http://127.0.0.1:{port}{path}", data, {"Content-Type": "application/json"}
    )
    with HTTP.open(request, timeout=PATIENCE) as response:
        return json.load(response)


def assert_has(actual, **expected):
    assert {name: actual.get(name) for name in expected} == expected, actual


def install():
    for name in NAMES:
        script = Path(__file__).with_name(name).read_text()
        for word, path in ("{program}", sys.argv[1]), ("{folder}", os.getcwd()):
            script = script.replace(word, path.replace("'", r"'\''"))
        Path(name).write_text(script)
        Path(name).chmod(0o755)
    Path("config.toml").write_text('[master]\ncluster = "file"\noffer_timeout = "7m"\n')
    Path("resources").write_text("cpus:3;mem:512")


def start_master():
    master = Program(
        "mesos-master",
        "--ip=127.0.0.1",
        "--port=0",
        "--hostname=localhost",
        "--agent_ping_timeout=5mins",
        "--max_slave_ping_timeouts=3",
        "--no-authenticate_frameworks",
        "--unknown=1",
        MESOS_CLUSTER="suite",
    )
    port = int(master.says(r"listening on http://.*:(\d+)\n")[1])
    master.says("no effect here: unknown\n")
    state = ask(port, "/state")
    assert_has(state, cluster="suite", hostname="localhost", slaves=[])
    assert_has(
        state["flags"],
        agent_ping_timeout="5mins",
        max_agent_ping_timeouts="3",
        offer_timeout="7mins",
    )
    return port


def start_agent(master, port, *flags, name="mesos-agent"):
    return Program(
        name,
        f"--master=127.0.0.1:{master}",
        "--ip=127.0.0.1",
        f"--port={port}",
        "--hostname=node-1",
        "--no-hostname_lookup",
        "--work_dir=work",
        f"--resources=file://{os.getcwd()}/resources",
        "--default_role=dev",
        f"--domain={json.dumps(DOMAIN)}",
        "--http_command_executor",
        "--executor_registration_timeout=3mins",
        "--executor_reregistration_timeout=4secs",
        "--unknown=1",
        *flags,
        MESOS_ATTRIBUTES="rack:r1",
    )


def active_agents(master):
    return [agent for agent in ask(master, "/slaves")["slaves"] if agent["active"]]


def registered(master, process):
    process.says("Registered|Re-registered")
    [agent] = until(lambda: active_agents(master))
    return agent


def stop(master, process, how):
    process.send_signal(how)
    process.wait(PATIENCE)
    until(lambda: not active_agents(master))


def is_partitioned(master):
    return ask(master, "/mesosmock/v1/state")["agents"][0]["partitioned"]


def check_agents(master):
    process = start_agent(master, 0)
    first = registered(master, process)
    port = first["port"]
    process.says("no effect here: unknown\n")
    assert_has(first, hostname="node-1", attributes={"rack": "r1"}, domain=DOMAIN)
    assert_has(first["reserved_resources"]["dev"], cpus=3, mem=512, ports="[31000-32000]")
    assert_has(
        ask(port, "/flags")["flags"],
        http_command_executor="true",
        executor_registration_timeout="3mins",
        executor_reregistration_timeout="4secs",
    )
    assert Path("work/meta/slaves/latest").resolve().name == first["id"]

    process.send_signal(signal.SIGSTOP)
    until(lambda: is_partitioned(master))
    process.send_signal(signal.SIGCONT)
    until(lambda: not is_partitioned(master))

    stop(master, process, signal.SIGKILL)
    process = start_agent(master, port, name="mesos-slave")
    assert registered(master, process)["id"] == first["id"]

    stop(master, process, signal.SIGTERM)
    more = "--resources=cpus:4;mem:512"
    start_agent(master, port, more).exits_with(1)
    process = start_agent(master, port, more, "--reconfiguration_policy=additive")
    assert registered(master, process)["id"] == first["id"]

    stop(master, process, signal.SIGTERM)
    os.remove("work/meta/slaves/latest")
    process = start_agent(master, port, more)
    assert registered(master, process)["id"] != first["id"]

    stop(master, process, signal.SIGUSR1)
    process.exits_with(0)
    until(lambda: not ask(master, "/slaves")["slaves"])

    shutil.rmtree("work")
    process = start_agent(master, 0)
    last = registered(master, process)
    ask(master, "/mesosmock/v1/actions", {"action": f"agents gone agent:{last['id']}"})
    process.exits_with(0)


try:
    install()
    Program("mesos-master", "--version").says(r"^mesos 1\.11\.0\n")
    Program("mesos-master", "--port=x").exits_with(2)
    Program("mesos-agent").exits_with(2)
    check_agents(start_master())

    # A later release must take these scripts for its own, and replace them.
    subprocess.run([sys.argv[1], "stand-ins", "."], check=True)
finally:
    for program in reversed(started):
        program.send_signal(signal.SIGCONT)
        program.terminate()
        program.wait(PATIENCE)
        print(f"== {program.log}\n{program.log.read_text()}")
print("passed")
