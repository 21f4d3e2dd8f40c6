"""Prints every guard in the given files and folders as JSON, with the edit that removes it."""
import ast
import json
import re
import sys
from pathlib import Path

HELPER = "__import__('unguarded')"
SQL_GUARDS = {
    "row lock": r"\bFOR UPDATE\b",
    "upsert": r"\bON CONFLICT\s*(?:\([^)]*\))?\s*DO NOTHING\b",
}


def name_of(node):
    node = node.func if isinstance(node, ast.Call) else node
    return getattr(node, "attr", None) or getattr(node, "id", None)


def guards_of(node, text_of):
    """Yields the kind, the node to replace, its replacement, and the statements that run when the guard does."""
    if isinstance(node, ast.FunctionDef):
        for decorator in node.decorator_list:
            if name_of(decorator) == "atomic":
                yield "transaction", decorator, "(lambda function: function)", node.body
    if isinstance(node, ast.With):
        for item in node.items:
            if name_of(item.context_expr) == "atomic":
                yield "transaction", item.context_expr, "__import__('contextlib').nullcontext()", node.body
    if isinstance(node, ast.Dict):
        for key, value in zip(node.keys, node.values):
            if getattr(key, "value", None) == "ATOMIC_REQUESTS":
                yield "transaction", value, "False", []
    if isinstance(node, ast.Constant) and isinstance(node.value, str):
        for kind, pattern in SQL_GUARDS.items():
            if re.search(pattern, node.value):
                yield kind, node, re.sub(pattern, "", text_of(node)), [node]
    if not (isinstance(node, ast.Call) and isinstance(node.func, ast.Attribute)):
        return
    method, receiver = node.func.attr, text_of(node.func.value)
    unguarded = f"{HELPER}.{method}(({receiver}))"
    if method == "select_for_update":
        yield "row lock", node, f"({receiver}).all()", [node]
    elif method in ("get_or_create", "update_or_create"):
        yield "upsert", node.func, unguarded, [node]
    elif method == "update" and any(isinstance(each, ast.Call) and name_of(each) == "F" for each in ast.walk(node)):
        yield "atomic update", node.func, unguarded, [node]
    elif method == "on_commit":
        yield "after-commit hook", node.func, "(lambda function, **_: function())", [node]


def guards_in(path):
    source = path.read_bytes()
    starts = [0]
    for line in source.splitlines(keepends=True):
        starts.append(starts[-1] + len(line))

    def span_of(node):
        return starts[node.lineno - 1] + node.col_offset, starts[node.end_lineno - 1] + node.end_col_offset

    def text_of(node):
        return source[slice(*span_of(node))].decode()

    for node in ast.walk(ast.parse(source)):
        for kind, target, replacement, body in guards_of(node, text_of):
            lines = [body[0].lineno, body[-1].end_lineno] if body else None
            yield dict(kind=kind, file=str(path), line=target.lineno, span=span_of(target), text=replacement, lines=lines)


paths = [each for name in sys.argv[1:] for each in ([Path(name)] if name.endswith(".py") else Path(name).rglob("*.py"))]
print(json.dumps([guard for path in sorted(paths) if path.exists() for guard in guards_in(path)]))
