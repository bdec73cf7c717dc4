"""Compares the KMIP latencies of Craton HSM and of PyKMIP's server. Run by bin/bench.

Usage: kmip.py sizes DIRECTORY SMALL_PORT LARGE_PORT KEYS ROUNDS SECONDS WARM_UP
       kmip.py targets DIRECTORY LEADER_PORT FOLLOWER_PORT THIRD_PORT ROUNDS WARM_UP

Both servers get the same bytes. PyKMIP's own client would take longer than the servers.
"""
import contextlib
import itertools
import os
import random
import signal
import socket
import sqlite3
import ssl
import struct
import subprocess
import sys
import time
import timeit
from concurrent.futures import ThreadPoolExecutor
from statistics import median

FEW = 10
FILL_CONNECTIONS = 24
LOAD_CONNECTIONS = 16
TIMEOUT_SECONDS = 60
# PyKMIP reads every object for a Locate.
SLOW_LOCATE_SECONDS = 15
MIN_RATIO = 10
UNCACHED_GETS = 200

STRUCTURE, INTEGER, ENUMERATION, BOOLEAN, TEXT = 1, 2, 5, 6, 7
CREATE, LOCATE, GET, DESTROY = 1, 8, 10, 20
FIRST_GET = "the Get that changes the attribute Fresh"
TAGS = dict(Attribute=0x08, AttributeName=0x0A, AttributeValue=0x0B, BatchCount=0x0D, BatchItem=0x0F, NameType=0x54,
            NameValue=0x55, ObjectType=0x57, Operation=0x5C, ProtocolVersion=0x69, Major=0x6A, Minor=0x6B,
            RequestHeader=0x77, RequestMessage=0x78, RequestPayload=0x79, ResultStatus=0x7F, TemplateAttribute=0x91,
            UniqueIdentifier=0x94)


def item(tag, kind, value):
    data = value.encode() if kind == TEXT else value if isinstance(value, bytes) else struct.pack(">i", value)
    return struct.pack(">HBBI", 0x4200, TAGS[tag], kind, len(data)) + data + bytes(-len(data) % 8)


def structure(tag, *items):
    return item(tag, STRUCTURE, b"".join(items))


def attribute(title, kind, value):
    return structure("Attribute", item("AttributeName", TEXT, title), item("AttributeValue", kind, value))


def name(number):
    return attribute("Name", STRUCTURE, item("NameValue", TEXT, f"key-{number}") + item("NameType", ENUMERATION, 1))


HEADER = structure("RequestHeader", structure("ProtocolVersion", item("Major", INTEGER, 1), item("Minor", INTEGER, 4)),
                   item("BatchCount", INTEGER, 1))
SUCCESS = item("ResultStatus", ENUMERATION, 0)
IDENTIFIER = item("UniqueIdentifier", TEXT, "")[:4]
AES_256 = (attribute("Cryptographic Algorithm", ENUMERATION, 3) + attribute("Cryptographic Length", INTEGER, 256)
           + attribute("Cryptographic Usage Mask", INTEGER, 12))
# Stands for an earlier Get. PyKMIP does not have the attribute.
FETCHED = attribute("Fresh", BOOLEAN, bytes(8))


class Connection(contextlib.AbstractContextManager):
    def __init__(self, server):
        self.socket = server.tls.wrap_socket(socket.create_connection(("127.0.0.1", server.port), server.timeout))
        self.socket.setsockopt(socket.IPPROTO_TCP, socket.TCP_NODELAY, 1)

    def __exit__(self, *failure):
        self.socket.close()

    def call(self, operation, *payload):
        """Returns the first identifier of the response, and the latency in milliseconds."""
        request = structure("RequestMessage", HEADER, structure(
            "BatchItem", item("Operation", ENUMERATION, operation), structure("RequestPayload", *payload)))
        reply = b""
        start = time.perf_counter()
        self.socket.sendall(request)
        while len(reply) < 8 + int.from_bytes(reply[4:8], "big"):
            reply += self.socket.recv(16384) or sys.exit("the server closed the connection")
        millis = 1000 * (time.perf_counter() - start)
        rest = reply.partition(IDENTIFIER)[2]
        if SUCCESS not in reply or not rest:
            sys.exit(f"operation {operation} failed: {reply}")
        return rest[4:4 + int.from_bytes(rest[:4], "big")].decode(), millis

    def create(self, number, *more):
        return self.call(CREATE, item("ObjectType", ENUMERATION, 2),
                         structure("TemplateAttribute", AES_256, name(number), *more))


