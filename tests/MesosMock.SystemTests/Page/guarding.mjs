import assert from "node:assert/strict";
import { createServer, request } from "node:http";
import { test } from "node:test";
import { assertAccessible, button, open, sees } from "../Clients/browser/browser.mjs";
import { launch, listen, startMock } from "./mock.mjs";

test("read-only: the buttons are off, and the server refuses all the same", async (t) => {
    const mock = await startMock(t, "[control]\nread_only = true");
    const page = await open(t, mock.url);

    await sees(page, "#chaos-hint", "[control] read_only");
    const status = await page.evaluate(
        async () =>
            (
                await fetch("/mesosmock/v1/actions", {
                    method: "POST",
                    headers: { "Content-Type": "application/json" },
                    body: '{"action":"time pause"}',
                })
            ).status,
    );

    const group = page.getByRole("region", { name: "Break something" });
    assert.equal(await group.getByRole("button", { disabled: false }).count(), 0);
    assert.ok(await button(page, "Pause time").isDisabled());
    assert.ok(await button(page, "Reset cluster").isDisabled());
    assert.equal(status, 403);
    assert.equal((await mock.state()).clock.paused, false);
});

test("it asks for the token, and keeps it in the tab alone", async (t) => {
    const mock = await startMock(t, '[control]\ntoken = "sesame"');
    const page = await open(t, mock.url);
    const field = page.getByLabel("Token");

    await field.fill("wrong");
    await field.press("Enter");
    await sees(page, "#notice", "refuses this token");
    await assertAccessible(page);
    await field.fill("sesame");
    await field.press("Enter");
    await sees(page, "#link", "Live");
    await page.reload();
    await button(page, "Pause time").click();

    await sees(page, "#speed", "paused");
    await button(page, "Reset cluster").click();
    await button(page, "Run it").click();
    await button(page, "Pause time").waitFor();
    assert.deepEqual(
        page.requests.filter((url) => url.includes("sesame")),
        [],
    );
    assert.deepEqual(await page.context().storageState(), { cookies: [], origins: [] });
});

test("it takes a credential of the master in the same field", async (t) => {
    const credentials = '{"credentials":[{"principal":"al","secret":"größe 1"}]}';
    const mock = await startMock(t, `[master]\ncredentials = '${credentials}'`);
    const page = await open(t, mock.url);

    await page.getByLabel("Token").fill("al:größe 1");
    await page.getByLabel("Token").press("Enter");

    await sees(page, "#link", "Live");
});

test("it shows the server's words when the host name is refused", async (t) => {
    const mock = await startMock(t);
    const proxy = await listen(
        t,
        createServer((asked, answer) => {
            const headers = { ...asked.headers, host: "stranger.example" };
            const inner = request({ host: "127.0.0.1", port: mock.port, path: asked.url, headers });
            inner.on("response", (got) => got.pipe(answer.writeHead(got.statusCode, got.headers)));
            inner.on("error", () => answer.destroy()).end();
        }),
    );
    const { error } = await (await fetch(`${proxy}/mesosmock/v1/state`)).json();

    const page = await open(t, proxy);

    assert.match(error, /stranger\.example/);
    await sees(page, "#notice", error);
});

test("without a control API it says so, and has figures and endpoints", async (t) => {
    const mock = await startMock(t, "[control]\nenabled = false");

    const page = await open(t, mock.url);

    await sees(page, "#notice", "The control API is switched off");
    await sees(page, "#figures li", /^2agents/);
    await page.locator("summary", { hasText: "Endpoints" }).click();
    await page.getByRole("link", { name: "/master/state", exact: true }).waitFor();
    assert.deepEqual(page.requests, [`${mock.url}/`]);
});

test("with a listener for the control API the live page is there", async (t) => {
    const mock = await startMock(t, '[control]\nip = "127.0.0.2"\nport = 0');

    const page = await open(t, mock.url);
    await sees(page, "#notice", "has its own listener");
    await page.goto(new URL(mock.control).origin);
    await button(page, "Pause time").click();

    await sees(page, "#speed", "paused");
    await sees(page, "#welcome", mock.url);
});

