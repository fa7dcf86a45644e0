"""The text that the command prints."""

from grading import STAGES, Outcome, profile_of
from measurement import Trial
from mutant import SAMPLES, Mutant


def describe_mutant(mutant: Mutant) -> str:
    return f"{mutant.sample}:{mutant.line} {mutant.function} {mutant.operator} `{mutant.text}`"


def describe_trial(trial: Trial) -> str:
    label = " (listed as harmless)" if trial.is_harmless else ""
    return f"{describe_mutant(trial.mutant)}{label} => {describe_results(trial)}"


def describe_results(trial: Trial) -> str:
    stage = trial.finding_stage or trial.unclear_stage
    if stage is not None:
        result = trial.results[stage]
        heading = f"{profile_of(stage)}, {result.outcome}: {', '.join(result.checks)}"
        return " | ".join([heading, *result.causes])
    if not trial.is_complete:
        return "not graded to the end"
    word = "passed" if trial.is_harmless else "SURVIVED"
    return f"{word} {trial.stages[-1]}"


def describe_shares(trials: list[Trial], profiles: tuple[str, ...]) -> list[str]:
    """Tables of the harmful mutants that each profile finds, also through a smaller profile."""
    harmful = [trial for trial in trials if not trial.is_harmless]
    columns = {name: [t for t in harmful if t.mutant.sample == name] for name in SAMPLES}
    columns["together"] = harmful
    rows = [["harmful, found by", *columns]]
    for profile in profiles:
        rows.append([profile, *(describe_share(group, profile) for group in columns.values())])

    groups = [[t for t in group if passes_baseline(t)] for group in columns.values()]
    rows += [[], ["those past baseline", *columns]]
    for profile in profiles:
        found = [outcomes_of(group, profile) for group in groups]
        rows.append([profile, *(describe_share(group, profile) for group in groups)])
        rows.append(["  failed", *(str(len(one) - one.count(Outcome.WEAK)) for one in found)])
        rows.append(["  weak", *(str(one.count(Outcome.WEAK)) for one in found)])
    return ["".join(cell.ljust(22) for cell in row).rstrip() for row in rows]


def passes_baseline(trial: Trial) -> bool:
    return "baseline" in trial.results and trial.results["baseline"].outcome == Outcome.PASSED


def describe_share(trials: list[Trial], profile: str) -> str:
    if not trials:
        return "-"
    found = len(outcomes_of(trials, profile))
    return f"{found} of {len(trials)} ({100 * found // len(trials)} %)"


def outcomes_of(trials: list[Trial], profile: str) -> list[Outcome]:
    """The first finding of each mutant that the profile has found."""
    stages = STAGES[: STAGES.index(profile) + 1]
    return [
        t.results[stage].outcome for t in trials for stage in stages if stage == t.finding_stage
    ]
