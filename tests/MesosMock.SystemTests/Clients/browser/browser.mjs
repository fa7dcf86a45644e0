// Opens pages in the Chromium that is on the path, and checks their accessibility.
import assert from "node:assert/strict";
import { existsSync } from "node:fs";
import { delimiter, join } from "node:path";
import { after } from "node:test";
import axe from "axe-core";
import { chromium } from "playwright-core";

const PATIENCE_MS = 60_000;

const browser = await chromium.launch({
    executablePath: process.env.PATH.split(delimiter)
        .map((folder) => join(folder, "chromium"))
        .find(existsSync),
    args: [
        "--disable-gpu",
        "--disable-quic",
        "--no-first-run",
        "--disable-background-networking",
        "--disable-component-update",
        "--disable-sync",

        // Such a name is what another site has after DNS rebinding.
        "--host-resolver-rules=MAP *.test 127.0.0.1",
    ],
});
after(() => browser.close());

/**
 * Opens a tab for one test. `page.requests` has the URL of each request, and `page.errors` each
 * error of a script and each breach of the page's policy.
 */
export async function open(test, url, options = {}) {
    const context = await browser.newContext({ reducedMotion: "reduce", ...options });
    test.after(() => context.close());
    context.setDefaultTimeout(PATIENCE_MS);
    const page = Object.assign(await context.newPage(), { requests: [], errors: [] });
    page.on("request", (request) => page.requests.push(request.url()));
    page.on("pageerror", (error) => page.errors.push(error.message));
    page.on("console", (message) => {
        if (/Content Security Policy|Trusted/.test(message.text()))
            page.errors.push(message.text());
    });
    await page.goto(url);
    return page;
}

/** Waits until an element shows a text. */
export const sees = (page, selector, hasText) =>
    page.locator(selector).filter({ hasText }).first().waitFor();

export const button = (page, name) => page.getByRole("button", { name, exact: true });

export async function assertAccessible(page) {
    await page.evaluate(axe.source);
    for (const colorScheme of ["light", "dark"]) {
        await page.emulateMedia({ colorScheme });
        const { violations } = await page.evaluate(() => window.axe.run());
        const found = violations.flatMap((rule) =>
            rule.nodes.map((node) => `${colorScheme}: ${rule.id} at ${node.target}`),
        );
        assert.deepEqual(found, []);
    }
}
