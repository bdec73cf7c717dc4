"""The group many-keys of bin/bench targets: Transit encryption over many keys, quiet and beside other changes.

Usage: many_keys.py URL CA_FILE KEYS ROUNDS BLOCKS NODE_PIDS LOAD_COMMAND...

The token is in VAULT_TOKEN, and LOAD_COMMAND is craton-load without its last arguments. Before each block of 100
encryptions, a busy phase writes a secret, and lets a PKCS#11 process log in and end. At 1,000 encryptions a second,
that is ten of each a second. Only the encryptions are counted. Prints a line for each round: the processor time of all
nodes for one encryption in microseconds, first busy and then quiet.
"""
import os
import random
import statistics
import subprocess
import sys
import time
from collections.abc import Callable
from concurrent.futures import ThreadPoolExecutor

from vault_api import TIMEOUT_SECONDS, Api, processor_seconds

BLOCK = 100
CONNECTIONS = 8
# The nodes finish what follows the reply to a change, such as its audit record.
PAUSE_SECONDS = 0.05


def encrypt(api: Api, key: int) -> None:
    api.send("POST", f"transit/encrypt/bench-many-{key}", {"plaintext": "aGVsbG8="})


def prepare_keys(url: str, authority: str, keys: int) -> None:
    """Creates the keys that are missing, and uses each of them once."""
    def prepare_share(first: int) -> None:
        transit = Api(url, authority, os.environ["VAULT_TOKEN"])
        for key in range(first, keys, CONNECTIONS):
            transit.send("POST", f"transit/keys/bench-many-{key}", {"type": "aes256-gcm96"})
            encrypt(transit, key)

    with ThreadPoolExecutor(CONNECTIONS) as threads:
        list(threads.map(prepare_share, range(CONNECTIONS)))


def main() -> None:
    url, authority = sys.argv[1:3]
    keys, rounds, blocks = (int(word) for word in sys.argv[3:6])
    pids = [int(word) for word in sys.argv[6].split()]
    load = sys.argv[7:]
    prepare_keys(url, authority, keys)
    transit = Api(url, authority, os.environ["VAULT_TOKEN"])

    def change_other_things() -> None:
        transit.send("POST", "secret/data/bench-unrelated", {"data": {"time": time.time()}})
        subprocess.run([*load, "measure", "1", "0.01", "sessinfo"], check=True, stdout=subprocess.DEVNULL,
                       timeout=TIMEOUT_SECONDS)

    def block_micros(before: Callable[[], None]) -> float:
        before()
        time.sleep(PAUSE_SECONDS)
        start = processor_seconds(pids)
        for _ in range(BLOCK):
            encrypt(transit, random.randrange(keys))
        return (processor_seconds(pids) - start) / BLOCK * 1e6

    # While one process stays logged in, the node need not derive a key from the PIN for each of the others.
    with subprocess.Popen([*load, "paced", "1000", "sessinfo"], stdin=subprocess.PIPE, stdout=subprocess.DEVNULL):
        for _ in range(rounds):
            for key in range(keys):
                encrypt(transit, key)
            quiet = statistics.median(block_micros(lambda: None) for _ in range(blocks))
            busy = statistics.median(block_micros(change_other_things) for _ in range(blocks))
            print(busy, quiet, flush=True)


if __name__ == "__main__":
    main()
