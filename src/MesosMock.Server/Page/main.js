// Keeps the page up to date: one request at a time, and none while the page is hidden.

const PAUSE_MS = 1000;
const PAUSE_MAX_MS = 5000;
const PAUSE_PER_REQUEST_TIME = 5;

// While a reset replaces the cluster, the mock refuses or does not answer for a moment.
const GAP_MAX_MS = 2000;
const PAUSE_IN_GAP_MS = 100;

/**
 * The last overview; null before the first. It stays visible while the mock is gone.
 * @type {Overview | null}
 */
let latest = null;
let isLive = false;
let timer = 0;
let isAsking = false;
let isWantedAgain = false;

/**
 * When the first request began that a live mock has not answered; null after an answer.
 * @type {number | null}
 */
let gapStart = null;

/** The mock does not know the prefix of a proxy, and without it a URL may lead to another mock. */
function addPrefixToUrls() {
    const host = `//${location.host}`;
    for (const element of document.querySelectorAll("code, pre")) {
        const text = element.textContent;
        if (!text.includes(host)) continue;

        // Another port of the same host is not behind the proxy.
        /** @param {number} start */
        const hasOtherPort = (start) => /[:\d]/.test(text.charAt(start + host.length));
        element.textContent = text.replaceAll(host, (_, start) =>
            hasOtherPort(start) ? host : host + PREFIX,
        );
    }
    for (const link of document.querySelectorAll('a[href^="./"]')) {
        link.setAttribute("href", ROOT + link.getAttribute("href")?.slice(1));
    }
}

/** Asks now, or as soon as the request that is under way has ended. */
async function refresh() {
    clearTimeout(timer);
    isWantedAgain = isAsking;
    if (isAsking || document.hidden) return;

    isAsking = true;
    const start = performance.now();
    try {
        await update(start);
    } finally {
        isAsking = false;

        // A mock that is slow to answer is asked less often.
        const elapsed = performance.now() - start;
        const pause = Math.min(Math.max(PAUSE_MS, PAUSE_PER_REQUEST_TIME * elapsed), PAUSE_MAX_MS);
        const wait = isLive && gapStart !== null ? PAUSE_IN_GAP_MS : pause;
        timer = setTimeout(refresh, isWantedAgain ? 0 : wait);
    }
}

/** @param {number} start */
async function update(start) {
    const sentToken = token;
    const after = latest?.last_event ?? 0;
    const match = inputById("find").value.trim();
    const asked = { ...chosen };
    const answer = await call("GET state", {
        only: "overview",
        match,
        after: String(after),
        story: String(shownStory),
        stories: String(storiesWanted),
        ...idsOf(asked),
    });
    const overview = answer.body?.overview;
    if (!overview) {
        gapStart ??= start;
        const mayBeReset =
            isLive && [0, 409].includes(answer.status) && performance.now() - gapStart < GAP_MAX_MS;
        if (sentToken === token && !mayBeReset) showFailure(answer);
        return;
    }

    gapStart = null;
    if (latest && overview.run !== latest.run) {
        // A fresh cluster or another mock answers now, and its journal has other numbers.
        forgetRun();
        forgetActions();
        shownStory = 0;
        Object.assign(overview, { events: [], last_event: 0 });
        isWantedAgain = true;
    }

    if (catalogue.length === 0) await loadCatalogue();
    addEvents(overview.events);
    forgetEnded(asked, overview.ended);
    latest = overview;
    isLive = true;
    byId("live").hidden = false;
    byId("facts").hidden = false;
    byId("figures").hidden = true;
    byId("unlock").hidden = true;
    if (overview.has_leader) {
        showLink("good", "Live", "");
    } else {
        showLink("warn", "Live: the master fails over", "");
    }

    show();
}

/** @param {Answer<unknown>} answer */
function showFailure({ status, error }) {
    const wasLocked = !byId("unlock").hidden;
    isLive = false;
    byId("unlock").hidden = status !== 401;
    if (status === 401) {
        showLink("warn", "Locked", token ? "The mock refuses this token." : "");
        if (!wasLocked) byId("token").focus();
    } else if (status === 403) {
        showLink("bad", "Refused", `The mock refuses this page: ${error}`);
    } else {
        const what =
            status === 0 ? error : `The control API does not answer here (HTTP ${status}).`;
        const old = latest ? ` This is its state at ${timeOf(latest.clock.now)}.` : "";
        showLink("bad", "Mock is gone", `${what}${old} The page reconnects by itself.`);
    }

    show();
}

/**
 * @param {string} tone
 * @param {string} text
 * @param {string} notice
 */
function showLink(tone, text, notice) {
    setBadge(byId("link"), tone, text);
    setText(byId("notice"), notice);
}

function show() {
    if (!latest) return;
    setClass(byId("live"), isLive ? "" : "stale");
    const failures = latest.write_failures.map(({ text }) => text[0].toUpperCase() + text.slice(1));
    setText(byId("write-failures"), failures.join("\n"));
    showCluster(latest);
    showTimeline(latest);
    showRatios(latest);
    showChaos(latest);
}

if (PREFIX) addPrefixToUrls();
if (document.body.dataset.mode === "live") {
    ignoreRepeats();
    buildChaos();
    buildRatios();
    byId("faults").onpointerleave = show;
    byId("find").oninput = refresh;
    byId("timeline-now").onclick = () => showStoryInTimeline(0);
    byId("unlock").onsubmit = (event) => {
        event.preventDefault();
        keepToken(inputById("token").value.trim());
        inputById("token").value = "";
        refresh();
    };
    document.addEventListener("visibilitychange", refresh);
    refresh();
}
