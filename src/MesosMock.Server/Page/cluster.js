// Shows the part `overview` of the state.

const EVENTS_MAX = 50;

// With more tasks than this on the listed agents, cells have no room for names.
const NAMED_CELLS_MAX = 60;

/** @type {Record<string, string>} */
const TONES = {
    TASK_RUNNING: "good",
    TASK_STAGING: "busy",
    TASK_STARTING: "busy",
    TASK_KILLING: "busy",
    TASK_UNREACHABLE: "warn",
    TASK_UNKNOWN: "warn",
    TASK_FINISHED: "over",
    TASK_KILLED: "over",
    registered: "good",
    partitioned: "warn",
    awaited: "warn",
    draining: "busy",
    deactivated: "busy",
    withheld: "busy",
    gone: "over",
    removed: "over",
    connected: "good",
    open: "busy",
    pass: "good",
    weak: "warn",
    unclear: "warn",
    steady: "good",
    recovering: "warn",
    failing: "bad",
    error: "bad",
    warning: "warn",
    hint: "busy",
    ignored: "over",
};

/** @param {string} state */
const toneOf = (state) => TONES[state] ?? "bad";

/** @param {string} state */
const wordOf = (state) => state.replace("TASK_", "").replaceAll("_", " ").toLowerCase();

/** @param {string} moment */
const timeOf = (moment) => moment.slice(11, 19);

/** @type {JournalEvent[]} */
let events = [];

/** @type {ShownFault[]} */
let shownFaults = [];

/**
 * The user may have selected something else since the request for `asked`.
 * @param {Chosen} asked
 * @param {Overview["ended"]} ended
 */
function forgetEnded(asked, ended) {
    for (const kind of KINDS) {
        if (ended[kind] && chosen[kind] === asked[kind]) chosen[kind] = null;
    }
}

function forgetRun() {
    events = [];
    shownFaults = [];
    for (const kind of KINDS) chosen[kind] = null;
}

/** @param {JournalEvent[]} news */
function addEvents(news) {
    events = [...news.reverse(), ...events].slice(0, EVENTS_MAX);
}

/** @param {Overview} overview */
function showCluster(overview) {
    const { clock, counts, agents, tasks, frameworks, waits } = overview;
    setText(byId("clock"), `${timeOf(clock.now)} UTC`);
    const speed = clock.speed === 1 ? "" : `${clock.speed}×`;
    setText(byId("speed"), clock.paused ? "paused" : speed);
    setText(byId("seed"), overview.seed);
    byId("welcome").hidden = frameworks.total > 0 || counts.unknown > 0;
    byId("tasks-box").hidden = tasks.total === 0;
    showList(byId("tiles"), tilesOf(overview), (tile) => tile.name, tileRow);
    showList(byId("agents"), agents.items, keyOf, agentCard);
    showList(byId("tasks"), tasks.items, (task) => keyOf(task) + task.launched, taskRow);
    showList(byId("frameworks"), frameworks.items, keyOf, frameworkRow);
    showList(byId("waits"), withoutRepeatedAdvice(waits), (wait) => wait.place, waitRow);
    showHealth(overview);
    showJobs(overview);
    showNoOffers(overview);
    showStories(overview);
    showFindings(overview);
    showFaults(overview);
    showList(byId("events"), events, (event) => `${overview.run} ${event.seq}`, eventRow);
    const none = inputById("find").value.trim() ? "None matches." : "None.";
    showCount("agents", agents.items.length, agents.total, none, ", those in trouble first");
    showCount("tasks", tasks.items.length, tasks.total, none);
    showCount("frameworks", frameworks.items.length, frameworks.total, "None.");
    showCount("waits", waits.length, counts.waits, "Nothing waits.");
    setText(byId("events-count"), events.length > 0 ? "newest first" : "None yet.");
}

/**
 * @param {string} name
 * @param {number} listed
 * @param {number} total
 * @param {string} none
 * @param {string} [order]
 */
function showCount(name, listed, total, none, order = "") {
    const text = listed < total ? `${number(listed)} of ${number(total)}${order}` : number(total);
    setText(byId(`${name}-count`), total === 0 ? none : text);
}

