import assert from "node:assert/strict";
import { readFileSync } from "node:fs";
import { test } from "node:test";
import { runInNewContext } from "node:vm";

const read = (path) => readFileSync(new URL(`../../../${path}`, import.meta.url), "utf8");

test("the page has the short names of the console", () => {
    const shorten = runInNewContext(`${read("src/MesosMock.Server/Page/names.js")}; shorten`);
    const names = JSON.parse(read("tests/MesosMock.Tests/Console/short-names.json"));

    for (const [id, name] of Object.entries(names)) {
        assert.equal(shorten(`task(id=${id}), '${id}'`), `task(id=${name}), '${name}'`);
    }
});
