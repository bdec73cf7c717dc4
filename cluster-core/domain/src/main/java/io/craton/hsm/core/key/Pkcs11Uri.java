package io.craton.hsm.core.key;

import io.craton.hsm.core.Octets;
import io.craton.hsm.core.PercentEncoding;
import io.craton.hsm.core.object.AttributeType;
import io.craton.hsm.core.object.Attributes;
import io.craton.hsm.core.object.ObjectClass;
import java.util.HexFormat;
import java.util.Map;

/** Writes PKCS#11 URIs (RFC 7512). They never contain a PIN. */
public final class Pkcs11Uri {
    private static final Map<ObjectClass, String> TYPES = Map.of(
            ObjectClass.PRIVATE_KEY,
            "private",
            ObjectClass.PUBLIC_KEY,
            "public",
            ObjectClass.SECRET_KEY,
            "secret-key",
            ObjectClass.CERTIFICATE,
            "cert",
            ObjectClass.DATA,
            "data");

    private Pkcs11Uri() {}

    public static String ofToken(String label) {
        return "pkcs11:token=" + PercentEncoding.encode(label);
    }

    /** @param withId for a label that is missing or not unique. Without the ID, the URI follows rotations. */
    public static String of(String token, Attributes object, boolean withId) {
        Octets label = object.bytes(AttributeType.LABEL).orElse(Octets.EMPTY);
        Octets id = object.bytes(AttributeType.ID).orElse(Octets.EMPTY);
        return ofToken(token)
                + (label.isEmpty() ? "" : ";object=" + PercentEncoding.encode(label.toByteArray()))
                + (withId
                        ? ";id="
                                + HexFormat.of().withUpperCase().withPrefix("%").formatHex(id.toByteArray())
                        : "")
                + object.objectClass()
                        .map(TYPES::get)
                        .map(type -> ";type=" + type)
                        .orElse("");
    }
}
