package io.craton.hsm.core.object;

import io.craton.hsm.core.Octets;
import java.nio.charset.StandardCharsets;
import java.util.Optional;

/**
 * The key policy that a client of the AWS API has given a key. The token returns it and never evaluates it.
 * CKA_VENDOR_AWS_POLICY holds a byte that is 1 for {@code onlyDelegates}, and then the text in UTF-8.
 *
 * @param onlyDelegates whether it leaves all access to the account, which here means to the grants of applications
 */
public record AwsPolicy(String text, boolean onlyDelegates) {
    /** Of the text, as at AWS. */
    public static final int MAX_BYTES = 32_768;

    public static Optional<AwsPolicy> of(Attributes object) {
        return object.bytes(AttributeType.VENDOR_AWS_POLICY)
                .filter(it -> !it.isEmpty())
                .map(Octets::toByteArray)
                .map(it -> new AwsPolicy(new String(it, 1, it.length - 1, StandardCharsets.UTF_8), it[0] == 1));
    }

    /** The value of the attribute. */
    public Octets encoded() {
        return Octets.wrap(((onlyDelegates ? "\1" : "\0") + text).getBytes(StandardCharsets.UTF_8));
    }

    /** Its kind in the audit log and the admin API. */
    public String word() {
        return onlyDelegates ? "delegating" : "unenforced";
    }

    public static boolean isValid(Octets value) {
        return value.length() <= 1 + MAX_BYTES;
    }
}
