// Builds and updates elements. All that comes from the mock is written as text, never as HTML.

const byId = id => document.getElementById(id);
const number = value => value.toLocaleString("en-US");
const counted = (count, noun) => `${number(count)} ${noun}${count === 1 ? "" : "s"}`;

/** A character that changes the writing direction would reverse the rest of a sentence. */
const plain = text => String(text).replace(/[\u202a-\u202e\u2066-\u2069]/g, "·");

function element(tag, className = "", ...children) {
  const node = document.createElement(tag);
  setClass(node, className);
  node.append(...children.map(child => (child instanceof Node ? child : plain(child))));
  return node;
}

/** Leaves unchanged text alone: it may be selected, or be read aloud again. */
function setText(node, text) {
  const shown = plain(text ?? "");
  if (node.textContent !== shown) node.textContent = shown;
}

function setClass(node, className) {
  if (node.className !== className) node.className = className;
}

function setBadge(node, tone, text) {
  setClass(node, `badge ${tone}`);
  setText(node, text);
}

const rowsOfLists = new WeakMap();

/**
 * Makes a list show the items. An item keeps its element as long as it has the same key, and so
 * the focus and the selection stay. `create` returns the element and a function that updates it.
 */
function showList(list, items, keyOf, create) {
  const before = rowsOfLists.get(list) ?? new Map();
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
  if (focused && focused !== document.activeElement) {
    if (!list.closest("[tabindex]")) list.tabIndex = -1;
    const target = focused.isConnected ? focused : list.closest("[tabindex]");
    target.focus({ preventScroll: true });
  }
}

/** Whether the window shows the top and the bottom of an element, and nothing covers them. */
function isInSight(node) {
  const { left, top, width, bottom } = node.getBoundingClientRect();
  return [top + 2, bottom - 2]
    .every(y => node.contains(document.elementFromPoint(left + width / 2, y)));
}

/** A double click, or a key that is held, presses a button or selects a cell only once. */
function ignoreRepeats() {
  const ignoreIf = isRepeat => event => {
    if (!isRepeat(event)) return;
    event.preventDefault();
    event.stopPropagation();
  };
  const isSecondClick = event => event.detail > 1 && event.target.closest("button, .cell");
  const isHeldEnter = event => event.repeat && event.key === "Enter";
  document.addEventListener("click", ignoreIf(isSecondClick), { capture: true });
  document.addEventListener("keydown", ignoreIf(isHeldEnter), { capture: true });
}
