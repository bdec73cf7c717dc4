"""What the guide does not show of Azure's SDK for Python. It needs the files of AzureProgramsIT."""
import base64
import datetime
import hashlib
import os
import pathlib
import subprocess

from azure.core.exceptions import ResourceNotFoundError
from azure.identity import DefaultAzureCredential
from azure.keyvault.certificates import CertificateClient, CertificatePolicy
from azure.keyvault.keys import KeyClient, KeyRotationLifetimeAction, KeyRotationPolicy
from azure.keyvault.keys.crypto import CryptographyClient
from azure.keyvault.secrets import SecretClient
from cryptography import x509
from cryptography.hazmat.primitives import hashes, serialization
from cryptography.hazmat.primitives.asymmetric import padding
from cryptography.hazmat.primitives.serialization import pkcs12

url, credential = os.environ["AZURE_KEYVAULT_URL"], DefaultAzureCredential()
certificates, keys = CertificateClient(url, credential), KeyClient(url, credential)
secrets = SecretClient(url, credential, api_version="2016-10-01")
private, own, issuer = (pathlib.Path(name).read_bytes() for name in ("www.key", "www.pem", "issuer.pem"))
key = serialization.load_pem_private_key(private, None)
leaf, ca = x509.load_pem_x509_certificate(own), x509.load_pem_x509_certificate(issuer)

file = pkcs12.serialize_key_and_certificates(None, key, leaf, [ca], serialization.BestAvailableEncryption(b"open"))
policy = CertificatePolicy(issuer_name="Unknown", exportable=True, content_type="application/x-pkcs12")
imported = certificates.import_certificate("reports-www", file, password="open", policy=policy)
assert imported.properties.x509_thumbprint == leaf.fingerprint(hashes.SHA1())
assert x509.load_der_x509_certificate(bytes(certificates.get_certificate("reports-www").cer)) == leaf
assert certificates.get_certificate_policy("reports-www").key_size == 2048
signature = CryptographyClient(imported.key_id, credential).sign("RS256", hashlib.sha256(b"x").digest()).signature
leaf.public_key().verify(signature, b"x", padding.PKCS1v15(), hashes.SHA256())
secret = secrets.get_secret("reports-www", imported.properties.version)
fetched, first, rest = pkcs12.load_key_and_certificates(base64.b64decode(secret.value), None)
assert (fetched.private_numbers(), first, rest) == (key.private_numbers(), leaf, [ca])

certificates.import_certificate("reports-ca", pathlib.Path("issuer.key").read_bytes() + issuer)
assert secrets.get_secret("reports-ca").value == issuer.decode()
assert [it.name for it in certificates.list_properties_of_certificates()] == ["reports-www", "reports-ca"]
assert certificates.update_certificate_properties("reports-ca", tags={"a": "1"}).properties.tags == {"a": "1"}
certificates.begin_delete_certificate("reports-www").wait()
certificates.purge_deleted_certificate("reports-www")
try:
    keys.get_key("reports-www")
    raise AssertionError("the key has outlived its certificate")
except ResourceNotFoundError:
    pass

created = certificates.begin_create_certificate("reports-self", CertificatePolicy.get_default()).result()
assert x509.load_der_x509_certificate(bytes(created.cer)).subject.rfc4514_string() == "CN=DefaultPolicy"
assert certificates.update_certificate_policy("reports-self", CertificatePolicy(issuer_name="Unknown")).key_size == 2048
certificates.begin_create_certificate("reports-self", CertificatePolicy("Unknown", subject="CN=next")).wait()
pending = certificates.get_certificate_operation("reports-self")
issued = subprocess.check_output(
    "openssl x509 -req -inform DER -outform DER -CA issuer.pem -CAkey issuer.key".split(), input=pending.csr
)
assert certificates.merge_certificate("reports-self", [issued]).cer == issued
assert certificates.get_certificate_operation("reports-self").status == "completed"

secrets.set_secret("reports-old", "1", expires_on=datetime.datetime(2001, 1, 1))
assert secrets.get_secret("reports-old").value == "1"
actions = [KeyRotationLifetimeAction(it, time_before_expiry="P30D") for it in ("Notify", "Rotate")]
assert keys.create_ec_key("reports-ec", hardware_protected=True).key_type == "EC-HSM"
keys.update_key_rotation_policy("reports-ec", KeyRotationPolicy(expires_in="P90D", lifetime_actions=actions))
assert len(keys.get_key_rotation_policy("reports-ec").lifetime_actions) == 2
print("all checks passed")