test("a page from another port can neither act, nor read, nor frame it", async (t) => {
    const mock = await startMock(t);
    const foreign = await listen(
        t,
        createServer((_, answer) =>
            answer
                .writeHead(200, { "Content-Type": "text/html" })
                .end(`<iframe src="${mock.url}/"></iframe>`),
        ),
    );
    const page = await open(t, "about:blank");
    const blocked = page.waitForEvent("console", (one) => one.text().includes("frame-ancestors"));
    await page.goto(foreign);

    const outcomes = await page.evaluate(async (control) => {
        const post = { method: "POST", body: '{"action":"time pause"}' };
        return (
            await Promise.allSettled([
                fetch(`${control}/actions`, { ...post, mode: "no-cors" }),
                fetch(`${control}/actions`, {
                    ...post,
                    headers: { "Content-Type": "application/json" },
                }),
                fetch(`${control}/state?only=overview`),
            ])
        ).map((outcome) => outcome.status);
    }, mock.control);

    await blocked;
    assert.deepEqual(outcomes.slice(1), ["rejected", "rejected"]);
    assert.equal((await mock.state()).clock.paused, false);
    assert.equal(await page.frameLocator("iframe").locator("#chaos-title").count(), 0);
});

/** Resolves to the names of the frameworks that a page of another port reads by JSONP. */
async function readByJsonp(t, url) {
    const foreign = await listen(
        t,
        createServer((_, answer) =>
            answer
                .writeHead(200, { "Content-Type": "text/html" })
                .end('<meta name="referrer" content="no-referrer">'),
        ),
    );
    const page = await open(t, foreign);
    return page.evaluate(
        (source) =>
            new Promise((resolve) => {
                window.take = (state) =>
                    resolve(state.frameworks.map((framework) => framework.name));
                const script = Object.assign(document.createElement("script"), { src: source });
                script.onerror = () => resolve([]);
                document.head.append(script);
            }),
        `${url}/state?jsonp=take`,
    );
}

for (const [key, expected] of [
    ["", []],
    ["jsonp = true", ["shop"]],
]) {
    test(`with "${key}" a page of another site reads [${expected}] by JSONP`, async (t) => {
        const mock = await startMock(t, `[master]\n${key}\n[control]\nhosts = ["mock.test"]`);
        await launch(mock, "shop", ["web"]);

        // The browser tells whose page asks only if the address is loopback.
        assert.deepEqual(await readByJsonp(t, mock.url), expected);
        assert.deepEqual(await readByJsonp(t, `http://mock.test:${mock.port}`), expected);
    });
}

test("a page under a rebound name reads nothing, and one under an allowed name does", async (t) => {
    const mock = await startMock(t, '[control]\nhosts = ["mock.test"]');
    const statusesAt = async (name) => {
        const page = await open(t, `http://${name}:${mock.port}/version`);
        return page.evaluate(() =>
            Promise.all(
                ["/state", "/metrics", "/mesosmock/v1/tasks"].map(
                    async (path) =>
                        (
                            await fetch(path, {
                                headers: { "User-Agent": "curl/8", "Accept-Language": "" },
                                referrerPolicy: "no-referrer",
                            })
                        ).status,
                ),
            ),
        );
    };

    assert.deepEqual(await statusesAt("rebound.test"), [403, 403, 403]);
    assert.deepEqual(await statusesAt("mock.test"), [200, 200, 200]);
});

test("under any name the page asks for the token, and then works", async (t) => {
    const mock = await startMock(t, '[control]\ntoken = "sesame"');
    const page = await open(t, `http://unknown.test:${mock.port}/`);

    await page.getByLabel("Token").fill("sesame");
    await page.getByLabel("Token").press("Enter");
    await button(page, "Pause time").click();

    await sees(page, "#speed", "paused");
});
