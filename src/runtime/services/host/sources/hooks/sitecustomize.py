"""Logs the application's frames of each call of a driver, in the format of source-tracer.ts."""
import functools
import gc
import json
import os
import re
import sys

LOG = os.environ.get("SOURCE_TRACE_LOG")
INSTALLED = re.compile(r"/(site|dist)-packages/")
STANDARD_LIBRARY = re.compile(r"<|%s/(?!(site|dist)-packages/)" % re.escape(os.path.dirname(os.__file__)))
LOGGED_FRAMES_MAX = 40
HANDOFFS_MAX = 1000
CO_COROUTINE = 0x80
CO_RESUMABLE = 0x20 | CO_COROUTINE | 0x200

is_tracing = LOG is not None
# The project's frames that put an item into a queue, by the item's id and then by the frame that took it.
senders = {}
receivers = {}


def text(value):
    return value.decode(errors="replace") if isinstance(value, (bytes, bytearray)) else str(value)


def sql(owner, query, *_, **__):
    return [query.as_string(owner) if hasattr(query, "as_string") else text(query)]


def commands(_, pipeline):
    if iter(pipeline) is pipeline:
        return []  # Reading an iterator would take the commands away from the driver.
    return [text(name).split() + [text(word)[:300] for word in args[:3]] for name, *args in pipeline]


def request(_, method, path, *__, **___):
    return [method + " " + text(path).split("?")[0]]


def end_transaction(command):
    """A driver sends nothing outside a transaction."""
    return lambda connection: [command] if connection.info.transaction_status else []


CURSOR = {"execute": sql, "executemany": sql}
CONNECTION = {name: end_transaction(name) for name in ("commit", "rollback")}
FETCHES = ("execute", "executemany", "fetch", "fetchrow", "fetchval")
REDIS = {"send_command": lambda self, *words, **_: commands(self, [words]), "pack_commands": commands}
HTTPX = {"_send_single_request": lambda self, sent: request(self, sent.method, sent.url.raw_path)}
# By module, class and method: the function that lists the statements of a call.
DRIVERS = {
    "psycopg2.extensions": {"cursor": CURSOR, "connection": CONNECTION},
    # PyMySQL's `executemany` calls `execute`.
    "pymysql.cursors": {"Cursor": {"execute": sql}},
    "pymysql.connections": {"Connection": {"commit": lambda _: ["commit"], "rollback": lambda _: ["rollback"]}},
    "sqlite3": {"Cursor": CURSOR, "Connection": CURSOR},
    "psycopg": {"Cursor": CURSOR, "AsyncCursor": CURSOR, "Connection": CONNECTION, "AsyncConnection": CONNECTION},
    "asyncpg.connection": {"Connection": dict.fromkeys(FETCHES, sql)},
    "asyncpg.prepared_stmt": {"PreparedStatement": dict.fromkeys(FETCHES, lambda self, *_, **__: [self.get_query()])},
    "redis.connection": {"Connection": REDIS},
    "redis.asyncio.connection": {"Connection": REDIS},
    "http.client": {"HTTPConnection": {"putrequest": request}},
    "httpx": {"Client": HTTPX, "AsyncClient": HTTPX},
}


class DriverFinder:
    """Wraps the methods of a driver once its module has run."""

    def __init__(self):
        self.searching = set()

    def find_spec(self, name, path=None, target=None):
        if (name not in DRIVERS and name != "queue") or name in self.searching:
            return None
        from importlib.machinery import SourceFileLoader
        from importlib.util import find_spec

        self.searching.add(name)
        try:
            spec = find_spec(name)
        finally:
            self.searching.discard(name)
        if spec and isinstance(spec.loader, SourceFileLoader):
            spec.loader.exec_module = functools.partial(run_and_wrap, spec.loader.exec_module)
        return spec


def run_and_wrap(exec_module, module):
    exec_module(module)
    if module.__name__ == "queue":
        follow_queues(module)
    for class_name, methods in DRIVERS.get(module.__name__, {}).items():
        owner = getattr(module, class_name, None)
        for name, describe in methods.items():
            if not hasattr(owner, name):
                continue
            wrapper = observe(getattr(owner, name), describe)
            try:
                setattr(owner, name, wrapper)
            except TypeError:
                replace_in_c_type(owner, name, wrapper)


def replace_in_c_type(owner, name, wrapper):
    """The types of psycopg2 are immutable, and subclasses would conflict with the application's factories."""
    try:
        from ctypes import py_object, pythonapi
    except ImportError:
        return
    gc.get_referents(owner.__dict__)[0][name] = wrapper
    pythonapi.PyType_Modified(py_object(owner))