/** @param {Overview} overview */
function tilesOf({ counts, frameworks, active }) {
    const ends = Object.entries(counts.ends);

    /** @param {[string, number][]} entries */
    const sum = (entries) => entries.reduce((total, [, count]) => total + count, 0);
    const broken = sum(ends.filter(([state]) => toneOf(state) === "bad"));
    const away = counts.agents - counts.agents_well;
    const absent = frameworks.total - counts.connected;
    const frameworksNote = absent
        ? `${number(absent)} disconnected`
        : `${counted(counts.offers, "offer")} out`;

    /** @type {(count: number, tone: string) => string} */
    const toneIfAny = (count, tone) => (count > 0 ? tone : "");

    /** @type {(name: string, value: number, note: string, tone?: string) => Tile} */
    const tile = (name, value, note, tone = "") => ({ name, value, note, tone });
    return [
        tile(
            "agents up",
            counts.agents_well,
            `of ${number(counts.agents)}`,
            toneIfAny(away, "bad"),
        ),
        tile("frameworks", counts.connected, frameworksNote, toneIfAny(absent, "bad")),
        tile(
            "tasks running",
            counts.confirmed,
            tasksNoteOf(counts),
            toneIfAny(counts.unreachable + counts.unknown + counts.unconfirmed, "warn"),
        ),
        tile("tasks ended", sum(ends), `${number(broken)} failed or lost`),
        tile("waiting", counts.waits, "for the framework", toneIfAny(counts.waits, "warn")),
        tile(
            "faults",
            active.total,
            `${number(counts.faults_fired)} fired`,
            toneIfAny(active.total, "warn"),
        ),
    ];
}

/** @param {Counts} counts */
function tasksNoteOf({ unknown, unconfirmed, unreachable, living }) {
    if (unconfirmed > 0) return `${number(unconfirmed)} unconfirmed`;
    if (unknown > 0) return `${number(unknown)} unknown to the master`;
    return unreachable > 0 ? `${number(unreachable)} unreachable` : `of ${number(living)}`;
}

/** @returns {Row<Tile>} */
function tileRow() {
    const value = element("b");
    const name = element("span");
    const note = element("span", "hint");
    const node = element("li", "", value, name, note);
    return [
        node,
        (tile) => {
            setClass(node, tile.tone);
            setText(value, number(tile.value));
            setText(name, tile.value === 1 ? tile.name.replace(/s\b/, "") : tile.name);
            setText(note, tile.note);
        },
    ];
}

/**
 * A button that selects its item for the chaos buttons.
 * @param {Kind} kind
 * @returns {[HTMLButtonElement, (item: Target, name: string) => void]}
 */
function picker(kind) {
    const button = element("button", "pick");
    return [
        button,
        (item, name) => {
            setText(button, name);
            button.title = `Select ${kind} ${name}`;
            button.setAttribute("aria-pressed", String(isChosen(kind, item)));
            button.onclick = () => choose(kind, item);
        },
    ];
}

/** @returns {Row<Agent>} */
function agentCard() {
    const [button, pick] = picker("agent");
    const badge = element("span");
    const host = element("p", "hint");
    const load = element("i");
    const cells = element("div", "cells");
    const more = element("p", "hint");
    const outlook = element("p", "hint");
    const top = element("div", "top", button, badge);
    const node = element("li", "", top, host, element("div", "load", load), cells, more, outlook);

    // Cells are a picture and a short cut for the mouse. The list of tasks serves the keyboard.
    cells.setAttribute("role", "img");
    return [
        node,
        (agent) => {
            const { items, total } = agent.tasks;
            setClass(node, `agent ${toneOf(agent.state)}`);
            pick(agent, shorten(agent.id));
            setBadge(badge, toneOf(agent.state), agent.state_word);
            setText(host, agent.hostname);
            host.title = `${agent.hostname}: ${agent.used_cpus} of ${agent.cpus} CPUs in use`;
            const percent = (100 * agent.used_cpus) / agent.cpus || 0; // 0 of 0 CPUs is NaN
            load.style.width = `${Math.min(100, percent)}%`;
            cells.setAttribute("aria-label", counted(total, "task"));
            showList(cells, items, keyOf, taskCell);
            setText(more, items.length < total ? `${items.length} of ${number(total)} tasks` : "");
            outlook.hidden = !agent.outlook;
            setText(outlook, agent.outlook);
        },
    ];
}

