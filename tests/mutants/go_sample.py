"""Finds the mutants of the Go sample with edits.go, and compiles one."""

import json
import subprocess
from pathlib import Path

from mutant import HERE, SAMPLES, Edit, Mutant, apply_edits


def list_mutants(sample: str) -> list[Mutant]:
    with SAMPLES[sample].open("rb") as source:
        output = subprocess.check_output(["go", "run", "edits.go"], stdin=source, cwd=HERE)
    return apply_edits(sample, [Edit(**fields) for fields in json.loads(output)])


def build(source: Path) -> list[str]:
    """Returns the command that runs a mutant. Without debug symbols, the linker is faster."""
    program = source.with_suffix("")
    command = ["nice", "go", "build", "-ldflags=-s -w", "-o", program.name, source.name]
    subprocess.run(command, cwd=source.parent, check=True)
    return [str(program)]
