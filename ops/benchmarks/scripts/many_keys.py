"""The group many-keys of bin/bench targets: Transit encryption over many keys, quiet and beside other changes.

Usage: many_keys.py URL CA_FILE KEYS ROUNDS BLOCKS NODE_PIDS LOAD_COMMAND...

The token is in VAULT_TOKEN, and LOAD_COMMAND is craton-load without its last arguments. Before each block of 100
encryptions, a busy phase writes a secret, and lets a PKCS#11 process log in and end. At 1,000 encryptions a second,
that is ten of each a second. Only the encryptions are counted. Prints a line for each round: the processor time of all
nodes for one encryption in microseconds, first busy and then quiet.
"""
import http.client
import json
import os
import random
import ssl
import statistics
import subprocess
import sys
import time
import urllib.parse
from collections.abc import Callable
from concurrent.futures import ThreadPoolExecutor

BLOCK = 100
CONNECTIONS = 8
TIMEOUT_SECONDS = 60
# The nodes finish what follows the reply to a change, such as its audit record.
PAUSE_SECONDS = 0.05


class Transit:
    """One connection."""

    def __init__(self, url: str, authority: str) -> None:
        self.connection = http.client.HTTPSConnection(
            urllib.parse.urlsplit(url).netloc, timeout=TIMEOUT_SECONDS,
            context=ssl.create_default_context(cafile=authority))

    def post(self, path: str, body: object) -> None:
        self.connection.request("POST", f"/v1/{path}", json.dumps(body).encode(),
                                {"X-Vault-Token": os.environ["VAULT_TOKEN"]})
        response = self.connection.getresponse()
        text = response.read()
        if response.status != 200:
            sys.exit(f"{path}: {response.status} {text.decode()}")

    def encrypt(self, key: int) -> None:
        self.post(f"transit/encrypt/bench-many-{key}", {"plaintext": "aGVsbG8="})


def processor_seconds(pids: list[int]) -> float:
    """Reads the clocks that clock_getcpuclockid(3) names on Linux. The ticks in /proc are too coarse for a block."""
    return sum(time.clock_gettime((~pid << 3) | 2) for pid in pids)


def prepare_keys(url: str, authority: str, keys: int) -> None:
    """Creates the keys that are missing, and uses each of them once."""
    def prepare_share(first: int) -> None:
        transit = Transit(url, authority)
        for key in range(first, keys, CONNECTIONS):
            transit.post(f"transit/keys/bench-many-{key}", {"type": "aes256-gcm96"})
            transit.encrypt(key)

    with ThreadPoolExecutor(CONNECTIONS) as threads:
        list(threads.map(prepare_share, range(CONNECTIONS)))


def main() -> None:
    url, authority = sys.argv[1:3]
    keys, rounds, blocks = (int(word) for word in sys.argv[3:6])
    pids = [int(word) for word in sys.argv[6].split()]
    load = sys.argv[7:]
    prepare_keys(url, authority, keys)
    transit = Transit(url, authority)

    def change_other_things() -> None:
        transit.post("secret/data/bench-unrelated", {"data": {"time": time.time()}})
        subprocess.run([*load, "measure", "1", "0.01", "sessinfo"], check=True, stdout=subprocess.DEVNULL,
                       timeout=TIMEOUT_SECONDS)

    def block_micros(before: Callable[[], None]) -> float:
        before()
        time.sleep(PAUSE_SECONDS)
        start = processor_seconds(pids)
        for _ in range(BLOCK):
            transit.encrypt(random.randrange(keys))
        return (processor_seconds(pids) - start) / BLOCK * 1e6

    # While one process stays logged in, the node need not derive a key from the PIN for each of the others.
    with subprocess.Popen([*load, "paced", "1000", "sessinfo"], stdin=subprocess.PIPE, stdout=subprocess.DEVNULL):
        for _ in range(rounds):
            for key in range(keys):
                transit.encrypt(key)
            quiet = statistics.median(block_micros(lambda: None) for _ in range(blocks))
            busy = statistics.median(block_micros(change_other_things) for _ in range(blocks))
            print(busy, quiet, flush=True)


if __name__ == "__main__":
    main()
