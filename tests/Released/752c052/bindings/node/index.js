// A mock Mesos cluster in a test. types.d.ts describes each call. This is CommonJS, because Jest
// loads nothing else by default.
"use strict";
const { spawn } = require("node:child_process");
const { once } = require("node:events");
const { request } = require("node:http");
const { performance } = require("node:perf_hooks");
const process = require("node:process");
const { createInterface } = require("node:readline");
const { text } = require("node:stream/consumers");
const { clearTimeout, setTimeout } = require("node:timers");
const { setTimeout: pause } = require("node:timers/promises");
const { URL } = require("node:url");
const { findProgram } = require("./program.js");
const { runnerOf } = require("./runners.js");

/** @import { Socket } from "node:net" */
/** @import { Runner } from "./runners.js" */
/** @import { MockCluster, Options, Word } from "./types.js" */

const TIMEOUT_MILLISECONDS = 60_000;

// The mock itself gives a framework 10 s to end.
const STOP_MILLISECONDS = 30_000;

// The mock itself opens a port after 30 s, if the fault conn.refused has closed it.
const RETRY_MILLISECONDS = 40_000;
const RETRY_PAUSE_MILLISECONDS = 200;

// An older mock refuses what it does not know with these statuses.
const UNKNOWN_ACTION = 400;
const UNKNOWN_ROUTE = 404;

// A proxy answers so while the mock refuses connections.
const BAD_GATEWAY = 502;

// By this header the mock notices that another test has reset the cluster.
const CLUSTER_HEADER = "mesosmock-cluster";

exports.start = start;
exports.connect = connect;

