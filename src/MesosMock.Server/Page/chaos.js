// The buttons that break the cluster. Each sends a line of the action language.

const RESULT_MS = 15_000;
const RESET = "cluster reset";
const HEAL = "heal";

/** @type {Group[]} */
const GROUPS = [
    {
        title: "Task",
        targets: {
            kind: "task",
            random: "task:state=RUNNING --mode one",
            none: "No task is running. Wait until one runs, or select one.",
        },
        buttons: [
            ["Fail task", "tasks force @ TASK_FAILED"],
            ["Drop task", "tasks force @ TASK_DROPPED"],
            ["Kill task", "tasks kill @"],
        ],
    },
    {
        title: "Agent",
        targets: {
            kind: "agent",
            random: "agent:state=registered --mode one",
            none: "No agent is registered.",
        },
        buttons: [
            ["Partition", "agents partition @ --return-after 30s"],
            ["Kill agent", "agents kill @", "final"],
            ["Undo agent's failures", "agents heal @", "undo"],
        ],
    },
    {
        title: "Framework",
        targets: {
            kind: "framework",
            random: "framework:state=connected --mode one",
            none: "No framework is connected.",
        },
        buttons: [
            ["Disconnect", "frameworks disconnect @"],
            ["Remove", "frameworks remove @", "final"],
        ],
    },
    {
        title: "Faults",
        note: "for 30 seconds",
        buttons: [
            ["Half of tasks fail", "ratio set task_failed=0.5 for 30s"],
            ["No offers", "fault add offer.drought --mode all --for 30s"],
            ["Updates twice", "fault add update.duplicate --for 30s"],
            ["Lose launches", "fault add launch.lost --for 30s"],
        ],
    },
    {
        title: "Cluster",
        buttons: [
            ["Master failover", "master failover"],
            ["Pause time", "time pause", "toggle"],
            ["Undo", "undo"],
            ["Undo all failures", HEAL, "undo"],
            ["Reset cluster", RESET, "final"],
        ],
    },
];

/** @type {((overview: Overview) => void)[]} */
const groupUpdates = [];

/** @type {Api.ActionInfo[]} */
let catalogue = [];

let isActing = false;
let shownLine = "";
let resultTimer = 0;

/** Why the buttons are off; empty while they work. */
function whyOff() {
    if (!isLive) return "The buttons are off until the mock answers.";
    return latest?.read_only ? "The buttons are off: the mock has [control] read_only." : "";
}

/**
 * @param {Kind} kind
 * @param {Target} item
 */
function selectorOf(kind, item) {
    /** @param {string} text */
    const quote = (text) => (/^[\w.-]+$/.test(text) ? text : `"${text.replaceAll('"', '""')}"`);
    const owner = item.framework_id ? `,framework=${quote(item.framework_id)}` : "";
    return `${kind}(id=${quote(item.id)}${owner})`;
}

/**
 * @param {Group} group
 * @param {string} line
 * @param {Element} from
 */
function press({ targets }, line, from) {
    if (!targets) return act(line, { from });

    const { kind, random, none } = targets;
    const item = chosen[kind];

    // A random agent is usually healthy, so this heals all agents.
    const defaultTarget = line.startsWith("agents heal") ? "all" : random;
    const target = item ? selectorOf(kind, item) : defaultTarget;
    const warning = item ? warningOf(target) : "";
    const noTargetText = item ? `The selected ${kind} is no longer there.` : none;

    // With a function as the replacement, a $ in the target has no special meaning.
    return act(
        line.replace("@", () => target),
        { warning, noTargetText, from },
    );
}

/**
 * Selectors cannot escape these characters.
 * @param {string} selector
 */
function warningOf(selector) {
    return /[*?]/.test(selector) ? "The id has * or ?, so others may match, too." : "";
}

/** @param {string} line */
function findAction(line) {
    const words = `${line.toLowerCase().split(/\s+/).join(" ")} `;
    return catalogue.find((entry) => words.startsWith(`${entry.name} `));
}

/**
 * Runs a typed line, in which the word `selected` stands for the selection.
 * @param {string} line
 * @param {Element} from
 */
