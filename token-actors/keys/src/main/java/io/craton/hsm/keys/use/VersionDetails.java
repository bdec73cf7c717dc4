package io.craton.hsm.keys.use;

import io.craton.hsm.core.Octets;
import io.craton.hsm.core.Sha256;
import io.craton.hsm.core.key.Key;
import io.craton.hsm.core.mechanism.Operation;
import io.craton.hsm.core.object.AttributeType;
import io.craton.hsm.core.object.Attributes;
import io.craton.hsm.core.usage.UserAndTime;
import io.craton.hsm.keys.token.TokenAccess;
import java.security.MessageDigest;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.List;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;

/**
 * One version of a key or secret, for protocols that describe and restrict each version by itself. Immutable.
 *
 * @param version with all public attributes of its main part, and without the value of a secret
 */
public record VersionDetails(Key.Version version) {

    private static final int FINGERPRINT_BYTES = 12;

    /** The operations that such protocols know. */
    public static final List<Operation> OPERATIONS = List.of(
            Operation.SIGN, Operation.VERIFY, Operation.ENCRYPT, Operation.DECRYPT, Operation.WRAP, Operation.UNWRAP);

    /** A key has only the short attributes of the versions that are not current, so this reads those from the node's cache. */
    public static VersionDetails of(TokenAccess token, Key.Version version) {
        if (version.stage() == Key.Stage.CURRENT) {
            return new VersionDetails(version);
        }
        List<Key.Part> parts = new ArrayList<>(version.parts());
        Attributes all = token.object(version.handle()).attributes();
        parts.set(
                0,
                version.main()
                        .with(
                                all.has(AttributeType.VALUE)
                                        ? all.toBuilder()
                                                .remove(AttributeType.VALUE)
                                                .build()
                                        : all));
        return new VersionDetails(version.with(parts));
    }

    public Attributes attributes() {
        return version.main().attributes();
    }

    public long createdSeconds() {
        return TimeUnit.MILLISECONDS.toSeconds(
                version.totals().created().map(UserAndTime::atMillis).orElse(version.sinceMillis()));
    }

    /** When its texts, constraints or state last changed. */
    public long updatedSeconds() {
        long edited = version.status().record().constraints().editedMillis();
        return Math.max(createdSeconds(), TimeUnit.MILLISECONDS.toSeconds(Math.max(edited, version.changedMillis())));
    }

    /** Twelve bytes that tell this version from one with the same name and number that existed earlier. */
    public Octets fingerprint() {
        Key.Part main = version.main();
        Octets publicKey = main.bytes(AttributeType.PUBLIC_KEY_INFO);
        Octets checkValue = main.bytes(AttributeType.CHECK_VALUE);
        MessageDigest digest = Sha256.newDigest();
        if (!publicKey.isEmpty()) {
            digest.update(publicKey.toByteArray());
        } else if (!version.id().isEmpty() || !checkValue.isEmpty()) {
            digest.update(version.id().toByteArray());
            digest.update(checkValue.toByteArray());
        } else {
            digest.update(main.bytes(AttributeType.UNIQUE_ID).toByteArray());
        }
        return Octets.copyOf(digest.digest(), 0, FINGERPRINT_BYTES);
    }

    /** What its usage attributes permit, where wrapping stands for {@link KeyEstablishment#wrapData}. A new set. */
    public Set<Operation> usages() {
        return OPERATIONS.stream()
                .filter(this::hasUsage)
                .collect(Collectors.toCollection(() -> EnumSet.noneOf(Operation.class)));
    }

    private boolean hasUsage(Operation operation) {
        return switch (operation) {
            case WRAP -> hasUsage(Operation.ENCRYPT);
            case UNWRAP -> hasUsage(Operation.DECRYPT);
            default ->
                version.parts().stream()
                        .anyMatch(part -> part.attributes().flag(AttributeType.valueOf(operation.name())));
        };
    }

    /** That of a secret, or of the file that a key pair came in; empty if it has none. */
    public String contentType() {
        return attributes().text(AttributeType.VENDOR_CONTENT_TYPE);
    }
}
