"""Takes every type of object through its life with PyKMIP's client. Usage: kmip-lives.py CONFIGURATION CERTIFICATE"""
import hmac
import multiprocessing
import os
import ssl
import sys
import uuid

from cryptography.hazmat.primitives import hashes, serialization
from cryptography.hazmat.primitives.asymmetric import padding
from cryptography.hazmat.primitives.ciphers import Cipher, algorithms, modes
from kmip.core import enums
from kmip.core.enums import CryptographicAlgorithm as Algorithm
from kmip.core.enums import CryptographicUsageMask as Usage
from kmip.core.enums import RevocationReasonCode as Reason
from kmip.core.enums import State
from kmip.pie import objects
from kmip.pie.client import ProxyKmipClient
from kmip.pie.exceptions import KmipOperationFailure

BLOCK = b"sixteen byte msg"
CBC = dict(cryptographic_algorithm=Algorithm.AES, block_cipher_mode=enums.BlockCipherMode.CBC,
           padding_method=enums.PaddingMethod.PKCS5)
PKCS1 = dict(cryptographic_algorithm=Algorithm.RSA, hashing_algorithm=enums.HashingAlgorithm.SHA_256,
             padding_method=enums.PaddingMethod.PKCS1v15)


def new_name():
    return f"life-{uuid.uuid4()}"


def refused(call, *arguments):
    try:
        call(*arguments)
    except KmipOperationFailure as failure:
        return failure.reason != enums.ResultReason.GENERAL_FAILURE
    return False


def locate(name):
    return client.locate(attributes=[client.attribute_factory.create_attribute(enums.AttributeType.NAME, name)])


def state(uid):
    return next(it.attribute_value.value for it in client.get_attributes(uid)[1] if it.attribute_name.value == "State")


def begin(uid, name):
    assert locate(name) == [uid]
    assert "Name" in client.get_attribute_list(uid)
    assert state(uid) == State.PRE_ACTIVE
    client.activate(uid)
    assert state(uid) == State.ACTIVE


def end(uid, use=None):
    assert refused(client.destroy, uid)
    client.revoke(Reason.CESSATION_OF_OPERATION, uid)
    assert state(uid) == State.DEACTIVATED
    assert use is None or refused(use)
    client.revoke(Reason.KEY_COMPROMISE, uid, compromise_occurrence_date=6)
    assert state(uid) == State.COMPROMISED
    client.destroy(uid)
    assert refused(client.get, uid)


def symmetric_key():
    name, iv = new_name(), os.urandom(16)
    uid = client.create(Algorithm.AES, 256, name=name)
    assert refused(client.encrypt, BLOCK, uid, CBC, iv)
    begin(uid, name)
    ciphertext, _ = client.encrypt(BLOCK, uid, CBC, iv)
    value = client.get(uid).value
    assert ciphertext[:16] == Cipher(algorithms.AES(value), modes.CBC(iv)).encryptor().update(BLOCK)
    assert client.decrypt(ciphertext, uid, CBC, iv) == BLOCK
    end(uid, lambda: client.encrypt(BLOCK, uid, CBC, iv))


def key_pair():
    """Returns the two keys, to be registered again."""
    public_name, private_name = new_name(), new_name()
    public, private = client.create_key_pair(Algorithm.RSA, 2048, None, public_name, [Usage.VERIFY], private_name, [Usage.SIGN])
    begin(private, private_name)
    begin(public, public_name)
    signature = client.sign(BLOCK, private, PKCS1)
    assert client.signature_verify(BLOCK, signature, public, PKCS1) == enums.ValidityIndicator.VALID
    assert client.signature_verify(b"forged", signature, public, PKCS1) == enums.ValidityIndicator.INVALID
    keys = client.get(public), client.get(private)
    serialization.load_der_public_key(keys[0].value).verify(signature, BLOCK, padding.PKCS1v15(), hashes.SHA256())
    end(public)
    end(private, lambda: client.sign(BLOCK, private, PKCS1))
    return keys


def registered(value, use=lambda uid: True):
    name = new_name()
    value.names = [name]
    uid = client.register(value)
    assert client.get(uid).value == value.value
    if isinstance(value, objects.OpaqueObject):
        assert locate(name) == [uid]
        client.destroy(uid)
    else:
        begin(uid, name)
        assert use(uid)
        end(uid)
    assert locate(name) == []


def all_types():
    symmetric_key()
    public, private = key_pair()
    registered(objects.PublicKey(Algorithm.RSA, 2048, public.value, public.key_format_type, [Usage.VERIFY]))
    registered(objects.PrivateKey(Algorithm.RSA, 2048, private.value, private.key_format_type, [Usage.SIGN]),
               lambda uid: client.sign(BLOCK, uid, PKCS1))
    secret = os.urandom(32)
    registered(objects.SymmetricKey(Algorithm.HMAC_SHA256, 256, secret, [Usage.MAC_GENERATE]),
               lambda uid: client.mac(BLOCK, uid, Algorithm.HMAC_SHA256)[1] == hmac.digest(secret, BLOCK, "sha256"))
    registered(objects.SecretData(b"correct horse", enums.SecretDataType.PASSWORD))
    registered(objects.OpaqueObject(b"anything", enums.OpaqueDataType.NONE))
    for unnamed in [client.register(objects.OpaqueObject(b"twice", enums.OpaqueDataType.NONE)) for _ in range(2)]:
        client.destroy(unnamed)
    with open(sys.argv[2]) as pem:
        registered(objects.X509Certificate(ssl.PEM_cert_to_DER_cert(pem.read())))


def in_version(version):
    global client
    with ProxyKmipClient(config_file=sys.argv[1], kmip_version=version) as client:
        all_types()
    print(f"{version.name} passed")


if __name__ == "__main__":
    for each in enums.KMIPVersion.KMIP_1_2, enums.KMIPVersion.KMIP_1_4, enums.KMIPVersion.KMIP_2_0:
        multiprocessing.Process(target=in_version, args=[each]).start()
