"""One round of bin/bench failover: runs clients, sends a signal to a server, and prints what each client noticed.

Usage: failover.py PID SIGNAL SECONDS CLIENT...

A client is "http:PORT", "grpc:PORT", or "OPERATION:PAUSE_MS:CONFIGURATION" for craton-load. The round lasts for SECONDS
after the signal, and until every client works again. Prints a line for each client: its longest operation after the
signal in milliseconds, including repetitions, and its number of errors. If a PKCS#11 client leaves its node too early,
no signal is sent and nothing is printed.
"""
import datetime
import http.client
import os
import signal
import socket
import ssl
import struct
import subprocess
import sys
import threading
import time

KEY = "bench-p256"
PAUSE_SECONDS = 0.01
TIMEOUT_SECONDS = 60
# A client works when it has completed this many operations.
WORKING = 20
DATA, HEADERS, RST_STREAM, SETTINGS, GOAWAY, WINDOW_UPDATE = 0, 1, 3, 4, 7, 8
END_STREAM, ACK, END_HEADERS = 1, 1, 4

finished = threading.Event()


def tls(protocol):
    context = ssl.create_default_context(cafile=os.environ["PROXY_CERTIFICATE"])
    context.set_alpn_protocols([protocol])
    return context


class Transit:
    def __init__(self, port):
        self.connection = http.client.HTTPSConnection("127.0.0.1", port, timeout=TIMEOUT_SECONDS, context=tls("http/1.1"))

    def sign(self):
        headers = {"X-Vault-Token": os.environ["VAULT_TOKEN"]}
        self.connection.request("POST", "/v1/transit/sign/" + KEY, b'{"input":"aGVsbG8="}', headers)
        response = self.connection.getresponse()
        if b'"signature"' not in response.read():
            raise OSError(f"status {response.status}")


def short(text):
    """A string of fewer than 127 bytes, in both HPACK and Protocol Buffers."""
    return bytes([len(text)]) + text.encode()


def frame(kind, flags, stream, payload=b""):
    return struct.pack(">IBI", len(payload) << 8 | kind, flags, stream) + payload


class Grpc:
    """Enough of HTTP/2 (RFC 9113) for one call at a time. Only a successful call returns a message."""

    def __init__(self, port):
        plain = socket.create_connection(("127.0.0.1", port), TIMEOUT_SECONDS)
        plain.setsockopt(socket.IPPROTO_TCP, socket.TCP_NODELAY, 1)
        self.socket = tls("h2").wrap_socket(plain, server_hostname="127.0.0.1")
        self.input = self.socket.makefile("rb")
        self.stream = -1
        self.socket.sendall(b"PRI * HTTP/2.0\r\n\r\nSM\r\n\r\n" + frame(SETTINGS, 0, 0)
                            + frame(WINDOW_UPDATE, 0, 0, struct.pack(">I", 1 << 30)))
        headers = {":method": "POST", ":scheme": "https", ":authority": "127.0.0.1", ":path": "/craton.kms.v1.Kms/Sign",
                   "content-type": "application/grpc", "te": "trailers", "authorization": "Bearer " + os.environ["VAULT_TOKEN"]}
        self.headers = b"".join(b"\0" + short(name) + short(value) for name, value in headers.items())
        message = b"\x0a" + short(os.environ["CRATON_TOKEN"]) + b"\x12" + short(KEY) + b"\x1a" + short("hello")
        self.body = struct.pack(">BI", 0, len(message)) + message

    def sign(self):
        self.stream += 2
        self.socket.sendall(frame(HEADERS, END_HEADERS, self.stream, self.headers) + frame(DATA, END_STREAM, self.stream, self.body))
        reply = b""
        while True:
            head, flags, stream = struct.unpack(">IBI", self.input.read(9))
            kind, payload = head & 0xFF, self.input.read(head >> 8)
            if kind == SETTINGS and not flags & ACK:
                self.socket.sendall(frame(SETTINGS, ACK, 0))
            if kind == DATA:
                reply += payload
            if kind == GOAWAY or stream == self.stream and (kind == RST_STREAM or flags & END_STREAM):
                break
        if not reply.startswith(b"\0"):
            raise OSError("no message")


