import assert from "node:assert/strict";
import { test } from "node:test";
import { assertAccessible, button, open, sees } from "../Clients/browser/browser.mjs";
import { launch, startMock } from "./mock.mjs";

const hasFocus = (locator) => locator.evaluate((node) => node === document.activeElement);

test("every button does what it says", async (t) => {
    const mock = await startMock(t);
    await launch(mock, "shop", ["web-1", "web-2", "web-3"]);
    const page = await open(t, mock.url);
    await sees(page, "#tiles li", /^3tasks running/);
    const press = async (name, answer, isFinal = false) => {
        await button(page, name).click();
        if (isFinal) await button(page, "Run it").click();
        await sees(page, "#result", answer);
        assert.match(await page.locator("#result-text").innerText(), /^Done: /, name);
        assert.doesNotMatch(await page.locator("#result").innerText(), /--|\w=\w|fault \d/, name);
        return mock.state();
    };

    await press("Fail task", "forced to TASK_FAILED");
    await sees(page, "#tasks tr", "failed");
    await sees(page, "#stories > li", /→ told shop: 1 task FAILED: web-\d[^]*1 task still missing/);
    await press("Kill task", /task web-\d killed/);
    await sees(page, "#tasks tr", "killed");

    // From here on nothing ends by itself.
    assert.ok((await press("Pause time", "time is paused")).clock.paused);
    assert.ok((await press("Partition", "partition")).agents.some((agent) => agent.partitioned));
    const undone = await press("Undo agent's failures", /S\d is back/);
    assert.ok(!undone.agents.some((agent) => agent.partitioned));
    const failing = await press("Half of tasks fail", "50% of tasks fail");
    assert.equal(failing.ratios.task_failed, 0.5);

    // The button passes over an action that cannot be undone.
    await mock.act("agents gone agent:S1");
    assert.equal((await press("Undo", "no longer fail")).ratios.task_failed, 0);
    await press("No offers", "offer.drought");
    await press("Updates twice", "update.duplicate");
    assert.equal((await press("Lose launches", "launch.lost")).faults.length, 3);
    assert.equal((await press("Undo fault launch.lost", "ended: ")).faults[2].state, "healed");
    await press("Undo all failures", "failures undone");
    await sees(page, "#faults-count", "Nothing is active");
    assert.equal((await press("Disconnect", "disconnect")).frameworks[0].state, "disconnected");
    await button(page, "shop").click();
    assert.deepEqual((await press("Remove", "shop removed", true)).frameworks, []);

    // The undo of all failures has resumed time.
    await press("Pause time", "time is paused");
    await press("Master failover", "no master for 5s");
    await sees(page, "#link", "fails over");
    assert.ok(!(await press("Resume time", "time goes on")).clock.paused);
    assert.deepEqual(page.errors, []);
});

test("after a reset, by its button or from elsewhere, it shows only the fresh cluster", async (t) => {
    const mock = await startMock(t);
    await launch(mock, "shop", ["web-1"]);
    const page = await open(t, mock.url);
    await sees(page, "#tiles li", /^1tasks? running/);
    await page.evaluate(() => {
        const notice = document.getElementById("notice");
        window.notices = "";
        new MutationObserver(() => (window.notices += notice.textContent)).observe(notice, {
            childList: true,
            characterData: true,
            subtree: true,
        });
    });
    await button(page, "Fail task").click();
    await sees(page, "#stories > li", "web-1");

    await button(page, "Reset cluster").click();
    await button(page, "Run it").click();
    await sees(page, "#welcome", "No framework yet");
    await sees(page, "#result", "Done: a fresh cluster starts");
    assert.doesNotMatch(await page.locator("#live").innerText(), /web-1|shop/);

    await button(page, "Pause time").click();
    await sees(page, "#speed", "paused");
    await button(page, "Kill agent").click();
    await sees(page, "dialog", "kills");
    await page.route("**/state?*", (route) => route.abort(), { times: 1 });
    await mock.act("cluster reset");
    await page.locator("dialog").waitFor({ state: "hidden" });

    await button(page, "Pause time").waitFor();
    assert.doesNotMatch(await page.locator("#live").innerText(), /time is paused/);
    assert.equal(await page.evaluate(() => window.notices), "");
    assert.deepEqual(page.errors, []);
});

test("a button without a target says so in plain words, for a while", async (t) => {
    const mock = await startMock(t);
    const page = await open(t, "about:blank");
    const logged = [];
    page.on("console", (message) => logged.push(`${message.text()} ${message.location().url}`));
    await page.clock.install();
    await page.goto(mock.url);
    await sees(page, "#link", "Live");
    assert.deepEqual(logged, []);

    await button(page, "Remove").click();
    await sees(page, "#result", "No framework is connected.");
    await button(page, "Fail task").click();
    await sees(page, "#result", "No task is running.");
    await page.clock.fastForward(15_000);

    assert.equal((await page.locator("#result").textContent()).trim(), "");
});

test("tasks behind a partition are unreachable or lost, never both", async (t) => {
    for (const [isAware, running, ended, row] of [
        [true, /^0tasks running2 unreachable/, /^0tasks ended/, /web-1\s*unreachable/],
        [false, /^0tasks runningof 0/, /^2tasks ended2 failed or lost/, /web-1\s*lost/],
    ]) {
        const mock = await startMock(t);
        await launch(mock, "shop", ["web-1", "web-2"], undefined, isAware);
        const page = await open(t, mock.url);
        await sees(page, "#tiles li", /^2tasks running/);

        await mock.act("agents partition agent:S0 --detect 0s --return-after 1h");

        await sees(page, "#tasks tr", row);
        await sees(page, "#tiles li", running);
        await sees(page, "#tiles li", ended);
    }
});

