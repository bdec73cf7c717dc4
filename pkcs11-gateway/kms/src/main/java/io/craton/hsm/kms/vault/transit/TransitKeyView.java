package io.craton.hsm.kms.vault.transit;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.craton.hsm.core.fault.Fault;
import io.craton.hsm.core.fault.Refusal;
import io.craton.hsm.core.key.Key;
import io.craton.hsm.core.key.KeyOrigin;
import io.craton.hsm.core.key.KeyPurpose;
import io.craton.hsm.core.key.KeySpec;
import io.craton.hsm.core.lifecycle.KeyConstraints;
import io.craton.hsm.core.mechanism.KeyType;
import io.craton.hsm.core.mechanism.Operation;
import io.craton.hsm.core.object.KeyDerivation;
import io.craton.hsm.core.usage.UserAndTime;
import io.craton.hsm.keys.lifecycle.NamedKeys;
import io.craton.hsm.keys.use.KeyOperations;
import io.craton.hsm.keys.use.PublicKeyVersion;
import io.craton.hsm.kms.vault.Reply;
import io.craton.hsm.kms.vault.VaultCall;
import java.time.Instant;
import java.util.Base64;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;

/** Describes a key as Vault does. */
final class TransitKeyView {
    private TransitKeyView() {}

    static Reply of(VaultCall call, Key key) {
        call.parameters().ignore("context");
        Key.Part main = key.main();
        KeyConstraints settings = key.constraints();
        int oldest = key.versions().getFirst().number();
        boolean isSecret = type(key).isSecret();
        boolean encrypts = main.decrypts() || main.encrypts();
        ObjectNode data = Reply.object()
                .put("name", key.name())
                .put("type", TransitKeyType.wordOf(key))
                .put("latest_version", key.current().number())
                .put("min_available_version", oldest == 1 ? 0 : oldest)
                .put("min_decryption_version", Math.max(oldest, settings.minDecryptionVersion()))
                .put("min_encryption_version", settings.minEncryptionVersion())
                .put("deletion_allowed", !settings.isDeletionProtected())
                .put("exportable", isExportable(key))
                .put("allow_plaintext_backup", settings.allowsPlaintextBackup())
                .put("auto_rotate_period", NamedKeys.periodOf(key).toSeconds())
                .put("imported_key", KeyOrigin.IMPORTED.includes(key))
                .put("supports_encryption", encrypts)
                .put("supports_decryption", isSecret ? main.decrypts() : encrypts)
                .put("supports_signing", !isSecret && KeyPurpose.SIGN.isAllowedBy(main.attributes()))
                .put("supports_derivation", KeyDerivation.CONTEXT.suits(type(key)) && (encrypts || !isSecret));
        if (KeyOrigin.IMPORTED.includes(key)) {
            data.put("imported_key_allow_rotation", !settings.isImportOnly());
        }
        addDerivation(data, KeyDerivation.of(main.attributes()));
        if (type(key) == KeyType.ML_DSA || type(key) == KeyType.SLH_DSA) {
            data.put("parameter_set", KeySpec.nameOf(main.attributes()).replace("ml-dsa-", ""));
        }
        if (type(key) == KeyType.GENERIC_SECRET) {
            data.put("key_size", main.secretBytes());
        } else {
            addVersions(call, key, data.putObject("keys"));
        }
        key.inStage(Key.Stage.STAGED)
                .ifPresent(
                        it -> call.warn("Version " + it.number() + " is staged. An operator completes the rotation."));
        call.warnIfRestricted(key);
        return Reply.of(data);
    }

    private static void addDerivation(ObjectNode data, KeyDerivation derivation) {
        data.put("derived", derivation != KeyDerivation.NONE);
        if (derivation != KeyDerivation.NONE) {
            data.put("kdf", "hkdf_sha256").put("convergent_encryption", derivation == KeyDerivation.CONVERGENT);
        }
        if (derivation == KeyDerivation.CONVERGENT) {
            // Vault's value for keys whose versions each name their scheme.
            data.put("convergent_encryption_version", -1);
        }
    }

