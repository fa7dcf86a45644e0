#!/usr/bin/env python3
"""Mutates three samples, and measures how many of the harmful mutants `mesosmock grade` finds.

docs/contributing/MEASURING.md describes the method. The exit code is 1 if a harmful mutant
survives or survivors.toml lists an unknown id, 2 for an error, and 4 if a mutant stays unclear.
"""

import argparse
import hashlib
import itertools
import os
import shutil
import signal
import subprocess
import sys
import threading
import tomllib
from pathlib import Path

import go_sample
import python_sample
from grading import PROFILES, STAGES, GradeError, Grader, StoppedError
from measurement import Stage, Trial
from mutant import HERE, SAMPLES, Mutant
from summary import describe_mutant, describe_shares, describe_trial

LISTERS = {".py": python_sample.list_mutants, ".go": go_sample.list_mutants}
SURVIVORS = HERE / "survivors.toml"


def main() -> int:
    options = parse_options()
    samples = [sample for sample in SAMPLES if not options.sample or sample in options.sample]
    mutants = [mutant for sample in samples for mutant in LISTERS[SAMPLES[sample].suffix](sample)]
    reasons = read_reasons()
    unknown_ids = find_unknown_ids(reasons, mutants, samples)
    for unknown_id in unknown_ids:
        print(f"{SURVIVORS.name} lists a mutant that does not exist: {unknown_id}")

    chosen = choose(mutants, reasons, options)
    if not chosen:
        print("no mutant matches; --list shows the ids", file=sys.stderr)
        return 2
    if options.list:
        print_list(chosen, reasons)
        return 1 if unknown_ids else 0

    trials = [plan_trial(mutant, mutant.id in reasons, options) for mutant in chosen]
    is_finished = measure(trials, options)
    print(*(describe_trial(trial) for trial in trials), "", sep="\n")
    print(*describe_shares(trials, PROFILES[: PROFILES.index(options.up_to) + 1]), sep="\n")
    exit_code = conclude(trials, len(unknown_ids))
    return exit_code if is_finished else 130


def parse_options() -> argparse.Namespace:
    parser = argparse.ArgumentParser(description=__doc__)
    add = parser.add_argument
    program = os.environ.get("MESOSMOCK_PROGRAM") or "mesosmock"
    add("--program", default=program, help="default: $MESOSMOCK_PROGRAM, or mesosmock")
    add("--output", type=Path, default=Path("mutants-output"), help="default: %(default)s")
    add("--list", action="store_true", help="list the mutants, and grade none")
    add("--sample", action="append", choices=SAMPLES, help="may be repeated; default: all")
    add("--only", action="append", metavar="TEXT", help="ids with this text; may be repeated")
    add("--draw", type=positive, metavar="N", help="N mutants, from each sample in turn")
    add("--seed", type=int, default=1, help="of --draw; default: %(default)s")
    add("--up-to", choices=PROFILES, default="full", help="the largest profile; default: full")
    add(
        "--harmless",
        choices=("skip", "quick", "all"),
        default="quick",
        help="how far to grade the mutants of survivors.toml; default: quick",
    )
    add(
        "--parallel",
        type=positive,
        default=4,
        metavar="N",
        help="N grades of quick side by side, or as many checks of another profile; default: 4",
    )
    add("--whole", action="store_true", help="run all checks of a profile, also after a finding")
    add("--again", action="store_true", help="discard the stored results of the chosen mutants")
    options = parser.parse_args()
    path = shutil.which(options.program)
    if path is not None:
        options.program = os.path.abspath(path)
    elif not options.list:
        parser.error(f"cannot find {options.program}; name the program with --program")
    return options


def positive(text: str) -> int:
    number = int(text)
    if number < 1:
        raise argparse.ArgumentTypeError("must be at least 1")
    return number


def read_reasons() -> dict[str, str]:
    """Why each listed mutant does no harm, by its id."""
    entries = tomllib.loads(SURVIVORS.read_text())["harmless"]
    return {entry["id"]: entry["reason"] for entry in entries}


def find_unknown_ids(
    reasons: dict[str, str], mutants: list[Mutant], samples: list[str]
) -> list[str]:
    known = {mutant.id for mutant in mutants}
    others = tuple(f"{sample} " for sample in SAMPLES if sample not in samples)
    return [listed for listed in reasons if not listed.startswith(others) and listed not in known]


