"""
Adds probes to the syntax trees of the user's files. A probe sets one byte of memory that all processes share with the
fork server, so it outlives a killed process. `CoverageSite` in `code-coverage.ts` describes the sites.
"""

import ast
import builtins
from mmap import mmap
from os.path import abspath

FLAGS = "__quorate_ran__"
FUNCTIONS = (ast.FunctionDef, ast.AsyncFunctionDef)
BRANCHES = (ast.If, ast.For, ast.AsyncFor, ast.While)
JUMPS = (ast.Return, ast.Raise, ast.Break, ast.Continue)

files = []
site_count = 0
flags = None


def instrument(tree, path):
    global site_count
    if tree.body:
        probes = Probes(site_count)
        tree.body = probes.probed(tree.body, "block", -1)
        files.append({"path": abspath(path), "sites": probes.sites, "offset": site_count})
        site_count += len(probes.sites)


def allocate():
    """Called after the last file is instrumented, and before the first fork."""
    global flags
    flags = mmap(-1, max(1, site_count))
    setattr(builtins, FLAGS, flags)


def take():
    taken = flags[:]
    flags[:] = bytes(len(taken))
    return taken


def is_prologue(statement):
    """A docstring and imports from `__future__` must stay first."""
    if isinstance(statement, ast.ImportFrom):
        return statement.module == "__future__"
    return isinstance(statement, ast.Expr) and isinstance(statement.value, ast.Constant)


def may_skip_next(statement):
    is_compound = hasattr(statement, "body") or hasattr(statement, "cases")
    return isinstance(statement, JUMPS) or (is_compound and not isinstance(statement, (*FUNCTIONS, ast.ClassDef)))


class Probes:
    def __init__(self, offset):
        self.offset = offset
        self.sites = []

    def add_site(self, kind, parent, first, last, name=""):
        span = {"line": first.lineno, "endLine": last.end_lineno}
        self.sites.append({"kind": kind, "name": name, "parent": parent, "lines": [], **span})
        return len(self.sites) - 1

    def probe(self, site, neighbor):
        statement = ast.parse(f"{FLAGS}[{self.offset + site}] = 1").body[0]
        for node in ast.walk(statement):
            node.lineno = node.end_lineno = neighbor.lineno
        return statement

    def probed(self, body, kind, parent, header=None, name=""):
        """Returns the statements of a new site, with its probe."""
        site = self.add_site(kind, parent, header or body[0], body[-1], name)
        start = next((index for index, each in enumerate(body) if not is_prologue(each)), len(body))
        probe = self.probe(site, body[min(start, len(body) - 1)])
        return [*body[:start], probe, *self.statements(body[start:], site)]

    def statements(self, body, site, prefix=""):
        result, current = [], site
        for statement in body:
            if result and may_skip_next(result[-1]):
                current = self.add_site("block", site, statement, statement)
                result.append(self.probe(current, statement))
            if not is_prologue(statement) and not isinstance(statement, (ast.Global, ast.Nonlocal, ast.Pass)):
                self.sites[current]["lines"].append(statement.lineno)
            self.visit(statement, current, prefix)
            result.append(statement)
        return result

    def visit(self, node, site, prefix):
        if isinstance(node, FUNCTIONS):
            node.body = self.probed(node.body, "function", site, node, prefix + node.name)
        elif isinstance(node, BRANCHES):
            node.body = self.probed(node.body, "branch", site)
        elif hasattr(node, "body"):
            node.body = self.statements(node.body, site, f"{node.name}." if isinstance(node, ast.ClassDef) else prefix)
        for handler in getattr(node, "handlers", ()):
            name = f"except {ast.unparse(handler.type)}" if handler.type else "except"
            handler.body = self.probed(handler.body, "error", site, handler, name)
        for case in getattr(node, "cases", ()):
            case.body = self.probed(case.body, "branch", site)
        if getattr(node, "orelse", None):
            node.orelse = self.probed(node.orelse, "branch", site)
        if getattr(node, "finalbody", None):
            node.finalbody = self.probed(node.finalbody, "block", site)
