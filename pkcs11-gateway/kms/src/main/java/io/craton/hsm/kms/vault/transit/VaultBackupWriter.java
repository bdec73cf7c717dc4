package io.craton.hsm.kms.vault.transit;

import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.craton.hsm.core.fault.Refusal;
import io.craton.hsm.core.key.Key;
import io.craton.hsm.core.key.KeyOrigin;
import io.craton.hsm.core.lifecycle.KeyConstraints;
import io.craton.hsm.core.mechanism.KeyType;
import io.craton.hsm.core.object.KeyDerivation;
import io.craton.hsm.keys.exchange.ReadableKey;
import io.craton.hsm.keys.lifecycle.NamedKeys;
import io.craton.hsm.kms.Json;
import io.craton.hsm.kms.KmsRequest;
import io.craton.hsm.kms.vault.Reply;
import io.craton.hsm.kms.vault.VaultCall;
import java.math.BigInteger;
import java.security.spec.RSAPrivateCrtKeySpec;
import java.time.Instant;
import java.util.List;

/** Writes a {@link VaultBackup}. Each version is read as in an export, and under the same conditions. */
record VaultBackupWriter(VaultCall call, Key key, TransitKeyType type) {
    /** A version stands in the policy and in the archive, and the whole is in Base64. */
    private static final int RSA_VERSION_BYTES = 12 << 10;

    private static final int OTHER_VERSION_BYTES = 4 << 10;

    static Reply backup(VaultCall call) {
        Key key = TransitKeys.find(call);
        TransitKeyType type = TransitKeyType.of(key)
                .filter(it -> it.number() >= 0)
                .orElseThrow(() -> Refusal.malformed("Backups do not support this type of key. Use \"export\"."));
        if (!TransitKeyView.isExportable(key) || !key.constraints().allowsPlaintextBackup()) {
            throw Refusal.conflict(
                    "A backup needs a key with \"exportable\" and \"allow_plaintext_backup\". An operator"
                            + " backs up other keys with \"craton-admin token backup\".");
        }
        return Reply.of(Reply.object()
                .put("backup", TransitExchange.wiped(Json.write(new VaultBackupWriter(call, key, type).whole()))));
    }

    private ObjectNode whole() {
        List<Key.Version> versions = key.versions().stream()
                .filter(it -> it.stage() != Key.Stage.STAGED)
                .toList();
        int oldest = key.versions().getFirst().number();
        if (versions.getLast().number() != key.current().number()) {
            throw Refusal.conflict(
                    "In a backup, the newest version must be current, but a rotation was undone. Rotate the key first.");
        }
        if (versions.size() != key.current().number() - oldest + 1) {
            throw Refusal.conflict("A backup cannot skip a destroyed version. Trim the older ones, or use \"export\".");
        }
        versions.forEach(it -> ReadableKey.requireBackable(call.keys(), it));
        KmsRequest.reserveResult((long) versions.size() * (is(KeyType.RSA) ? RSA_VERSION_BYTES : OTHER_VERSION_BYTES));
        ObjectNode policy = policy(oldest);
        ObjectNode usable = policy.putObject("keys");
        ObjectNode backup = Reply.object().set("policy", policy);
        ArrayNode archive = backup.putObject("archived_keys").putArray("keys");
        if (oldest == 1) {
            // The archive of a key that was never trimmed begins with a version 0.
            archive.addObject();
        }
        for (Key.Version version : versions) {
            ObjectNode entry = entry(version);
            archive.add(entry);
            if (version.number() >= policy.get("min_decryption_version").asInt()) {
                usable.set(Integer.toString(version.number()), entry);
            }
        }
        return backup;
    }

    private ObjectNode policy(int oldest) {
        KeyConstraints settings = key.constraints();
        boolean isDerived = derivation() != KeyDerivation.NONE;
        boolean isConvergent = derivation() == KeyDerivation.CONVERGENT;
        int minEncryption = settings.minEncryptionVersion();
        return Reply.object()
                .put("name", key.name())
                .put("type", type.number())
                .put("key_size", type.isHmac() ? key.main().secretBytes() : 0)
                .put("derived", isDerived)
                .put("kdf", isDerived ? VaultBackup.HKDF_SHA256 : 0)
                .put("convergent_encryption", isConvergent)
                .put("convergent_version", isConvergent ? -1 : 0)
                .put("exportable", true)
                .put("allow_plaintext_backup", true)
                .put("deletion_allowed", !settings.isDeletionProtected())
                .put("latest_version", key.current().number())
                .put("archive_version", key.current().number())
                .put("min_available_version", oldest == 1 ? 0 : oldest)
                .put("archive_min_version", oldest == 1 ? 0 : oldest)
                .put("min_decryption_version", Math.max(oldest, settings.minDecryptionVersion()))
                .put("min_encryption_version", minEncryption == 0 ? 0 : Math.max(oldest, minEncryption))
                .put("auto_rotate_period", NamedKeys.periodOf(key).toNanos())
                .put("Imported", KeyOrigin.IMPORTED.includes(key))
                .put("AllowImportedKeyRotation", KeyOrigin.IMPORTED.includes(key) && !settings.isImportOnly());
    }

    private ObjectNode entry(Key.Version version) {
        Instant created = TransitKeyView.created(version);
        ObjectNode entry = Reply.object()
                .put("time", Reply.time(created))
                .put("creation_time", created.getEpochSecond())
                .put("convergent_version", derivation() == KeyDerivation.CONVERGENT ? VaultBackup.CONVERGENT_SCHEME : 0)
                .put("hmac_key", TransitExchange.wiped(ReadableKey.hmacKey(call.keys(), version)));
        if (!type.spec().type().isSecret() && !is(KeyType.RSA)) {
            entry.put("public_key", TransitKeyView.publicKey(call, key, version));
        }
        if (!is(KeyType.RSA) && !is(KeyType.EC)) {
            return entry.put("key", TransitExchange.value(call, key, version));
        }
        try (ReadableKey readable = ReadableKey.read(call.keys(), version)) {
            if (is(KeyType.RSA)) {
                return entry.set("rsa_key", rsa(readable.rsa()));
            }
            // An uncompressed point (SEC 1, section 2.3.3).
            byte[] point = call.keys().publicKey(key, version.number()).raw().toByteArray();
            int half = point.length / 2;
            return entry.put("ec_x", new BigInteger(1, point, 1, half))
                    .put("ec_y", new BigInteger(1, point, 1 + half, half))
                    .put("ec_d", readable.scalar());
        }
    }

    private static ObjectNode rsa(RSAPrivateCrtKeySpec numbers) {
        ObjectNode rsa = Reply.object()
                .put("N", numbers.getModulus())
                .put("E", numbers.getPublicExponent())
                .put("D", numbers.getPrivateExponent());
        rsa.putArray("Primes").add(numbers.getPrimeP()).add(numbers.getPrimeQ());
        return rsa;
    }

    private KeyDerivation derivation() {
        return KeyDerivation.of(key.main().attributes());
    }

    private boolean is(KeyType wanted) {
        return type.spec().type() == wanted;
    }
}
