// The types of the page's scripts. `Api` has those of openapi.json. That document leaves some
// members optional which the mock always sends, so the page uses `Required` for them.

/** The body of a successful answer, for each endpoint of the control API. */
interface Bodies {
    "GET state": { overview: Overview };
    "GET actions": Api.ActionList;
    "POST actions": Api.ActionResult;
    "POST check": Required<Api.CheckResult>;
}

type Answer<Body> =
    | { status: number; body: Body; error?: undefined; isLost?: undefined }
    | { status: number; body?: undefined; error: string; isLost?: boolean };

type Done = Pick<Api.ActionResult, "effect" | "fault">;

// OverviewWriter.cs writes these. The test typing.mjs compares them with a real answer.

interface Overview {
    run: string;
    seed: string;
    read_only: boolean;
    has_leader: boolean;
    write_failures: { text: string }[];
    clock: Api.Clock;
    waits: Api.FrameworkWait[];
    no_offers: Wait[];
    counts: Counts;
    jobs: Api.Jobs | null;
    health: Health[];
    agents: Listing<Agent>;
    tasks: Listing<ListedTask>;
    ended: Record<Kind, boolean>;
    ratios: Ratio[];
    heal: { lines: string[]; effect: string | null };
    frameworks: Listing<Framework>;
    active: Listing<Fault>;
    findings: Listing<Finding>;
    stories: Listing<Story>;
    timeline_story: number;
    timeline_title: string | null;
    timeline?: { ticks: Tick[]; marks: Mark[]; rows: Lane[] };
    last_event: number;
    events: JournalEvent[];
}

/** Some of `total` items. */
interface Listing<Item> {
    total: number;
    items: Item[];
}

interface Wait {
    text: string;
    advice: string | null;
}

interface Counts {
    agents: number;
    agents_well: number;
    connected: number;
    offers: number;
    living: number;
    unreachable: number;
    unknown: number;
    confirmed: number;
    unconfirmed: number;
    waits: number;
    faults_fired: number;
    ends: Record<string, number>;
}

type Health = Required<Api.FrameworkHealth>;

interface Agent {
    id: string;
    hostname: string;
    state: string;
    state_word: string;
    outlook: string | null;
    cpus: number;
    used_cpus: number;
    tasks: Listing<Task>;
}

interface Task {
    id: string;
    label: string;
    framework_id: string;
    state: string;
    ended: boolean;
    twice: boolean;
    unconfirmed: boolean;
    unknown: boolean;
}

interface ListedTask extends Task {
    agent_id: string;
    framework: string;
    launched: string;
}

interface Ratio {
    name: string;
    label: string;
    value: number;
}

interface Framework {
    id: string;
    name: string;
    state: string;
    tasks: number;
    offers: number;
    expects?: string;
}

interface Fault {
    text: string;
    note: string;
    left: string | null;
    end_action: string;
    key: string;
}

interface Finding {
    number: number;
    rule: string;
    severity: string;
    ignored: boolean;
    framework: string;
    message: string;
    remedy: string;
    count: number;
}

interface Story extends Required<Api.Story> {
    steps: Step[];
    verdict_word: string;
    overlaps_text: string | null;
}

type Step = Required<Api.StoryStep>;

interface JournalEvent {
    seq: number;
    time: string;
    kind: string;
    type: string;
    state: string | null;
    text: string;
}

// TimelineWriter.cs writes these. `at`, `from` and `to` are shares of the width.

interface Tick {
    at: number;
    time: string;
}

interface Mark {
    at: number;
    text: string;
}

interface Lane {
    label: string;
    note: string;
    trouble: string | null;
    bars: Bar[];
    ends: End[];
}

interface Bar {
    from: number;
    to: number;
    kind: string;
    copies: number;
}

interface End {
    at: number;
    state: string;
    failure: boolean;
}

// The page's own types.

type Key = string | number;

/** The element of an item in a list, and the function that updates it. */
type Row<Item> = [HTMLElement, (item: Item) => void];

type Kind = "task" | "agent" | "framework";

/** A task, an agent or a framework. Only a task has a `framework_id`. */
interface Target {
    id: string;
    framework_id?: string;
    label?: string;
    name?: string;
}

type Chosen = Record<Kind, Target | null>;

interface ShownFault extends Fault {
    isOver?: boolean;
}

interface Tile {
    name: string;
    value: number;
    note: string;
    tone: string;
}

interface Group {
    title: string;
    note?: string;

    /** `random` selects a target if the user has not; `none` says that it has found none. */
    targets?: { kind: Kind; random: string; none: string };

    /** In a line, `@` stands for the target. */
    buttons: [label: string, line: string, look?: string][];
}

interface ActRequest {
    /** The group or form that has asked, and shows the result. */
    from: Element;

    /** Only a typed line is shown, and runs exactly as it is. */
    isTyped?: boolean;

    /** With a warning, the page asks before it runs the line. */
    warning?: string;

    /** Replaces the mock's message if the line's selector matches nothing. */
    noTargetText?: string;
}
