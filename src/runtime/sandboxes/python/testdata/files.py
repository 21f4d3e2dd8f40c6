"""Prints the results of file operations in the working directory."""

import glob
import json
import os
import pickle
import shutil
import tempfile
from pathlib import Path


def attempt(function, *args):
    try:
        return function(*args)
    except OSError as error:
        return f"{type(error).__name__}: {error}"


os.makedirs("data/nested", exist_ok=True)
with open("data/log", "a", encoding="utf-8") as log:
    log.write("één\ntwo\n")
    print(os.path.getsize("data/log"), log.tell(), os.path.getsize("data/log"), log.name, log.mode)
    os.fsync(log)
with open("data/log", "r+b") as log:
    print(log.readline(), log.seek(-2, os.SEEK_END), log.write(b"!"), log.truncate(), log.seek(0), log.read())

with tempfile.NamedTemporaryFile("w", dir="data", delete=False) as temporary:
    json.dump({"term": 1}, temporary)
os.replace(temporary.name, "data/state")
directory = os.open("data", os.O_RDONLY | os.O_DIRECTORY)
os.fsync(directory)
os.close(directory)
print(json.loads(Path("data/state").read_text()))

descriptor = os.open("data/raw", os.O_RDWR | os.O_CREAT)
print(os.write(descriptor, b"abcdef"), os.pwrite(descriptor, b"X", 1), os.pread(descriptor, 3, 0))
os.ftruncate(descriptor, 4)
with os.fdopen(descriptor, "rb") as raw:
    print(raw.seek(0), raw.read(), os.fstat(raw.fileno()).st_size)

Path("data/nested/big").write_bytes(pickle.dumps(list(range(100_000))))
shutil.copy2("data/nested/big", "data/copy")
print(sum(pickle.loads(Path("data/copy").read_bytes())))
Path("data/empty").touch()
print(sorted(map(str, Path("data").rglob("*"))), sorted(glob.glob("data/*a*")))
print([(root, names, sorted(files)) for root, names, files in os.walk("data")])
print(Path("data/../data/log").resolve() == Path.cwd() / "data" / "log", Path("missing").exists())

for call in [
    (open, "missing"),
    (open, "data"),
    (open, "data/log", "x"),
    (os.mkdir, "data"),
    (os.rmdir, "data"),
    (os.rename, "missing", "other"),
    (os.listdir, "data/log"),
    (os.close, descriptor),
]:
    print(attempt(*call))

with tempfile.TemporaryDirectory() as folder, tempfile.TemporaryFile() as unnamed:
    Path(folder, "file").write_text("text")
    print(os.listdir(folder), unnamed.write(b"abc"), unnamed.seek(1), unnamed.read())
shutil.rmtree("data")
print(os.path.exists(folder), os.path.exists("data"))
