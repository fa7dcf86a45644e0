// Builds and updates elements. All that comes from the mock is written as text, never as HTML.

/**
 * Gives a node the type that it has in the page.
 * @template {Node} T
 * @param {Node | null} node
 * @param {new () => T} type
 */
function expectNode(node, type) {
    if (node instanceof type) return node;
    throw new TypeError(`The page has no ${type.name} here.`);
}

/** @param {string} id */
const byId = (id) => expectNode(document.getElementById(id), HTMLElement);

/** @param {string} id */
const inputById = (id) => expectNode(byId(id), HTMLInputElement);

/** @param {number} value */
const number = (value) => value.toLocaleString("en-US");

/**
 * @param {number} count
 * @param {string} noun
 */
const counted = (count, noun) => `${number(count)} ${noun}${count === 1 ? "" : "s"}`;

/**
 * A character that changes the writing direction would reverse the rest of a sentence.
 * @param {string} text
 */
const plain = (text) => text.replace(/[\u202a-\u202e\u2066-\u2069]/g, "·");

/**
 * @template {keyof HTMLElementTagNameMap} Tag
 * @param {Tag} tag
 * @param {string} [className]
 * @param {...(Node | string)} children
 */
function element(tag, className = "", ...children) {
    const node = document.createElement(tag);
    setClass(node, className);
    node.append(...children.map((child) => (child instanceof Node ? child : plain(child))));
    return node;
}

/**
 * Leaves unchanged text alone: it may be selected, or be read aloud again.
 * @param {Element} node
 * @param {string | null} text
 */
function setText(node, text) {
    const shown = plain(text ?? "");
    if (node.textContent !== shown) node.textContent = shown;
}

/**
 * @param {Element} node
 * @param {string} className
 */
function setClass(node, className) {
    if (node.className !== className) node.className = className;
}

/**
 * @param {Element} node
 * @param {string} tone
 * @param {string} text
 */
function setBadge(node, tone, text) {
    setClass(node, `badge ${tone}`);
    setText(node, text);
}

/** @type {WeakMap<Element, unknown>} */
const rowsOfLists = new WeakMap();

/**
 * Makes a list show the items. An item keeps its element as long as it has the same key, and so
 * the focus and the selection stay. `create` returns the element and a function that updates it.
 * @template T
 * @param {HTMLElement} list
 * @param {T[]} items
 * @param {(item: T) => Key} keyOf
 * @param {() => Row<T>} create
 */
function showList(list, items, keyOf, create) {
    // A list always shows items of one type.
    const before = /** @type {Map<Key, Row<T>>} */ (rowsOfLists.get(list) ?? new Map());

    /** @type {Map<Key, Row<T>>} */
    const rows = new Map();
    for (const item of items) {
        const key = keyOf(item);
        if (rows.has(key)) continue;
        const [node, update] = before.get(key) ?? create();
        update(item);
        rows.set(key, [node, update]);
    }

    const focused = list.contains(document.activeElement) ? document.activeElement : null;
    for (const [key, [node]] of before) {
        if (!rows.has(key)) node.remove();
    }

    let next = list.firstElementChild;
    for (const [node] of rows.values()) {
        if (node === next) {
            next = next.nextElementSibling;
        } else {
            list.insertBefore(node, next);
        }
    }

    rowsOfLists.set(list, rows);
    if (focused instanceof HTMLElement && focused !== document.activeElement) {
        if (!list.closest("[tabindex]")) list.tabIndex = -1;
        const target = focused.isConnected ? focused : list.closest("[tabindex]");
        expectNode(target, HTMLElement).focus({ preventScroll: true });
    }
}

/**
 * Whether the window shows the top and the bottom of an element, and nothing covers them.
 * @param {Element} node
 */
function isInSight(node) {
    const { left, top, width, bottom } = node.getBoundingClientRect();
    return [top + 2, bottom - 2].every((y) =>
        node.contains(document.elementFromPoint(left + width / 2, y)),
    );
}

/** A double click, or a key that is held, presses a button or selects a cell only once. */
function ignoreRepeats() {
    /** @param {Event} event */
    const ignore = (event) => {
        event.preventDefault();
        event.stopPropagation();
    };

    /** @param {MouseEvent} event */
    const ignoreSecondClick = (event) => {
        const isOnButton = event.target instanceof Element && event.target.closest("button, .cell");
        if (event.detail > 1 && isOnButton) ignore(event);
    };

    /** @param {KeyboardEvent} event */
    const ignoreHeldEnter = (event) => {
        if (event.repeat && event.key === "Enter") ignore(event);
    };

    document.addEventListener("click", ignoreSecondClick, { capture: true });
    document.addEventListener("keydown", ignoreHeldEnter, { capture: true });
}
