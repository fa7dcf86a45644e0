#!/usr/bin/env node
// A Mesos framework that keeps three tasks running, on the standard library of Node.js 18 alone.
//
//     node framework.mjs [MASTER_URL]
//
// It survives a crash if MESOSMOCK_STATE_DIR names a folder for its state.

import fs from "node:fs";
import http from "node:http";
import { setTimeout as sleep } from "node:timers/promises";

const NEEDS = { cpus: 0.1, mem: 32 };
const CALL_TIMEOUT = 10; // all times are seconds
const ASK_AGAIN = 30; // when a launch, a KILL or a RECONCILE has had no answer
const RECONCILE_EVERY = 300;
const FILTERS = { refuse_seconds: 60 }; // long: REVIVE brings offers back when there is work
// An unreachable task may still run. It is replaced now, and killed if it comes back.
const ENDED = new Set([
    "TASK_FINISHED", "TASK_FAILED", "TASK_KILLED", "TASK_ERROR", "TASK_LOST", "TASK_DROPPED",
    "TASK_GONE", "TASK_GONE_BY_OPERATOR", "TASK_UNREACHABLE", "TASK_UNKNOWN"]);
const STATE_DIR = process.env.MESOSMOCK_STATE_DIR;
const STATE_FILE = STATE_DIR && `${STATE_DIR}/state.json`;

const now = () => performance.now() / 1000;
const log = (text) => console.log(new Date().toTimeString().slice(0, 8), text);

// On Windows, a virus scanner may hold a new file for a moment. The pause blocks, since no call
// may be made before the state is stored.
function rename(from, to) {
    for (let retries = 20; ; retries--) {
        try {
            return fs.renameSync(from, to);
        } catch (error) {
            if (retries === 0) throw error;
            Atomics.wait(new Int32Array(new SharedArrayBuffer(4)), 0, 0, 50);
        }
    }
}

// A task that should run, and the launch that stands for it now. `task` has its task_id and
// agent_id. Without a task, `due` is when to launch; with one, when to reconcile it.
const newSlots = () => [0, 1, 2].map((i) => (
    { name: `web-${i}`, task: null, state: null, launches: 0, launchedAt: 0, pause: 0, due: 0 }));

class Framework {
    slots = newSlots();
    strays = new Map(); // task id -> when to send the next KILL
    unused = []; // ids of offers that are still to be declined
    pause = 0;
    declineAt = 0;
    stopping = false;
    hinted = false;

    constructor(master) {
        this.home = this.leader = new URL("/api/v1/scheduler", master);
        this.load();
    }

    load() {
        if (!STATE_FILE || !fs.existsSync(STATE_FILE)) return;
        const saved = JSON.parse(fs.readFileSync(STATE_FILE, "utf8"));
        this.id = saved.id;
        this.slots = this.slots.map((slot, i) => ({ ...slot, ...saved.slots[i] }));
        this.strays = new Map(saved.strays.map((taskId) => [taskId, 0]));
    }

    // Stores what a restart needs. The rename is atomic: a crash leaves a whole file.
    save() {
        if (!STATE_FILE) return;
        const slots = this.slots.map(({ name, task, launches }) => ({ name, task, launches }));
        const text = JSON.stringify({ id: this.id, slots, strays: [...this.strays.keys()] });
        if (text === this.written) return; // most updates change nothing, and a disk is slow
        fs.mkdirSync(STATE_DIR, { recursive: true });
        fs.writeFileSync(`${STATE_FILE}.new`, text);
        rename(`${STATE_FILE}.new`, STATE_FILE);
        this.written = text;
    }

    startAnew() {
        [this.id, this.slots, this.strays] = [undefined, newSlots(), new Map()];
        this.save();
    }

    async run() {
        while (!this.stopping) {
            try {
                return await this.subscribe();
            } catch (error) {
                this.pause = Math.min(Math.max(2 * this.pause, 1), 15);
                log(`no subscription: ${error.message || error.code}`);
            }
            const until = now() + this.pause * (0.5 + Math.random() / 2);
            while (!this.stopping && now() < until) await sleep(100);
        }
    }

