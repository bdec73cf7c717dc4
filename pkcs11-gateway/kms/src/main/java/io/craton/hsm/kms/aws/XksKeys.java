package io.craton.hsm.kms.aws;

import io.craton.hsm.core.aws.AwsKeySpec;
import io.craton.hsm.core.key.Key;
import io.craton.hsm.core.key.KeySpec;
import io.craton.hsm.core.mechanism.Hash;
import io.craton.hsm.keys.KeyDescription;
import io.craton.hsm.keys.use.KeyOperations;
import java.io.ByteArrayOutputStream;
import java.nio.ByteBuffer;
import java.security.MessageDigest;
import java.util.List;
import java.util.Locale;
import java.util.Objects;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/** The operations of the XKS proxy API on a key. The metadata of a ciphertext is the number of the key's version. */
@SuppressWarnings("ArrayRecordComponent") // Base64 in JSON, and plaintexts must be wipeable.
final class XksKeys {
    /** The specification asks for 4,300 bytes of plaintext, and for this much associated data. */
    private static final int MAX_BYTES = 8_192;

    private static final int IV_BYTES = 12;
    private static final int TAG_BYTES = 16;
    private static final String AES_256 = AwsKeySpec.SYMMETRIC_DEFAULT.spec.toString();
    private static final byte[] NONE = {};

    enum EncryptionAlgorithm {
        AES_GCM
    }

    enum IntegrityAlgorithm {
        SHA_256
    }

    record Encrypt(
            @Required XksAdapter.RequestMetadata requestMetadata,
            @Required byte[] plaintext,
            @Required EncryptionAlgorithm encryptionAlgorithm,
            byte @Nullable [] additionalAuthenticatedData,
            @Nullable IntegrityAlgorithm ciphertextDataIntegrityValueAlgorithm)
            implements XksAdapter.XksRequest {}

    record Decrypt(
            @Required XksAdapter.RequestMetadata requestMetadata,
            @Required byte[] ciphertext,
            @Required EncryptionAlgorithm encryptionAlgorithm,
            byte @Nullable [] additionalAuthenticatedData,
            byte @Nullable [] ciphertextMetadata,
            @Required byte[] initializationVector,
            @Required byte[] authenticationTag)
            implements XksAdapter.XksRequest {}

    record Metadata(String keySpec, List<String> keyUsage, String keyStatus) {}

    record Encrypted(
            byte[] ciphertext,
            byte[] ciphertextMetadata,
            byte[] initializationVector,
            byte[] authenticationTag,
            byte @Nullable [] ciphertextDataIntegrityValue) {}

    record Decrypted(byte[] plaintext) {}

    private XksKeys() {}

    static Metadata metadata(AwsCall call, String name) {
        Key cached = key(call, name);
        Key found = cached.hasLimits() ? call.keys().find(cached.selected()) : cached;
        KeyDescription key = new KeyDescription(found.current());
        return new Metadata(
                constant(key.algorithm()),
                key.usages().stream().map(XksKeys::constant).toList(),
                call.keys().availability(found).isEnabled() ? "ENABLED" : "DISABLED");
    }

    private static String constant(String words) {
        return words.toUpperCase(Locale.ROOT).replace(' ', '_').replace('-', '_');
    }

    static Encrypted encrypt(AwsCall call, String name, Encrypt request) {
        byte[] plaintext = bounded(call.secret(request.plaintext()));
        byte[] additional = bounded(request.additionalAuthenticatedData());
        Key key = cipherKey(call, name, Key.Part::encrypts);
        KeyOperations.Result result = call.using(key, AwsAlgorithm.SYMMETRIC_DEFAULT)
                .encrypt(name, plaintext, version -> associatedData(additional, version));
        byte[] metadata =
                ByteBuffer.allocate(Integer.BYTES).putInt(result.version()).array();
        byte[] iv = new byte[IV_BYTES];
        byte[] ciphertext = new byte[plaintext.length];
        byte[] tag = new byte[TAG_BYTES];
        ByteBuffer.wrap(result.value().toByteArray()).get(iv).get(ciphertext).get(tag);
        if (request.ciphertextDataIntegrityValueAlgorithm() == null) {
            return new Encrypted(ciphertext, metadata, iv, tag, null);
        }
        // Appendix C: the digest comes first, so that the decryption vouches for the bytes that it covers.
        ByteArrayOutputStream covered = new ByteArrayOutputStream();
        List.of(additional, metadata, iv, ciphertext, tag).forEach(covered::writeBytes);
        byte[] digest = call.keys().operations().digest(Hash.SHA_256, covered.toByteArray());
        Encrypted encrypted = new Encrypted(ciphertext, metadata, iv, tag, digest);
        Decrypt check = new Decrypt(
                request.requestMetadata(), ciphertext, request.encryptionAlgorithm(), additional, metadata, iv, tag);
        if (!MessageDigest.isEqual(decrypt(call, name, check).plaintext(), plaintext)) {
            throw new IllegalStateException("a new ciphertext decrypts to another plaintext");
        }
        return encrypted;
    }

    static Decrypted decrypt(AwsCall call, String name, Decrypt request) {
        byte[] ciphertext = bounded(request.ciphertext());
        byte[] additional = bounded(request.additionalAuthenticatedData());
        byte[] metadata = bounded(request.ciphertextMetadata());
        int version =
                metadata.length == Integer.BYTES ? ByteBuffer.wrap(metadata).getInt() : -1;
        Key key = cipherKey(call, name, Key.Part::decrypts);
        if (key.version(version).isEmpty()
                || request.initializationVector().length != IV_BYTES
                || request.authenticationTag().length != TAG_BYTES) {
            throw AwsError.undecryptable();
        }
        byte[] whole = ByteBuffer.allocate(IV_BYTES + ciphertext.length + TAG_BYTES)
                .put(request.initializationVector())
                .put(ciphertext)
                .put(request.authenticationTag())
                .array();
        return new Decrypted(call.secret(call.using(key, AwsAlgorithm.SYMMETRIC_DEFAULT)
                .decrypt(name, version, whole, associatedData(additional, version))));
    }

    /** As the specification prescribes under ciphertextMetadata. */
    private static byte[] associatedData(byte[] additional, int version) {
        return ByteBuffer.allocate(Short.BYTES + additional.length + 1 + Integer.BYTES)
                .putShort((short) additional.length)
                .put(additional)
                .put((byte) Integer.BYTES)
                .putInt(version)
                .array();
    }

    private static byte[] bounded(byte @Nullable [] field) {
        byte[] value = Objects.requireNonNullElse(field, NONE);
        AwsError.unsupportedIf(value.length > MAX_BYTES, "A field of more than " + MAX_BYTES + " bytes");
        return value;
    }

    private static Key cipherKey(AwsCall call, String name, Predicate<Key.Part> hasUsage) {
        Key key = key(call, name);
        if (!hasUsage.test(key.main())
                || !KeySpec.describe(key.main().attributes()).equals(AES_256)) {
            throw AwsError.INVALID_KEY_USAGE.because(
                    "The key must be an AES key of 256 bits that encrypts and decrypts.");
        }
        return key;
    }

    private static Key key(AwsCall call, String name) {
        return call.object(name)
                .filter(key -> key.main().isKey() && !key.isVacant())
                .orElseThrow(() -> call.missing(name));
    }
}
