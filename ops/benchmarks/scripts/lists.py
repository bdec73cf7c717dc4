"""The group lists of bin/bench targets: lists and a rotation in a large token, next to Vault.

Usage: lists.py KEYS ROUNDS WARM_UP_SECONDS URL CA_FILE PIDS VAULT_URL VAULT_CA_FILE VAULT_PIDS

The tokens are in CRATON_API_TOKEN and VAULT_TOKEN. Both products get KEYS keys, and a tenth as many secrets in ten
folders. Prints a line for each request and round: the request, and the processor time of all servers for it in
milliseconds, first ours and then Vault's.
"""
import json
import os
import statistics
import sys
import time
from concurrent.futures import ThreadPoolExecutor
from dataclasses import dataclass

from vault_api import Api, processor_seconds

CONNECTIONS = 8
FOLDERS = 10
VERSIONS = 300
REQUESTS_PER_ROUND = 5
# The servers finish what follows a reply, such as its audit record.
PAUSE_SECONDS = 0.02
LISTS = {"keys": "transit/keys", "one-secret": "secret/metadata/bench-one", "folders": "secret/metadata/bench-lists"}


@dataclass
class Product:
    url: str
    authority: str
    pids: list[int]
    token: str

    def connect(self) -> Api:
        return Api(self.url, self.authority, self.token)

    def fill(self, keys: int) -> None:
        """Keeps what an earlier run has created."""
        api = self.connect()
        api.send("POST", "secret/data/bench-one/only", {"data": {"a": "b"}})
        api.send("POST", "transit/keys/bench-list-0", {})
        present = set(json.loads(api.send("LIST", LISTS["keys"]))["data"]["keys"])

        def fill_share(first: int) -> None:
            own = self.connect()
            for key in range(first, keys, CONNECTIONS):
                if f"bench-list-{key}" not in present:
                    own.send("POST", f"transit/keys/bench-list-{key}", {})
                    if key % 10 == 1:
                        own.send("POST", f"secret/data/bench-lists/{key // 10 % FOLDERS}/{key}", {"data": {"a": "b"}})

        with ThreadPoolExecutor(CONNECTIONS) as threads:
            list(threads.map(fill_share, range(CONNECTIONS)))

    def rotated_key(self) -> str:
        """The path that rotates a new key with many versions."""
        api, path = self.connect(), f"transit/keys/bench-versions-{time.time_ns()}"
        api.send("POST", path, {})
        for _ in range(VERSIONS - 1):
            api.send("POST", f"{path}/rotate", {})
        return f"{path}/rotate"

    def millis(self, method: str, path: str) -> float:
        api, costs = self.connect(), []
        for _ in range(REQUESTS_PER_ROUND):
            start = processor_seconds(self.pids)
            api.send(method, path)
            time.sleep(PAUSE_SECONDS)
            costs.append(processor_seconds(self.pids) - start)
        return statistics.median(costs) * 1e3


def main() -> None:
    keys, rounds, warm_up = (int(word) for word in sys.argv[1:4])
    products = [Product(url, authority, [int(pid) for pid in pids.split()], os.environ[token])
                for (url, authority, pids), token in ((sys.argv[4:7], "CRATON_API_TOKEN"),
                                                      (sys.argv[7:10], "VAULT_TOKEN"))]
    for product in products:
        product.fill(keys)
    rotations = [product.rotated_key() for product in products]
    api = products[0].connect()
    for path in LISTS.values():
        end = time.monotonic() + warm_up / len(LISTS)
        while time.monotonic() < end:
            api.send("LIST", path)
    for _ in range(rounds):
        for name, path in LISTS.items():
            print(name, *(product.millis("LIST", path) for product in products), flush=True)
        print("rotation", *(product.millis("POST", path) for product, path in zip(products, rotations)), flush=True)


if __name__ == "__main__":
    main()
