"""What the benchmarks of the Vault API share."""
import http.client
import json
import ssl
import sys
import time
import urllib.parse

TIMEOUT_SECONDS = 60


class Api:
    """One connection."""

    def __init__(self, url: str, authority: str, token: str) -> None:
        self.token = token
        self.connection = http.client.HTTPSConnection(
            urllib.parse.urlsplit(url).netloc, timeout=TIMEOUT_SECONDS,
            context=ssl.create_default_context(cafile=authority))

    def send(self, method: str, path: str, body: object = None) -> bytes:
        self.connection.request(method, f"/v1/{path}", None if body is None else json.dumps(body).encode(),
                                {"X-Vault-Token": self.token})
        response = self.connection.getresponse()
        text = response.read()
        if response.status not in (200, 204):
            sys.exit(f"{path}: {response.status} {text.decode()}")
        return text


def processor_seconds(pids: list[int]) -> float:
    """Reads the clocks that clock_getcpuclockid(3) names on Linux. The ticks in /proc are too coarse for a request."""
    return sum(time.clock_gettime((~pid << 3) | 2) for pid in pids)