/**
 * The tone and the word of a task; `usual` is the word for its plain state.
 * @param {Task} task
 * @param {string} usual
 * @returns {[string, string]}
 */
function lookOf(task, usual) {
    if (task.twice) return ["bad", "runs twice"];
    return task.unconfirmed ? ["warn", "unconfirmed"] : [toneOf(task.state), usual];
}

/** @returns {Row<Task>} */
function taskCell() {
    const node = element("span");
    return [
        node,
        (task) => {
            const agents = latest?.agents.items ?? [];
            const count = agents.reduce((sum, agent) => sum + agent.tasks.total, 0);
            const [tone, state] = lookOf(task, task.state);
            const name = count <= NAMED_CELLS_MAX ? task.label : "";
            setClass(node, task.unknown ? "cell good unknown" : `cell ${tone}`);
            setText(node, task.twice && name ? `${name} twice` : name);
            const shownState = task.unknown ? "keeps running, unknown to the master" : state;
            node.title = `${task.id}: ${shownState}`;
            node.dataset.chosen = String(isChosen("task", task));
            node.onclick = () => choose("task", task);
        },
    ];
}

/** @returns {Row<ListedTask>} */
function taskRow() {
    const [button, pick] = picker("task");
    const badge = element("span");
    const agent = element("td");
    const framework = element("td", "wide");
    const node = element("tr", "", element("td", "", button), element("td", "", badge));
    node.append(agent, framework);
    return [
        node,
        (task) => {
            pick(task, task.label);
            button.title = task.ended ? task.id : `Select task ${task.id}`;
            button.disabled = task.ended;
            if (task.unknown && !task.unconfirmed) {
                setBadge(badge, "over", "unknown to the master");
            } else {
                setBadge(badge, ...lookOf(task, wordOf(task.state)));
            }

            setText(agent, shorten(task.agent_id));
            setText(framework, task.framework);
        },
    ];
}

/** @returns {Row<Framework>} */
function frameworkRow() {
    const [button, pick] = picker("framework");
    const badge = element("span");
    const note = element("span", "hint");
    return [
        element("li", "", button, badge, note),
        (framework) => {
            pick(framework, framework.name || shorten(framework.id));
            setBadge(badge, toneOf(framework.state), framework.state);
            const tasks = counted(framework.tasks, "task");
            const counts = `${tasks}, ${counted(framework.offers, "offer")}`;
            setText(note, framework.expects ? `${counts}; the mock ${framework.expects}` : counts);
        },
    ];
}

/** @param {Overview} overview */
function showHealth({ health }) {
    byId("health").hidden = health.length === 0;

    // The jobs of a single framework have their own panel.
    const lines =
        health.length > 1 ? health : health.map((line) => ({ ...line, jobs: "", pace: "" }));
    showList(byId("health"), lines, (line) => line.framework_id, healthRow);
}

/** @returns {Row<Health>} */
function healthRow() {
    const name = element("b");
    const badge = element("span");
    const text = element("span");
    const jobs = element("span", "hint");
    const pace = element("span");
    return [
        element("li", "", badge, name, text, jobs, pace),
        (line) => {
            const state = line.unclear ? "unclear" : line.state;
            setBadge(badge, isLive ? toneOf(line.state) : "over", isLive ? state : "unknown");
            setText(name, line.name);
            setText(text, shorten(line.silence ? `${line.text}; ${line.silence}` : line.text));
            setText(jobs, line.jobs);
            setText(pace, line.pace);
            setClass(pace, line.jobs_stopped ? "warn" : "hint");
        },
    ];
}

/** @param {Overview} overview */
function showJobs({ jobs, health }) {
    const only = health.length === 1 ? health[0] : null;
    const listed = (jobs?.listed ?? []).map((job, place) => ({ ...job, place }));
    byId("jobs-panel").hidden = !jobs;
    byId("jobs-details").hidden = listed.length === 0;
    setText(byId("jobs-line"), [jobs?.text, only?.pace].filter(Boolean).join("; "));
    const isWarning = Boolean(jobs?.lost || jobs?.twice || only?.jobs_stopped);
    setClass(byId("jobs-line"), isWarning ? "warn" : "");
    showList(byId("jobs"), listed, (job) => job.place, jobRow);
}

