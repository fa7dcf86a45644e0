import assert from "node:assert/strict";
import { test } from "node:test";
import { assertAccessible, button, open, sees } from "../Clients/browser/browser.mjs";
import { launch, mapPort, startMock } from "./mock.mjs";

const assertFits = async (page) =>
    assert.ok(
        await page.evaluate(() => document.documentElement.scrollWidth <= innerWidth),
        "too wide",
    );

test("it counts the jobs, and lists a lost one with its name as text", async (t) => {
    const mock = await startMock(t, `framework = { kind = "queue" }`);
    const page = await open(t, mock.url);
    await launch(mock, "shop", ["<i>one", "two"]);
    await sees(page, "#jobs-line", "jobs: none finished");

    await mock.act("tasks force task(*one) TASK_FAILED");
    await sees(page, "#jobs-line.warn", "1 lost");
    await page.locator("#jobs-details summary").click();

    await sees(page, "#jobs", /<i>one is lost.*<i>one on S0: TASK_FAILED/);
    await assertAccessible(page);
    assert.deepEqual(page.errors, []);
});

test("it names a file that cannot be written, and the cause", async (t) => {
    const mock = await startMock(t, `journal = { file = "/dev/full" }`);
    const page = await open(t, mock.url);

    await mock.act("agents add 1");

    await sees(page, "#write-failures", "/dev/full has ended early: No space left on device");
    await assertAccessible(page);
    assert.deepEqual(page.errors, []);
});

test("it follows the cluster, is accessible, and asks no other address", async (t) => {
    const mock = await startMock(t, "", "9007199254740993");
    const page = await open(t, mock.url);
    await sees(page, "#welcome", `Point a framework at ${mock.url}`);
    await sees(page, "#seed", "9007199254740993");

    await launch(mock, "shop", ["web-1", "web-2", "deaf"], ["web-1", "web-2"]);
    await sees(page, "#agents .cell.good", "web-2");
    await sees(page, "#waits", "deaf waits for ACKNOWLEDGE");
    await mock.act("tasks force task:web-1 TASK_FAILED");
    await mock.act("agents partition agent:S1 --detect 1h --return-after 2h");
    await mock.act("fault add update.duplicate");

    await sees(page, "#tasks tr", /web-1\s*failed/);
    await sees(page, "#agents li", /S1\s*partitioned/);
    await sees(page, "#faults", "update.duplicate");
    await sees(page, "#events", "agent S1 partitioned");
    assert.ok(await page.locator("#welcome").isHidden());
    await button(page, "web-2").click();
    await page.locator("summary", { hasText: "Endpoints" }).click();
    await assertAccessible(page);
    await page.setViewportSize({ width: 320, height: 640 });
    await assertFits(page);
    assert.deepEqual(
        page.requests.filter((url) => !url.startsWith(`${mock.url}/`)),
        [],
    );
    assert.deepEqual(page.errors, []);
});

test("names stay text, in the page and in the lines that it sends", async (t) => {
    const mock = await startMock(t);
    const name = `<img src=x onerror="document.title='broken'">${"w".repeat(5000)}`;
    const id = `<img onerror="x">, $& it's (a=b)`;
    await launch(mock, name, [id, "other"]);
    const page = await open(t, mock.url, { viewport: { width: 320, height: 640 } });

    await sees(page, "#frameworks", name.slice(0, 60));
    await sees(page, "#frameworks", "back within 2 min");
    await sees(page, "#tiles li", /^2tasks running/);
    await button(page, id).click();
    await button(page, "Fail task").click();

    await sees(page, "#result", "Done");
    await sees(page, "#tasks tr", /<img onerror.*failed/);
    await sees(page, "#events", "<img onerror");
    const failed = (await mock.state()).tasks.filter((task) => task.state === "TASK_FAILED");
    assert.deepEqual(
        failed.map((task) => task.id),
        [id],
    );
    assert.equal(await page.locator("img").count(), 0);
    assert.deepEqual(page.errors, []);
    await assertFits(page);
});

