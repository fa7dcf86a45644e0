def test_a_failed_task_is_replaced(mesos):
    mesos.start("python3", "framework.py", "{url}")
    mesos.wait("steady", "60s")
    mesos.do("tasks force task(web-1) FAILED")
    mesos.wait("steady and not lint(error)", "60s")
