"""Helpers for replacing parts of the standard library."""

import gc
import sys
from functools import partial
from importlib.machinery import SourceFileLoader
from os.path import dirname

# The directory of the standard library.
LIBRARY = dirname(sys.modules["json"].__path__[0])

import_callbacks = {}
execute_module = SourceFileLoader.exec_module


class Builtin(partial):
    def __get__(self, instance, owner=None):
        return self

    @property
    def __name__(self):
        return self.func.__name__


def patch_native_type(native_type, **attributes):
    """Sets attributes of an immutable type. Unlike a subclass, this preserves the identity and the name of the type."""
    gc.get_referents(native_type.__dict__)[0].update(attributes)
    (getattr(sys, "_clear_internal_caches", None) or sys._clear_type_cache)()


def as_builtin(function):
    """Like a built-in function, the result gets no `self` as a class attribute, as in `converter = time.localtime`."""
    return Builtin(function)


def patch_module(module, **functions):
    for name, function in functions.items():
        setattr(module, name, as_builtin(function))


def after_import(name, callback):
    """Patches a module only if the program imports it, since each loaded module makes a fork slower."""
    if name in sys.modules:
        callback(sys.modules[name])
    import_callbacks[name] = callback
    SourceFileLoader.exec_module = execute_and_patch


def execute_and_patch(loader, module):
    execute_module(loader, module)
    if module.__name__ in import_callbacks and is_standard(module.__file__):
        import_callbacks[module.__name__](module)


def is_standard(path):
    """Whether the file is part of the standard library."""
    return path.startswith(LIBRARY + "/") and "-packages/" not in path[len(LIBRARY) :]
