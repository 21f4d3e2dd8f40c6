"""
Virtual time and the thread scheduler.

Each simulated thread runs on a real thread, but only `current` may run: the others are blocked on their gates. The
thread that finds nothing runnable ends the step and receives the next one. Times are integer microseconds.
"""

import gc
from _random import Random
from _thread import allocate_lock
from math import ceil, inf
from struct import Struct

from . import channel, watchdog

TIME = Struct("<d")
WAITS_PER_COLLECTION = 2000
# Each process draws one pair: the probability of a thread switch at a preemption point, and that of a stall. A stall
# lets later input overtake the thread, which a switch alone cannot, since computation takes no time.
PREEMPTION_RATES = ((0, 0), (0.02, 0), (0.1, 0.002), (0.3, 0.02))
# CPython's default switch interval.
STALL_MAX = 5000
# A thread that accumulates this many polls without waiting is busy-waiting, and is put to sleep.
POLL_BUDGET = 500
BACKOFF_MIN, BACKOFF_MAX = 200, 20_000
SHORT_SLEEP_MAX = 5000
SHORT_SLEEPS_BEFORE_BACKOFF = 3


class Thread:
    def __init__(self, ident, gate):
        self.ident = ident
        self.gate = gate
        self.is_waiting = False
        # The depth of `with lock:` blocks.
        self.locks_held = 0
        self.polls = 0
        self.short_sleeps = 0
        self.has_read_clock = False
        self.polling_since = inf
        self.locals = {}
        self.on_exit = []


def closed_gate():
    gate = allocate_lock()
    gate.acquire()
    return gate


main = current = Thread(1, closed_gate())
thread_count = 1
runnable = []
deadlines = {}
# The threads whose sleep was inserted or extended by backoff, each with the earliest time at which it may resume.
backed_off = {}
# `now` is the time of the step. `clock` is ahead of it by one microsecond for each clock read.
now = clock = last_input = 0
last_send = -1
wall_offset = 0
waits = 0
switch_rate = stall_rate = 0
random = None
deliver_input = None
# The signal handler that the main thread runs when it next wakes.
pending_handler = None


def start(seed, on_input):
    """Receives the first step."""
    global random, switch_rate, stall_rate, deliver_input, clock
    random = Random(seed).random
    switch_rate, stall_rate = PREEMPTION_RATES[int(random() * len(PREEMPTION_RATES))]
    deliver_input = on_input
    clock = 0
    receive_step()


def receive_step():
    global now, clock, last_input, wall_offset
    now, wall_offset, data = channel.receive()
    watchdog.arm()
    if clock < now:
        clock = now
    if data:
        last_input = now
        deliver_input(data)
    if deadlines:
        for thread in [thread for thread, deadline in deadlines.items() if deadline <= now]:
            wake(thread)
    return data


def next_thread():
    """Chooses a runnable thread, after as many steps as it takes to have one."""
    while not runnable:
        watchdog.disarm()
        channel.send(channel.WAIT, TIME.pack(min(deadlines.values()) if deadlines else inf))
        if receive_step() and backed_off:
            end_backoff()
    return runnable.pop(int(random() * len(runnable)) if len(runnable) > 1 else 0)


def end_backoff():
    """Lets polling threads see new input soon, but after the threads that the input has woken."""
    for thread, earliest in backed_off.items():
        if thread in deadlines:
            deadlines[thread] = min(deadlines[thread], max(earliest, now + 1))


def hand_over():
    """Opens the gate of the next thread. The caller must then block on its own gate."""
    global current
    current = next_thread()
    current.gate.release()


def switch():
    global current
    thread = current
    current = next_thread()
    if current is not thread:
        current.gate.release()
        thread.gate.acquire()


def wake(thread):
    if thread.is_waiting:
        thread.is_waiting = False
        deadlines.pop(thread, None)
        runnable.append(thread)


def wake_one(waiters):
    for thread in waiters:
        if thread.is_waiting:
            return wake(thread)


def wake_all(waiters):
    for thread in waiters:
        wake(thread)


def suspend(deadline):
    global waits
    current.is_waiting = True
    if deadline != inf:
        deadlines[current] = deadline
    switch()
    waits += 1
    if waits % WAITS_PER_COLLECTION == 0:
        gc.collect()


def wait(deadline, *wait_lists, is_poll=False):
    """Blocks until the deadline, or until the thread is woken through one of the lists."""
    thread = current
    thread.polls = 0
    if not is_poll:
        thread.short_sleeps = 0
        thread.polling_since = inf
    for waiters in wait_lists:
        waiters.append(thread)
    suspend(deadline)
    for waiters in wait_lists:
        waiters.remove(thread)
    if pending_handler and thread is main:
        run_pending_handler()
        # A sleep continues after a signal (PEP 475). Other waits are repeated by their callers.
        if not wait_lists and now < deadline:
            wait(deadline)


def interrupt_main(handler):
    global pending_handler
    pending_handler = handler
    wake(main)


def run_pending_handler():
    global pending_handler
    handler, pending_handler = pending_handler, None
    handler()


def deadline_after(seconds):
    return inf if seconds is None or seconds == inf else clock + max(1, ceil(seconds * 1e6))


def read_clock():
    global clock
    current.has_read_clock = True
    current.polls += 1
    if current.polls >= POLL_BUDGET:
        poll(0)
    clock += 1
    return clock


def poll(weight=1):
    """Counts an operation that a busy-wait loop could repeat forever."""
    thread = current
    thread.polls += weight
    # Sleeping inside a critical section would starve other threads, so the scheduler looks for a better point first.
    if thread.polls >= POLL_BUDGET and (not thread.locks_held or thread.polls >= 4 * POLL_BUDGET) and random:
        back_off(clock + 1, clock + BACKOFF_MIN, last_input)


def sleep(seconds, *wait_lists):
    """Like `wait`, but extends the short sleeps of an idle loop. A loop that reads no clock is exact."""
    thread = current
    deadline = deadline_after(seconds)
    is_poll = deadline - clock <= SHORT_SLEEP_MAX and thread.has_read_clock and not thread.locks_held
    thread.has_read_clock = False
    thread.short_sleeps += 1
    if is_poll and thread.short_sleeps > SHORT_SLEEPS_BEFORE_BACKOFF:
        back_off(deadline, deadline, max(last_input, last_send), *wait_lists)
    else:
        wait(deadline, *wait_lists, is_poll=is_poll)


def back_off(earliest, deadline, last_activity, *wait_lists):
    """Sleeps until the deadline, or for half the time that the thread has polled in vain if that is longer."""
    thread = current
    thread.polling_since = min(thread.polling_since, clock)
    idle = clock - max(thread.polling_since, last_activity)
    backed_off[thread] = earliest
    wait(max(deadline, clock + min(idle // 2, BACKOFF_MAX)), *wait_lists, is_poll=True)
    backed_off.pop(thread, None)


def preempt():
    """A point at which the operating system might run another thread."""
    if thread_count == 1:
        return
    # The thread may be polling for a change that another thread makes.
    current.polls += 1
    if current.polls >= POLL_BUDGET:
        poll()
    if switch_rate:
        draw = random()
        if draw < stall_rate:
            suspend(clock + 1 + int(random() ** 3 * STALL_MAX))
        elif draw < switch_rate:
            yield_now()


def yield_now():
    if runnable:
        runnable.append(current)
        switch()
