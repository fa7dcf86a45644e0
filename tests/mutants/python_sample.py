"""Finds the mutants of a Python sample, and runs one."""

import ast
import sys
from collections.abc import Iterator
from pathlib import Path

from mutant import SAMPLES, Edit, Mutant, apply_edits

# main chooses the master's URL. A mutant of it could call the default address instead of its mock.
# rename repeats a call that only Windows refuses.
SPARED_FUNCTIONS = {"main", "log", "rename"}
LOG_FUNCTIONS = {"log", "print"}
SIMPLE_STATEMENTS = (
    ast.Assign,
    ast.AnnAssign,
    ast.AugAssign,
    ast.Delete,
    ast.Expr,
    ast.Return,
    ast.Raise,
    ast.Break,
    ast.Continue,
)


def list_mutants(sample: str) -> list[Mutant]:
    source = SAMPLES[sample].read_bytes()
    edits = []
    for function in functions_of(ast.parse(source)):
        for statement in statements_of(function):
            start, end = span_of(statement, source)
            edits.append(Edit(function.name, "delete", start, end, "pass"))
        for condition in conditions_of(function):
            start, end = span_of(condition, source)
            negation = f"(not ({source[start:end].decode()}))"
            edits.append(Edit(function.name, "negate", start, end, negation))
    return [mutant for mutant in apply_edits(sample, edits) if compiles(mutant)]


def build(source: Path) -> list[str]:
    """Returns the command that runs a mutant. The sample needs no site packages."""
    return [sys.executable, "-I", "-S", str(source)]


def functions_of(parent: ast.Module | ast.ClassDef) -> Iterator[ast.FunctionDef]:
    for node in parent.body:
        if isinstance(node, ast.ClassDef):
            yield from functions_of(node)
        elif isinstance(node, ast.FunctionDef) and node.name not in SPARED_FUNCTIONS:
            yield node


def statements_of(function: ast.FunctionDef) -> Iterator[ast.stmt]:
    declarations = declarations_of(function)
    for node in walk_without_logging(function):
        if not isinstance(node, SIMPLE_STATEMENTS) or node in declarations:
            continue
        is_docstring = isinstance(node, ast.Expr) and isinstance(node.value, ast.Constant)
        if not is_docstring:
            yield node


def conditions_of(function: ast.FunctionDef) -> Iterator[ast.expr]:
    for node in walk_without_logging(function):
        if isinstance(node, ast.If | ast.While | ast.IfExp):
            yield node.test
        elif isinstance(node, ast.comprehension):
            yield from node.ifs


def declarations_of(function: ast.FunctionDef) -> set[ast.stmt]:
    """The first assignment of each local, and in __init__ of each attribute.

    In a compiled language, a mutant without one of these would not compile.
    """
    known = {argument.arg for argument in function.args.args}
    assignments = [n for n in ast.walk(function) if isinstance(n, ast.Assign | ast.AnnAssign)]
    kinds = (ast.Name, ast.Attribute) if function.name == "__init__" else (ast.Name,)
    declarations: set[ast.stmt] = set()
    for assignment in sorted(assignments, key=lambda node: node.lineno):
        targets = assignment.targets if isinstance(assignment, ast.Assign) else [assignment.target]
        names = {
            ast.unparse(node)
            for target in targets
            for node in ast.walk(target)
            if isinstance(node, kinds) and isinstance(node.ctx, ast.Store)
        }
        if names - known:
            declarations.add(assignment)
        known |= names
    return declarations


def walk_without_logging(node: ast.AST) -> Iterator[ast.AST]:
    if is_logging(node):
        return
    yield node
    for child in ast.iter_child_nodes(node):
        yield from walk_without_logging(child)


def is_logging(node: ast.AST) -> bool:
    """Whether a node is a call that logs, or an `if` that has nothing else."""
    if isinstance(node, ast.If):
        return all(is_logging(statement) for statement in node.body + node.orelse)
    if isinstance(node, ast.Expr) and isinstance(node.value, ast.Call):
        return ast.unparse(node.value.func) in LOG_FUNCTIONS
    return False


def span_of(node: ast.stmt | ast.expr, source: bytes) -> tuple[int, int]:
    assert node.end_lineno is not None and node.end_col_offset is not None
    lengths = [len(line) for line in source.splitlines(keepends=True)]
    start = sum(lengths[: node.lineno - 1]) + node.col_offset
    end = sum(lengths[: node.end_lineno - 1]) + node.end_col_offset
    return start, end


def compiles(mutant: Mutant) -> bool:
    try:
        compile(mutant.source, mutant.id, "exec")
    except SyntaxError:
        return False
    return True
