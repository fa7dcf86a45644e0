// Calls the control API of the listener that served the page.

const TIMEOUT_MS = 10_000;
const TOKEN_KEY = "mesosmock.token";

// The path of a proxy. A relative URL would lose it if the page's address has no final slash.
const PREFIX = location.pathname.replace(/\/+$/, "");
const ROOT = location.origin + PREFIX;

// The whole Authorization header; empty for none.
let token = withStorage((storage) => storage.getItem(TOKEN_KEY)) ?? "";

/**
 * @template T
 * @param {(storage: Storage) => T} use
 */
function withStorage(use) {
    try {
        return use(sessionStorage);
    } catch {
        // The browser forbids storage: the token then lasts until the next reload.
        return null;
    }
}

let takesCredentials = false;

/** @param {string} given */
function keepToken(given) {
    // A header takes bytes, not characters.
    const bytes = String.fromCharCode(...new TextEncoder().encode(given));
    token = takesCredentials && given.includes(":") ? `Basic ${btoa(bytes)}` : `Bearer ${bytes}`;
    withStorage((storage) => storage.setItem(TOKEN_KEY, token));
}

/**
 * Resolves to `{ status, body }`, or to `{ status, error }`; status 0 means no answer.
 * With `isLost`, the request may have reached the mock, but its answer has not come.
 * @template {keyof Bodies} Endpoint
 * @param {Endpoint} endpoint
 * @param {Record<string, string>} query
 * @param {object} [request] The body of a POST.
 * @returns {Promise<Answer<Bodies[Endpoint]>>}
 */
async function call(endpoint, query, request) {
    const [method, path] = endpoint.split(" ");
    /** @type {Record<string, string>} */
    const headers = request ? { "Content-Type": "application/json" } : {};
    headers["X-Requested-With"] = "page";
    if (token) headers.Authorization = token;

    // The browser repeats a POST by itself if its connection closes. The mock then runs it once.
    if (request) headers["Idempotency-Key"] = crypto.getRandomValues(new Uint32Array(4)).join("-");

    const search = Object.keys(query).length > 0 ? `?${new URLSearchParams(query)}` : "";
    let response;
    let text;
    try {
        response = await fetch(`${ROOT}/mesosmock/v1/${path}${search}`, {
            method,
            body: request && JSON.stringify(request),
            headers,
            cache: "no-store",
            signal: AbortSignal.timeout(TIMEOUT_MS),
        });
        text = await response.text();
    } catch {
        return { status: 0, error: "The mock does not answer.", isLost: true };
    }

    const status = response.status;
    if (status === 401) takesCredentials = response.headers.get("WWW-Authenticate") === "xBasic";

    // The mock's own errors always have this member.
    if (status >= 500 && !text.includes('"nearest":')) {
        return { status, error: `A proxy has answered with HTTP ${status}.`, isLost: true };
    }

    try {
        const body = JSON.parse(text);
        if (response.ok) return { status, body };
        return { status, error: body.error ?? `HTTP ${status}` };
    } catch {
        // Refusals of the master and of proxies are no JSON.
        return { status, error: text.slice(0, 400) || `HTTP ${status}` };
    }
}
