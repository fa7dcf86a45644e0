// What differs between the test runners.
"use strict";

/**
 * @typedef {object} Runner
 * @property {(close: () => Promise<void>) => void} [after] Calls a function after the test.
 * @property {(line: string) => void} [show] Adds a line to the test's output.
 * @property {() => boolean} mayHaveFailed False if the runner says that no test has failed since.
 */

exports.runnerOf = runnerOf;

/**
 * @param {any} context
 * @returns {Runner}
 */
function runnerOf(context) {
    if (context?.onTestFinished) return vitest(context);
    if (context?.runnable) return mocha(context.runnable());
    return {
        after: context?.after && ((close) => context.after(close)),
        show: context?.diagnostic && ((line) => context.diagnostic(line)),
        mayHaveFailed: watchJest() ?? (() => context?.error !== null),
    };
}

/**
 * @param {any} context
 * @returns {Runner}
 */
function vitest(context) {
    return {
        // The mock may take longer to end than a hook may by default.
        after: (close) => context.onTestFinished(close, 60_000),
        mayHaveFailed: () => context.task.result?.state === "fail",
    };
}

/**
 * @param {any} current The test or the hook that starts the mock.
 * @returns {Runner}
 */
function mocha(current) {
    const suite = current.parent;
    const mayHaveFailed = watch(() => {
        let failures = current.isFailed() ? 1 : 0;
        suite.eachTest((/** @type {any} */ test) => (failures += test.isFailed() ? 1 : 0));
        return failures;
    });
    if (current.type !== "test") return { mayHaveFailed };

    return {
        mayHaveFailed,
        after(close) {
            suite.afterEach(
                "mesosmock",
                /** @this {any} */ function () {
                    this.timeout(0);
                    return close();
                },
            );
        },
    };
}

/** Jest gives a test no context, but keeps its results in a global. */
function watchJest() {
    const symbols = Object.getOwnPropertySymbols(globalThis);
    const key = symbols.find((symbol) => symbol.description === "JEST_STATE_SYMBOL");
    const root = key && Reflect.get(globalThis, key)?.rootDescribeBlock;
    return root && watch(() => countErrors(root));
}

/** @param {any} node A test or a block of Jest. */
function countErrors(node) {
    let count = node.errors?.length ?? 0;
    for (const child of node.children ?? []) count += countErrors(child);
    return count;
}

/** @param {() => number} countFailures */
function watch(countFailures) {
    const before = countFailures();
    return () => countFailures() > before;
}