    private static void addVersions(VaultCall call, Key key, ObjectNode versions) {
        boolean isDerived = KeyDerivation.of(key.main().attributes()) != KeyDerivation.NONE;
        String name = type(key) == KeyType.EC
                ? KeySpec.describe(key.main().attributes()).replace("EC ", "")
                : TransitKeyType.wordOf(key);
        TransitCertificates certificates = new TransitCertificates(call, key);
        for (Key.Version version : usableVersions(key)) {
            String number = Integer.toString(version.number());
            Instant created = created(version);
            if (type(key).isSecret()) {
                versions.put(number, created.getEpochSecond());
            } else {
                unlessDestroyed(() -> Reply.object()
                                .put("name", name)
                                .put("creation_time", Reply.time(created))
                                .put(
                                        "public_key",
                                        isDerived
                                                ? derivedPublicKey(call, key, version)
                                                : publicKey(call, key, version))
                                .put("certificate_chain", certificates.chain(version))
                                .put("hybrid_public_key", ""))
                        .ifPresent(it -> versions.set(number, it));
            }
        }
    }

    /** Certificates are read after the key, and a change that was made must not fail because they have just gone. */
    private static Optional<ObjectNode> unlessDestroyed(Supplier<ObjectNode> description) {
        try {
            return Optional.of(description.get());
        } catch (Refusal refusal) {
            if (refusal.is(Fault.OBJECT_HANDLE_INVALID)) {
                return Optional.empty();
            }
            throw refusal;
        }
    }

    /** The token derives a key only to use it, so this signs an empty message. Empty without a context. */
    private static String derivedPublicKey(VaultCall call, Key key, Key.Version version) {
        byte[] context = call.parameters().base64("context").orElse(TransitCryptography.EMPTY);
        if (context.length == 0
                || !call.isRead()
                || !version.state().permits(Operation.SIGN)
                || version.number() < key.constraints().minEncryptionVersion()) {
            return "";
        }
        KeyOperations.Result signed = call.keys()
                .operations()
                .on(key)
                .withVersion(version.number())
                .withContext(context)
                .sign(key.name(), TransitCryptography.EMPTY);
        return Base64.getEncoder().encodeToString(TransitSignatures.derivedPublicKey(signed));
    }

    static Instant created(Key.Version version) {
        return Instant.ofEpochMilli(
                version.totals().created().map(UserAndTime::atMillis).orElse(0L));
    }

    /** From the minimum decryption version to the latest one. */
    static List<Key.Version> usableVersions(Key key) {
        int first = key.constraints().minDecryptionVersion();
        return key.versions().stream()
                .filter(it -> it.number() >= first && it.stage() != Key.Stage.STAGED)
                .toList();
    }

    /** @param wanted a number with or without "v", "latest", or empty for all */
    static List<Key.Version> usableVersions(Key key, String wanted) {
        if (wanted.equals("latest")) {
            return List.of(key.current());
        }
        List<Key.Version> versions = usableVersions(key).stream()
                .filter(it -> List.of("", "" + it.number(), "v" + it.number()).contains(wanted))
                .toList();
        if (versions.isEmpty()) {
            throw Refusal.malformed("The version does not exist, or is below the minimum decryption version.");
        }
        return versions;
    }

    /** A derived key has one only for a context. */
    static boolean hasPublicKey(Key key) {
        return !type(key).isSecret() && KeyDerivation.of(key.main().attributes()) == KeyDerivation.NONE;
    }

    static String publicKey(VaultCall call, Key key, Key.Version version) {
        PublicKeyVersion published = call.keys().publicKey(key, version.number());
        return type(key) == KeyType.RSA || type(key) == KeyType.EC
                ? published.pem()
                : Base64.getEncoder().encodeToString(published.raw().toByteArray());
    }

    static boolean isExportable(Key key) {
        return key.main().isReadable();
    }

    static KeyType type(Key key) {
        return key.main().attributes().keyType().orElseThrow();
    }
}
