"""Runs the user's program in a forked process, from its first line to its exit, as the interpreter would."""

import atexit
import builtins
import os
import runpy
import sys
import traceback
from importlib.machinery import SourceFileLoader
from types import ModuleType

from . import channel, entropy, files, native_imports, restrictions, scheduler, streams, watchdog
from .patching import patch_module

SIGTERM_MARKER = b"\0"


def prepare(settings):
    sys.argv = settings["argv"]
    if not getattr(sys.flags, "safe_path", False):
        sys.path.insert(0, settings["importDirectory"])
    sys.excepthook = sys.__excepthook__ = print_exception
    patch_module(os, _exit=exit_now, abort=lambda: channel.finish(channel.EXITED, "signal SIGABRT"))
    atexit._clear()


def run(settings, seed):
    sys.__stderr__ = sys.stderr
    watchdog.install(settings, scheduler)
    restrictions.enforce()
    entropy.seed(seed)
    scheduler.start(seed, receive_input)
    code = exit_code_of(lambda: run_main(settings))
    exit_code_of(sys.modules["threading"]._shutdown)
    exit_code_of(atexit._run_exitfuncs)
    for stream in (sys.stdout, sys.stderr, sys.__stdout__, *files.open_files.values()):
        try:
            stream.flush()
        except (AttributeError, OSError, ValueError):
            pass
    exit_now(code)


def receive_input(data):
    if data == SIGTERM_MARKER:
        restrictions.deliver_sigterm()
    else:
        streams.stdin.feed(data)


def run_main(settings):
    module = sys.modules["__main__"] = ModuleType("__main__")
    module.__builtins__ = builtins
    if "module" in settings:
        runpy._run_module_as_main(settings["module"])
    else:
        module.__file__ = settings["script"]
        module.__loader__ = SourceFileLoader("__main__", settings["script"])
        exec(module.__loader__.get_code("__main__"), vars(module))


def exit_code_of(function):
    try:
        function()
        return 0
    except SystemExit as request:
        if request.code:
            native_imports.refuse_if_caused(request)
        if request.code is None or isinstance(request.code, int):
            return request.code or 0
        print(request.code, file=sys.stderr)
    except BaseException as error:
        native_imports.refuse_if_caused(error)
        try:
            sys.excepthook(*sys.exc_info())
        except SystemExit as request:
            return request.code if isinstance(request.code, int) else 1
        except BaseException:
            print_exception(*sys.exc_info())
    return 1


def print_exception(kind, error, trace):
    while trace and trace.tb_frame.f_code.co_filename.startswith("<quorate/"):
        trace = trace.tb_next
    traceback.print_exception(kind, error, trace)


def exit_now(code):
    # A program that ends before its first message has probably checked for a module that it needs.
    if scheduler.last_send < 0:
        native_imports.refuse_if_caused(native_imports.last_error)
    channel.finish(channel.EXITED, f"exit code {code & 0xFF}")
