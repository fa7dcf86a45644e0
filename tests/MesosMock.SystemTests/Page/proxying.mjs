import assert from "node:assert/strict";
import { test } from "node:test";
import { button, open, sees } from "../Clients/browser/browser.mjs";

test("behind a proxy the buttons work, and each request keeps the prefix", async (t) => {
    const page = await open(t, process.env.SHARED);
    await sees(page, "#link", "Live");

    await button(page, "Pause time").click();

    await sees(page, "#speed", "paused");
    assert.deepEqual(
        page.requests.filter((url) => !url.startsWith(process.env.SHARED)),
        [],
    );
    const root = process.env.SHARED.replace(/\/$/, "");
    const links = await page.locator("dt a").evaluateAll((all) => all.map((link) => link.href));
    assert.ok(links.includes(`${root}/mesosmock/v1/openapi.json`), `${links}`);
    assert.deepEqual(
        links.filter((url) => !url.startsWith(`${root}/`)),
        [],
    );
    assert.equal(await page.locator("code.url").textContent(), root);
});
