package io.craton.hsm.core.aws;

import io.craton.hsm.core.fault.Reason;
import io.craton.hsm.core.key.Key;
import io.craton.hsm.core.key.Precondition;
import io.craton.hsm.core.object.StableIdentity;
import java.util.HexFormat;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** One version of a symmetric encryption key. As a precondition, it requires that the key has it. */
public record AwsMaterial(String uid, int version) implements Precondition {
    private static final String PADDING = "0".repeat(24);
    private static final Pattern ID =
            Pattern.compile("(?<uid>.{" + StableIdentity.UID_CHARS + "})" + PADDING + "(?<version>[0-9a-f]{8})");

    /** Empty unless this is the {@link #id} of some material. */
    public static Optional<AwsMaterial> withId(String id) {
        Matcher parts = ID.matcher(id);
        return parts.matches()
                ? Optional.of(new AwsMaterial(parts.group("uid"), HexFormat.fromHexDigits(parts.group("version"))))
                : Optional.empty();
    }

    /** The KeyMaterialId: 64 hexadecimal digits. */
    public String id() {
        return uid + PADDING + HexFormat.of().toHexDigits(version);
    }

    @Override
    public Optional<Reason.WithFault> refusal(Key key) {
        return AwsRequirement.SYMMETRIC.refusal(key).isEmpty()
                        && key.uid().equals(uid)
                        && key.version(version).isPresent()
                ? Optional.empty()
                : Optional.of(AwsRefusal.NO_SUCH_MATERIAL);
    }
}
