package io.craton.hsm.core.key;

import io.craton.hsm.core.fault.Refusal;
import io.craton.hsm.core.mechanism.Algorithm;
import io.craton.hsm.core.object.AttributeType;
import io.craton.hsm.core.object.Attributes;
import io.craton.hsm.core.object.ObjectClass;
import java.util.Collection;
import java.util.EnumSet;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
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

    public String word() {
        return name().toLowerCase(Locale.ROOT);
    }

    /**
     * Reads purposes that are separated by commas.
     *
     * @param text null for none
     * @throws Refusal if a word is unknown
     */
    public static Set<KeyPurpose> parse(@Nullable String text) {
        Set<KeyPurpose> chosen = EnumSet.noneOf(KeyPurpose.class);
        for (String word : text == null ? new String[0] : text.split(",", -1)) {
            chosen.add(Stream.of(values())
                    .filter(it -> it.word().equals(word.strip()))
                    .findFirst()
                    .orElseThrow(() ->
                            Refusal.malformed("The usage must be one or more of: " + words(List.of(values())) + ".")));
        }
        return chosen;
    }

    /** The names of the {@link #USAGES}, such as {@code decrypt}. */
    public static List<String> usageWords() {
        return USAGES.stream().map(it -> it.name().toLowerCase(Locale.ROOT)).toList();
    }

    /** The purposes that these {@link #usageWords} allow in at least one direction. */
    public static List<KeyPurpose> ofUsages(List<String> usages) {
        return Stream.of(values())
                .filter(it -> Stream.of(it.ofPrivateKey, it.ofPublicKey)
                        .anyMatch(usage -> usages.contains(usage.name().toLowerCase(Locale.ROOT))))
                .toList();
    }

    public static String words(Collection<KeyPurpose> purposes) {
        return purposes.stream().map(KeyPurpose::word).collect(Collectors.joining(", "));
    }

    /** Whether a key has this purpose in at least one direction. */
    public boolean isAllowedBy(Attributes key) {
        return key.flag(ofPrivateKey) || key.flag(ofPublicKey);
    }

    /** The algorithms of a key that is bound to this purpose.  */
    Set<Algorithm> algorithms() {
        return switch (this) {
            case SIGN ->
                EnumSet.of(
                        Algorithm.RSA_PSS,
                        Algorithm.RSA_PKCS1,
                        Algorithm.ECDSA,
                        Algorithm.EDDSA,
                        Algorithm.ML_DSA,
                        Algorithm.SLH_DSA,
                        Algorithm.HSS,
                        Algorithm.XMSS,
                        Algorithm.HMAC,
                        Algorithm.AES_CMAC);
            case ENCRYPT -> EnumSet.of(Algorithm.AES_GCM, Algorithm.CHACHA20_POLY1305, Algorithm.RSA_OAEP);
            case WRAP -> EnumSet.of(Algorithm.AES_KW, Algorithm.AES_KWP, Algorithm.RSA_OAEP, Algorithm.RSA_AES_KW);
            case DERIVE -> EnumSet.of(Algorithm.ECDH, Algorithm.HKDF, Algorithm.COUNTER_KDF);
            case ENCAPSULATE -> EnumSet.of(Algorithm.ML_KEM, Algorithm.XWING);
        };
    }

    /** Allows or forbids this purpose in a key of the given class. */
    public void put(Attributes.Builder key, ObjectClass objectClass, boolean isAllowed) {
        if (objectClass != ObjectClass.PUBLIC_KEY) {
            key.put(ofPrivateKey, isAllowed);
        }
        if (objectClass != ObjectClass.PRIVATE_KEY) {
            key.put(ofPublicKey, isAllowed);
        }
    }
}
