// Plays a case of cases.json. $STEPS has a line for each step, with tabs between its words.
import process from "node:process";
import { test } from "node:test";
import { start } from "mesosmock";

test("case", async (t) => {
    const [first, ...steps] = `${process.env.STEPS}`.split("\n").map((line) => line.split("\t"));
    const [, agents, flags, ...command] = first;
    const mesos = await start(t, command, { agents: Number(agents), flags: flags.split(" ") });

    /** @type {Record<string, (word: string) => unknown>} */
    const verbs = {
        act: (word) => mesos.act(word),
        wait_for: (word) => mesos.waitFor(word),
        expect_never: (word) => mesos.expectNever(word, 1000),
        expect_no_findings: () => mesos.expectNoFindings(),
        timeout: (word) => (mesos.timeout = Number(word) * 1000),
        die: () => process.exit(9),
    };
    for (const [verb, word] of steps) await verbs[verb](word);
});
