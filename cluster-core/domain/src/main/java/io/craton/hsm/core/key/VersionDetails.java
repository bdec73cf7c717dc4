package io.craton.hsm.core.key;

import io.craton.hsm.core.Octets;
import io.craton.hsm.core.Sha256;
import io.craton.hsm.core.lifecycle.KeyHold;
import io.craton.hsm.core.lifecycle.KeyValidity;
import io.craton.hsm.core.mechanism.Operation;
import io.craton.hsm.core.object.AttributeType;
import io.craton.hsm.core.object.Attributes;
import io.craton.hsm.core.usage.UserAndTime;
import java.security.MessageDigest;
import java.util.EnumSet;
import java.util.List;
import java.util.Optional;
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

    /**
     * Whether nobody has switched it off. Tools write this back, so it follows only holds: a passing reason would stay as
     * one. A deleted key shows what it will be after its recovery.
     */
    public boolean isEnabled() {
        if (isHeldForCertificate()) {
            return false;
        }
        if (!version.holds().isEmpty()) {
            return version.holds().equals(List.of(KeyHold.DELETION));
        }
        // The original of a copy and the public key can have holds of their own.
        return version.parts().stream()
                .filter(it -> it.isKey() || it.handle().equals(version.handle()))
                .noneMatch(it -> KeyValidity.of(it.attributes()).isDisabled());
    }

    /** Whether it was created as the disabled key of a certificate, and still has to sign that or its request. */
    public boolean isHeldForCertificate() {
        return version.main().isKey()
                && isHeldForCertificate(attributes(), version.status().validity());
    }

    static boolean isHeldForCertificate(Attributes key, KeyValidity validity) {
        return !key.text(AttributeType.VENDOR_CONTENT_TYPE).isEmpty() && validity.awaitsActivation();
    }

    /** The start of what both the constraints and the dates of the state allow. */
    public Optional<Long> notBeforeSeconds() {
        return seconds(Math.max(
                version.constraints().notBeforeMillis(),
                version.status().validity().startMillis()));
    }

    /** The end of that period. */
    public Optional<Long> expiresSeconds() {
        return seconds(Math.min(
                version.constraints().expiresMillis(),
                version.status().validity().endMillis()));
    }

    private static Optional<Long> seconds(long millis) {
        return millis == Long.MIN_VALUE || millis == Long.MAX_VALUE
                ? Optional.empty()
                : Optional.of(TimeUnit.MILLISECONDS.toSeconds(millis));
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

    /** What its usage attributes permit, where wrapping stands for wrapping the caller's bytes. A new set. */
    public Set<Operation> usages() {
        return OPERATIONS.stream()
                .filter(this::hasUsage)
                .collect(Collectors.toCollection(() -> EnumSet.noneOf(Operation.class)));
    }

    /** What both its attributes and its constraints permit. A new set. */
    public Set<Operation> operations() {
        Set<Operation> operations = usages();
        operations.retainAll(version.constraints().permitted());
        return operations;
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
