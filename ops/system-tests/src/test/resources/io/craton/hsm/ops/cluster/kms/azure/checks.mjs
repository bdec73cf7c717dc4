// Checks the life of keys and secrets, and the errors, with Azure's SDK. AzureGuides runs it.
import assert from "node:assert/strict";
import { createHash, generateKeyPairSync, randomBytes, verify } from "node:crypto";
import { readFileSync } from "node:fs";
import { ClientAssertionCredential, ClientSecretCredential, DefaultAzureCredential } from "@azure/identity";
import { CryptographyClient, KeyClient } from "@azure/keyvault-keys";
import { SecretClient } from "@azure/keyvault-secrets";

const url = process.env.AZURE_KEYVAULT_URL;
const credential = new DefaultAzureCredential();
const keys = new KeyClient(url, credential);
const secrets = new SecretClient(url, credential);
const data = randomBytes(32);
const digest = createHash("sha256").update(data).digest();
const refused = (call, statusCode, code) => assert.rejects(call, { name: "RestError", statusCode, code });

async function all(list) {
  const items = [];
  for await (const page of list.byPage({ maxPageSize: 1 })) items.push(...page);
  return items;
}

const pair = generateKeyPairSync("rsa", { modulusLength: 2048 });
const { kty, ...numbers } = pair.privateKey.export({ format: "jwk" });
const members = Object.entries(numbers).map(([name, text]) => [name, Buffer.from(text, "base64url")]);
const rsa = new CryptographyClient(await keys.importKey("tickets-rsa", { kty, ...Object.fromEntries(members) }), credential);
assert(verify("sha256", data, pair.publicKey, (await rsa.sign("RS256", digest)).result));
assert(data.equals((await rsa.unwrapKey("RSA-OAEP", (await rsa.wrapKey("RSA-OAEP", data)).result)).result));
assert(data.equals((await rsa.unwrapKey("RSA1_5", (await rsa.wrapKey("RSA1_5", data)).result)).result));

const aes = new CryptographyClient(await keys.createOctKey("tickets-aes", { hsm: true }), credential);
const gcm = { algorithm: "A256GCM", additionalAuthenticatedData: digest };
const { result: ciphertext, iv, authenticationTag } = await aes.encrypt({ ...gcm, plaintext: data });
const sealed = { ...gcm, ciphertext, iv, authenticationTag };
assert(data.equals((await aes.decrypt(sealed)).result));
await refused(aes.decrypt({ ...sealed, additionalAuthenticatedData: data }), 400, "BadParameter");
assert.equal((await keys.getRandomBytes(16)).length, 16);

const expiresOn = new Date("2037-01-01T12:34:56Z");
const key = await keys.createEcKey("tickets-ec", { expiresOn, tags: { team: "a, b" } });
assert.deepEqual([key.properties.expiresOn, key.properties.tags], [expiresOn, { team: "a, b" }]);
const ec = new CryptographyClient(key, credential);
const signature = (await ec.sign("ES256", digest)).result;
const policy = { expiresIn: "P90D", lifetimeActions: [{ action: "Rotate", timeAfterCreate: "P60D" }] };
await keys.updateKeyRotationPolicy(key.name, policy);
assert.equal((await keys.getKeyRotationPolicy(key.name)).lifetimeActions[0].timeAfterCreate, "P60D");
const rotated = await keys.rotateKey(key.name);
assert.deepEqual((await all(keys.listPropertiesOfKeyVersions(key.name))).map((it) => it.id), [key.id, rotated.id]);
assert.equal((await ec.verify("ES256", digest, signature)).result, true);
assert.equal((await ec.verify("ES256", data, signature)).result, false);
assert((await all(keys.listPropertiesOfKeys())).some((it) => it.name === key.name));

await keys.updateKeyProperties(key.name, key.properties.version, { enabled: false });
await refused(ec.sign("ES256", digest), 403, "Forbidden");
await keys.updateKeyProperties(key.name, key.properties.version, { enabled: true });
await (await keys.beginDeleteKey(key.name)).pollUntilDone();
await refused(ec.sign("ES256", digest), 404, "KeyNotFound");
await refused(keys.createEcKey(key.name), 409, "Conflict");
assert.equal((await all(keys.listDeletedKeys()))[0].name, key.name);
await (await keys.beginRecoverDeletedKey(key.name)).pollUntilDone();
await ec.sign("ES256", digest);
await (await keys.beginDeleteKey(key.name)).pollUntilDone();
await keys.purgeDeletedKey(key.name);
await refused(keys.getDeletedKey(key.name), 404, "KeyNotFound");
await refused(keys.getKey("demo"), 404, "KeyNotFound");
await refused(keys.createEcKey("foreign"), 403, "Forbidden");

const { name, version } = (await secrets.setSecret("tickets-pin", "1", { contentType: "text/plain" })).properties;
await secrets.setSecret(name, "2");
assert.equal((await secrets.getSecret(name, { version })).properties.contentType, "text/plain");
assert.equal((await all(secrets.listPropertiesOfSecretVersions(name))).length, 2);
await secrets.updateSecretProperties(name, version, { enabled: false });
await refused(secrets.getSecret(name, { version }), 403, "Forbidden");
await (await secrets.beginDeleteSecret(name)).pollUntilDone();
await refused(secrets.getSecret(name), 404, "SecretNotFound");
await (await secrets.beginRecoverDeletedSecret(name)).pollUntilDone();
assert.equal((await secrets.getSecret(name)).value, "2");
await (await secrets.beginDeleteSecret(name)).pollUntilDone();
await secrets.purgeDeletedSecret(name);

const readWith = (other) => new KeyClient(url, other).getKey("tickets-aes");
const authority = { authorityHost: url, disableInstanceDiscovery: true };
const secret = (text) => new ClientSecretCredential("azure", "azure-javascript", text, authority);
const jwt = (file) => new ClientAssertionCredential("azure", "azure-javascript", async () => readFileSync(file, "utf8"), authority);
const bearer = (token) => ({ getToken: async () => ({ token, expiresOnTimestamp: Date.now() + 3_600_000 }) });
await readWith(secret(process.env.IDENTITY_HEADER));
await readWith(jwt("valid.jwt"));
for (const wrong of [secret("wrong"), jwt("expired.jwt")]) {
  await assert.rejects(readWith(wrong), { name: "AuthenticationRequiredError", message: /invalid_client/ });
}
await refused(readWith(bearer(readFileSync("expired.jwt", "utf8"))), 401, "Unauthorized");
console.log("all checks passed");
