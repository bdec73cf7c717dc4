package io.craton.hsm.ops.route.key;

import io.craton.hsm.core.fault.ProblemKind;
import io.craton.hsm.core.mechanism.KeyType;
import io.craton.hsm.core.object.AttributeType;
import io.craton.hsm.core.object.Attributes;
import io.craton.hsm.core.object.ObjectClass;
import io.craton.hsm.ops.route.RouteResult;
import java.util.EnumSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/** What a key is for. Each purpose stands for the usage attributes of both directions. */
public enum KeyPurpose {
    SIGN(AttributeType.SIGN, AttributeType.VERIFY),
    ENCRYPT(AttributeType.DECRYPT, AttributeType.ENCRYPT),
    WRAP(AttributeType.UNWRAP, AttributeType.WRAP),
    DERIVE(AttributeType.DERIVE, AttributeType.DERIVE),
    ENCAPSULATE(AttributeType.DECAPSULATE, AttributeType.ENCAPSULATE);

    /** The usage attributes in the order in which they are shown. */
    public static final List<AttributeType> USAGES = List.of(
            AttributeType.SIGN,
            AttributeType.VERIFY,
            AttributeType.ENCRYPT,
            AttributeType.DECRYPT,
            AttributeType.WRAP,
            AttributeType.UNWRAP,
            AttributeType.DERIVE,
            AttributeType.ENCAPSULATE,
            AttributeType.DECAPSULATE);

    private final AttributeType ofPrivateKey;
    private final AttributeType ofPublicKey;

    KeyPurpose(AttributeType ofPrivateKey, AttributeType ofPublicKey) {
        this.ofPrivateKey = ofPrivateKey;
        this.ofPublicKey = ofPublicKey;
    }

    /**
     * Parses purposes that are separated by commas.
     *
     * @param text null for none, which leaves the usage to the token's defaults
     */
    static RouteResult<Set<KeyPurpose>> parse(@Nullable String text, KeyType type) {
        Set<KeyPurpose> possible = of(type);
        Set<KeyPurpose> chosen = EnumSet.noneOf(KeyPurpose.class);
        for (String word : text == null ? new String[0] : text.split(",", -1)) {
            Optional<KeyPurpose> purpose = possible.stream()
                    .filter(it -> ObjectView.word(it).equals(word.strip()))
                    .findFirst();
            if (purpose.isEmpty()) {
                return RouteResult.refused(
                        ProblemKind.MALFORMED_REQUEST,
                        "The usage of this type of key must be one or more of: "
                                + possible.stream().map(ObjectView::word).collect(Collectors.joining(", ")) + ".");
            }
            chosen.add(purpose.get());
        }
        return RouteResult.of(chosen);
    }

    private static Set<KeyPurpose> of(KeyType type) {
        return switch (type) {
            case RSA -> EnumSet.of(SIGN, ENCRYPT, WRAP);
            case AES -> EnumSet.of(SIGN, ENCRYPT, WRAP, DERIVE);
            case EC_EDWARDS, ML_DSA, SLH_DSA, HSS, XMSS, XMSSMT -> EnumSet.of(SIGN);
            case EC_MONTGOMERY -> EnumSet.of(DERIVE);
            case ML_KEM, CRATON_XWING -> EnumSet.of(ENCAPSULATE);
            default -> EnumSet.of(SIGN, DERIVE);
        };
    }

    /** The usage attributes of a key of this class that has exactly these purposes. */
    static Attributes attributes(Set<KeyPurpose> chosen, ObjectClass objectClass, KeyType type) {
        Attributes.Builder usages = Attributes.builder();
        for (KeyPurpose purpose : chosen.isEmpty() ? chosen : of(type)) {
            if (objectClass != ObjectClass.PUBLIC_KEY) {
                usages.put(purpose.ofPrivateKey, chosen.contains(purpose));
            }
            if (objectClass != ObjectClass.PRIVATE_KEY) {
                usages.put(purpose.ofPublicKey, chosen.contains(purpose));
            }
        }
        return usages.build();
    }
}
