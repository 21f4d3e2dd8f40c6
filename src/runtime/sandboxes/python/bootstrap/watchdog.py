"""Ends a step that does not end by itself. The simulator cannot, because it is blocked in a read."""

import ast
import faulthandler
import linecache
import sys
from _signal import ITIMER_PROF, ITIMER_REAL, ITIMER_VIRTUAL, SIGALRM, SIGPROF, SIGVTALRM, setitimer, signal
from os.path import relpath
from time import monotonic

from . import channel
from .patching import is_standard

SAMPLE_INTERVAL_SECONDS = 0.01
SAMPLE_COUNT = 12
# The CPU timers are restarted at most this often, so earlier steps count toward a step's limit by no more than this.
REARM_SECONDS = 0.05
# An endless loop may have queued any amount of output.
QUEUED_FRAMES_KEPT = 200

cpu_seconds = blocked_seconds = rearm_at = 0
samples = []


def install(settings, scheduler):
    """
    SIGPROF reports a loop in Python code. Native code never runs a Python handler, so for a native loop (SIGVTALRM) or
    a blocked native call (SIGALRM), `faulthandler` writes the stacks to the simulator and the process dies.
    """
    global cpu_seconds, blocked_seconds
    cpu_seconds, blocked_seconds = settings["stepCpuSeconds"], settings["stepBlockedSeconds"]
    signal(SIGPROF, lambda number, frame: sample(frame, scheduler))
    for number in (SIGVTALRM, SIGALRM):
        faulthandler.register(number, channel.responses, all_threads=True, chain=True)


def arm():
    global rearm_at
    if monotonic() >= rearm_at:
        rearm_at = monotonic() + REARM_SECONDS
        setitimer(ITIMER_PROF, cpu_seconds, SAMPLE_INTERVAL_SECONDS)
        setitimer(ITIMER_VIRTUAL, cpu_seconds + 1)
    setitimer(ITIMER_REAL, blocked_seconds)


def disarm():
    setitimer(ITIMER_REAL, 0)
    samples.clear()


def sample(main_frame, scheduler):
    """Runs on the main thread. Several samples locate the loop, whereas one would give a different line in each run."""
    stacks = [main_frame] if scheduler.current is scheduler.main else running_frames()
    samples.extend(program_stack(frame) for frame in stacks)
    if len(samples) < SAMPLE_COUNT:
        return
    setitimer(ITIMER_PROF, 0)
    place, loop = locate_loop()
    del channel.queued[QUEUED_FRAMES_KEPT:]
    if scheduler.thread_count > 1 and not scheduler.current.locks_held and may_await_other_thread(loop):
        reason = f"a thread loops{place} without sleeping or locking, and simulated threads switch only at such calls"
        channel.finish(channel.REFUSED, reason)
    channel.finish(channel.HUNG, f"ran for {cpu_seconds:g} s without waiting{place}")


def running_frames():
    parked = ("switch", "carry", "running_frames")
    return [frame for frame in sys._current_frames().values() if frame.f_code.co_name not in parked]


def program_stack(frame):
    """The program's own frames with their current lines, outermost first."""
    stack = []
    while frame:
        if not frame.f_code.co_filename.startswith("<") and not is_standard(frame.f_code.co_filename):
            stack.append((frame, line_of(frame)))
        frame = frame.f_back
    return stack[::-1]


def line_of(frame):
    """A backward jump may have no line of its own."""
    return frame.f_lineno or [line for start, _, line in frame.f_code.co_lines() if line and start <= frame.f_lasti][-1]


def locate_loop():
    """Finds the innermost loop that contains all samples, and prefers `while` to `for`, which rarely is endless."""
    levels = [level for level in zip(*samples) if all(frame is level[0][0] for frame, _ in level)]
    for kind in (ast.While, ast.For):
        for level in reversed(levels):
            path = level[0][0].f_code.co_filename
            lines = [line for _, line in level]
            loops = [
                node
                for node in ast.walk(ast.parse("".join(linecache.getlines(path))))
                if isinstance(node, kind) and node.lineno <= min(lines) and max(lines) <= node.end_lineno
            ]
            if loops:
                return f" at {relpath(path)}:{loops[-1].lineno}", loops[-1]
    if not levels:
        return "", None
    frame, line = levels[-1][0]
    return f" at {relpath(frame.f_code.co_filename)}:{line}", None


def may_await_other_thread(loop):
    """Whether the loop has a condition or a call, so that another thread could end it in a real process."""
    if not isinstance(loop, ast.While):
        return False
    return not isinstance(loop.test, ast.Constant) or any(isinstance(n, (ast.If, ast.Call)) for n in ast.walk(loop))