/** @param {any[]} given */
async function start(...given) {
    const [test, command = [], options = {}] = Array.isArray(given[0]) ? [null, ...given] : given;
    if (typeof test === "string" || !Array.isArray(command))
        throw new TypeError('the command must be a list, such as ["./scheduler", "{url}"]');

    const runner = runnerOf(test);

    // Jest gives a test a copy of process.env, which spawn would not use by itself.
    const mock = spawn(findProgram(), argumentsOf(command, options), { env: process.env });
    await once(mock, "spawn");
    const exit = once(mock, "exit");
    const log = text(mock.stderr);
    const pipes = /** @type {Socket[]} */ ([mock.stdout, mock.stderr]);

    // A mock that refuses its options does not read this, and stop() reports why.
    mock.stdin.on("error", () => {}).end(options.config);

    /** @param {Promise<unknown>} [asked] the request to stop, if the mock has started */
    async function stop(asked) {
        for (const handle of [mock, ...pipes]) handle.ref();
        const timer = setTimeout(() => mock.kill("SIGKILL"), STOP_MILLISECONDS);

        // Only a mock that refuses gets a signal, which on Windows is no orderly end.
        await asked?.catch(() => mock.kill());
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

    // A mock that nobody closes must not keep the runner alive. It ends with this process.
    for (const handle of [mock, ...pipes]) handle.unref();
    const cluster = new Cluster(JSON.parse(line), runner, stop);
    runner.after?.(() => cluster.close());
    return cluster;
}

/** @param {any[]} given */
async function connect(...given) {
    const [test, address] = given.length === 1 ? [null, ...given] : given;
    const runner = runnerOf(test);
    const url = `${address}`.includes("://") ? `${address}` : `http://${address}`;
    const control = new URL(`${url.replace(/\/*([?#].*)?$/, "")}/mesosmock/v1`);
    const addresses = { url: url.replace(/\/+$/, ""), control_url: control.href };
    const cluster = new Cluster(addresses, runner);
    await cluster.greet();
    runner.after?.(() => cluster.close());
    return cluster;
}

/**
 * @param {readonly Word[]} command
 * @param {Options} options
 */
function argumentsOf(command, { agents, config, configFile, scenario, env, cwd, flags = [] }) {
    const words = ["--json", ...flags.map(String), "--exit-with", `${process.pid}`];
    if (config !== undefined) words.push("--config", "-");
    if (configFile) words.push("--config", configFile);
    if (scenario) words.push("--scenario", scenario);
    if (cwd) words.push("--cwd", cwd);
    for (const [name, value] of Object.entries(env ?? {})) {
        // Anybody can read a command line, and an inherited variable may be a secret.
        if (value !== undefined && `${value}` !== process.env[name])
            words.push("--env", `${name}=${value}`);
    }

    const given = new Set(words.map((word) => word.split("=")[0]));
    const hasFile = ["--config", "-config", "-c", "--scenario"].some((name) => given.has(name));
    const seed = process.env.MESOSMOCK_SEED;
    if (!given.has("--scenario")) words.push("--like-mesos");
    if (!given.has("--port")) words.push("--port", "0");
    if (!given.has("--seed") && (seed || !hasFile)) words.push("--seed", seed || "1");
    if (!hasFile && !given.has("--from-state")) agents ??= 3;
    if (agents !== undefined && !given.has("--agents")) words.push("--agents", `${agents}`);
    if (command.length > 0) words.push("--", ...command.map(String));
    return words;
}

/**
 * @param {number} status
 * @param {string} body
 * @returns {any} Undefined if the body is not from the mock.
 */
function answerOf(status, body) {
    if (!body.startsWith("{")) return undefined;
    try {
        const answer = JSON.parse(body);
        const hasReason = typeof (answer.report ?? answer.error) === "string";
        return status === 200 || hasReason ? answer : undefined;
    } catch {
        return undefined;
    }
}

/** @param {any} error It has `errors` if the host has several addresses. */
function isRefusal(error) {
    return [error, ...(error.errors ?? [])].some(({ code }) => code === "ECONNREFUSED");
}

/** @param {string} url */
function withoutCredentials(url) {
    return Object.assign(new URL(url), { username: "", password: "" }).href;
}

/** @implements {MockCluster} */
class Cluster {
    /** @type {number | undefined} */
    #timeout;
    /** @type {Promise<void> | undefined} */
    #closed;
    #runner;
    #stop;
    #controlUrl;
    #token;
    /** @type {string | undefined} */
    #clusterId;
    #hasFailed = false;

    /**
     * @param {{ url: string, control_url: string, control_token?: string }} started
     * @param {Runner} runner
     * @param {(asked: Promise<unknown>) => Promise<void>} [stop] absent if the mock is shared
     */
    constructor(started, runner, stop) {
        this.url = started.url;
        this.#controlUrl = started.control_url;
        this.#token = started.control_token ?? process.env.MESOSMOCK_TOKEN?.trim();
        this.#runner = runner;
        this.#stop = stop;
    }

    get timeout() {
        return this.#timeout ?? TIMEOUT_MILLISECONDS;
    }

    set timeout(milliseconds) {
        this.#timeout = milliseconds;
    }

    async reset() {
        try {
            // A crash in a shared mock is that of an earlier test.
            if (this.#stop) await this.expectNoCrash();
        } finally {
            await this.#replaceCluster();
        }
    }

    /** @param {string} action */
    async act(action) {
        // A restart would hide an earlier crash.
        await this.#send("wait", { expr: "", fail_on_exit: true });
        await this.#send("actions", { action });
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
        return this.#judge("recovery", { timeout: this.#givenSeconds });
    }

    expectNoFindings(severity = "warning") {
        return this.#wait(`not lint(${severity})`, 0);
    }

    /** @param {string} action */
    expectRecovery(action) {
        // A missing action would only wait, and pass.
        return this.#judge("recovery", { action: action ?? "", timeout: this.#givenSeconds });
    }

    /** @param {string} check */
    runCheck(check) {
        return this.#judge("checks/run", { check, timeout: this.#givenSeconds });
    }

    runScenario() {
        return this.#judge("scenario", {});
    }

    async waitForExit() {
        return (await this.#send("wait/exit", { timeout: this.timeout / 1000 })).exit_code;
    }

    async tasks(selector = "task(*)") {
        return (await this.#send(`tasks?match=${encodeURIComponent(selector)}`)).tasks;
    }

    async calls(type = "*") {
        return (await this.#send(`calls?type=${encodeURIComponent(type)}`)).calls;
    }

    async findings(severity = "hint") {
        return (await this.#send(`lint?severity=${encodeURIComponent(severity)}`)).findings;
    }

    async greet() {
        let answer = await this.#send("connect").catch((error) => {
            if (error.status !== UNKNOWN_ROUTE) throw error;
            return this.#send("state?only=clock").then(() => ({}));
        });
        this.url = answer.url ?? this.url;
        if (answer.control_url) {
            this.#controlUrl = new URL(answer.control_url, `${this.#controlUrl}/`).href;
            answer = await this.#send("connect");
        }
        for (const warning of answer.warnings ?? []) this.#show(`mesosmock: ${warning}`);
    }

    async expectNoCrash() {
        if (!this.#hasFailed) await this.#send("wait", { expr: "", fail_on_exit: true });
    }

    close({ failed = this.#runner.mayHaveFailed() } = {}) {
        const stop = () => this.#stop?.(this.#send("stop", {}));
        this.#closed ??= this.#conclude(failed).finally(stop);
        return this.#closed;
    }

    get #givenSeconds() {
        return this.#timeout === undefined ? undefined : this.#timeout / 1000;
    }

    async #replaceCluster() {
        const answer = await this.#send("actions", { action: "cluster reset" }).catch((error) => {
            const isOlder = error.status === UNKNOWN_ACTION;
            throw isOlder ? new Error("reset needs mesosmock 0.10.0 or later") : error;
        });
        this.#hasFailed = false;
        if (answer.warning) this.#show(`mesosmock: ${answer.warning}`);
    }

    /** @param {boolean} failed */
    async #conclude(failed) {
        if (failed && this.#stop) this.#show((await this.#send("evidence", {})).text);
        await this.expectNoCrash();
    }

    /**
     * @param {string} route
     * @param {object} body
     */
    async #judge(route, body) {
        const { verdict, explanation, weakness, unverified = [] } = await this.#send(route, body);
        for (const clause of unverified) this.#show(`not verified: ${clause}`);
        if (verdict === "weak" && explanation) this.#show(`weak: ${explanation}`);
        else if (weakness) this.#show(`weak: ${weakness}`);
    }

    /** @param {string} note */
    #show(note) {
        if (this.#runner.show) note.split("\n").forEach(this.#runner.show);
        else process.stderr.write(`${note}\n`);
    }

    /**
     * @param {string} expr
     * @param {number} milliseconds
     */
    async #wait(expr, milliseconds, { never = false } = {}) {
        const timeout = milliseconds / 1000;
        await this.#judge("wait", {
            expr,
            timeout,
            after: "last-action",
            never,
            fail_on_exit: true,
        });
    }

    /**
     * @param {string} route
     * @param {object} [body]
     */
    async #send(route, body) {
        const { status, answer } = await this.#askPatiently(route, body).catch((error) => {
            // The check for a crash would only wait once more, and hide this error.
            this.#hasFailed = true;
            throw error;
        });
        if (status === 200) return answer;

        const { report, error, nearest = [] } = answer;
        if (!report) throw Object.assign(new Error([error, ...nearest].join("\n  ")), { status });
        this.#hasFailed = true;
        throw new Error(report);
    }

    /**
     * @param {string} route
     * @param {object} [body]
     */
    async #askPatiently(route, body) {
        const deadline = performance.now() + RETRY_MILLISECONDS;
        while (performance.now() < deadline) {
            const got = await this.#ask(`${this.#controlUrl}/${route}`, body);
            if (got) return got;
            await pause(RETRY_PAUSE_MILLISECONDS);
        }
        throw new Error(
            `mesosmock does not answer at ${withoutCredentials(this.#controlUrl)} ` +
                `for ${RETRY_MILLISECONDS / 1000} s; if it runs, set [control] port, ` +
                "which keeps the control API open during conn.refused",
        );
    }

    /**
     * Resolves to undefined if the request has not reached a shared mock.
     * @param {string} url
     * @param {object} [body]
     */
    async #ask(url, body) {
        // fetch would give up after five minutes.
        const sent = request(url, {
            method: body ? "POST" : "GET",
            headers: { "Content-Type": "application/json" },
            agent: false,
        });
        if (this.#token) sent.setHeader("Authorization", `Bearer ${this.#token}`);
        if (this.#clusterId) sent.setHeader(CLUSTER_HEADER, this.#clusterId);
        const isShared = !this.#stop;
        let response;
        try {
            [response] = await once(sent.end(JSON.stringify(body)), "response");
        } catch (error) {
            if (isShared && isRefusal(error)) return undefined;
            throw error;
        }

        this.#clusterId = response.headers[CLUSTER_HEADER] ?? this.#clusterId;
        const status = response.statusCode;
        const answer = answerOf(status, await text(response));
        if (answer) return { status, answer };
        if (isShared && status === BAD_GATEWAY) return undefined;
        throw new Error(
            `HTTP ${status} from ${withoutCredentials(url)} is not an answer of mesosmock; ` +
                "a proxy is the likely cause: check its path and its time limits",
        );
    }
}