def follow_queues(module):
    """A driver or an executor passes each call to its thread through a queue."""
    module.SimpleQueue = type("SimpleQueue", (module.SimpleQueue,), {"__module__": "queue"})
    for owner, suffixes in ((module.Queue, [""]), (module.SimpleQueue, ["", "_nowait"])):
        for suffix in suffixes:
            setattr(owner, "put" + suffix, observe_put(getattr(owner, "put" + suffix)))
            setattr(owner, "get" + suffix, observe_get(getattr(owner, "get" + suffix)))


def observe_put(method):
    @functools.wraps(method)
    def put(self, item, *args, **kwargs):
        if is_still_tracing():
            remember(senders, id(item), stack()["frames"])
        return method(self, item, *args, **kwargs)

    return put


def observe_get(method):
    @functools.wraps(method)
    def get(*args, **kwargs):
        item = method(*args, **kwargs)
        if is_tracing:
            remember(receivers, key_of(sys._getframe().f_back), senders.pop(id(item), []))
        return item

    return get


def remember(table, key, value):
    if len(table) > HANDOFFS_MAX:
        table.clear()
    table[key] = value


def key_of(frame):
    """A reference to the frame would keep its variables alive."""
    return frame and (id(frame), id(frame.f_code))


def observe(method, describe):
    @functools.wraps(method)
    def wrapper(*args, **kwargs):
        if is_still_tracing():
            log_call(describe, args, kwargs)
        return method(*args, **kwargs)

    return wrapper


def is_still_tracing():
    """The processes of a confirmation go on to run other schedules, for which quorate removes the log."""
    global is_tracing
    is_tracing = is_tracing and os.path.exists(LOG)
    return is_tracing


def log_call(describe, args, kwargs):
    try:
        places = stack()
        lines = [json.dumps({"call": call, **places}) + "\n" for call in describe(*args, **kwargs)]
        # Forking servers close inherited descriptors, so the file does not stay open.
        with open(LOG, "ab", buffering=0) as log:
            log.write("".join(lines).encode())
    except Exception:
        pass  # An unknown version of a driver costs a location, and must not affect the application.


def stack():
    """Returns the frames of the project and those of the installed packages, the innermost first."""
    own, packages, is_in_task = [], [], False
    for frame in frames():
        code = frame.f_code
        # The frames below an event loop or an executor did not cause the call.
        if is_in_task and not code.co_flags & CO_RESUMABLE:
            break
        is_in_task = is_in_task or code.co_flags & CO_COROUTINE
        if code.co_filename != __file__ and not STANDARD_LIBRARY.match(code.co_filename):
            file = os.path.abspath(code.co_filename)
            (packages if is_installed(file) else own).append({"file": file, "line": frame.f_lineno})
        if not own and key_of(frame) in receivers:
            own = receivers.get(key_of(frame), [])
            break
    return {"frames": own[:LOGGED_FRAMES_MAX], "packages": packages[:LOGGED_FRAMES_MAX]}


@functools.lru_cache(maxsize=None)
def is_installed(file):
    """An installer writes the metadata of a package beside it, and its scripts beside the interpreter."""
    if INSTALLED.search(file) or os.path.dirname(file) == os.path.dirname(sys.executable):
        return True
    folders = [each for each in map(os.path.abspath, sys.path) if file.startswith(each + "/") and each != os.getcwd()]
    names = [name for each in folders if os.access(each + "/", os.R_OK) for name in os.listdir(each)]
    return any(name.endswith(".dist-info") for name in names)


def frames():
    """SQLAlchemy's asyncio layer calls the driver in a greenlet, whose parent has the application's frames."""
    frame = sys._getframe()
    while frame:
        yield frame
        frame = frame.f_back
    parent = "greenlet" in sys.modules and sys.modules["greenlet"].getcurrent().parent
    frame = parent and parent.gr_frame
    while frame:
        yield frame
        frame = frame.f_back


def load_shadowed_module():
    sys.path.remove(os.path.dirname(__file__))
    own = sys.modules.pop(__name__)
    try:
        __import__(__name__)
    except ImportError as error:
        if error.name != __name__:
            raise
    finally:
        sys.modules.setdefault(__name__, own)


# The function log adds a second copy of this module, which must not wrap the drivers again.
if LOG and os.path.dirname(LOG) == os.path.dirname(__file__):
    sys.meta_path.insert(0, DriverFinder())
if "FUNCTION_TRACE_LOG" in os.environ and sys.version_info >= (3, 8):
    __import__("quorate_function_hook")
load_shadowed_module()
