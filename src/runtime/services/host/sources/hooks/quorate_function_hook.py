"""Logs the functions of the changed files, in the format of function-tracer.ts."""
import dis
import json
import mmap
import os
import sys
import threading

FOLDER = os.path.dirname(__file__)
EPOCH_OFF = 255
CO_OPTIMIZED = 0x1

with open(os.path.join(FOLDER, "changed.json"), encoding="utf-8") as listing:
    CHANGED = set(json.load(listing))
with open(os.path.join(FOLDER, "epoch"), "rb") as page:
    EPOCH = mmap.mmap(page.fileno(), 1, access=mmap.ACCESS_READ)

changed_paths = {}
logged_epochs = {}


def on_call(frame, _event, _argument):
    epoch, code = EPOCH[0], frame.f_code
    if epoch == EPOCH_OFF:
        sys.settrace(None)
        return
    name = code.co_filename
    if name not in changed_paths:
        path = os.path.realpath(name)
        changed_paths[name] = path if path in CHANGED else None
    path = changed_paths[name]
    if path is None or logged_epochs.get((path, code)) == epoch:
        return
    logged_epochs[path, code] = epoch
    if code.co_name == "<module>":
        log({"file": path, "functions": [range_of(each) for each in nested(code) if is_function(each)]})
    elif is_function(code):
        log({"file": path, "call": range_of(code)})


def is_function(code):
    """The body of a class and a comprehension belong to the code around them."""
    return code.co_flags & CO_OPTIMIZED and not code.co_name.startswith("<")


def nested(code):
    yield code
    for constant in code.co_consts:
        if isinstance(constant, type(code)):
            yield from nested(constant)


def range_of(code):
    last = max(line or 0 for each in nested(code) for _, line in dis.findlinestarts(each))
    return {"name": getattr(code, "co_qualname", code.co_name), "from": code.co_firstlineno, "to": last}


def log(entry):
    # Forking servers close inherited descriptors, so the file does not stay open.
    with open(os.path.join(FOLDER, "functions.log"), "ab", buffering=0) as file:
        file.write((json.dumps(entry) + "\n").encode())


log({"pid": os.getpid(), "needsSignal": False})
threading.settrace(on_call)
sys.settrace(on_call)
