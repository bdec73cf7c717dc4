package io.craton.hsm.core.azure;

import io.craton.hsm.core.key.KeySpec;
import io.craton.hsm.core.mechanism.KeyType;
import io.craton.hsm.core.mechanism.NamedCurve;
import io.craton.hsm.core.object.Attributes;
import java.util.Map;
import java.util.Optional;

/** The types and curves that Key Vault knows, by their names in a JSON Web Key. */
public final class WebKeyTypes {
    public static final Map<String, NamedCurve> CURVES = Map.of(
            "P-256",
            NamedCurve.P_256,
            "P-384",
            NamedCurve.P_384,
            "P-521",
            NamedCurve.P_521,
            "P-256K",
            NamedCurve.SECP256K1);

    private static final Map<KeyType, String> TYPES =
            Map.of(KeyType.RSA, "RSA", KeyType.EC, "EC", KeyType.AES, "oct", KeyType.GENERIC_SECRET, "oct");

    private WebKeyTypes() {}

    /** Empty for the keys that Key Vault does not know. */
    public static Optional<String> typeOf(Attributes key) {
        return key.keyType()
                .filter(type -> type != KeyType.EC || curveOf(key).isPresent())
                .map(TYPES::get);
    }

    public static Optional<String> curveOf(Attributes key) {
        String type = KeySpec.describe(key);
        return CURVES.entrySet().stream()
                .filter(it -> type.equals("EC " + it.getValue()))
                .map(Map.Entry::getKey)
                .findFirst();
    }
}
