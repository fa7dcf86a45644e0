// Finds the program: that of this package if it can run here, or else the one on PATH.
"use strict";
const { closeSync, existsSync, openSync, readSync, statSync } = require("node:fs");
const { delimiter, join, resolve } = require("node:path");
const process = require("node:process");

const HEAD_BYTES = 4096;

/**
 * A program names its loader near its start. Systems with musl lack these.
 * @type {Record<string, string | undefined>}
 */
const LOADERS = { x64: "/lib64/ld-linux-x86-64.so.2", arm64: "/lib/ld-linux-aarch64.so.1" };

exports.findProgram = findProgram;

function findProgram() {
    const packed = join(__dirname, "bin", "mesosmock");
    const loader = process.platform === "linux" && LOADERS[process.arch];
    if (loader && existsSync(loader) && headOf(packed)?.includes(loader)) return packed;

    const name = process.platform === "win32" ? "mesosmock.exe" : "mesosmock";
    for (const folder of (process.env.PATH ?? "").split(delimiter).filter(Boolean)) {
        const file = resolve(folder.replace(/^"(.*)"$/, "$1"), name);
        const head = headOf(file);

        // Package managers put our own launcher on PATH, as a link or behind a script.
        if (head && !head.includes("mesosmock-launcher.js")) return file;
    }

    throw new Error(
        "the program mesosmock is not on PATH, and this package has none for this system; " +
            "install it as a .NET tool: see docs/INSTALL.md of MesosMock",
    );
}

/** @param {string} path */
function headOf(path) {
    if (!existsSync(path) || !statSync(path).isFile()) return undefined;

    const file = openSync(path, "r");
    try {
        const head = new Uint8Array(HEAD_BYTES);
        return String.fromCharCode(...head.subarray(0, readSync(file, head)));
    } finally {
        closeSync(file);
    }
}
