package io.craton.hsm.kms.vault.transit;

import com.fasterxml.jackson.databind.JsonNode;
import io.craton.hsm.core.fault.Refusal;
import io.craton.hsm.core.key.KeyEdit;
import io.craton.hsm.core.key.KeyProperties;
import io.craton.hsm.core.key.VersionLedger;
import io.craton.hsm.core.mechanism.KeyType;
import io.craton.hsm.core.object.KeyDerivation;
import io.craton.hsm.core.secret.SecretStore;
import io.craton.hsm.keys.lifecycle.KeyHistoryImport;
import io.craton.hsm.keys.lifecycle.SuppliedKey;
import io.craton.hsm.kms.Json;
import io.craton.hsm.kms.vault.Parameters;
import io.craton.hsm.kms.vault.Reply;
import io.craton.hsm.kms.vault.VaultCall;
import java.math.BigInteger;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.TimeUnit;

/**
 * The plaintext backup of a key that Vault writes. Its policy has the settings and the versions from the minimum decryption
 * version on. Its archive has all versions that were not trimmed.
 */
final class VaultBackup {
    static final int HKDF_SHA256 = 1;
    static final int CONVERGENT_SCHEME = 3;

    private static final int SEED_BYTES = 32;
    private static final int HMAC_KEY_BYTES = 32;

    private final Parameters policy;
    private final List<Parameters> archive;
    private final TransitKeyType type;
    private final KeyDerivation derivation;

    private VaultBackup(Parameters backup) {
        policy = backup.object("policy").orElseThrow(VaultBackup::malformed);
        archive =
                backup.object("archived_keys").flatMap(it -> it.objects("keys")).orElse(List.of());
        TransitKeyType numbered = TransitKeyType.numbered(policy.number("type", -1))
                .orElseThrow(() -> Refusal.malformed("The type of key in the backup is not supported."));
        type = numbered.isHmac() ? numbered.withBytes(hmacBytes(policy)) : numbered;
        derivation = TransitKeys.derivation(policy);
        policy.refuse("version_template", "Ciphertexts always begin with vault:v.");
        if (derivation != KeyDerivation.NONE && policy.number("kdf", 0) != HKDF_SHA256) {
            throw Refusal.malformed("The key derivation function hmac-sha256-counter is not supported. Decrypt the"
                    + " data in Vault, and encrypt it with a new key.");
        }
    }

    /** An imported key states no size. */
    private static int hmacBytes(Parameters policy) {
        byte[] value = entry(policy, policy.number("latest_version", 0))
                .orElseThrow(VaultBackup::malformed)
                .requiredBase64("key");
        Arrays.fill(value, (byte) 0);
        return value.length;
    }

    /** Vault writes backups only of exportable keys. Here, the key is exportable only if the request says so. */
    static Reply restore(VaultCall call) {
        Parameters request = call.parameters();
        call.ignore(request, "force", "A backup adds its missing versions to a key. To replace one, delete it first.");
        byte[] text = request.requiredBase64("backup");
        VaultBackup backup;
        try {
            backup = new VaultBackup(new Parameters(Json.readObject(text).orElseThrow(VaultBackup::malformed)));
        } finally {
            Arrays.fill(text, (byte) 0);
        }
        backup.restoreAs(
                call,
                request.text("name").filter(it -> !it.isEmpty()).orElseGet(() -> backup.policy.requiredText("name")));
        return Reply.noContent();
    }

