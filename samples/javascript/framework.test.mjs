import { test } from "node:test";
import { startMesos } from "./mock.mjs";

test("a failed task is replaced", async t => {
  const mesos = await startMesos(t);
  mesos.start("node", "framework.mjs", "{url}");
  await mesos.wait("count(task(state=RUNNING)) == 3");
  await mesos.do("tasks force task(web-1) FAILED");
  await mesos.wait("event(UPDATE, task=web-1.2, state=RUNNING)");
});
