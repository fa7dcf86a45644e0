// Draws the picture of time. The mock sends the console's rows, with times as shares of the width.

/** @type {Record<string, string>} */
const BAR_TONES = {
    running: "good",
    changing: "busy",
    deactivated: "busy",
    away: "warn",
    missing: "bad",
    twice: "bad",
};

const MARK_ROWS_MAX = 5;

/** The number of the story whose time the picture shows; 0 for the present. */
let shownStory = 0;
let drawnTimeline = "";

/** @param {number} seq */
function showStoryInTimeline(seq) {
    shownStory = seq;
    if (seq > 0) byId("timeline-panel").scrollIntoView({ block: "nearest" });
    refresh();
}

/** @param {Overview} overview */
function showTimeline({ timeline, timeline_story: story, timeline_title: title }) {
    byId("timeline-panel").hidden = !timeline || timeline.rows.length === 0;
    setText(byId("timeline-time"), story ? `around "${title}"` : "the last minutes");
    byId("timeline-now").hidden = !story;

    // Elements stay while the picture is the same, so that a tooltip stays open.
    const text = JSON.stringify(timeline);
    if (!timeline || text === drawnTimeline) return;
    drawnTimeline = text;
    byId("timeline").replaceChildren(
        ...markRows(timeline.marks),
        ...timeline.rows.map((row) => laneRow(row, timeline.marks)),
        timelineRow("", timeline.ticks.map(tickNode), element("span")),
    );
}

/**
 * @param {string} label
 * @param {Element[]} parts
 * @param {Element} note
 */
function timelineRow(label, parts, note) {
    const name = element("b", "", shorten(label));
    name.title = label;
    return element("li", "", name, element("div", "track", ...parts), note);
}

/**
 * @param {Lane} lane
 * @param {Mark[]} marks
 */
function laneRow({ label, note, trouble, bars, ends }, marks) {
    const rules = marks.map((mark) => placed(element("i", "rule"), mark.at));
    const parts = [...bars.map(barNode), ...rules, ...ends.map(endNode)];
    const tone = trouble ? `trouble ${BAR_TONES[trouble]}` : "hint";
    const row = timelineRow(label, parts, element("span", tone, note));
    row.children[1].setAttribute("aria-hidden", "true");
    return row;
}

/**
 * @param {HTMLElement} node
 * @param {number} from
 * @param {number} [to]
 */
function placed(node, from, to) {
    node.style.left = `${100 * from}%`;
    if (to !== undefined) node.style.width = `${100 * (to - from)}%`;
    return node;
}

/** @param {Bar} bar */
function barNode({ from, to, kind, copies }) {
    const node = element("i", `bar ${kind}`, kind === "twice" ? `${copies} copies` : "");
    node.title = kind;
    return placed(node, from, to);
}

/** @param {End} end */
function endNode({ at, state, failure }) {
    const node = element("i", failure ? "end bad" : "end over", failure ? "✖" : "◌");
    node.title = state;
    return placed(node, at);
}

/**
 * A row for each of the newest actions, ratios and faults, with a mark for each time.
 * @param {Mark[]} marks
 */
function markRows(marks) {
    const texts = [...new Set(marks.map((mark) => mark.text).reverse())].reverse();
    const older = texts.length > MARK_ROWS_MAX ? texts.slice(0, 1 - MARK_ROWS_MAX) : [];
    const rows = texts.slice(older.length).map((text) =>
        markRow(
            text,
            marks.filter((mark) => mark.text === text),
        ),
    );
    const rest = marks.filter((mark) => older.includes(mark.text));
    return rest.length > 0 ? [markRow(`${older.length} earlier`, rest), ...rows] : rows;
}

/**
 * @param {string} label
 * @param {Mark[]} marks
 */
function markRow(label, marks) {
    const signs = marks.map(({ at, text }) =>
        placed(Object.assign(element("i", "end", "▼"), { title: text }), at),
    );
    const note = element("span", "hint", marks.length > 1 ? `${number(marks.length)} times` : "");
    return Object.assign(timelineRow(label, signs, note), { className: "mark" });
}

/** @param {Tick} tick */
function tickNode({ at, time }) {
    return placed(element("span", "tick hint", timeOf(time)), at);
}
