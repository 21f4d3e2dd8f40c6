"""Runs a command, waits for all of its descendants, and writes their CPU seconds to a file: measure.py FILE COMMAND..."""
import ctypes
import os
import resource
import sys

# Orphans become children of this process, so that their time counts and they can be found.
PR_SET_CHILD_SUBREAPER = 36
ctypes.CDLL(None).prctl(PR_SET_CHILD_SUBREAPER, 1, 0, 0, 0)
os.posix_spawnp(sys.argv[2], sys.argv[2:], os.environ)
try:
    while True:
        os.wait()
except ChildProcessError:
    usage = resource.getrusage(resource.RUSAGE_CHILDREN)
    with open(sys.argv[1], "w") as file:
        file.write(str(usage.ru_utime + usage.ru_stime))
