// Shortens ids as the console does. ShortNames.cs explains the rules. Tasks come with their labels.

const UUID = "(?<uuid>[0-9a-fA-F]{8}(-[0-9a-fA-F]{4}){3}-[0-9a-fA-F]{12})";
const ID_START = "(?<![\\w.-])";
const BEGINS_ALIKE = /^(.{14}[678].{4}[89abAB]|.{24}00000|00000)/;

const AGENT_PREFIX = new RegExp(`${UUID}-(?=S\\d+\\b)`, "g");
const OFFER_PREFIX = new RegExp(`${UUID}(?=-O\\d+\\b)`, "g");
const MARATHON_ID = new RegExp(
    `${ID_START}([a-z0-9.-]+_)*(?<app>[a-z0-9.-]+)\\.(instance|marathon)-${UUID}(\\._app)?`,
    "g",
);
const AURORA_PREFIX = new RegExp(
    `${ID_START}[\\w.-]{1,64}?-(prod|devel|test|staging\\d*)-(?=[\\w.-]{1,255}-\\d+-${UUID})`,
    "g",
);
const SWAN_ID =
    /(?<![\w.-])([0-9a-f]{12}\.\d+\.[A-Za-z0-9-]+)(\.[A-Za-z][A-Za-z0-9-]*){3}(?!\.?[\w-])/g;
const ANY_UUID = new RegExp(UUID, "g");
const CHRONOS_ID = /ct:\d{4}(\d{9}):(\d+):([\w.-]+):[\w-]*/g;
const LONG_ID = /(?<![\w./-])[\w.-]{31,}[A-Za-z0-9]/g;
const LONG_NUMBER =
    /(?=[a-fA-F]{0,15}\d)[0-9a-fA-F]{8,}([-_.]\d{1,4}(?![0-9A-Za-z]|(\.\d{1,3}){3}))*/g;

/**
 * Shortens an id, or all ids in a text.
 * @param {string} text
 */
function shorten(text) {
    return text
        .replace(SWAN_ID, "$1")
        .replace(AGENT_PREFIX, "")
        .replace(OFFER_PREFIX, (uuid) => uuid.slice(0, 4))
        .replace(MARATHON_ID, "$<app>.$<uuid>")
        .replace(AURORA_PREFIX, "")
        .replace(ANY_UUID, digitsOf)
        .replace(CHRONOS_ID, "$3.$1.$2")
        .replace(LONG_ID, cutAroundNumber);
}

/** @param {string} uuid */
function digitsOf(uuid) {
    const first = uuid.slice(0, 8);
    const middle = uuid.slice(9, 18);
    if (!BEGINS_ALIKE.test(uuid)) return first;

    const parts = uuid[14] === "6" ? [middle] : [uuid.slice(-8), first, middle];
    return parts.find((part) => /[^0-]/.test(part)) ?? first;
}

/** @param {string} id */
function cutAroundNumber(id) {
    const numbers = [...id.matchAll(LONG_NUMBER)];
    if (numbers.length === 0) return id;

    const longest = numbers.reduce((best, next) => (next[0].length > best[0].length ? next : best));
    const end = Math.max(12, longest.index + longest[0].length);
    const start = Math.max(12, longest.index, end - 10);
    const tail = Math.max(end, id.length - 6);
    let beforeNumber = start > 12 ? "…" : "";
    if (end === id.length && longest.index - 6 > 12) {
        const word = id.slice(longest.index - 6, longest.index);
        beforeNumber = start > longest.index ? `…${word}…` : `…${word}`;
    }

    const afterNumber = tail > end ? "…" : "";
    return id.slice(0, 12) + beforeNumber + id.slice(start, end) + afterNumber + id.slice(tail);
}