function runTyped(line, from) {
    const { targets, parameters = [] } = findAction(line) ?? {};
    const kind = KINDS.find((one) => one === targets);
    const words = [...line.matchAll(/(?:"[^"]*"|'[^']*'|\S)+/g)];

    /** @param {string | undefined} word */
    const takesText = (word) =>
        parameters.some((one) => one.type === "text" && word === `--${one.name}`);
    const found = words.find(([word], at) => word === "selected" && !takesText(words[at - 1]?.[0]));
    const request = { isTyped: true, from };
    if (!found || !kind) return act(line, request);
    if (!chosen[kind]) {
        showResult("warn", line, request, `No ${kind} is selected. Click one first.`);
        return false;
    }

    const target = selectorOf(kind, chosen[kind]);
    const filled = line.slice(0, found.index) + target + line.slice(found.index + found[0].length);
    return act(filled, { ...request, warning: warningOf(target) });
}

/** @param {Group} group */
function buildGroup(group) {
    const note = element("span", "", group.note ?? "");
    const clear = element("button", "pick", "clear");
    const heading = element("p", "", element("b", "", group.title), note);
    const node = element("div", "group", heading);
    node.setAttribute("role", "group");
    node.setAttribute("aria-label", group.title);
    for (const [label, line, look = ""] of group.buttons) {
        const button = element("button", `act ${look}`, label);
        button.setAttribute("aria-describedby", "chaos-hint");
        button.onclick = () => press(group, line, node);
        node.append(button);
        if (line === "time pause")
            groupUpdates.push(({ clock }) => showPause(button, clock.paused, node));
    }

    const slot = element("div", "slot");
    slot.setAttribute("role", "status");
    node.append(slot);
    if (group.targets) {
        const { kind } = group.targets;
        heading.append(clear);
        clear.setAttribute("aria-label", `Clear the selected ${kind}`);
        clear.onclick = () => {
            choose(kind, null);
            expectNode(node.querySelector(".act"), HTMLElement).focus();
        };
        groupUpdates.push(() => {
            const item = chosen[kind];
            setText(note, item ? item.label || item.name || shorten(item.id) : "a random one");
            setClass(note, item ? "chosen" : "");
            clear.hidden = !item;
        });
    }

    return node;
}

/**
 * @param {HTMLElement} button
 * @param {boolean} isPaused
 * @param {Element} from
 */
function showPause(button, isPaused, from) {
    setText(button, isPaused ? "Resume time" : "Pause time");
    button.onclick = () => act(isPaused ? "time resume" : "time pause", { from });
}

/** @param {Overview} overview */
function showChaos(overview) {
    const reason = whyOff();
    setText(byId("chaos-hint"), reason || "Select a task, an agent or a framework as the target.");
    setClass(byId("chaos-hint"), reason ? "notice" : "hint");
    inputById("line").readOnly = overview.read_only;
    for (const update of groupUpdates) update(overview);
    for (const button of document.querySelectorAll(".act, #run")) {
        button.setAttribute("aria-disabled", String(reason !== ""));
    }
}

async function loadCatalogue() {
    catalogue = (await call("GET actions", {})).body?.actions ?? [];
    showList(
        byId("lines"),
        catalogue,
        (action) => action.name,
        () => {
            const option = element("option");
            return [
                option,
                (action) => Object.assign(option, { value: action.name, label: action.title }),
            ];
        },
    );
}

/**
 * Runs a line, one at a time, and shows its result. Resolves to whether it was run.
 * @param {string} line
 * @param {ActRequest} request
 */
async function act(line, request) {
    if (whyOff() || isActing) return false;
    isActing = true;
    try {
        if (!(await mayRun(line, request))) return false;
        const isForAll = line === HEAL && !request.isTyped;
        const { status, body, error, isLost } = await (isForAll
            ? undoAll()
            : send(line, request.isTyped));
        if (body) {
            const rule = request.isTyped && body.fault ? ` (fault ${body.fault})` : "";
            showResult("good", line, request, `Done: ${body.effect}${rule}`);
        } else if (isLost) {
            showResult("warn", line, request, `${error} The action may or may not have run.`);
        } else {
            showRefusal(line, request, error, status);
        }

        refresh();
        return body !== undefined;
    } finally {
        isActing = false;
    }
}

/**
 * @param {string} line
 * @param {boolean} [isTyped]
 */
function send(line, isTyped = false) {
    return call("POST actions", queryOf(isTyped), { action: line });
}

/**
 * Runs the lines that the mock names for this. Resolves as `call` does.
 * @returns {Promise<Answer<Done>>}
 */
async function undoAll() {
    // The last overview may be a second old.
    const state = await call("GET state", { only: "overview" });
    if (!state.body) return state;

    const { lines, effect } = state.body.overview.heal;
    const answers = [];
    for (const line of lines) answers.push(await send(line));
    const failed = answers.find((answer) => !answer.body);
    return failed ?? (effect ? { status: 200, body: { effect } } : answers[0]);
}

/**
 * @param {boolean} [isTyped]
 * @returns {Record<string, string>}
 */
function queryOf(isTyped) {
    return isTyped ? {} : { typed: "false" };
}

/**
 * Asks first if the action is final or a reset, or if the catalogue of actions is missing.
 * @param {string} line
 * @param {ActRequest} request
 */
async function mayRun(line, request) {
    const { warning, isTyped } = request;
    const action = findAction(line);
    const isFinal = action?.danger === "final" || action?.name === RESET;
    if (catalogue.length > 0 && !isFinal && !warning) return true;

    const { body, error } = await call("POST check", queryOf(isTyped), { lines: [line] });
    if (!body) {
        showRefusal(line, request, error);
        return false;
    }

    const [refusal] = body.reasons;
    if (refusal) {
        showRefusal(line, request, refusal, body.statuses[0]);
        return false;
    }

    const [shown] = body.forecasts;
    const forecast = shown ? `This ${shown}.` : action?.help;
    const title = isTyped ? line : (body.shown_titles[0] ?? line);
    return ask(title, [warning, forecast, body.shown_warnings[0]].filter(Boolean).join(" "));
}

const dialog = () => expectNode(byId("ask"), HTMLDialogElement);

/**
 * @param {string} title
 * @param {string} text
 * @returns {Promise<boolean>}
 */
function ask(title, text) {
    setText(byId("ask-line"), shorten(title));
    setText(byId("ask-text"), shorten(text));
    dialog().returnValue = "";
    dialog().showModal();
    return new Promise((resolve) => {
        dialog().onclose = () => resolve(dialog().returnValue === "yes");
    });
}

/**
 * @param {string} line
 * @param {ActRequest} request
 * @param {string} reason
 * @param {number | null} [status]
 */
function showRefusal(line, request, reason, status) {
    if (status === 404 && request.noTargetText) {
        showResult("warn", line, request, request.noTargetText);
    } else {
        showResult("bad", line, request, `Refused: ${reason}`);
    }
}

function clearResult() {
    byId("result").removeAttribute("class");
    setText(byId("result-line"), "");
    setText(byId("result-text"), "");
}

/** A question or a result about an earlier cluster does not fit the fresh one. */
function forgetActions() {
    catalogue = [];
    dialog().close();
    if (shownLine !== RESET) clearResult();
}

/**
 * A result disappears after a while, because the cluster's state changes.
 * @param {string} tone
 * @param {string} line
 * @param {ActRequest} request
 * @param {string} text
 */
function showResult(tone, line, { isTyped, from }, text) {
    clearTimeout(resultTimer);
    resultTimer = setTimeout(clearResult, RESULT_MS);
    shownLine = line;
    setClass(byId("result"), tone);
    setText(byId("result-line"), isTyped ? shorten(line) : "");
    setText(byId("result-text"), shorten(text));
    placeResult(expectNode(from.querySelector(".slot"), Element));
}

/**
 * If a button's own place is beyond the window's edge, the nearest one in sight serves.
 * @param {Element} own
 */
function placeResult(own) {
    const result = byId("result");

    /** @param {Element} slot */
    const topOf = (slot) => slot.getBoundingClientRect().top;

    /** @param {Element} slot */
    const distanceOf = (slot) => Math.abs(topOf(slot) - topOf(own));
    own.append(result);
    if (isInSight(own)) return;

    const others = [...document.querySelectorAll("#buttons .slot")].filter(isInSight);
    others.sort((one, other) => distanceOf(one) - distanceOf(other))[0]?.append(result);
}

function buildChaos() {
    const [tasks, agents, ...others] = GROUPS.map(buildGroup);
    byId("ratio").before(tasks, agents);
    byId("ratio").after(...others);
    byId("ask-no").onclick = () => dialog().close();
    byId("ask-yes").onclick = () => dialog().close("yes");
    byId("command").onsubmit = async (event) => {
        event.preventDefault();
        const field = inputById("line");
        const line = field.value.trim();
        if (!line) return;

        const hasRun = await runTyped(line, byId("command"));
        if (hasRun && field.value.trim() === line) field.value = "";
    };
}
