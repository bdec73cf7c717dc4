"""Checks the exceptions of boto3 with the keys that AwsExceptions.java has prepared."""
import os
import sys

import boto3
import botocore.auth


def client(service="kms", **options):
    return boto3.client(service, endpoint_url=os.environ["AWS_ENDPOINT_URL_KMS"], **options)


def raises(expected, call, **fields):
    """The expected error is a class, or the code of an error that has no class."""
    try:
        call(**fields)
    except botocore.exceptions.ClientError as error:
        assert expected in (type(error), error.response["Error"]["Code"]), error
        return str(error)
    raise AssertionError(f"no {expected}")


prefix = sys.argv[1]
key = prefix + "-managed"
kms = client()
errors = kms.exceptions

forged = {"aws_access_key_id": os.environ["AWS_ACCESS_KEY_ID"], "aws_secret_access_key": "wrong"}
raises("InvalidSignatureException", client(**forged).list_keys)
raises("SignatureDoesNotMatch", client("sts", **forged).get_caller_identity)
assert client("sts").get_caller_identity()["Arn"] == "arn:aws:iam::000000000000:user/aws-boto3"

signer = kms.create_key(KeySpec="ECC_NIST_P256", KeyUsage="SIGN_VERIFY")["KeyMetadata"]["Arn"]
raises("AccessDeniedException", kms.disable_key, KeyId=signer)
raises(errors.KMSInvalidSignatureException, kms.verify,
       KeyId=signer, Message=b"a", Signature=b"b", SigningAlgorithm="ECDSA_SHA_256")

encrypted = kms.encrypt(KeyId=key, Plaintext=b"order 1001")
blob = encrypted["CiphertextBlob"]
raises(errors.InvalidCiphertextException, kms.decrypt, CiphertextBlob=blob, EncryptionContext={"a": "b"})
raises(errors.IncorrectKeyException, kms.decrypt, CiphertextBlob=blob, KeyId=kms.create_key()["KeyMetadata"]["KeyId"])
for missing in "foreign-" + prefix, prefix + "-destroyed", encrypted["KeyId"].replace(":kms:", ":kms:other-"):
    raises(errors.NotFoundException, kms.encrypt, KeyId=missing, Plaintext=b"a")
kms.disable_key(KeyId=key)
raises(errors.DisabledException, kms.decrypt, CiphertextBlob=blob)
kms.schedule_key_deletion(KeyId=key)
raises(errors.KMSInvalidStateException, kms.decrypt, CiphertextBlob=blob)
assert len(kms.get_paginator("list_keys").paginate(Limit=1).build_full_result()["Keys"]) == 3

# Makes the signer's clock show a year long past.
botocore.auth.SIGV4_TIMESTAMP = "2020%m%dT%H%M%SZ"
assert "Signature expired" in raises("InvalidSignatureException", kms.list_keys)
print("all raised")