def choose(
    mutants: list[Mutant], reasons: dict[str, str], options: argparse.Namespace
) -> list[Mutant]:
    if options.only:
        mutants = [m for m in mutants if any(text in m.id for text in options.only)]
    if options.harmless == "skip":
        mutants = [mutant for mutant in mutants if mutant.id not in reasons]
    if options.draw:
        drawn = draw(mutants, options.draw, options.seed)
        mutants = [mutant for mutant in mutants if mutant in drawn]
    return mutants


def draw(mutants: list[Mutant], count: int, seed: int) -> list[Mutant]:
    """Ranks by a hash of the id, so that a change to a sample rarely changes who is drawn."""
    ranked = sorted(mutants, key=lambda m: hashlib.sha256(f"{seed} {m.id}".encode()).digest())
    piles = [[mutant for mutant in ranked if mutant.sample == sample] for sample in SAMPLES]
    in_turn = itertools.chain.from_iterable(itertools.zip_longest(*piles))
    return [mutant for mutant in in_turn if mutant is not None][:count]


def print_list(mutants: list[Mutant], reasons: dict[str, str]) -> None:
    for mutant in mutants:
        label = f"  (harmless: {reasons[mutant.id]})" if mutant.id in reasons else ""
        print(f"{mutant.line:4} {mutant.id}{label}")
    harmless = sum(mutant.id in reasons for mutant in mutants)
    print(f"mutants: {len(mutants)}, listed as harmless: {harmless}")


def plan_trial(mutant: Mutant, is_harmless: bool, options: argparse.Namespace) -> Trial:
    last = "quick" if is_harmless and options.harmless == "quick" else options.up_to

    # A harmless mutant is expected to pass, so the stage baseline would save nothing.
    first = 1 if is_harmless else 0
    stages = STAGES[first : STAGES.index(last) + 1]
    trial = Trial(mutant, options.output.resolve() / mutant.folder_name, is_harmless, stages)
    trial.load(forgets=options.again)
    return trial


def measure(trials: list[Trial], options: argparse.Namespace) -> bool:
    """Returns False if a signal has stopped the run."""
    grader = Grader(options.program, options.whole, threading.Event())
    for number in (signal.SIGINT, signal.SIGTERM, signal.SIGHUP):
        signal.signal(number, lambda *_: grader.stop.set())
    try:
        for name in STAGES:
            waiting = [trial for trial in trials if trial.needs(name)]
            if waiting:
                run_stage(Stage(name, grader, options.parallel), waiting)
    except StoppedError:
        return False
    return True


def run_stage(stage: Stage, trials: list[Trial]) -> None:
    numbers = itertools.count(1)

    def print_progress(trial: Trial) -> None:
        result = trial.results[stage.name]
        print(
            f"{stage.name} {next(numbers)}/{len(trials)}: {result.outcome}",
            f"in {result.seconds:.0f} s ({result.processor_seconds} s of processor time):",
            describe_mutant(trial.mutant),
            file=sys.stderr,
        )

    sizes = f"mutants: {len(trials)}, checks: {len(stage.checks)}, side by side: {stage.width}"
    print(f"{stage.name}: {sizes}", file=sys.stderr)
    stage.run(trials, print_progress)


def conclude(trials: list[Trial], unknown_ids: int) -> int:
    """Prints the last line, which .ci/run reads, and returns the exit code."""
    harmful = [trial for trial in trials if not trial.is_harmless]
    missed = [trial for trial in harmful if trial.finding_stage is None]
    survived = sum(trial.is_complete and trial.unclear_stage is None for trial in missed)
    unclear = len(missed) - survived
    alarms = sum(trial.is_harmless and trial.finding_stage is not None for trial in trials)
    print(
        f"{len(harmful) - len(missed)} found, {survived} survived, {unclear} unclear;",
        f"of {SURVIVORS.name}: {alarms} found, {unknown_ids} unknown",
    )
    if survived or unknown_ids:
        return 1
    return 4 if unclear else 0


if __name__ == "__main__":
    try:
        sys.exit(main())
    except (GradeError, OSError, subprocess.CalledProcessError) as error:
        print(f"mutants: {error}", file=sys.stderr)
        sys.exit(2)
