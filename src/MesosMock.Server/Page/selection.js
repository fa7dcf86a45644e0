// Keeps what the user has selected as the target of the buttons.

/** @type {Kind[]} */
const KINDS = ["task", "agent", "framework"];

/**
 * What the buttons act on: an item of each kind, or null for a random one.
 * @type {Chosen}
 */
const chosen = { task: null, agent: null, framework: null };

/** @param {Target} item */
const keyOf = (item) => JSON.stringify([item.id, item.framework_id]);

/**
 * @param {Kind} kind
 * @param {Target} item
 */
const isChosen = (kind, item) => chosen[kind] !== null && keyOf(chosen[kind]) === keyOf(item);

/**
 * @param {Kind} kind
 * @param {Target | null} item
 */
function choose(kind, item) {
    chosen[kind] = item === null || isChosen(kind, item) ? null : item;
    show();
}

/**
 * The selection as parameters of the request for the overview.
 * @param {Chosen} selection
 * @returns {Record<string, string>}
 */
function idsOf({ task, agent, framework }) {
    return {
        ...(task && { task: task.id, task_framework: task.framework_id ?? "" }),
        ...(agent && { agent: agent.id }),
        ...(framework && { framework: framework.id }),
    };
}