    private void restoreAs(VaultCall call, String name) {
        KeyProperties properties =
                TransitKeys.exposed(type.properties(), call.parameters()).withDerivation(derivation);
        int first = Math.max(1, policy.number("min_available_version", 0));
        List<KeyEdit> settings = List.of(
                new KeyEdit.MinDecryptionVersion(Math.max(1, policy.number("min_decryption_version", 1))),
                new KeyEdit.MinEncryptionVersion(policy.number("min_encryption_version", 0)),
                new KeyEdit.DeletionProtection(!policy.isSet("deletion_allowed")),
                new KeyEdit.ImportOnly(policy.isSet("Imported") && !policy.isSet("AllowImportedKeyRotation")),
                new KeyEdit.VaultCreation(policy.isSet("Imported") ? 0 : creationMillis(entry(first))),
                new KeyEdit.PlaintextBackup(
                        call.parameters().isSet("exportable") && policy.isSet("allow_plaintext_backup")));
        Duration period = Duration.ofNanos(
                policy.json("auto_rotate_period").map(JsonNode::asLong).orElse(0L));
        long count = (long) policy.number("latest_version", 0) - first + 1;
        if (count > VersionLedger.MAX_VERSIONS) {
            throw Refusal.malformed(
                    "A key can have " + VersionLedger.MAX_VERSIONS + " versions. Trim it in Vault first.");
        }
        List<SuppliedKey> versions = new ArrayList<>();
        try {
            for (int i = 0; i < count; i++) {
                versions.add(version(entry(first + i), call.keys().secretMemory()));
            }
            new KeyHistoryImport(name, type.spec(), properties.with(settings), period)
                    .run(call.keys().namedKeys(), first, versions);
        } finally {
            versions.forEach(SuppliedKey::close);
        }
    }

    /** Never 0, which stands for an imported key. */
    private static long creationMillis(Parameters entry) {
        long seconds = entry.json("creation_time").map(JsonNode::asLong).orElse(0L);
        return Math.clamp(TimeUnit.SECONDS.toMillis(seconds), 1, KeyEdit.MAX_MILLIS);
    }

    private Parameters entry(int number) {
        int index = number - Math.max(0, policy.number("min_available_version", 0));
        return entry(policy, number)
                .or(() -> index < archive.size() ? Optional.of(archive.get(index)) : Optional.empty())
                .orElseThrow(VaultBackup::malformed);
    }

    private static Optional<Parameters> entry(Parameters policy, int number) {
        return policy.object("keys").flatMap(keys -> keys.object(Integer.toString(number)));
    }

    private SuppliedKey version(Parameters entry, SecretStore secrets) {
        if (derivation == KeyDerivation.CONVERGENT && entry.number("convergent_version", 0) != CONVERGENT_SCHEME) {
            throw Refusal.malformed("Only version 3 of convergent encryption is supported. Rotate the key in Vault,"
                    + " rewrap its data, and trim the older versions.");
        }
        byte[] hmacKey = entry.base64("hmac_key").filter(_ -> !type.isHmac()).orElse(TransitCryptography.EMPTY);
        try {
            if (hmacKey.length != 0 && hmacKey.length != HMAC_KEY_BYTES) {
                throw malformed();
            }
            SuppliedKey key = value(entry, secrets);
            return hmacKey.length == 0 ? key : key.withHmacKey(secrets.take(hmacKey));
        } finally {
            Arrays.fill(hmacKey, (byte) 0);
        }
    }

    private SuppliedKey value(Parameters entry, SecretStore secrets) {
        if (type.spec().type() == KeyType.RSA) {
            JsonNode key = entry.json("rsa_key")
                    .filter(it -> it.path("Primes").size() == 2)
                    .orElseThrow(VaultBackup::malformed);
            return SuppliedKey.ofRsa(
                    number(key.path("E")),
                    number(key.path("D")),
                    number(key.at("/Primes/0")),
                    number(key.at("/Primes/1")),
                    secrets);
        }
        if (type.spec().type() == KeyType.EC) {
            BigInteger scalar = number(entry.json("ec_d").orElseThrow(VaultBackup::malformed));
            return SuppliedKey.ofValue(type.spec(), scalar.toByteArray(), secrets);
        }
        byte[] value = entry.base64("key").orElseThrow(VaultBackup::malformed);
        try {
            if (type.spec().type().isSecret()) {
                return SuppliedKey.ofValue(type.spec(), value, secrets);
            }
            if (value.length != 2 * SEED_BYTES) {
                throw malformed();
            }
            return SuppliedKey.ofValue(type.spec(), Arrays.copyOf(value, SEED_BYTES), secrets);
        } finally {
            Arrays.fill(value, (byte) 0);
        }
    }

    private static BigInteger number(JsonNode value) {
        if (!value.isIntegralNumber() || value.bigIntegerValue().signum() <= 0) {
            throw malformed();
        }
        return value.bigIntegerValue();
    }

    private static Refusal malformed() {
        return Refusal.malformed("The parameter \"backup\" must be the whole result of Vault's backup/NAME, for a key"
                + " that has the private or secret key of each version.");
    }
}
