"""Mines the templates of log files with Drain3 and reports the time.

Prints {"lines", "templates", "wall_s", "cpu_s"} for a folder, with one miner per file. File reads and imports are not timed. --masked masks
identifiers, addresses and numbers first, as Drain3's documentation recommends. --versions prints the installed versions.
"""

import importlib.metadata
import json
import pathlib
import platform
import sys
import time

from drain3 import TemplateMiner
from drain3.masking import MaskingInstruction
from drain3.template_miner_config import TemplateMinerConfig

MASKS = [
    (r"((?<=[^A-Za-z0-9])|^)(([0-9a-f]{2,}:){3,}([0-9a-f]{2,}))((?=[^A-Za-z0-9])|$)", "ID"),
    (r"((?<=[^A-Za-z0-9])|^)(\d{1,3}\.\d{1,3}\.\d{1,3}\.\d{1,3})((?=[^A-Za-z0-9])|$)", "IP"),
    (r"((?<=[^A-Za-z0-9])|^)(0x[a-f0-9A-F]+)((?=[^A-Za-z0-9])|$)", "HEX"),
    (r"((?<=[^A-Za-z0-9])|^)([\-\+]?\d+)((?=[^A-Za-z0-9])|$)", "NUM"),
]


def main():
    if "--versions" in sys.argv:
        print(f"drain3 {importlib.metadata.version('drain3')}, CPython {platform.python_version()}")
        return
    config = TemplateMinerConfig()
    if "--masked" in sys.argv:
        config.masking_instructions = [MaskingInstruction(pattern, mask) for pattern, mask in MASKS]
    files = [path.read_text(errors="replace").splitlines() for path in sorted(pathlib.Path(sys.argv[1]).iterdir())]
    templates = 0
    wall, cpu = time.perf_counter(), time.process_time()
    for lines in files:
        miner = TemplateMiner(config=config)
        for line in lines:
            miner.add_log_message(line)
        templates += len(miner.drain.clusters)
    took = {"wall_s": time.perf_counter() - wall, "cpu_s": time.process_time() - cpu}
    print(json.dumps({"lines": sum(map(len, files)), "templates": templates, **took}))


main()
