"""Prints results that do not depend on the thread schedule or on timing. Reads three lines."""

import asyncio
import contextvars
import logging
import os
import queue
import select
import selectors
import sys
import threading
import time
from concurrent.futures import ThreadPoolExecutor, TimeoutError


def threads():
    lock, total, barrier = threading.RLock(), [0], threading.Barrier(4)
    variable = contextvars.ContextVar("variable", default="unset")

    class State(threading.local):
        def __init__(self, start):
            self.count = start

    state, results = State(10), queue.Queue(maxsize=1)

    def work(number):
        barrier.wait()
        for _ in range(50):
            with lock, lock:
                total[0] += 1
                state.count += number
        results.put((state.count, variable.get()))
        variable.set("set")

    for _ in range(2):
        workers = [threading.Thread(target=work, args=(number,)) for number in range(4)]
        for worker in workers:
            worker.start()
        print(sorted(results.get() for _ in workers))
        for worker in workers:
            worker.join()
        print(total, state.count, [worker.is_alive() for worker in workers], threading.active_count())

    condition, fired = threading.Condition(), []

    def fire():
        with condition:
            fired.append(threading.current_thread() is threading.main_thread())
            condition.notify_all()

    cancelled = threading.Timer(1000, fire)
    cancelled.start()
    threading.Timer(0.001, fire).start()
    with condition:
        print(condition.wait_for(lambda: fired), condition.wait(0.001))
    cancelled.cancel()
    print(threading.Semaphore(0).acquire(timeout=0.001), threading.Event().wait(0.001))

    release = threading.Event()
    with ThreadPoolExecutor(3) as pool:
        print(list(pool.map(abs, range(-5, 0))), repr(pool.submit(int, "x").exception()))
        try:
            pool.submit(release.wait).result(0.001)
        except TimeoutError:
            print("timed out")
        release.set()


def polling():
    reader, writer = os.pipe()
    selector = selectors.DefaultSelector()
    selector.register(reader, selectors.EVENT_READ, "pipe")
    print(select.select([reader], [], [], 0.001), selector.select(0))
    threading.Timer(0.001, os.write, (writer, b"abc")).start()
    print([key.data for key, _ in selector.select()], os.read(reader, 10))
    os.close(writer)
    print(os.read(reader, 10))


async def event_loop():
    loop, reader = asyncio.get_running_loop(), asyncio.StreamReader()
    await loop.connect_read_pipe(lambda: asyncio.StreamReaderProtocol(reader), sys.stdin)
    print([await reader.readline() for _ in range(3)])
    print(await asyncio.gather(asyncio.to_thread(sum, [1, 2]), asyncio.sleep(0.001, "slept")))
    try:
        await asyncio.wait_for(loop.create_future(), 0.001)
    except asyncio.TimeoutError:
        print("timed out")
    sys.stdout.flush()
    output = os.fdopen(os.dup(1), "wb")
    transport, _ = await loop.connect_write_pipe(asyncio.Protocol, output)
    transport.write(b"through a transport\n")
    task = asyncio.create_task(asyncio.sleep(0))
    print(isinstance(task, asyncio.Task), isinstance(task, asyncio.Future), len((await asyncio.wait([task]))[0]))


logging.basicConfig(stream=sys.stdout, format="%(levelname)s %(threadName)s %(message)s")
threads()
polling()
asyncio.run(event_loop())
logging.warning("%s %s", sys.argv[1:], os.environ["GREETING"])
failing = threading.Thread(target=lambda: 1 / 0)
failing.start()
failing.join()
threading.Thread(target=lambda: (threading.main_thread().join(), print("after the main thread"))).start()
threading.Thread(target=time.sleep, args=(1000,), daemon=True).start()
sys.exit(3)
