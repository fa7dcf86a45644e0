// A mock Mesos cluster in a test. types.d.ts describes each call.
import { spawn } from "node:child_process";
import { once } from "node:events";
import { existsSync } from "node:fs";
import { request } from "node:http";
import process from "node:process";
import { createInterface } from "node:readline";
import { text } from "node:stream/consumers";
import { clearTimeout, setTimeout } from "node:timers";
import { fileURLToPath, URL } from "node:url";

/** @import { MockCluster, Options } from "./types.js" */

const ALWAYS = "count(agent(*)) >= 0";

// The mock itself gives a framework 10 s to end.
const STOP_MILLISECONDS = 30_000;

/** @type {typeof import("./types.js").start} */
export async function start(test, command = [], options = {}) {
    const packed = fileURLToPath(new URL("bin/mesosmock", import.meta.url));
    const program = existsSync(packed) ? packed : "mesosmock";
    const mock = spawn(program, argumentsOf(command, options), {
        stdio: ["ignore", "pipe", "pipe"],
    });
    await once(mock, "spawn");
    const exit = once(mock, "exit");
    const log = text(mock.stderr);

    async function stop() {
        mock.kill();
        const timer = setTimeout(() => mock.kill("SIGKILL"), STOP_MILLISECONDS);
        const [code, signal] = await exit;
        clearTimeout(timer);
        if (code !== 0)
            throw new Error(`mesosmock exited with code ${code ?? signal}:\n${await log}`);
    }

    const { value: line } = await createInterface(mock.stdout)[Symbol.asyncIterator]().next();
    if (!line) {
        await stop();
        throw new Error("mesosmock printed no address");
    }

    const started = JSON.parse(line);
    const cluster = new Cluster(started.url, started.control_url);
    test.after(() => cluster.expectNoCrash().finally(stop));
    return cluster;
}

/**
 * @param {readonly string[]} command
 * @param {Options} options
 */
function argumentsOf(command, { configFile, agents, flags = [] }) {
    const words = ["--json", "--port", "0", "--like-mesos", ...flags];
    words.push("--exit-with", `${process.pid}`);
    if (configFile) words.push("--config", configFile);

    const given = new Set(words.map((word) => word.split("=")[0]));
    const hasFile = ["--config", "-config", "-c"].some((name) => given.has(name));
    const seed = process.env.MESOSMOCK_SEED;
    if (!given.has("--seed") && (seed || !hasFile)) words.push("--seed", seed || "1");
    if (!hasFile && !given.has("--from-state")) agents ??= 3;
    if (agents !== undefined && !given.has("--agents")) words.push("--agents", `${agents}`);
    if (command.length > 0) words.push("--", ...command);
    return words;
}

/** @implements {MockCluster} */
class Cluster {
    timeout = 60_000;
    #controlUrl;
    #token = process.env.MESOSMOCK_TOKEN?.trim();
    #hasFailed = false;

    /**
     * @param {string} url
     * @param {string} controlUrl
     */
    constructor(url, controlUrl) {
        this.url = url;
        this.#controlUrl = controlUrl;
    }

    /** @param {string} action */
    async act(action) {
        // A restart would hide an earlier crash.
        await this.#wait(ALWAYS, 0);
        await this.#post("actions", { action });
    }

    /** @param {string} expression */
    waitFor(expression) {
        return this.#wait(expression, this.timeout);
    }

    /**
     * @param {string} expression
     * @param {number} during
     */
    expectNever(expression, during) {
        return this.#wait(expression, during, { never: true });
    }

    expectSteady() {
        return this.waitFor("steady");
    }

    expectNoFindings(severity = "warning") {
        return this.#wait(`not lint(${severity})`, 0);
    }

    /** @param {string} action */
    async expectRecovery(action) {
        await this.expectSteady();
        await this.act(action);
        await this.expectSteady();
        await this.expectNoFindings("error");
    }

    async expectNoCrash() {
        if (!this.#hasFailed) await this.#wait(ALWAYS, 0);
    }

    /**
     * @param {string} expr
     * @param {number} milliseconds
     */
    #wait(expr, milliseconds, { never = false } = {}) {
        const timeout = milliseconds / 1000;
        return this.#post("wait", {
            expr,
            timeout,
            after: "last-action",
            never,
            fail_on_exit: true,
        });
    }

    /**
     * @param {string} route
     * @param {object} body
     */
    async #post(route, body) {
        // fetch would give up after five minutes.
        const sent = request(`${this.#controlUrl}/${route}`, {
            method: "POST",
            headers: { "Content-Type": "application/json" },
            agent: false,
        });
        if (this.#token) sent.setHeader("Authorization", `Bearer ${this.#token}`);
        const [response] = await once(sent.end(JSON.stringify(body)), "response");
        const { report, error, nearest = [] } = JSON.parse(await text(response));
        if (response.statusCode === 200) return;

        if (!report) throw new Error([error, ...nearest].join("\n  "));
        this.#hasFailed = true;
        throw new Error(report);
    }
}
