import assert from "node:assert/strict";
import { test } from "node:test";
import { assertAccessible, button, open, sees } from "../Clients/browser/browser.mjs";
import { launch, startMock } from "./mock.mjs";

// A button, its answer, and the place and text of a change that it causes elsewhere on the page.
const CLICKS = [
    ["Fail task", "force", "#timeline li", /✖/],
    ["Partition", "partition", "#agents li", /partitioned|unreachable/],
    ["Pause time", "time is paused", "#speed", "paused"],
    ["Master failover", "no master", "#link", "fails over"],
];

const SIZES = ["1280x800", "1280x600", "1366x650", "1000x700", "700x900", "360x640"];

// With scroll anchoring, Chromium and Firefox scroll by themselves when a panel grows. Safari has
// none.
const BROWSERS = SIZES.flatMap((size) => {
    const [width, height] = size.split("x").map(Number);
    return ["auto", "none"].map((anchoring) => ({
        width,
        height,
        anchoring,
        where: `at ${size} with scroll anchoring ${anchoring}`,
    }));
});

const placesOf = (page) =>
    page.evaluate(() => ({
        scrollY,
        buttons: [...document.querySelectorAll("#buttons .act")].map((node) => {
            const { x, y } = node.getBoundingClientRect();
            return `${Math.round(x)},${Math.round(y)}`;
        }),
    }));

const isInSight = (locator) =>
    locator.evaluate((node) => {
        const { left, top, width, height } = node.getBoundingClientRect();
        return [top + 2, top + height - 2].every((y) =>
            node.contains(document.elementFromPoint(left + width / 2, y)),
        );
    });

const coveredBy = (locator) =>
    locator.evaluate((node) => {
        const own = node.parentNode.getBoundingClientRect();
        return [...document.querySelectorAll(".chaos button")]
            .filter((one) => {
                const { left, right, top, bottom } = one.getBoundingClientRect();
                return left < own.right && right > own.left && top < own.bottom && bottom > own.top;
            })
            .map((one) => one.textContent);
    });

async function openAt(t, mock, { width, height, anchoring }) {
    const page = await open(t, mock.url, { viewport: { width, height } });
    await page.evaluate((value) => void (document.body.style.overflowAnchor = value), anchoring);
    return page;
}

for (const browser of BROWSERS) {
    test(`${browser.where}, a click shows its answer and moves no button`, async (t) => {
        const mock = await startMock(t);
        await launch(mock, "shop", ["web-1", "web-2", "web-3"]);
        const page = await openAt(t, mock, browser);
        await sees(page, "#tiles li", /^3tasks running/);

        for (const [name, answer, place, change] of CLICKS) {
            const pressed = button(page, name);
            await pressed.hover();
            const before = await placesOf(page);
            const { y } = await pressed.boundingBox();

            await page.mouse.down();
            await page.mouse.up();
            await sees(page, "#result", answer);
            await sees(page, place, change);

            assert.deepEqual(await placesOf(page), before, name);
            assert.ok(await isInSight(page.locator("#result")), name);
            const result = await page.locator("#result").boundingBox();
            assert.ok(Math.abs(result.y - y) < 160, name);
            assert.deepEqual(await coveredBy(page.locator("#result")), [], name);
        }

        if (browser.anchoring === "auto") await assertAccessible(page);
    });

    test(`${browser.where}, an Undo button stays under the pointer amid changes`, async (t) => {
        const mock = await startMock(t);
        await launch(mock, "shop", ["web-1", "web-2"]);
        await mock.act("fault add offer.drought --mode all");
        await mock.act("fault add update.duplicate");
        const page = await openAt(t, mock, browser);
        const undo = page.getByRole("button", { name: /^Undo .*update.duplicate/ });
        await undo.hover();
        const before = await undo.boundingBox();

        await mock.act("fault heal 1");
        await mock.act("agents partition agent:S1");
        await mock.act("tasks force task:web-1 FAILED");
        await sees(page, "#stories > li", "web-1");

        assert.deepEqual(await undo.boundingBox(), before);
        await page.mouse.down();
        await page.mouse.up();
        await sees(page, "#result", "Done");
        assert.ok(await isInSight(page.locator("#result")));
        await page.mouse.move(0, 0);
        await undo.waitFor({ state: "detached" });
    });
}

// In these windows the buttons stand beside the cluster, and stay in sight.
for (const browser of BROWSERS.filter(({ width }) => width >= 1000)) {
    test(`${browser.where}, no button moves at the end of a page that grows`, async (t) => {
        const mock = await startMock(t);
        await launch(mock, "shop", ["web-1", "web-2", "web-3"]);
        const page = await openAt(t, mock, browser);
        await sees(page, "#tiles li", /^3tasks running/);
        await page.evaluate(() => scrollTo(0, document.body.scrollHeight));
        const before = await placesOf(page);

        await mock.act("agents partition agent:S1");
        await mock.act("tasks force task:web-1 FAILED");
        await sees(page, "#stories > li", "web-1");

        assert.ok(before.scrollY > 0);
        assert.deepEqual((await placesOf(page)).buttons, before.buttons);
    });
}

test("a double click, or a held key, acts once", async (t) => {
    const mock = await startMock(t);
    await launch(mock, "shop", ["web-1", "web-2", "web-3", "web-4"]);
    const page = await open(t, mock.url);
    await sees(page, "#tiles li", /^4tasks running/);

    // The second click comes after the answer to the first.
    await button(page, "Fail task").click();
    await sees(page, "#tiles li", /^3tasks running/);
    await page.mouse.down({ clickCount: 2 });
    await page.mouse.up({ clickCount: 2 });
    await button(page, "Kill task").focus();
    await page.keyboard.down("Enter");
    await sees(page, "#result", "killed");
    await page.keyboard.down("Enter");
    await page.keyboard.up("Enter");
    await button(page, "S1").dblclick();
    await mock.act("agents add");
    await sees(page, "#agents-count", "3");

    const running = (await mock.state()).tasks.filter((task) => task.state === "TASK_RUNNING");
    assert.equal(running.length, 2);
    assert.equal(await button(page, "S1").getAttribute("aria-pressed"), "true");
});
