export type Word = string | number;
export type Severity = "hint" | "warning" | "error";

/** A message of the v1 API, as JSON. */
export type Message = Record<string, any>;

export interface Options {
    /** Default: three, or those of the file. */
    agents?: number;
    /** The text of a configuration file. */
    config?: string;
    configFile?: string;
    /** A scenario file. The mock gets its cluster, and runScenario() plays it. */
    scenario?: string;
    /** Further variables of the framework. They may have placeholders such as {url}. */
    env?: Readonly<Record<string, Word | undefined>>;
    /** The folder in which the framework starts. */
    cwd?: string;
    /** Further options of mesosmock. */
    flags?: readonly Word[];
}

/** The context of node:test, or anything else that calls a function after the test. */
export interface Test {
    after(close: () => Promise<void>): void;
    /** Shows what a pass has not verified. Without it, that goes to standard error. */
    diagnostic?(message: string): void;
}

/** The context of a test or a suite in node:test or Vitest, or Mocha's `this`. */
export type Context = Test | { name: string } | { onTestFinished: unknown } | { runnable: unknown };

export interface Task {
    id: string;
    name: string;
    /** Such as "TASK_RUNNING". */
    state: string;
    agent_id: string;
    framework_id: string;
    /** The value of its CommandInfo. */
    command: string | null;
    /** Its scalar resources, such as cpus. */
    resources: Record<string, number>;
    /** Its TaskInfo. */
    info: Message;
    /** A TaskStatus for each state, the oldest first. */
    statuses: Message[];
}

export interface Call {
    /** Its entry in the journal. */
    seq: number;
    type: string;
    /** The caller's name. */
    framework: string;
    /** The HTTP status of the answer. */
    status: number;
    task_ids: string[];
    /** The whole Call. */
    body: Message;
}

export interface Finding {
    rule: string;
    severity: Severity;
    framework: string;
    message: string;
    remedy: string;
    count: number;
    /** Whether the configuration accepts it. */
    ignored: boolean;
}

/** An unmet expectation rejects with the mock's report. */
export interface MockCluster {
    /** The master's address. */
    readonly url: string;
    /**
     * The milliseconds that an expectation may take. Default: 60,000. Once set, it replaces
     * [framework] timeout.
     */
    timeout: number;
    /** Gives a fresh cluster at the same address. The mock starts its framework again. */
    reset(): Promise<void>;
    /** Runs an action, such as "agents kill agent(S0)". */
    act(action: string): Promise<void>;
    /** Waits until an expression holds. Calls and events count from the last action. */
    waitFor(expression: string): Promise<void>;
    /** Expects that an expression stays false for so many milliseconds. */
    expectNever(expression: string, during: number): Promise<void>;
    /** Waits until the framework is healthy, after the planned end of any failure. */
    expectSteady(): Promise<void>;
    /** Expects that the linter has found nothing of this severity (warning), or worse, so far. */
    expectNoFindings(severity?: Severity): Promise<void>;
    /** Expects a steady framework before and after an action, and no error of the linter. */
    expectRecovery(action: string): Promise<void>;
    /** Plays a check of `mesosmock grade`, such as "agent-dies", and expects a pass. */
    runCheck(name: string): Promise<void>;
    /** Plays the file of the option `scenario`, and expects a pass. */
    runScenario(): Promise<void>;
    /** Waits until the framework has exited, and returns its exit code. */
    waitForExit(): Promise<number>;
    /** The tasks, including those that have ended, the oldest first. */
    tasks(selector?: string): Promise<Task[]>;
    /** The calls of a type such as "ACCEPT" since the start, the oldest first. */
    calls(type?: string): Promise<Call[]>;
    /** The linter's findings of this severity (hint), or worse. */
    findings(severity?: Severity): Promise<Finding[]>;
    /**
     * Ends the mock and the framework, and rejects if that has crashed unnoticed. After a failed
     * test it shows the framework's output, and saves the journal. `failed` is for a runner that
     * does not tell; such a test counts as failed, unless its context is a plain `{ after }`.
     * After connect(), it only checks for a crash.
     */
    close(outcome?: { failed?: boolean }): Promise<void>;
}

/**
 * Starts a mock on a free port, and the framework's command, in which {url} stands for the master.
 * With the context of a test, both end with that test. Otherwise call close().
 */
export function start(
    test: Context | undefined,
    command?: readonly Word[],
    options?: Options,
): Promise<MockCluster>;
export function start(command?: readonly Word[], options?: Options): Promise<MockCluster>;

/**
 * Uses a mock that runs already, as in a container. The mock runs on after the test. The URL may
 * have the path of a proxy.
 */
export function connect(test: Context | undefined, url: string): Promise<MockCluster>;
export function connect(url: string): Promise<MockCluster>;
