// A fixture for node:test: startMesos(t) gives a test a mock of its own. Copy this file.
import { spawn } from "node:child_process";
import { once } from "node:events";
import { createInterface } from "node:readline";

export async function startMesos(test, options = ["--keep-tasks-running", "--speed", "5"]) {
  const processes = [];
  test.after(async () => {
    // The frameworks first, so that they can take their leave.
    for (const child of processes.reverse()) {
      if (!child.kill()) continue;
      const timer = setTimeout(() => child.kill("SIGKILL"), 10_000);
      await once(child, "exit");
      clearTimeout(timer);
    }
  });
  const mock = spawn("mesosmock", [
    "--json", "--port", "0", "--seed", process.env.MESOSMOCK_SEED ?? "1",
    "--exit-with", `${process.pid}`, ...options,
  ], { stdio: ["ignore", "pipe", "inherit"] });
  processes.push(mock);
  await once(mock, "spawn");
  const { value: line } = await createInterface(mock.stdout)[Symbol.asyncIterator]().next();
  if (!line) throw new Error("mesosmock did not start; its standard error says why");
  const { url, control_url: api } = JSON.parse(line);

  async function post(route, body) {
    const answer = await fetch(`${api}/${route}`, {
      method: "POST", headers: { "Content-Type": "application/json" }, body: JSON.stringify(body),
    });
    const content = await answer.json();
    if (!answer.ok) throw new Error(content.report ?? `${JSON.stringify(body)}: ${content.error}`);
    return content;
  }

  let after = 0;
  return {
    url,
    /** Starts a framework; {url} stands for the master. */
    start(program, ...words) {
      const filled = words.map(word => word.replaceAll("{url}", url));
      processes.push(spawn(program, filled, { stdio: ["ignore", 2, 2] }));
    },
    /** Runs a line of `mesosmock ctl`. */
    async do(action) {
      await post("actions", { action });
      after = "last-action";
    },
    /** Waits until an expression holds. Events and calls count from the last action. */
    wait: (expr, timeout = "30s") => post("wait", { expr, timeout, after }),
  };
}
