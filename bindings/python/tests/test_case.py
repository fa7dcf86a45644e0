"""Plays a case of cases.json. $STEPS has a line for each step, with tabs between its words."""

import os

from mesosmock import MockCluster


def test_case(mesos: MockCluster) -> None:
    for line in os.environ["STEPS"].splitlines():
        verb, *words = line.split("\t")
        if verb == "start":
            mesos.start(*words[2:], agents=int(words[0]), flags=words[1].split())
        elif verb == "timeout":
            mesos.timeout = int(words[0])
        elif verb == "expect_never":
            mesos.expect_never(words[0], during=1)
        elif verb == "die":
            os._exit(9)
        else:
            getattr(mesos, verb)(*words)
