"""What a mutant is, in any language."""

import hashlib
from collections import Counter
from collections.abc import Iterable
from dataclasses import dataclass
from pathlib import Path

HERE = Path(__file__).resolve().parent
SAMPLES = {
    "python": HERE.parents[1] / "samples/python/framework.py",
    "go": HERE.parents[1] / "samples/go/framework.go",
    "jobs": HERE.parents[1] / "samples/python/jobs.py",
}
ID_TEXT_MAX = 56


@dataclass(frozen=True)
class Edit:
    """One change to a sample: the bytes from start to end become the replacement."""

    function: str
    operator: str  # "delete" or "negate"
    start: int
    end: int
    replacement: str


@dataclass(frozen=True)
class Mutant:
    """A sample with one edit. Its id has no line number, so it holds when lines move."""

    id: str
    sample: str
    function: str
    operator: str
    line: int
    text: str  # the statement or the condition, on one line
    source: bytes

    @property
    def folder_name(self) -> str:
        digest = hashlib.sha256(self.id.encode()).hexdigest()
        return f"{self.sample}-{self.function}-{digest[:8]}"


def apply_edits(sample: str, edits: Iterable[Edit]) -> list[Mutant]:
    """Makes a mutant of each edit, in the order of the source."""
    source = SAMPLES[sample].read_bytes()
    occurrences: Counter[str] = Counter()
    mutants = []
    for edit in sorted(edits, key=lambda edit: edit.start):
        before, after = source[: edit.start], source[edit.end :]
        text = " ".join(source[edit.start : edit.end].decode().split())
        name = f"{sample} {edit.function} {edit.operator} {text[:ID_TEXT_MAX].rstrip()}"
        occurrences[name] += 1
        number = occurrences[name]
        mutant = Mutant(
            id=name if number == 1 else f"{name} #{number}",
            sample=sample,
            function=edit.function,
            operator=edit.operator,
            line=before.count(b"\n") + 1,
            text=text,
            source=before + edit.replacement.encode() + after,
        )
        mutants.append(mutant)
    return mutants