    // Follows one event stream. Returns after Ctrl-C; throws when the stream is lost.
    async subscribe() {
        const info = {
            id: this.id, user: "nobody", name: "sample-javascript", checkpoint: true,
            failover_timeout: 7 * 24 * 3600, capabilities: [{ type: "PARTITION_AWARE" }],
        };
        [this.url, this.leader] = [this.leader, this.home];
        const response = await this.post(
            { type: "SUBSCRIBE", framework_id: this.id, subscribe: { framework_info: info } });
        try {
            if (response.statusCode === 307) {
                this.leader = new URL(response.headers.location, this.url);
            }
            if (response.statusCode !== 200) {
                throw new Error(`${response.statusCode} ${await textOf(response)}`);
            }
            this.streamId = response.headers["mesos-stream-id"];
            response.setTimeout(0);
            const events = [];
            readRecords(response, events);
            await this.follow(events);
            if (this.id && await this.call("TEARDOWN")) {
                this.startAnew();
                log("torn down");
            }
        } finally {
            response.destroy();
        }
    }

    async follow(events) {
        let heardAt = now();
        let subscribed = false;
        this.silenceMax = CALL_TIMEOUT;
        while (!this.stopping) {
            const event = events.shift();
            if (event instanceof Error) throw event;
            if (event) {
                heardAt = now();
                subscribed ||= event.type === "SUBSCRIBED";
                await this.onEvent(event);
            } else if (now() - heardAt > this.silenceMax) {
                throw new Error("no heartbeats");
            } else {
                await sleep(50);
            }
            if (subscribed) await this.doWhatIsDue();
        }
    }

    async onEvent(event) {
        switch (event.type) { // what is not named here is ignored
            case "SUBSCRIBED": return this.onSubscribed(event.subscribed);
            case "UPDATE": return this.onUpdate(event.update.status);
            case "ERROR": return this.onError(event.error.message);
            case "OFFERS":
                for (const offer of event.offers.offers ?? []) await this.onOffer(offer);
        }
    }

    onSubscribed(subscribed) {
        this.id = subscribed.framework_id;
        this.save();
        this.silenceMax = 5 * (subscribed.heartbeat_interval_seconds ?? 15);
        this.pause = this.reviveAt = this.reconcileAt = 0;
        this.unused = []; // offers end with their subscription
        log(`subscribed as ${this.id.value}`);
    }

    async onOffer(offer) {
        const slot = this.waitingSlot();
        const has = ([name, need]) =>
            offer.resources?.some((one) => one.name === name && one.scalar?.value >= need);
        if (!slot || !Object.entries(NEEDS).every(has)) {
            this.unused.push(offer.id);
            return;
        }
        const taskId = `${slot.name}.${++slot.launches}`; // never the same id twice
        slot.task = { task_id: { value: taskId }, agent_id: offer.agent_id };
        [slot.launchedAt, slot.due, this.reviveAt] = [now(), now() + ASK_AGAIN, 0];
        this.save(); // before the call: a launch that is not stored would be made twice
        const task = {
            ...slot.task, name: slot.name, command: { value: "sleep 1000000" },
            resources: Object.entries(NEEDS)
                .map(([name, value]) => ({ name, type: "SCALAR", scalar: { value } })),
        };
        log(`${taskId} launching on ${offer.hostname}`);
        const operations = [{ type: "LAUNCH", launch: { task_infos: [task] } }];
        if (!await this.call("ACCEPT", { offer_ids: [offer.id], operations, filters: FILTERS })) {
            this.unused.push(offer.id); // reconciliation tells whether the task exists
        }
    }

    async onUpdate({ task_id, agent_id, uuid, state, reason = "" }) {
        const slot = this.slots.find((one) => one.task?.task_id.value === task_id.value);
        if (!slot || slot.state !== state) log(`${task_id.value} ${state} ${reason}`.trim());
        if (slot && ENDED.has(state)) {
            const crashed = state !== "TASK_FINISHED" && now() - slot.launchedAt < 60;
            slot.pause = crashed ? Math.min(Math.max(2 * slot.pause, 0.5), 30) : 0;
            [slot.task, slot.state, slot.due] = [null, null, now() + slot.pause];
        } else if (slot) {
            [slot.state, slot.due] = [state, now() + RECONCILE_EVERY];
        } else if (ENDED.has(state)) {
            this.strays.delete(task_id.value);
        } else if (!this.strays.has(task_id.value)) {
            this.strays.set(task_id.value, 0);
        }
        this.save(); // before the acknowledgement: after it, the update never comes again
        if (uuid) await this.call("ACKNOWLEDGE", { agent_id, task_id, uuid });
        if (state === "TASK_FINISHED" && !this.hinted) {
            this.hinted = true;
            log("hint: tasks run on with `mesosmock --like-mesos`, unless a rule has run_for");
        }
    }

