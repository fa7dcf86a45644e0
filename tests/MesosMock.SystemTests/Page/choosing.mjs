import assert from "node:assert/strict";
import { test } from "node:test";
import { assertAccessible, button, open, sees } from "../Clients/browser/browser.mjs";
import { launch, startMock } from "./mock.mjs";

const RACKS = `
[[agents]]
count = 2

[[agents]]
count = 1
attributes = "rack:r7"
`;

const RARE_RESTARTS = `
[emulation.agent]
interval = "24h"
ratio_agent_restarted = 0.1
`;

async function openShop(t, ids, configuration = "") {
    const mock = await startMock(t, configuration);
    await launch(mock, "shop", ids);
    const page = await open(t, mock.url);
    await sees(page, "#tiles li", new RegExp(`^${ids.length}tasks? running`));
    return [mock, page];
}

const manyIds = (count) => Array.from({ length: count }, (_, number) => `web-${number}`);
const group = (page, name) => page.getByRole("group", { name, exact: true });
const seesNoSelection = (page, name) => group(page, name).getByText("a random one").waitFor();

test("a task is dropped, a ratio edited and an agent killed, each by its own control", async (t) => {
    const [mock, page] = await openShop(t, ["web-1", "web-2"]);

    await button(page, "web-2").click();
    await button(page, "Drop task").click();
    await sees(page, "#tasks tr", /web-2\s*dropped/);

    await page.getByLabel("Which ratio").selectOption({ label: "tasks get ERROR at launch" });
    await page.getByLabel("Percent").fill("7");
    await button(page, "Set ratio").click();
    await sees(page, "#ratio #result", /Done: 7%/);
    assert.equal((await mock.state()).ratios.task_error, 0.07);
    await mock.act("ratio set task_error=0.25");
    await sees(page, "#faults", "25%");
    assert.equal(await page.getByLabel("Percent").inputValue(), "25");

    await page.getByLabel("Which ratio").selectOption("task_lost");
    await page.getByLabel("Percent").fill("101");
    await button(page, "Set ratio").click();
    assert.ok(await page.getByLabel("Percent").evaluate((field) => field.validity.rangeOverflow));

    await button(page, "S1").click();
    await button(page, "Kill agent").click();
    await button(page, "Run it").click();
    await sees(page, "#result", "agent S1 killed");
    assert.equal((await mock.state()).ratios.task_lost, 0);
    await assertAccessible(page);
    assert.deepEqual(page.errors, []);
});

test("Undo all failures also ends ratios and drains, and names what it leaves", async (t) => {
    const mock = await startMock(t, RARE_RESTARTS);
    const page = await open(t, mock.url);
    await sees(page, "#faults-count", /^1$/);
    await mock.act("ratio set task_failed=0.3");
    await mock.act("agents drain agent:S0");
    await mock.act("agents deactivate agent:S1");
    await mock.act("fault add update.duplicate");

    await button(page, "Undo all failures").click();

    await sees(page, "#result", /Done: failures undone; the configuration's ratios stay: .*10%/);
    const { overview } = await (await fetch(`${mock.control}/state?only=overview`)).json();
    const [left, ...others] = overview.active.items;
    await sees(page, "#result", `ratios stay: ${left.text}`);
    assert.deepEqual(others, []);
});

test("Undo all failures names what it has ended, as the console's key does", async (t) => {
    const mock = await startMock(t);
    const page = await open(t, mock.url);
    await sees(page, "#faults-count", "Nothing is active");
    await mock.act("agents deactivate agent:S1");

    await button(page, "Undo all failures").click();

    await sees(page, "#result", "Done: all is undone, including: S1 deactivated");
    await sees(page, "#faults-count", "Nothing is active");
});

test("in a typed line, selected stands for the selection, but not in a text", async (t) => {
    const [mock, page] = await openShop(t, ["web-1", "web-2"]);
    const field = page.getByLabel("Any action");

    await field.fill("tasks force --message selected selected FAILED");
    await field.press("Enter");
    await sees(page, "#result", "No task is selected.");
    await button(page, "web-2").click();
    await field.press("Enter");

    await sees(page, "#result", /Done[^]*--message selected task\(id=web-2/);
    const failed = (await mock.state()).tasks.filter((task) => task.state === "TASK_FAILED");
    assert.deepEqual(
        failed.map((task) => task.id),
        ["web-2"],
    );
});

test("a selection ends with its task, agent or framework, even beyond the lists", async (t) => {
    const [mock, page] = await openShop(t, manyIds(60));
    for (const name of ["web-1", "S1", "shop"]) await button(page, name).click();

    await mock.act("tasks kill task(id=web-1)");
    await seesNoSelection(page, "Task");
    assert.equal(await button(page, "S1").getAttribute("aria-pressed"), "true");
    await mock.act("agents gone agent:S1");
    await seesNoSelection(page, "Agent");
    assert.equal(await button(page, "shop").getAttribute("aria-pressed"), "true");
    await mock.act("frameworks remove all");
    await seesNoSelection(page, "Framework");
});

test("Find matches an agent by its state, its tasks and its rack", async (t) => {
    const [mock, page] = await openShop(t, ["web-1"], RACKS);
    await mock.act("agents partition agent:S1 --detect 0s --return-after 1h");

    for (const [text, agent] of [
        ["unreachable", "S1"],
        ["web-1", "S0"],
        ["r7", "S2"],
    ]) {
        await page.getByLabel("Find").fill(text);
        await sees(page, "#agents", new RegExp(`^${agent}(?![^]*S\\d)`));
        await sees(page, "#agents-count", /^1$/);
    }
});

test("older stories open, a story may leave with the focus, and marks stay readable", async (t) => {
    const [mock, page] = await openShop(t, manyIds(8));
    await mock.act("tasks force task(id=web-0) FAILED");
    await page.getByRole("button", { name: /^Show story/ }).focus();

    for (const number of [1, 2, 3, 4, 5])
        await mock.act(`tasks force task(id=web-${number}) FAILED`);
    await sees(page, "#stories-count", "4 of 6");
    assert.equal(await page.evaluate(() => document.activeElement.id), "stories");
    await button(page, "Show older stories").click();

    await sees(page, "#stories > li", /^fail task web-0/);
    const labels = page.locator("#timeline .mark b");
    assert.deepEqual(await labels.allInnerTexts(), [
        "2 earlier",
        ...[2, 3, 4, 5].map((number) => `fail task web-${number}`),
    ]);
    assert.deepEqual(page.errors, []);
});

test("the timeline tells a drain from an outage, and shows lost launches", async (t) => {
    const mock = await startMock(t);
    await mock.act("fault add launch.lost");
    await launch(mock, "shop", ["web-1", "web-2"]);
    await mock.act("agents drain agent:S1");
    const page = await open(t, mock.url);

    await sees(page, "#timeline li", /launches[^]*✖[^]*2 lost/);
    await page.locator("#timeline .bar.deactivated").waitFor();
    assert.equal(await page.locator("#timeline .bar.away").count(), 0);
    await mock.act("agents partition agent:S1 --detect 0s --return-after 1h");
    await page.locator("#timeline .bar.away").waitFor();
});

test("a mock that is gone leaves no framework steady", async (t) => {
    const [mock, page] = await openShop(t, ["web-1"]);
    await sees(page, "#health .badge", "steady");

    await mock.stop();

    await sees(page, "#health .badge", "unknown");
});
