// What the tests of the web page set up: mocks, a small framework, and servers on the loopback.
import assert from "node:assert/strict";
import { spawn } from "node:child_process";
import { once } from "node:events";
import { mkdtempSync, rmSync, writeFileSync } from "node:fs";
import { connect, createServer } from "node:net";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { createInterface } from "node:readline";

// Tasks run at once and for ever, so that only a test ends them.
const STEADY = `
[emulation.task_state]
delay_task_starting = 0.0
delay_task_next_state = 0.0

[[task_rule]]
match = "all"
run_for = "24h"
`;

/** Starts the program with more lines of configuration; it ends with the test. */
export async function startMock(test, configuration = "", seed = "7") {
    const folder = mkdtempSync(join(tmpdir(), "mesosmock-page-"));
    const file = join(folder, "config.toml");
    writeFileSync(file, `${configuration}\n${STEADY}`);
    const child = spawn(
        process.env.MESOSMOCK_PROGRAM,
        ["--headless", "--json", "--port", "0", "--seed", seed, "--log-level", "error", "-c", file],
        { stdio: ["ignore", "pipe", "inherit"] },
    );
    const ended = once(child, "exit");
    const stop = async () => {
        child.kill("SIGKILL");
        await ended;
        rmSync(folder, { recursive: true, force: true });
    };
    test.after(stop);
    const [line] = await Promise.race([once(createInterface(child.stdout), "line"), ended]);
    assert.equal(typeof line, "string", "the mock did not start");
    const { url, port, control_url: control } = JSON.parse(line);
    return {
        url,
        port,
        control,
        stop,
        state: async () => (await fetch(`${control}/state`)).json(),
        act: async (action) =>
            assert.equal((await post(`${control}/actions`, { action })).status, 200),
    };
}

const post = (url, body, headers = {}) =>
    fetch(url, {
        method: "POST",
        headers: { "Content-Type": "application/json", Accept: "application/json", ...headers },
        body: JSON.stringify(body),
    });

/** Subscribes, launches tasks on the first agent, and acknowledges the updates of some. */
export async function launch(mock, name, ids, acknowledged = ids, isAware = true) {
    const url = `${mock.url}/api/v1/scheduler`;
    const capabilities = isAware ? [{ type: "PARTITION_AWARE" }] : [];
    const info = { user: "me", name, failover_timeout: 3600, capabilities };
    const stream = await post(url, { type: "SUBSCRIBE", subscribe: { framework_info: info } });
    const events = eventsOf(stream.body);
    let event;
    do event = (await events.next()).value;
    while (event.type !== "OFFERS");
    const offer = event.offers.offers.find((one) => one.agent_id.value.endsWith("-S0"));
    const tasks = ids.map((id) => ({
        name: id,
        task_id: { value: id },
        agent_id: offer.agent_id,
        command: { value: "true" },
        resources: [{ name: "cpus", type: "SCALAR", scalar: { value: 0.01 } }],
    }));
    const accept = {
        offer_ids: [offer.id],
        operations: [{ type: "LAUNCH", launch: { task_infos: tasks } }],
    };
    const call = (body) =>
        post(
            url,
            { framework_id: offer.framework_id, ...body },
            { "Mesos-Stream-Id": stream.headers.get("Mesos-Stream-Id") },
        );
    assert.equal((await call({ type: "ACCEPT", accept })).status, 202);

    const acknowledge = async () => {
        for await (const { update } of events) {
            const { agent_id, task_id, uuid } = update?.status ?? {};
            if (uuid && acknowledged.includes(task_id.value)) {
                await call({ type: "ACKNOWLEDGE", acknowledge: { agent_id, task_id, uuid } });
            }
        }
    };

    // The stream breaks off when the mock ends.
    acknowledge().catch(() => {});
}

async function* eventsOf(body) {
    let rest = Buffer.alloc(0);
    for await (const chunk of body) {
        rest = Buffer.concat([rest, chunk]);
        for (let start; (start = rest.indexOf("\n") + 1) > 0;) {
            const end = start + Number(rest.subarray(0, start));
            if (rest.length < end) break;
            yield JSON.parse(rest.subarray(start, end));
            rest = rest.subarray(end);
        }
    }
}

/** Lets a server listen on a free port until the test ends; resolves to its URL. */
export async function listen(test, server) {
    await once(server.listen(0, "127.0.0.1"), "listening");
    test.after(() => void server.close());
    return `http://127.0.0.1:${server.address().port}`;
}

/** A mapped port, as a container has it. `portOf` tells where it leads now; null for nowhere. */
export const mapPort = (test, portOf) =>
    listen(
        test,
        createServer((outer) => {
            if (portOf() === null) return outer.destroy();
            const inner = connect(portOf(), "127.0.0.1");
            for (const [from, to] of [
                [outer, inner],
                [inner, outer],
            ]) {
                from.on("error", () => to.destroy()).pipe(to);
            }
        }),
    );
