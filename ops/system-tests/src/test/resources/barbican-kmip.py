"""Takes each type of secret through Barbican's API, which it serves in this process without Keystone."""
import base64
import os

import webtest
from barbican.api import app
from barbican.api.middleware import context
from cryptography.hazmat.primitives import serialization as encodings
from cryptography.hazmat.primitives.asymmetric import dsa, rsa

api = webtest.TestApp(context.UnauthenticatedContextMiddleware(app.create_main_app({})))
project = {"X-Project-Id": "demo"}


def path(reference):
    return "/" + "/".join(reference.split("/")[-2:])


def fetched_and_deleted(reference):
    value = api.get(path(reference) + "/payload", headers=project | {"Accept": "application/octet-stream"}).body
    api.delete(path(reference), headers=project)
    return value


def store(secret_type, value, algorithm=None, bits=None):
    secret = {"secret_type": secret_type, "payload": base64.b64encode(value).decode(),
              "payload_content_type": "application/octet-stream", "payload_content_encoding": "base64"}
    if algorithm:
        secret |= {"algorithm": algorithm, "bit_length": bits}
    assert fetched_and_deleted(api.post_json("/secrets", secret, headers=project).json["secret_ref"]).split() == value.split()
    print("stored", secret_type, algorithm, bits)


def order(algorithm, bits):
    meta = {"algorithm": algorithm, "bit_length": bits, "payload_content_type": "application/octet-stream"}
    placed = api.post_json("/orders", {"type": "key", "meta": meta}, headers=project).json["order_ref"]
    value = fetched_and_deleted(api.get(path(placed), headers=project).json["secret_ref"])
    print("generated", algorithm, bits, "with", len(value), "bytes")


def order_pair(bits):
    meta = {"algorithm": "rsa", "bit_length": bits}
    placed = api.post_json("/orders", {"type": "asymmetric", "meta": meta}, headers=project).json["order_ref"]
    pair = api.get(path(api.get(path(placed), headers=project).json["container_ref"]), headers=project).json
    halves = {half["name"]: fetched_and_deleted(half["secret_ref"]) for half in pair["secret_refs"]}
    private = encodings.load_pem_private_key(halves["private_key"], None)
    assert private.public_key().public_numbers() == encodings.load_pem_public_key(halves["public_key"]).public_numbers()
    print("generated rsa", private.key_size)


def pem(key):
    return key.private_bytes(encodings.Encoding.PEM, encodings.PrivateFormat.PKCS8, encodings.NoEncryption())


store("opaque", b"the launch code")
store("symmetric", os.urandom(32), "aes", 256)
store("symmetric", os.urandom(24), "desede", 192)
store("private", pem(rsa.generate_private_key(65537, 2048)), "rsa", 2048)
store("private", pem(rsa.generate_private_key(65537, 1024)), "rsa", 1024)
store("private", pem(dsa.generate_private_key(1024)), "dsa", 1024)
store("certificate", open("etc/kmip/client.pem", "rb").read())
order("aes", 256)
order("desede", 192)
order_pair(2048)