test("by keyboard: focus and selection stay, and a final action asks first", async (t) => {
    const mock = await startMock(t);
    const page = await open(t, mock.url);
    const agent = button(page, "S1");

    await agent.press("Space");
    await mock.act("agents add 2");
    await sees(page, "#agents-count", "4");
    assert.ok(await hasFocus(agent));
    assert.equal(await agent.getAttribute("aria-pressed"), "true");

    await button(page, "Kill agent").press("Enter");
    await sees(page, "dialog", /kill agent S1[^]*kills S1:[^]*until you press Undo/);
    await assertAccessible(page);
    assert.ok(await hasFocus(button(page, "Cancel")));
    await page.keyboard.press("Escape");
    await page.locator("dialog").waitFor({ state: "hidden" });
    await mock.act("agents add 1");
    await sees(page, "#agents-count", "5");
    assert.equal((await mock.state()).agents[1].state, "registered");

    await page.keyboard.press("Enter");
    await sees(page, "dialog", "kills S1:");
    await page.keyboard.press("Tab");
    await page.keyboard.press("Enter");
    await sees(page, "#result", "agent S1 killed");
    await sees(page, "#agents li", /S1\s*unreachable/);

    const field = page.getByLabel("Any action");
    await field.fill("agents restrat agent:S0");
    await field.press("Enter");
    await sees(page, "#result", /Refused: .*restart/);
    assert.equal(await field.inputValue(), "agents restrat agent:S0");
    await field.fill("agents  gone agent:S0");
    await field.press("Enter");
    await button(page, "Run it").click();
    await sees(page, "#agents li", /S0\s*gone/);
});

test("an action runs once if the browser sends its request twice", async (t) => {
    const mock = await startMock(t);
    const page = await open(t, mock.url);
    const before = (await mock.state()).agents.length;
    await page.route("**/v1/actions", async (route) => {
        if (route.request().method() === "POST") await route.fetch();
        await route.continue();
    });

    const field = page.getByLabel("Any action");
    for (const added of [1, 2]) {
        await field.fill("agents add");
        await field.press("Enter");
        await sees(page, "#result", `agent S${before + added - 1} added`);
        assert.equal((await mock.state()).agents.length, before + added);
    }
});

test("a proxy's error page for an action is no refusal", async (t) => {
    const mock = await startMock(t);
    const page = await open(t, mock.url);
    await page.route("**/v1/actions", (route) =>
        route.request().method() === "POST"
            ? route.fulfill({ status: 502, body: "<html>Bad Gateway" })
            : route.continue(),
    );

    const field = page.getByLabel("Any action");
    await field.fill("agents add");
    await field.press("Enter");

    await sees(page, "#result", "HTTP 502. The action may or may not have run.");
});

test("a task on a killed agent is unconfirmed until the master notices", async (t) => {
    const mock = await startMock(t);
    await launch(mock, "shop", ["web-1"]);
    const page = await open(t, mock.url);
    await sees(page, "#tiles li", /^1task running/);

    // The framework does not checkpoint, so a broken socket would end its task at once.
    await mock.act("agents partition task(web-1) --detect 5m");
    await mock.act("agents kill task(web-1) --detect 5m");

    await sees(page, "#tasks tr", "unconfirmed");
    await sees(page, "#tiles li", /^0tasks running1 unconfirmed/);
    await sees(page, "#stories > li", /^kill agent[^]*pending[^]*will be marked unreachable in/);
});

test("an agent that is killed during a failover keeps its task, and says when it is missed", async (t) => {
    const mock = await startMock(t);
    await launch(mock, "shop", ["web-1"]);
    const page = await open(t, mock.url);

    await mock.act("master failover --gap 1s --agents-back 1h");
    await sees(page, "#tasks tr", "unknown to the master");
    await mock.act("agents kill agent:S0");

    await sees(page, "#tasks tr", "unconfirmed");
    await sees(page, "#tiles li", /^0tasks running1 unconfirmed/);
    await sees(page, "#agents li", /killed[^]*web-1[^]*marked unreachable in/);
});

test("the timeline shows missing work, and a long story is folded", async (t) => {
    const mock = await startMock(t);
    const ids = Array.from({ length: 40 }, (_, number) => `web-${number}`);
    await launch(mock, "shop", ids);
    const page = await open(t, mock.url);
    await sees(page, "#timeline li", /40 tasks[^]*kept running/);

    await mock.act("tasks force task(web-0) FAILED");
    await sees(page, "#timeline li", /web-0[^]*✖[^]*missing for/);
    await sees(page, "#timeline .mark", "fail task");
    await sees(page, "#stories p", /still missing[^]*fails in \d/);
    await sees(page, "#health li", /recovering[^]*shop[^]*39\/40 services, web-0 missing/);
    await page.getByRole("button", { name: /^Show story/ }).click();
    await sees(page, "#timeline-time", /^around "/);
    await assertAccessible(page);

    await mock.act("ratio set task_failed=0.1 --every 5s");
    await mock.act("time step 100s");
    await sees(page, "#stories summary", /\d+ earlier steps/);
    await button(page, "Show the present").click();
    await sees(page, "#timeline li", /\d+ with trouble/);
    assert.deepEqual(page.errors, []);
});
