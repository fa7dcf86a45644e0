// Shortens ids as the console does. ShortNames.cs explains the rules.

const UUID = "(?<uuid>[0-9a-fA-F]{8}(-[0-9a-fA-F]{4}){3}-[0-9a-fA-F]{12})";
const ID_START = "(?<![\\w.-])";
const UUID_WITH_OWN_START = /^.{14}[1345].{4}[89abAB].{4}(?!00000)/;

const AGENT_PREFIX = new RegExp(`${UUID}-(?=S\\d+\\b)`, "g");
const OFFER_PREFIX = new RegExp(`${UUID}(?=-O\\d+\\b)`, "g");
const MARATHON_ID = new RegExp(
  `${ID_START}([a-z0-9.-]+_)*(?<app>[a-z0-9.-]+)\\.(instance|marathon)-${UUID}(\\._app)?`, "g");
const AURORA_PREFIX = new RegExp(
  `${ID_START}[\\w.-]{1,64}?-(prod|devel|test|staging\\d*)-(?=[\\w.-]{1,255}-\\d+-${UUID})`, "g");
const ANY_UUID = new RegExp(UUID, "g");
const CHRONOS_ID = /ct:\d{13}:\d+:([\w.-]+):[\w-]*/g;
const LONG_ID = /(?<![\w./-])[\w.-]{31,}[A-Za-z0-9]/g;

/** Shortens an id, or all ids in a text. */
function shorten(text) {
  return text
    .replace(AGENT_PREFIX, "")
    .replace(OFFER_PREFIX, uuid => uuid.slice(0, 4))
    .replace(MARATHON_ID, "$<app>.$<uuid>")
    .replace(AURORA_PREFIX, "")
    .replace(ANY_UUID, uuid => UUID_WITH_OWN_START.test(uuid) ? uuid.slice(0, 8) : hashOf(uuid))
    .replace(CHRONOS_ID, (id, job) => `${job}.${hashOf(id)}`)
    .replace(LONG_ID, cutMiddle);
}

function cutMiddle(word) {
  return /\d/.test(word) ? `${word.slice(0, 12)}…${word.slice(-6)}.${hashOf(word)}` : word;
}

/** FNV-1a. */
function hashOf(text) {
  let hash = 2166136261;
  for (const character of text) {
    hash = Math.imul(hash ^ character.charCodeAt(0), 16777619) >>> 0;
  }

  return hash.toString(16).padStart(8, "0");
}
