package io.craton.hsm.ops.route.key;

import io.craton.hsm.core.Octets;
import io.craton.hsm.core.fault.ProblemKind;
import io.craton.hsm.core.object.AttributeType;
import io.craton.hsm.core.object.Attributes;
import io.craton.hsm.crypto.random.ModuleRandom;
import io.craton.hsm.ops.route.RouteResult;
import java.nio.charset.StandardCharsets;
import java.util.HexFormat;

/** The attributes that operators' keys get, whether they are generated or imported. */
public final class NewKeys {
    private static final int ID_BYTES = 16;

    private NewKeys() {}

    /** The attributes of a token object with this label and hexadecimal ID. */
    public static RouteResult<Attributes> identity(String label, String id) {
        try {
            return RouteResult.of(Attributes.builder()
                    .put(AttributeType.TOKEN, true)
                    .put(AttributeType.LABEL, Octets.wrap(label.getBytes(StandardCharsets.UTF_8)))
                    .put(AttributeType.ID, Octets.ofHex(id))
                    .build());
        } catch (IllegalArgumentException e) {
            return RouteResult.refused(ProblemKind.MALFORMED_REQUEST, "The ID must be hexadecimal.");
        }
    }

    /** Programs match the objects of a key by their ID. It has to be unique, but is not secret. */
    public static String randomId() {
        byte[] id = new byte[ID_BYTES];
        ModuleRandom.fill(id);
        return HexFormat.of().formatHex(id);
    }

    /** Makes a private or secret key private, and readable after a login. */
    static Attributes exportableKey(Attributes key) {
        return protectedKey(key).toBuilder()
                .put(AttributeType.SENSITIVE, false)
                .put(AttributeType.EXTRACTABLE, true)
                .build();
    }

    /** Makes a private or secret key private, sensitive and not extractable. */
    public static Attributes protectedKey(Attributes key) {
        return key.toBuilder()
                .put(AttributeType.PRIVATE, true)
                .put(AttributeType.SENSITIVE, true)
                .put(AttributeType.EXTRACTABLE, false)
                .build();
    }
}
