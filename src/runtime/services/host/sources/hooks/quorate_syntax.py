"""Reads a JSON list of paths, and prints the `ModuleSyntax` (changes/syntax/syntax.ts) of each file, or null."""
import ast
import copy
import json
import sys

FUNCTIONS = (ast.FunctionDef, ast.AsyncFunctionDef)
IMPORTS = (ast.Import, ast.ImportFrom)
BLOCKS = ("body", "handlers", "orelse", "finalbody", "cases")


class Reader:
    def __init__(self, tree):
        self.names = {getattr(each, field, None) for each in ast.walk(tree) for field in ("id", "attr", "name")}
        functions = [each for each in ast.walk(tree) if isinstance(each, FUNCTIONS)]
        self.used = {each.id for function in functions for each in ast.walk(function) if isinstance(each, ast.Name)}

    def statements(self, block, prefix="", path="", outer=()):
        for node in (part for each in block if not is_docstring(each) for part in split_import(each)):
            own = self.declared_by(node, path, prefix)
            self.names.update(own)
            declares = [*own, *outer]
            # A name that no function of the file uses may be there for its effect, or for a framework.
            is_passive = not (path or prefix) and bool(own) and set(own) <= self.used and not has_effect(node)
            if isinstance(node, FUNCTIONS):
                # A decorator may register the function, so it belongs to the enclosing scope.
                yield statement(path + " def " + node.name, node.decorator_list, declares, is_passive, [self.function(node, prefix)])
                continue
            yield statement(path, [without(node, BLOCKS)], declares, is_passive)
            inner = prefix + node.name + "." if isinstance(node, ast.ClassDef) else prefix
            for field in BLOCKS:
                yield from self.statements(getattr(node, field, ()), inner, "%s/%s%s" % (path, own, field), declares)

    def function(self, node, prefix):
        signature = {**statement("", [without(node, ("body", "decorator_list"))]), "lines": []}
        return {
            "name": prefix + node.name,
            "from": min(each.lineno for each in [node, *node.decorator_list]),
            "to": node.end_lineno,
            "statements": [signature, *self.statements(node.body, prefix + node.name + ".")],
        }

    def declared_by(self, node, path, prefix):
        if isinstance(node, (ast.ClassDef, *FUNCTIONS)):
            return [node.name]
        if isinstance(node, IMPORTS) and getattr(node, "module", None) != "__future__":
            return [each.asname or each.name for each in node.names if each.name != "*"]
        if path or not isinstance(node, (ast.Assign, ast.AnnAssign)):
            return []
        # A constant that no function of the file uses may be a setting for a framework.
        target, *others = node.targets if isinstance(node, ast.Assign) else [node.target]
        is_constant = not others and not (prefix and has_effect(node))
        return [target.id] if is_constant and getattr(target, "id", None) in self.used else []


def statement(path, nodes, declares=(), is_passive=False, functions=()):
    lines = {each.lineno for node in nodes for each in ast.walk(node) if hasattr(each, "lineno")}
    text = " ".join([path, *map(ast.dump, nodes)])
    return {"text": text, "lines": sorted(lines), "functions": functions, "declares": declares, "isPassive": is_passive}


def has_effect(node):
    if isinstance(node, FUNCTIONS):
        return bool(node.decorator_list)
    return any(isinstance(each, (ast.Call, ast.ClassDef)) for each in ast.walk(node))


def is_docstring(node):
    return isinstance(node, ast.Expr) and isinstance(node.value, ast.Constant)


def split_import(node):
    return [replaced(node, {"names": [each]}) for each in node.names] if isinstance(node, IMPORTS) else [node]


def without(node, fields):
    return replaced(node, {field: [] for field in fields})


def replaced(node, values):
    result = copy.copy(node)
    vars(result).update(values)
    return result


def read(path):
    try:
        with open(path, "rb") as file:
            tree = ast.parse(file.read())
        reader = Reader(tree)
        return {"statements": list(reader.statements(tree.body)), "names": list(reader.names - {None})}
    except (OSError, SyntaxError, ValueError, RecursionError):
        return None


print(json.dumps([read(path) for path in json.load(sys.stdin)]))