class Client(threading.Thread):
    def __init__(self, name):
        super().__init__(name=name, daemon=True)
        self.operations = []  # start and end, in nanoseconds
        self.errors = []
        self.start()

    def works(self, since):
        return len(self.operations) >= WORKING and self.operations[-WORKING][0] >= since

    def pause_nanos(self, fault):
        """The time since the last operation counts too, in case the client has failed."""
        done = self.operations[:]
        stuck = [(done[-1][1], time.monotonic_ns())] if self.errors else []
        return max(end - max(start, fault) for start, end in done + stuck)

    def run(self):
        kind, *arguments = self.name.split(":", 2)
        if kind in ("http", "grpc"):
            self.request(Transit if kind == "http" else Grpc, int(arguments[0]))
        else:
            self.load(kind, *arguments)

    def request(self, protocol, port):
        connection = start = None
        while not finished.wait(PAUSE_SECONDS):
            start = start or time.monotonic_ns()
            try:
                connection = connection or protocol(port)
                connection.sign()
                self.operations.append((start, time.monotonic_ns()))
                start = None
            except (OSError, struct.error, http.client.HTTPException) as error:
                self.errors.append(str(error))
                connection = None

    def load(self, operation, pause_ms, configuration):
        """At the end of its input, craton-load destroys the keys that it has created."""
        command = [os.environ[name] for name in ("LOAD_TOOL", "CRATON_MODULE", "CRATON_TOKEN", "CRATON_USER_PIN_FILE")]
        with subprocess.Popen([*command, "paced", pause_ms, operation], stdin=subprocess.PIPE, stdout=subprocess.PIPE,
                              env={**os.environ, "CRATON_HSM_CONFIG": configuration}) as process:
            for line in process.stdout:
                self.operations.append(tuple(map(int, line.split())))
                if finished.is_set():
                    process.stdin.close()
        if process.returncode != 0:
            self.errors.append("craton-load failed")


def await_working(clients, since):
    """Returns whether all clients work. The others get an error."""
    deadline = time.monotonic() + TIMEOUT_SECONDS
    for client in clients:
        while not client.works(since) and client.is_alive() and time.monotonic() < deadline:
            time.sleep(0.05)
        if not client.works(since):
            client.errors.append("does not work")
    return all(client.works(since) for client in clients)


def finish(clients, seconds):
    finished.set()
    for client in clients:
        client.join(TIMEOUT_SECONDS + seconds)
        if client.is_alive():
            client.errors.append("did not end")
        if client.errors:
            print(f"Errors of {client.name}: {', '.join(sorted(set(client.errors)))}", file=sys.stderr)


def main(pid, signal_name, seconds, *names):
    clients = [Client(name) for name in names]
    if not (await_working(clients, 0) and await_working(clients, time.monotonic_ns())):
        finish(clients, 0)
        sys.exit(1)
    with open(os.environ["CLIENT_LOG"], "a+") as log:
        log.seek(0)
        if signal_name != "CONT" and "switching to" in log.read():
            finish(clients, 0)
            return
        now = datetime.datetime.now(datetime.timezone.utc)
        print(f"{now:%FT%T}.{now.microsecond // 1000:03}Z sending SIG{signal_name}", file=log)
    for client in clients:
        client.errors.clear()
    fault = time.monotonic_ns()
    os.kill(int(pid), signal.Signals["SIG" + signal_name])
    try:
        time.sleep(float(seconds))
        await_working(clients, time.monotonic_ns())
        pauses = [client.pause_nanos(fault) for client in clients]
    finally:
        if signal_name == "STOP":
            os.kill(int(pid), signal.SIGCONT)
    finish(clients, float(seconds))
    for client, pause in zip(clients, pauses):
        print(round(pause / 1e6), len(client.errors))


main(*sys.argv[1:])