/** @returns {Row<Api.Job>} */
function jobRow() {
    const title = element("b");
    const list = element("ol", "steps");
    return [
        element("li", "", title, list),
        (job) => {
            setText(title, job.text);
            const launches = job.launches.map((launch, place) => ({ ...launch, place }));
            showList(list, launches, (launch) => launch.place, launchRow);
        },
    ];
}

/** @returns {Row<Api.JobLaunch>} */
function launchRow() {
    const row = element("li", "hint");
    return [row, (launch) => setText(row, `${timeOf(launch.launched_at)} ${launch.text}`)];
}

/** @param {Wait[]} waits */
function withoutRepeatedAdvice(waits) {
    return waits.map(({ text, advice }, place) => {
        const isRepeated = advice === waits[place - 1]?.advice;
        return { place, text, advice: isRepeated ? "" : advice };
    });
}

/** @returns {Row<Wait>} */
function waitRow() {
    const text = element("b");
    const advice = element("span", "hint");
    return [
        element("li", "", text, advice),
        (wait) => {
            setText(text, shorten(wait.text));
            setText(advice, wait.advice);
        },
    ];
}

/** @param {Overview} overview */
function showNoOffers({ no_offers: notes }) {
    byId("offers").hidden = notes.length === 0;
    showList(byId("no-offers"), withoutRepeatedAdvice(notes), (note) => note.place, waitRow);
}

/** @param {Overview} overview */
function showFindings({ findings, run }) {
    byId("lint").hidden = findings.total === 0;
    showList(byId("findings"), findings.items, (finding) => `${run} ${finding.number}`, findingRow);
    showCount("findings", findings.items.length, findings.total, "", ", the worst first");
}

/** @returns {Row<Finding>} */
function findingRow() {
    const rule = element("b");
    const badge = element("span");
    const note = element("span", "hint");
    const message = element("p");
    const remedy = element("p", "hint");
    return [
        element("li", "", rule, badge, note, message, remedy),
        (finding) => {
            const word = finding.ignored ? "ignored" : finding.severity;
            setText(rule, finding.rule);
            setBadge(badge, toneOf(word), word);
            setText(note, `${finding.framework}, ${counted(finding.count, "time")}`);
            setText(message, shorten(finding.message));
            setText(remedy, finding.remedy);
        },
    ];
}

/**
 * The same list as in the console. Under the pointer, no row leaves its place.
 * @param {Overview} overview
 */
function showFaults({ active }) {
    /** @param {Fault} fault */
    const keyOfFault = (fault) => fault.key;
    const kept = byId("faults").matches(":hover") ? shownFaults : [];

    /** @type {Map<string, ShownFault>} */
    const rows = new Map(kept.map((fault) => [keyOfFault(fault), { ...fault, isOver: true }]));
    for (const fault of active.items) rows.set(keyOfFault(fault), fault);
    shownFaults = [...rows.values()];
    showList(byId("faults"), shownFaults, keyOfFault, faultRow);
    showCount("faults", active.items.length, active.total, "Nothing is active.");
}

/** @returns {Row<ShownFault>} */
function faultRow() {
    const name = element("b");
    const note = element("span", "hint");
    const heal = element("button", "undo act", "Undo");
    return [
        element("li", "", heal, name, note),
        (fault) => {
            const left = [fault.note, fault.left && `${fault.left} left`]
                .filter(Boolean)
                .join(", ");
            setText(name, fault.text);
            setText(note, fault.isOver ? "over" : left);
            note.title = note.textContent;
            heal.disabled = fault.isOver === true;
            heal.setAttribute("aria-label", `Undo ${fault.text}`);
            heal.onclick = () => act(fault.end_action, { from: byId("faults-panel") });
        },
    ];
}

/** @param {JournalEvent} event */
function eventTone(event) {
    if (event.type === "UPDATE" || event.kind === "lint") return toneOf(event.state ?? "");
    if (event.kind === "note") return "busy";
    return event.kind === "call" ? "" : "bad";
}

/** @returns {Row<JournalEvent>} */
function eventRow() {
    const time = element("time");
    const text = element("span");
    return [
        element("li", "", time, text),
        (event) => {
            setText(time, timeOf(event.time));
            setClass(text, eventTone(event));
            setText(text, shorten(event.text));
        },
    ];
}
