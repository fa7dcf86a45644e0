"""Takes many mutants through the stages, and keeps their results in a folder."""

import dataclasses
import json
import shutil
import threading
from collections.abc import Callable
from concurrent.futures import ThreadPoolExecutor, as_completed
from dataclasses import dataclass, field
from pathlib import Path

import go_sample
import python_sample
from grading import Framework, Grader, Outcome, Result, StoppedError
from mutant import HERE, SAMPLES, Mutant

BUILDERS = {".py": python_sample.build, ".go": go_sample.build}
SERVICE = ("--kind", "service", "--replicas", "3")
QUEUE = ("--config", str(HERE / "queue.toml"))
STATEMENTS = {"python": SERVICE, "go": SERVICE, "jobs": QUEUE}

# A mock and its framework need most of their processor time when they start.
START_SECONDS_PER_CHECK = 0.25

# Many mutants spin or flood in baseline, and its findings are not tried again alone.
WIDTH_MAX = 48


@dataclass
class Trial:
    """A mutant, and its results so far."""

    mutant: Mutant
    folder: Path
    is_harmless: bool
    stages: tuple[str, ...]  # those in which it is to be graded
    results: dict[str, Result] = field(default_factory=dict)

    @property
    def source_file(self) -> Path:
        return self.folder / SAMPLES[self.mutant.sample].name

    @property
    def finding_stage(self) -> str | None:
        graded = [stage for stage in self.stages if stage in self.results]
        return next((stage for stage in graded if self.results[stage].is_finding), None)

    @property
    def is_complete(self) -> bool:
        return self.finding_stage is not None or len(self.results) == len(self.stages)

    @property
    def unclear_stage(self) -> str | None:
        """The first stage without a verdict, unless a stage has found the mutant."""
        if self.finding_stage is not None:
            return None
        unclear = (stage for stage in self.results if self.is_open(stage))
        return next(unclear, None)

    def is_open(self, stage: str) -> bool:
        return stage not in self.results or self.results[stage].outcome == Outcome.UNCLEAR

    def needs(self, stage: str) -> bool:
        if stage not in self.stages or not self.is_open(stage):
            return False
        earlier = self.stages[: self.stages.index(stage)]
        return self.finding_stage not in earlier

    def load(self, forgets: bool) -> None:
        """Reads the stored results. Those of another source say nothing about this one."""
        is_same = self.source_file.exists() and self.source_file.read_bytes() == self.mutant.source
        if self.folder.exists() and (forgets or not is_same):
            shutil.rmtree(self.folder)
        for stage in self.stages:
            file = self.folder / f"{stage}.result.json"
            if file.exists():
                fields = json.loads(file.read_text())
                self.results[stage] = Result(**{**fields, "outcome": Outcome(fields["outcome"])})

    def store(self, stage: str, result: Result) -> None:
        self.results[stage] = result
        draft = self.folder / "result.new"
        draft.write_text(json.dumps(dataclasses.asdict(result), indent=2))
        draft.replace(self.folder / f"{stage}.result.json")


class Stage:
    """Grades mutants side by side with the same checks."""

    def __init__(self, name: str, grader: Grader, parallel: int) -> None:
        self.name = name
        self.grader = grader
        self.checks = grader.checks_of(name)
        mocks = parallel * len(grader.checks_of("quick"))
        self.width = min(max(1, mocks // len(self.checks)), WIDTH_MAX)
        self.turn = threading.Lock()

    def run(self, trials: list[Trial], on_result: Callable[[Trial], None]) -> None:
        with ThreadPoolExecutor(self.width) as pool:
            futures = [pool.submit(self.grade, trial) for trial in trials]
            try:
                for future in as_completed(futures):
                    on_result(future.result())
            except BaseException:
                self.grader.stop.set()
                raise

    def grade(self, trial: Trial) -> Trial:
        with self.turn:
            if self.grader.stop.wait(START_SECONDS_PER_CHECK * len(self.checks)):
                raise StoppedError
            framework = build(trial)
        result = self.grader.grade(framework, trial.folder, self.name, self.checks)
        trial.store(self.name, result)
        return trial


def build(trial: Trial) -> Framework:
    trial.folder.mkdir(parents=True, exist_ok=True)
    trial.source_file.write_bytes(trial.mutant.source)
    (trial.folder / "id.txt").write_text(f"{trial.mutant.id}\n")
    command = BUILDERS[trial.source_file.suffix](trial.source_file)
    return Framework(command, STATEMENTS[trial.mutant.sample])
