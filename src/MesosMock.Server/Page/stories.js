// Shows what followed each failure.

// A longer story shows only this many of its last steps, until it is unfolded.
const OPEN_STEPS_MAX = 6;

// The mock lists no more stories than this.
const STORIES_MAX = 50;

/** How many stories to list; 0 for the newest few. */
let storiesWanted = 0;

/** @param {Overview} overview */
function showStories({ stories, run }) {
    byId("followed").hidden = stories.total === 0;
    showList(byId("stories"), stories.items, (story) => `${run} ${story.seq}`, storyRow);
    showCount("stories", stories.items.length, stories.total, "", ", the newest first");
    const more = byId("stories-more");
    more.hidden = storiesWanted === 0 && stories.items.length === stories.total;
    setText(more, storiesWanted === 0 ? "Show older stories" : "Hide older stories");
    more.onclick = () => {
        storiesWanted = storiesWanted === 0 ? STORIES_MAX : 0;
        refresh();
    };
}

/** @returns {Row<Story>} */
function storyRow() {
    const title = element("b");
    const badge = element("span");
    const open = element("button", "pick", "Timeline");
    const [earlier, showEarlier] = foldedSteps();
    const steps = element("ol", "steps");
    const end = element("p");
    const [answers, showAnswers] = answerLines();
    const [details, showDetails] = foldedSteps();
    const note = element("p", "hint");
    const node = element("li", "", title, badge, open, earlier, steps, end, answers, details, note);
    return [
        node,
        (story) => {
            setText(title, story.title);
            setBadge(badge, toneOf(story.shown_verdict), story.verdict_word);
            open.setAttribute("aria-label", `Show story "${story.title}" in the timeline`);
            open.onclick = () => showStoryInTimeline(story.seq);

            const all = story.steps.map((step, place) => ({ ...step, place }));
            const happened = all.filter((step) => !step.detail);
            const cut = happened.length > OPEN_STEPS_MAX + 1 ? happened.length - OPEN_STEPS_MAX : 0;
            const folded = happened.slice(0, cut).filter((step) => step.kind !== "evidence");
            showEarlier(counted(folded.length, "earlier step"), folded);
            showList(
                steps,
                happened.filter((step) => !folded.includes(step)),
                (step) => step.place,
                stepRow,
            );
            const isSettled = story.verdict !== "open" && story.verdict === story.shown_verdict;
            const left = story.countdown === null ? "" : `; ${story.countdown}`;
            setText(end, (isSettled && story.question === null ? story.end : story.summary) + left);
            showAnswers(story);
            showDetails(
                "Details",
                all.filter((step) => step.detail),
            );
            setText(
                note,
                [
                    story.overlaps_text && `Overlaps with ${story.overlaps_text}.`,
                    story.no_effect && `But ${story.no_effect}. Try: ${story.suggested_action}`,
                ]
                    .filter(Boolean)
                    .join(" "),
            );
            note.hidden = note.textContent === "";
        },
    ];
}

/** @returns {Row<Story>} */
function answerLines() {
    const yes = element("code");
    const no = element("code");
    const node = element(
        "p",
        "",
        "Add one line to [framework].",
        element("br"),
        "If yes, a pass: ",
        yes,
        element("br"),
        "If no, a fail: ",
        no,
    );
    return [
        node,
        (story) => {
            node.hidden = story.question === null;
            setText(yes, story.if_yes);
            setText(no, story.if_no);
        },
    ];
}

/** @returns {[HTMLElement, (text: string, steps: (Step & { place: number })[]) => void]} */
function foldedSteps() {
    const summary = element("summary", "hint");
    const list = element("ol");
    const node = element("details", "steps", summary, list);
    return [
        node,
        (text, steps) => {
            node.hidden = steps.length === 0;
            setText(summary, text);
            showList(list, steps, (step) => step.place, stepRow);
        },
    ];
}

/** @returns {Row<Step>} */
function stepRow() {
    const row = element("li", "hint");
    return [
        row,
        ({ offset, caused, detail, text }) => {
            const mark = caused ? "→" : "·";
            setText(row, detail ? text : `${offset} ${mark} ${text}`);
        },
    ];
}
