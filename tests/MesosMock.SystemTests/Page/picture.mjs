// Photographs the page at URL into FILE, once it shows each pattern in the lines of SHOWS.
import { test } from "node:test";
import { open, sees } from "../Clients/browser/browser.mjs";

test("the page shows what its picture in the manual is about", async (t) => {
    const viewport = { width: 1200, height: 840 };
    const page = await open(t, process.env.URL, { viewport, colorScheme: "dark" });

    for (const pattern of process.env.SHOWS.split("\n")) {
        await sees(page, "body", new RegExp(pattern));
    }

    await page.screenshot({ path: process.env.FILE });
});