test("the worst findings are shown as text, and only when there are any", async (t) => {
    const mock = await startMock(t);
    const page = await open(t, mock.url, { viewport: { width: 320, height: 640 } });
    await sees(page, "#link", "Live");
    assert.ok(await page.locator("#lint").isHidden());

    const ids = ["<img src=x>", "b", "c", "d", "e", "f"];
    await launch(mock, "<img src=y>\u202e", [...ids, ...ids]);

    await sees(page, "#findings-count", "5 of 6");
    await sees(page, "#findings li", /LAUNCH-SAME-ID\s*error\s*<img src=y>·, \d time/);
    await sees(page, "#findings li", /<img src=x> is in use\s*Give each launch a new task id/);
    assert.equal(await page.locator("img").count(), 0);
    await assertAccessible(page);
    await assertFits(page);
    assert.deepEqual(page.errors, []);
});

test("a large cluster has short lists, and a search finds the rest", async (t) => {
    const mock = await startMock(t, "[mesos]\nagent_count = 300");
    await launch(
        mock,
        "crowd",
        Array.from({ length: 1200 }, (_, n) => `task-${n}`),
        [],
    );
    await mock.act("agents partition agent:S299 --detect 1h --return-after 2h");
    const page = await open(t, mock.url);

    await sees(page, "#agents-count", "48 of 300");
    await sees(page, "#tasks-count", "50 of 1,200");
    await sees(page, "#agents li", "30 of 1,200 tasks");
    await sees(page, "#agents li", /S299\s*partitioned/);
    await page.getByLabel("Find").fill("task-1199");

    await sees(page, "#tasks-count", /^1$/);
    await sees(page, "#tasks", "task-1199");
});

test("it has one request at a time, and none while it is hidden", async (t) => {
    const mock = await startMock(t);
    const page = await open(t, "about:blank");
    await page.clock.install();
    await page.addInitScript(() => {
        const fetch = window.fetch;
        window.asked = 0;
        window.fetch = async (...given) => {
            window.asked++;
            await window.gate;
            return fetch(...given);
        };
    });
    await page.goto(mock.url);
    await sees(page, "#link", "Live");
    const askedIn = async (seconds) => {
        const before = await page.evaluate(() => window.asked);
        await page.getByLabel("Find").pressSequentially("S1");
        await page.clock.runFor(seconds * 1000);
        return (await page.evaluate(() => window.asked)) - before;
    };
    const hide = (value) =>
        page.evaluate((value) => {
            Object.defineProperty(document, "hidden", { value, configurable: true });
            document.dispatchEvent(new Event("visibilitychange"));
        }, value);

    await hide(true);
    assert.equal(await askedIn(30), 0);
    await hide(false);
    await sees(page, "#agents-count", /^1$/);
    await page.evaluate(() => void (window.gate = new Promise(() => {})));
    assert.ok((await askedIn(30)) <= 1);
});

test("behind a mapped port it tells that the mock is gone, and finds the next one", async (t) => {
    const first = await startMock(t);
    let port = first.port;
    const url = await mapPort(t, () => port);
    await first.act("agents add 3");
    const page = await open(t, url);
    await sees(page, "#welcome", url);
    await button(page, "S4").click();
    await button(page, "Partition").click();
    await sees(page, "#events", "agent S4 partitioned");

    port = null;
    await first.stop();
    await sees(page, "#link", "Mock is gone");
    assert.ok(await button(page, "Partition").isDisabled());
    const second = await startMock(t, "", "8");
    await second.act("time speed 2");
    port = second.port;

    await sees(page, "#seed", "8");
    await sees(page, "#events", "time runs at 2x");
    assert.doesNotMatch((await page.locator("#events, #buttons").allInnerTexts()) + "", /S4/);
    assert.ok(await button(page, "Partition").isEnabled());
});
