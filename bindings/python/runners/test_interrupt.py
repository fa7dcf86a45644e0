"""Ctrl-C during a wait. Run pytest with setsid, since its whole process group gets the signal."""

import asyncio
import os
import signal

import pytest

from mesosmock import ControlError, MockCluster


def test_fails_earlier(mesos: MockCluster) -> None:
    with pytest.raises(ControlError, match="call start"):
        print(mesos.url)
    pytest.fail("the earlier failure")


def test_is_interrupted(mesos: MockCluster) -> None:
    async def wait() -> None:
        asyncio.get_running_loop().call_soon(os.killpg, os.getpid(), signal.SIGINT)
        await mesos.aio.expect_never("call(KILL)", during=86400)

    # A shell lets its background jobs ignore the signal.
    signal.signal(signal.SIGINT, signal.default_int_handler)
    mesos.start("sleep", 999)
    asyncio.run(wait())
