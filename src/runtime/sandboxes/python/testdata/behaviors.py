"""Runs the function that the first line of input names, so that many cases share one fork server."""

import asyncio
import datetime
import select
import threading
import time


def clocks():
    time.sleep(3600)
    print(int(time.time()), datetime.datetime.now().isoformat()[:19], datetime.date.today(), time.strftime("%H:%M"))
    start = time.monotonic()
    asyncio.run(asyncio.sleep(60))
    print(round(time.monotonic() - start))


def count_ticks():
    start = time.monotonic()
    for _ in range(500):
        time.sleep(0.002)
    print(round(time.monotonic() - start, 2))


def report_input_time(is_ready):
    while not is_ready():
        pass
    print(time.time() % 60)


def spin_on_select():
    report_input_time(lambda: select.select([0], [], [], 0)[0])


def spin_on_short_sleeps():
    report_input_time(lambda: select.select([0], [], [], 0)[0] or time.time() < 0 or time.sleep(0.001))


def spin_on_event():
    event = threading.Event()
    threading.Thread(target=lambda: (input(), event.set())).start()
    report_input_time(event.is_set)


def spin_on_clock():
    report_input_time(lambda: time.time() % 60 >= 5)


def lose_update():
    lock, total = threading.Lock(), [0]

    def increment():
        for _ in range(20):
            with lock:
                value = total[0]
            with lock:
                total[0] = value + 1

    workers = [threading.Thread(target=increment) for _ in range(2)]
    for worker in workers:
        worker.start()
    for worker in workers:
        worker.join()
    print(total[0])


def write_between_sends():
    print("before", flush=True)
    with open("state", "w") as file:
        file.write("x")
    print("after", flush=True)


def raise_error():
    raise KeyError("term")


def loop_forever():
    total = 0
    while True:  # loop_forever
        total += 1
        total -= 1


def loop_in_thread():
    def work():
        with threading.Lock():
            loop_forever()

    threading.Thread(target=work).start()


def loop_natively():
    sum(range(10**15))  # loop_natively


def spin_on_variable():
    done = []
    threading.Timer(1, done.append, [True]).start()
    while not done:
        pass


def print_real_pid():
    import posix

    print(posix.getpid(), flush=True)
    input()


def evaluate():
    try:
        exec(input())
    except BaseException:
        print("caught")


globals()[input()]()
