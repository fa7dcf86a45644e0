import { test } from "node:test";
import { startMesos } from "./mock.mjs";

test("a failed task is replaced", async t => {
  const mesos = await startMesos(t);
  mesos.start("node", "framework.mjs", "{url}");
  await mesos.wait("steady", "60s");
  await mesos.do("tasks force task(web-1) FAILED");
  await mesos.wait("steady and not lint(error)", "60s");
});
