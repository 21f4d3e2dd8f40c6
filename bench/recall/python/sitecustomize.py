"""Appends the executed lines of the files in COVERED_FILES to COVERAGE_LOG."""
import os
import sys

FILES = set(os.environ["COVERED_FILES"].split(os.pathsep))
LOG = os.open(os.environ["COVERAGE_LOG"], os.O_WRONLY | os.O_APPEND | os.O_CREAT)


def trace(frame, event, _):
    if frame.f_code.co_filename not in FILES:
        return None
    if event == "line":
        os.write(LOG, f"{frame.f_code.co_filename}:{frame.f_lineno}\n".encode())
    return trace


sys.settrace(trace)
