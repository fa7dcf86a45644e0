// Plays a case of cases.json. $STEPS has a line for each step, with tabs between its words.
import { execFileSync } from "node:child_process";
import { log } from "node:console";
import process from "node:process";
import { test } from "node:test";
import { connect, start } from "mesosmock";

test("case", async (t) => {
    /** @type {import("mesosmock").MockCluster} */
    let mesos;
    /** @type {import("mesosmock").Options} */
    const options = {};
    let started = "";

    /** @param {string} script */
    const shell = (script) => `${execFileSync("sh", ["-ec", script, "sh", started])}`.trim();

    /** @type {Record<string, (...words: string[]) => unknown>} */
    const verbs = {
        config: (...lines) => (options.config = lines.join("\n")),
        cwd: (word) => (options.cwd = word),
        scenario: (word) => (options.scenario = word),
        env: (name, value) => (options.env = { ...process.env, UNSET: undefined, [name]: value }),
        async start(agents, flags, ...command) {
            options.agents = Number(agents);
            mesos = await start(t, command, { ...options, flags: flags.split(" ") });
            started = mesos.url;
        },
        async connect(script) {
            mesos = await connect(script ? shell(script) : started);
        },
        shell,
        url: () => log("url", mesos.url, "of", started),
        reset: () => mesos.reset(),
        /** @returns {Promise<void>} */
        act: (word) => mesos.act(word),
        async tasks(word) {
            for (const task of await mesos.tasks(word)) {
                log("task", task.id, task.state, task.agent_id, task.resources.cpus);
                log("info", task.info.name, task.command, task.statuses.at(-1)?.state);
            }
        },
        async calls(word) {
            for (const call of await mesos.calls(word))
                log("call", call.framework, call.body.type, call.status, ...call.task_ids);
        },
        async findings() {
            for (const finding of await mesos.findings())
                log("finding", finding.severity, finding.rule, finding.count);
        },
        wait_for_exit: async () => log("exit code", await mesos.waitForExit()),
        run_check: (word) => mesos.runCheck(word),
        run_scenario: () => mesos.runScenario(),
        fail: () => Promise.reject(new Error("the test's own mistake")),
        expect_steady: () => mesos.expectSteady(),
        expect_recovery: (word) => mesos.expectRecovery(word),
        wait_for: (word) => mesos.waitFor(word),
        expect_never: (word) => mesos.expectNever(word, 1000),
        expect_no_findings: () => mesos.expectNoFindings(),
        timeout: (word) => (mesos.timeout = Number(word) * 1000),
        await_exit: () => execFileSync("sh", ["../await-exit.sh", mesos.url]),
        die: () => process.exit(9),
    };
    const steps = `${process.env.STEPS}`.split("\n").map((line) => line.split("\t"));
    for (const [verb, ...words] of steps) await verbs[verb](...words);
});