    onError(message) {
        if (message === "Framework failed over") {
            console.error("another scheduler has taken over");
            process.exit(1);
        }
        if (message === "Framework has been removed") { // its id and its tasks are gone for good
            this.startAnew();
        }
        throw new Error(message);
    }

    async doWhatIsDue() {
        if (this.unused.length > 0 && now() >= this.declineAt) {
            if (await this.call("DECLINE", { offer_ids: this.unused, filters: FILTERS })) {
                this.unused = [];
            } else {
                this.declineAt = now() + 5;
            }
        }
        if (this.waitingSlot() && now() >= this.reviveAt) {
            this.reviveAt = now() + 10;
            await this.call("REVIVE");
        }
        const everything = now() >= this.reconcileAt;
        const asked = this.slots.filter((slot) => slot.task && (everything || now() >= slot.due));
        for (const slot of asked) slot.due = now() + ASK_AGAIN;
        if (asked.length > 0) { // finds tasks that the master does not know
            await this.call("RECONCILE", { tasks: asked.map((slot) => slot.task) });
        }
        if (everything) { // finds tasks that we do not know
            this.reconcileAt = now() + RECONCILE_EVERY;
            await this.call("RECONCILE", { tasks: [] });
        }
        for (const [taskId, due] of this.strays) {
            if (now() < due) continue;
            this.strays.set(taskId, now() + ASK_AGAIN);
            log(`${taskId} was replaced: killing it`);
            await this.call("KILL", { task_id: { value: taskId } });
        }
    }

    waitingSlot() {
        return this.slots.find((slot) => !slot.task && now() >= slot.due);
    }

    // Tells whether the master took the call.
    async call(type, body) {
        const call = { type, framework_id: this.id, [type.toLowerCase()]: body };
        const [status, text] = await this.post(call, { "Mesos-Stream-Id": this.streamId })
            .then(async (response) => [response.statusCode, await textOf(response)])
            .catch((error) => ["no answer", error.message]);
        // This master no longer leads, or has dropped the subscription.
        if (status === 307 || status === 403) throw new Error(`${type}: ${status} ${text}`);
        if (status !== 202) log(`${type} failed: ${status} ${text}`);
        return status === 202;
    }

    post(call, headers) {
        return new Promise((resolve, reject) => {
            const request = http.request(this.url, {
                method: "POST", agent: false, timeout: CALL_TIMEOUT * 1000,
                headers: {
                    "Content-Type": "application/json", "Accept": "application/json", ...headers,
                },
            }, resolve);
            request.on("timeout", () => request.destroy(new Error("timed out")));
            request.on("error", reject).end(JSON.stringify(call));
        });
    }
}

async function textOf(response) {
    let text = "";
    for await (const piece of response.setEncoding("utf8")) text += piece;
    return text.trim();
}

// RecordIO: a length in bytes, a newline, that many bytes. HTTP's chunks mean nothing.
async function readRecords(stream, events) {
    let bytes = Buffer.alloc(0);
    try {
        for await (const chunk of stream) {
            bytes = Buffer.concat([bytes, chunk]);
            for (let start; (start = bytes.indexOf("\n") + 1) > 0;) {
                const end = start + Number(bytes.toString("ascii", 0, start));
                if (end > bytes.length) break;
                events.push(JSON.parse(bytes.toString("utf8", start, end)));
                bytes = bytes.subarray(end);
            }
        }
        events.push(new Error("the stream ended"));
    } catch (error) {
        events.push(new Error(`the stream broke: ${error.message}`));
    }
}

const framework =
    new Framework(process.argv[2] || process.env.MESOSMOCK_URL || "http://127.0.0.1:5050");
// Only Ctrl-C tears down. A deployment sends SIGTERM, and the tasks must outlive it.
process.on("SIGINT", () => framework.stopping = true);
await framework.run();
