def test_a_failed_task_is_replaced(mesos):
    mesos.start("python3", "framework.py", "{url}")
    mesos.wait("count(task(state=RUNNING)) == 3")
    mesos.do("tasks force task(web-1) FAILED")
    mesos.wait("event(UPDATE, task=web-1.2, state=RUNNING)")