class Server:
    def __init__(self, port, ca, certificate, key):
        self.port = port
        self.timeout = TIMEOUT_SECONDS
        self.tls = ssl.create_default_context(cafile=ca)
        self.tls.check_hostname = False
        self.tls.load_cert_chain(certificate, key)
        self.identifiers = {}
        self.unused_numbers = itertools.count(-1, -1)

    def fill(self, numbers, *more):
        with Connection(self) as connection:
            for number in numbers:
                self.identifiers[number] = connection.create(number, *more)[0]

    def request(self, connection, operation, in_use):
        if operation in (CREATE, FIRST_GET):
            identifier, millis = connection.create(next(self.unused_numbers))
            if operation == FIRST_GET:
                _, millis = connection.call(GET, item("UniqueIdentifier", TEXT, identifier))
            connection.call(DESTROY, item("UniqueIdentifier", TEXT, identifier))
            return millis
        number = random.randrange(in_use or len(self.identifiers))
        expected = self.identifiers[number]
        found, millis = connection.call(
            operation, name(number) if operation == LOCATE else item("UniqueIdentifier", TEXT, expected))
        return millis if found == expected else sys.exit(f"got {found} instead of {expected}")

    def measure(self, operation, seconds, in_use=None):
        """The median latency in milliseconds, for all keys or for the first few."""
        with Connection(self) as connection:
            end = time.monotonic() + seconds
            latencies = [self.request(connection, operation, in_use)]
            while time.monotonic() < end:
                latencies.append(self.request(connection, operation, in_use))
        return median(latencies)


def craton(files, port, count):
    server = Server(port, f"{files}/ca.pem", f"{files}/client.pem", f"{files}/client.key")
    with ThreadPoolExecutor(FILL_CONNECTIONS) as threads:
        list(threads.map(lambda first: server.fill(range(first, count, FILL_CONNECTIONS), FETCHED), range(FILL_CONNECTIONS)))
    return server


def pykmip(home, count, cleanup):
    os.makedirs(f"{home}/policies")
    pem, key = f"{home}/tls.pem", f"{home}/tls.key"
    subprocess.run(["openssl", "req", "-x509", "-newkey", "rsa:2048", "-nodes", "-subj", "/CN=bench", "-addext",
                    "extendedKeyUsage=serverAuth,clientAuth", "-out", pem, "-keyout", key], check=True, capture_output=True)
    with socket.create_server(("127.0.0.1", 0)) as free:
        server = Server(free.getsockname()[1], pem, pem, key)
    with open(f"{home}/conf", "w") as file:
        file.write(f"[server]\nhostname=127.0.0.1\nport={server.port}\ncertificate_path={pem}\nkey_path={key}\n"
                   f"ca_path={pem}\nauth_suite=TLS1.2\npolicy_path={home}/policies\ndatabase_path={home}/db\n"
                   "logging_level=WARNING\n")
    process = subprocess.Popen(["pykmip-server", "-f", f"{home}/conf", "-l", f"{home}/log"], start_new_session=True,
                               stdout=subprocess.DEVNULL, stderr=subprocess.DEVNULL)
    cleanup.callback(os.killpg, process.pid, signal.SIGKILL)
    deadline = time.monotonic() + TIMEOUT_SECONDS
    while not server.identifiers:
        try:
            server.fill([0])
        except ConnectionRefusedError:
            if time.monotonic() > deadline:
                sys.exit("PyKMIP's server did not start")
            time.sleep(0.2)
    copy_first_key(f"{home}/db", count)
    server.identifiers = {number: str(number + 1) for number in range(count)}
    return server


def copy_first_key(path, count):
    """Fills PyKMIP's database directly, because its server needs many minutes for that."""
    with contextlib.closing(sqlite3.connect(path)) as database, database:
        for table in "managed_objects", "crypto_objects", "keys", "symmetric_keys", "managed_object_names":
            columns = [row[1] for row in database.execute(f"pragma table_info({table})")]
            changed = dict(uid=":n + 1", id=":n + 1", mo_uid=":n + 1", name="'key-' || :n")
            values = ", ".join(changed.get(column, f'"{column}"') for column in columns)
            database.executemany(f"insert into {table} select {values} from {table} where rowid = 1",
                                 (dict(n=number) for number in range(1, count)))


def in_turns(servers, operation, rounds, seconds, in_use=None):
    """The latencies of each server's rounds."""
    return list(zip(*([server.measure(operation, seconds, in_use) for server in servers] for _ in range(rounds))))


def sync_millis(directory):
    with open(f"{directory}/synced", "wb", buffering=0) as file:
        return 1000 * median(timeit.repeat(lambda: (file.write(bytes(512)), os.fdatasync(file)), number=1, repeat=500))


