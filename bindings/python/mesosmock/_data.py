"""What a test can read. Messages of the v1 API are dictionaries, as in its JSON."""

from __future__ import annotations

from dataclasses import dataclass, field, fields
from typing import Any, TypeVar


@dataclass(frozen=True)
class Task:
    """A task that the framework has launched."""

    id: str
    name: str
    state: str
    """Such as "TASK_RUNNING"."""
    agent_id: str
    framework_id: str
    command: str | None
    """The value of its CommandInfo."""
    resources: dict[str, float]
    """Its scalar resources, such as "cpus"."""
    info: dict[str, Any] = field(repr=False)
    """Its TaskInfo."""
    statuses: list[dict[str, Any]] = field(repr=False)
    """A TaskStatus for each state, the oldest first."""


@dataclass(frozen=True)
class Call:
    """A call that has reached the master."""

    seq: int
    """Its entry in the journal."""
    type: str
    framework: str
    """The caller's name."""
    status: int
    """The HTTP status of the answer."""
    task_ids: list[str]
    body: dict[str, Any] = field(repr=False)
    """The whole Call."""


@dataclass(frozen=True)
class Finding:
    """A mistake that the linter has found."""

    rule: str
    severity: str
    framework: str
    message: str
    remedy: str
    count: int
    ignored: bool
    """Whether the configuration accepts it."""


@dataclass(frozen=True)
class Target:
    """An agent, a task, an offer or a framework that an action has hit."""

    kind: str
    id: str


_Record = TypeVar("_Record", Task, Call, Finding, Target)


def read_all(kind: type[_Record], items: list[dict[str, Any]]) -> list[_Record]:
    """Leaves out the members that a newer mock may add."""
    return [kind(**{member.name: item[member.name] for member in fields(kind)}) for item in items]
