// The HTML report of a grade in which scheduler-restart has failed.
import assert from "node:assert/strict";
import { test } from "node:test";
import { pathToFileURL } from "node:url";
import { assertAccessible, open, sees } from "../Clients/browser/browser.mjs";

test("the report shows the failure and its picture, and loads nothing", async (t) => {
    const url = pathToFileURL(process.env.REPORT).href;
    const page = await open(t, url);

    await page.getByRole("link", { name: "scheduler-restart" }).click();

    await sees(page, "section h2", "fail: lost");
    await sees(page, "section ol", "restart");
    await sees(page, ".picture text", "event stream");
    assert.deepEqual([page.requests, page.errors], [[url], []]);
    await assertAccessible(page);
});
