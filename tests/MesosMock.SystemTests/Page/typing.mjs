// The overview is in no schema, so TypeScript compares a real one with the page's types.
import assert from "node:assert/strict";
import { spawnSync } from "node:child_process";
import { mkdtempSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { test } from "node:test";
import { launch, startMock } from "./mock.mjs";

const PATIENCE_MS = 120_000;

const root = join(import.meta.dirname, "../../..");
const page = join(root, "src/MesosMock.Server/Page");

/** An empty list fits any type, so each of the page's own types needs an item. */
const listsOf = (overview) => ({
    failures: overview.write_failures,
    notes: overview.no_offers,
    cells: overview.agents.items.flatMap((agent) => agent.tasks.items),
    tasks: overview.tasks.items,
    ratios: overview.ratios,
    frameworks: overview.frameworks.items,
    faults: overview.active.items,
    findings: overview.findings.items,
    stories: overview.stories.items,
    steps: overview.stories.items.flatMap((story) => story.steps),
    health: overview.health,
    ticks: overview.timeline.ticks,
    marks: overview.timeline.marks,
    bars: overview.timeline.rows.flatMap((row) => row.bars),
    ends: overview.timeline.rows.flatMap((row) => row.ends),
    events: overview.events,
});

/** Some items come in real time: the journal's file, for one, is only written once a second. */
async function readFullOverview(mock) {
    const deadline = AbortSignal.timeout(PATIENCE_MS);
    for (;;) {
        const answer = await (await fetch(`${mock.control}/state?only=overview`)).json();
        const lists = listsOf(answer.overview);
        const empty = Object.keys(lists).filter((name) => lists[name].length === 0);
        if (empty.length === 0) return answer;
        assert.ok(!deadline.aborted, `no ${empty.join(", ")}`);
    }
}

test("the overview has the members and types of types.d.ts, and no others", async (t) => {
    const mock = await startMock(t, `journal = { file = "/dev/full" }`);
    await launch(mock, "shop", ["web", "db", "db"], ["web"]);
    await mock.act("time pause");
    await mock.act("time step 10s");
    await mock.act("fault add kill.slow");
    await mock.act("tasks force task(web) TASK_FAILED");
    await mock.act("time step 1m");
    const answer = await readFullOverview(mock);
    const folder = mkdtempSync(join(tmpdir(), "mesosmock-types-"));
    t.after(() => rmSync(folder, { recursive: true }));
    const file = join(folder, "answer.ts");
    writeFileSync(file, `const answer: Bodies["GET state"] = ${JSON.stringify(answer, null, 1)};`);

    const { status, stdout, stderr } = spawnSync(process.execPath, [
        join(root, "bindings/node_modules/typescript/bin/tsc"),
        ...["--strict", "--noEmit", "--skipLibCheck", "--lib", "es5,dom", "--typeRoots", folder],
        ...[file, join(page, "types.d.ts"), join(page, "answers.d.ts")],
    ]);

    assert.equal(status, 0, `${stdout}${stderr}`);
});