def report(results, sizes):
    print(f"| operation | objects | Craton HSM, ms | range of the rounds | PyKMIP, ms | times faster | ≥ {MIN_RATIO} "
          f"| time relative to {FEW} objects |\n" + "|---" * 8 + "|")
    for title, rounds in results.items():
        for size, ours, theirs in zip(sizes, rounds[:2], rounds[2:]):
            bound, peer = ("", median(theirs)) if theirs else ("> ", 1000 * SLOW_LOCATE_SECONDS)
            ratio = peer / median(ours)
            verdict = "" if title == "Create" else "yes" if ratio >= MIN_RATIO else "no"
            print(f"| {title} | {size} | {median(ours):.3f} | {min(ours):.3f} to {max(ours):.3f} | {bound}{peer:.2f} "
                  f"| {bound}{ratio:.1f} | {verdict} | {median(ours) / median(rounds[0]):.2f} |")
    print("\nMedian latencies on one TLS connection, for random AES keys. PyKMIP has one server and no audit log.")


def compare_sizes(work, small_port, large_port, keys, rounds, seconds, warm_up):
    keys, rounds, seconds = int(keys), int(rounds), float(seconds)
    with contextlib.ExitStack() as cleanup:
        print(f"Creating {keys} keys", file=sys.stderr)
        ours = [craton(f"{work}/kmip-small", int(small_port), FEW), craton(f"{work}/kmip-large", int(large_port), keys)]
        small, large = pykmip(f"{work}/pykmip-small", FEW, cleanup), pykmip(f"{work}/pykmip-large", keys, cleanup)
        print("Warming up", file=sys.stderr)
        for operation in (FIRST_GET, GET, LOCATE) * 5:
            in_turns(ours, operation, 1, int(warm_up) / 30)
        in_turns([small, large], GET, 1, seconds)
        print("Measuring", file=sys.stderr)
        results = {"Get": in_turns(ours + [small, large], GET, rounds, seconds),
                   f"Get, {FEW} keys in use": in_turns(ours + [small, large], GET, rounds, seconds, FEW),
                   f"Locate, {FEW} keys in use": in_turns(ours + [small], LOCATE, rounds, seconds, FEW),
                   "Locate by name": in_turns(ours + [small], LOCATE, rounds, seconds),
                   "First Get": in_turns(ours + [small, large], FIRST_GET, rounds, seconds),
                   "Create": in_turns(ours + [small, large], CREATE, rounds, seconds)}
        # This comes last, because the server stays busy after a timeout.
        large.timeout = SLOW_LOCATE_SECONDS
        try:
            slow = [large.measure(LOCATE, seconds)]
        except TimeoutError:
            slow = []
        for title in results:
            if title.startswith("Locate"):
                results[title].append(slow)
    report(results, (FEW, keys))
    print(f"Appending a record to a file and syncing it takes {sync_millis(work):.3f} ms here. Every Get does that once.")


def uncached_get(server, creator):
    """The median latency of Get for keys that another node has created, so that this one has never seen them."""
    numbers = [next(creator.unused_numbers) for _ in range(UNCACHED_GETS)]
    creator.fill(numbers, FETCHED)
    with Connection(server) as connection:
        return median(connection.call(GET, item("UniqueIdentifier", TEXT, creator.identifiers[number]))[1]
                      for number in numbers)


def compare_targets(work, leader_port, follower_port, third_port, rounds, warm_up):
    """Prints a line for each round: Create, and the first Get, here and at PyKMIP; then Get through a follower and the
    leader; then the first four again after a time of load. One client alone sends too few requests for Java's optimising
    compiler."""
    leader, follower, third = (craton(f"{work}/kmip-targets", int(port), 0) for port in (leader_port, follower_port, third_port))
    third.unused_numbers = itertools.count()
    with contextlib.ExitStack() as cleanup:
        peer = pykmip(f"{work}/pykmip", FEW, cleanup)

        def changes():
            return [server.measure(operation, 1) for operation in (CREATE, FIRST_GET) for server in (follower, peer)]

        end = time.monotonic() + int(warm_up) / 2
        while time.monotonic() < end:
            follower.measure(FIRST_GET, 5)
            uncached_get(leader, third)
        quiet = [changes() + [uncached_get(server, third) for server in (follower, leader)] for _ in range(int(rounds))]
        with ThreadPoolExecutor(LOAD_CONNECTIONS) as threads:
            list(threads.map(lambda _: follower.measure(FIRST_GET, int(warm_up)), range(LOAD_CONNECTIONS)))
        for before in quiet:
            print(*before, *changes())


if __name__ == "__main__":
    signal.signal(signal.SIGTERM, lambda *_: sys.exit(1))
    dict(sizes=compare_sizes, targets=compare_targets)[sys.argv[1]](*sys.argv[2:])
