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

const placesOf = page => page.evaluate(() => ({
  scrollY,
  buttons: [...document.querySelectorAll("#buttons .act")].map(node => {
    const { x, y } = node.getBoundingClientRect();
    return `${Math.round(x)},${Math.round(y)}`;
  }),
}));

const isInSight = locator => locator.evaluate(node => {
  const { left, top, width, height } = node.getBoundingClientRect();
  return [top + 2, top + height - 2]
    .every(y => node.contains(document.elementFromPoint(left + width / 2, y)));
});

for (const [width, height] of [[1280, 800], [1280, 600], [1000, 700], [700, 900], [360, 640]]) {
  test(`at ${width}x${height}, a click shows its answer and moves no button`, async t => {
    const mock = await startMock(t);
    await launch(mock, "shop", ["web-1", "web-2", "web-3"]);
    const page = await open(t, mock.url, { viewport: { width, height } });
    await sees(page, "#tiles li", /^3tasks running/);

    for (const [name, answer, place, change] of CLICKS) {
      const pressed = button(page, name);
      await pressed.hover();
      const before = await placesOf(page);

      await page.mouse.down();
      await page.mouse.up();
      await sees(page, "#result", answer);
      await sees(page, place, change);

      assert.deepEqual(await placesOf(page), before, name);
      assert.ok(await isInSight(page.locator("#result")), name);
    }

    await assertAccessible(page);
  });
}
