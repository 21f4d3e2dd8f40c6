"""Logs the functions of the watched files, in the format of function-log.ts.

The loader inserts a call into each of these functions, because sys.settrace makes the start of a large application five times slower.
"""
import ast
import builtins
import json
import mmap
import os
import re
import sys
from importlib.machinery import SourceFileLoader

FOLDER = os.path.dirname(__file__)
EPOCH_OFF = 255
PROBE = "__quorate_call__"
INSTALLED = re.compile(r".*/(site|dist)-packages/|%s/" % re.escape(os.path.dirname(os.__file__)))
FUNCTIONS = (ast.FunctionDef, ast.AsyncFunctionDef)
BLOCKS = ("body", "orelse", "finalbody", "handlers", "cases")

with open(os.path.join(FOLDER, "watched.json"), encoding="utf-8") as listing:
    WATCHED = json.load(listing)
with open(os.path.join(FOLDER, "epoch"), "rb") as page:
    EPOCH = mmap.mmap(page.fileno(), 1, access=mmap.ACCESS_READ)
WATCHED_NAMES = {os.path.basename(path) for path in WATCHED or []}

logged_epochs = {}
get_plain_code = SourceFileLoader.get_code


def is_watched(path):
    if WATCHED is None:
        return not INSTALLED.match(path)
    return os.path.basename(path) in WATCHED_NAMES and os.path.realpath(path) in WATCHED


def get_code(loader, name):
    parsed = type(loader) is SourceFileLoader and is_watched(loader.path) and parse(loader.path)
    if not parsed:
        return get_plain_code(loader, name)
    tree, functions = parsed
    file = os.path.realpath(loader.path)
    places = [(place_of(tree, line), line) for line in (WATCHED or {}).get(file, [])]
    for (block, statement), line in places:
        if block:
            insert_probe(block, statement, json.dumps({"file": file, "line": line}))
    for node, _, entry in functions:
        insert_probe(node.body, node.body[0], entry)
    return compile(tree, loader.path, "exec", dont_inherit=True)


def place_of(parent, line, is_in_function=False):
    """Returns the innermost statement of a function that has the line, with its block. A header stands for its body."""
    for field in BLOCKS:
        block = getattr(parent, field, ())
        for node in block:
            # A case of a match statement has no position.
            head, tail = (node.pattern, node.body[-1]) if field == "cases" else (node, node)
            if not first_line(head) <= line <= tail.end_lineno:
                continue
            inner = place_of(node, line, is_in_function or isinstance(node, FUNCTIONS))
            if inner[0] or not (is_in_function or isinstance(node, FUNCTIONS)):
                return inner
            is_header = isinstance(node, FUNCTIONS) or not isinstance(node, ast.stmt)
            return (node.body, node.body[0]) if is_header else (block, node)
    return None, None


def insert_probe(block, statement, entry):
    call = ast.Expr(ast.Call(ast.Name(PROBE, ast.Load()), [ast.Constant(entry)], []))
    for each in ast.walk(call):
        ast.copy_location(each, statement)
    # A docstring must stay first.
    is_docstring = isinstance(statement, ast.Expr) and isinstance(statement.value, ast.Constant)
    block.insert(block.index(statement) + is_docstring, call)


def parse(path):
    """Logs the functions of the file. Returns its tree, and each function with its first line and the entry of a call."""
    try:
        with open(path, "rb") as file:
            source = file.read()
        tree = ast.parse(source, path)
    except (OSError, SyntaxError, ValueError, RecursionError):
        return None
    # Numba compiles the bytecode of a function, and rejects the inserted call.
    if b"numba" in source:
        return None
    file, found = os.path.realpath(path), list(functions_in(tree, ""))
    log(json.dumps({"file": file, "functions": [each for _, each in found]}))
    return tree, [(node, each["from"], json.dumps({"file": file, "call": each})) for node, each in found]


def functions_in(parent, prefix):
    for field in BLOCKS:
        for node in getattr(parent, field, ()):
            is_scope = isinstance(node, (ast.ClassDef, *FUNCTIONS))
            if isinstance(node, FUNCTIONS):
                each = {"name": prefix + node.name, "from": first_line(node), "to": node.end_lineno}
                yield node, {**each, "body": [first_line(node.body[0]), node.body[0].col_offset]}
            yield from functions_in(node, prefix + node.name + "." if is_scope else prefix)


def first_line(node):
    return min(each.lineno for each in [node, *getattr(node, "decorator_list", ())])


def on_call(entry):
    epoch = EPOCH[0]
    if epoch != EPOCH_OFF and logged_epochs.get(entry) != epoch:
        logged_epochs[entry] = epoch
        log(entry)


def trace_script(path):
    """The interpreter compiles its script without a loader."""
    import threading

    entries = {line: entry for _, line, entry in (parse(path) or (None, []))[1]}

    def trace(frame, _event, _argument):
        code = frame.f_code
        if EPOCH[0] == EPOCH_OFF:
            sys.settrace(None)
        elif code.co_firstlineno in entries and code.co_filename in paths and code.co_name != "<module>":
            on_call(entries[code.co_firstlineno])

    paths = {path, os.path.abspath(path), os.path.join(os.getcwd(), path)}
    threading.settrace(trace)
    sys.settrace(trace)


def log(line):
    # Forking servers close inherited descriptors, so the file does not stay open.
    with open(os.path.join(FOLDER, "functions.log"), "ab", buffering=0) as file:
        file.write((line + "\n").encode())


setattr(builtins, PROBE, on_call)
SourceFileLoader.get_code = get_code
if WATCHED and is_watched(sys.argv[0]):
    trace_script(sys.argv[0])
