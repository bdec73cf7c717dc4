"""Measures the start of development mode next to that of Vault. Arguments: bin/craton, vault, rounds."""
import http.client
import os
import pathlib
import socket
import statistics
import subprocess
import sys
import time

TIMEOUT_SECONDS = 120
# Memory is read when the start is over and the process has had time to return what it no longer needs.
SETTLE_SECONDS = 2
MAX_MEBIBYTES = 250


def free_port():
    with socket.socket() as probe:
        probe.bind(("127.0.0.1", 0))
        return probe.getsockname()[1]


def post(port, path, body):
    connection = http.client.HTTPConnection("127.0.0.1", port, timeout=TIMEOUT_SECONDS)
    try:
        connection.request("POST", "/v1/" + path, body, {"X-Vault-Token": "root"})
        return connection.getresponse().read()
    except OSError:
        return b""
    finally:
        connection.close()


def has_encrypted(port):
    post(port, "sys/mounts/transit", '{"type": "transit"}')
    return b"vault:v1:" in post(port, "transit/encrypt/first", '{"plaintext": "aGVsbG8="}')


def measure(command, settings):
    """Returns the seconds until the first ciphertext, the processor seconds until then, and the resident MiB."""
    port = free_port()
    environment = {**os.environ, **settings}
    started = time.monotonic()
    server = subprocess.Popen(command(port), env=environment, stdout=subprocess.DEVNULL, stderr=subprocess.DEVNULL)
    try:
        while not has_encrypted(port):
            if server.poll() is not None or time.monotonic() - started > TIMEOUT_SECONDS:
                sys.exit(f"{command(port)[0]} did not start")
            time.sleep(0.02)
        seconds = time.monotonic() - started
        process = pathlib.Path("/proc", str(server.pid))
        ticks = sum(map(int, (process / "stat").read_text().rpartition(")")[2].split()[11:13]))
        time.sleep(SETTLE_SECONDS)
        pages = int((process / "statm").read_text().split()[1])
        return seconds, ticks / os.sysconf("SC_CLK_TCK"), pages * os.sysconf("SC_PAGE_SIZE") / 2**20
    finally:
        server.terminate()
        server.wait(TIMEOUT_SECONDS)


def main(craton, vault, rounds):
    def dev(port):
        others = [f"--{listener}-port=0" for listener in ("console", "admin", "kmip", "pkcs11")]
        return [craton, "dev", "--plain-http", f"--port={port}", *others]

    def peer(port):
        return [vault, "server", "-dev", "-dev-no-store-token", "-dev-root-token-id=root", f"-dev-listen-address=127.0.0.1:{port}"]

    servers = [
        ("`vault server -dev`", peer, {}, None),
        ("`craton-hsm dev`", dev, {}, 3),
        ("the same without the start-up cache", dev, {"CRATON_NODE_JAVA_OPTS": "-XX:AOTMode=off"}, 6),
    ]
    results = [[measure(command, settings) for _, command, settings, _ in servers] for _ in range(int(rounds))]
    medians = [[statistics.median(values) for values in zip(*runs)] for runs in zip(*results)]
    print("| Server | First ciphertext | Relative to Vault | Processor time | Resident | Targets | Reached |")
    print("|---|---|---|---|---|---|---|")
    for (name, _, _, target), (seconds, processor, memory) in zip(servers, medians):
        verdict = " |" if target is None else (
            f"{target} s, {MAX_MEBIBYTES} MiB | "
            + ", ".join("yes" if reached else "no" for reached in (seconds <= target, memory <= MAX_MEBIBYTES)))
        print(f"| {name} | {seconds:.1f} s | {seconds / medians[0][0]:.1f} × | {processor:.1f} s | {memory:.0f} MiB | {verdict} |")
    print(f"\nMedians of {rounds} rounds on {os.cpu_count()} processors. Load average at the end: {os.getloadavg()[0]:.1f}.")


main(*sys.argv[1:])
