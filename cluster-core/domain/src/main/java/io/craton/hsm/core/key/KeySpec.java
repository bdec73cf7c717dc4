package io.craton.hsm.core.key;

import static io.craton.hsm.core.key.KeyPurpose.DERIVE;
import static io.craton.hsm.core.key.KeyPurpose.ENCAPSULATE;
import static io.craton.hsm.core.key.KeyPurpose.ENCRYPT;
import static io.craton.hsm.core.key.KeyPurpose.SIGN;
import static io.craton.hsm.core.key.KeyPurpose.WRAP;

import io.craton.hsm.core.Octets;
import io.craton.hsm.core.fault.Refusal;
import io.craton.hsm.core.mechanism.KeyType;
import io.craton.hsm.core.mechanism.Mechanism;
import io.craton.hsm.core.mechanism.NamedCurve;
import io.craton.hsm.core.mechanism.ParameterSet;
import io.craton.hsm.core.object.AttributeType;
import io.craton.hsm.core.object.Attributes;
import io.craton.hsm.core.object.ObjectClass;
import io.craton.hsm.core.object.rules.KeyPace;
import io.craton.hsm.core.object.stateful.StatefulPublicKey;
import io.craton.hsm.core.object.stateful.StatefulScheme;
import io.craton.hsm.core.x509.Der;
import java.math.BigInteger;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * A type of key with its size, such as RSA 3072 or ML-DSA-65. {@link #families} is the one table of key types: every
 * protocol maps its own names to it, and a test checks that it covers the catalogue. Immutable.
 *
 * @param size as {@link Family#spec} reads it; empty if the family has only one
 * @param parameters the attributes that select the size
 */
public record KeySpec(Family family, String size, KeyType type, Attributes parameters) {
    /** What the size of a family's keys is called. */
    public enum Option {
        NONE,
        BITS,
        CURVE,
        PARAMETERS
    }

    private static final List<Family> FAMILIES = Stream.concat(
                    Stream.of(
                            new Family("rsa", KeyType.RSA, List.of("3072", "2048", "4096"), SIGN, ENCRYPT, WRAP),
                            new Family("ec", KeyType.EC, curves(), SIGN, DERIVE),
                            new Family("ed25519", KeyType.EC_EDWARDS, List.of(), SIGN),
                            new Family("ed448", KeyType.EC_EDWARDS, List.of(), SIGN),
                            new Family("x25519", KeyType.EC_MONTGOMERY, List.of(), DERIVE),
                            new Family("x448", KeyType.EC_MONTGOMERY, List.of(), DERIVE),
                            new Family("ml-kem", KeyType.ML_KEM, sets(ParameterSet.ML_KEM_768), ENCAPSULATE),
                            new Family("x-wing", KeyType.CRATON_XWING, List.of(), ENCAPSULATE),
                            new Family("ml-dsa", KeyType.ML_DSA, sets(ParameterSet.ML_DSA_65), SIGN),
                            new Family("slh-dsa", KeyType.SLH_DSA, sets(ParameterSet.SLH_DSA_SHA2_128S), SIGN),
                            new Family("hss", KeyType.HSS, List.of("H10/W4+H10/W4", "H15/W4", "H10/W8"), SIGN),
                            new Family("xmss", KeyType.XMSS, List.of("XMSS-SHA2_10_256", "XMSSMT-SHA2_20/2_256"), SIGN),
                            new Family("aes", KeyType.AES, List.of("256", "192", "128"), SIGN, ENCRYPT, WRAP, DERIVE),
                            new Family("chacha20", KeyType.CHACHA20, List.of("256"), ENCRYPT),
                            new Family("generic-secret", KeyType.GENERIC_SECRET, List.of("256"), SIGN, DERIVE),
                            new Family("hkdf", KeyType.HKDF, List.of("256"), DERIVE)),
                    Stream.of(KeyType.values())
                            .filter(type -> type.name().endsWith("_HMAC"))
                            .map(type -> new Family(word(type), type, List.of("256"), SIGN, DERIVE)))
            .toList();

    /**
     * A row of the table: the keys that differ only in their size.
     *
     * @param type the family {@code xmss} also has the keys of type XMSS^MT
     * @param sizes the usual ones, the default first; secret and stateful keys can have others
     * @param purposes what its keys can be used for
     */
    public record Family(String name, KeyType type, List<String> sizes, List<KeyPurpose> purposes) {
        private Family(String name, KeyType type, List<String> sizes, KeyPurpose... purposes) {
            this(name, type, sizes, List.of(purposes));
        }

        public Option option() {
            return switch (type.form()) {
                case RSA, SECRET -> Option.BITS;
                case EC -> Option.CURVE;
                case OCTETS, STATEFUL -> sizes.isEmpty() ? Option.NONE : Option.PARAMETERS;
            };
        }

        /** The keys of the default size. */
        public KeySpec spec() {
            return spec(sizes.isEmpty() ? "" : sizes.getFirst());
        }

        /**
         * The keys of one size: a number of bits, or the name of a curve or parameter set in any case. The token checks
         * whether it generates that number of bits.
         *
         * @throws Refusal if the size is unknown
         */
        public KeySpec spec(String size) {
            return switch (type.form()) {
                case RSA -> sized(size, AttributeType.MODULUS_BITS, 1);
                case SECRET -> sized(size, AttributeType.VALUE_LEN, Byte.SIZE);
                case EC -> onCurve(NamedCurve.named(size).orElseThrow(this::unknownSize));
                case OCTETS -> ofSet(size);
                case STATEFUL -> stateful(size);
            };
        }

        private KeySpec sized(String bits, AttributeType attribute, int bitsPerUnit) {
            int number = bits.matches("\\d{1,6}") ? Integer.parseInt(bits) : 0;
            if (number == 0 || number % Byte.SIZE != 0) {
                throw Refusal.malformed("The size of a key must be a positive multiple of 8 bits.");
            }
            Attributes size =
                    Attributes.builder().put(attribute, number / bitsPerUnit).build();
            return new KeySpec(this, Integer.toString(number), type, size);
        }

        private KeySpec onCurve(NamedCurve curve) {
            Attributes size = Attributes.builder()
                    .put(AttributeType.EC_PARAMS, curve.ecParams())
                    .build();
            return new KeySpec(this, curve.toString(), type, size);
        }

        /** A set is named with or without the family: {@code ML-DSA-65} or {@code 65}. */
        private KeySpec ofSet(String size) {
            Set<String> wanted =
                    Stream.of(size, name + size).map(KeySpec::letters).collect(Collectors.toSet());
            ParameterSet set = Stream.of(ParameterSet.values())
                    .filter(it -> it.keyType() == type && wanted.contains(letters(it.name())))
                    .filter(_ -> !sizes.isEmpty() || size.isEmpty())
                    .findFirst()
                    .orElseThrow(this::unknownSize);
            Attributes.Builder selected = set.isCurve()
                    ? Attributes.builder().put(AttributeType.EC_PARAMS, set.identifier())
                    : Attributes.builder().put(AttributeType.PARAMETER_SET, set.number());
            return new KeySpec(this, sizes.isEmpty() ? "" : nameOf(set), type, selected.build());
        }

        private KeySpec stateful(String size) {
            StatefulScheme scheme = StatefulScheme.named(type, size)
                    .or(() -> type == KeyType.XMSS ? StatefulScheme.named(KeyType.XMSSMT, size) : Optional.empty())
                    .orElseThrow(() -> Refusal.malformed(
                            type == KeyType.HSS
                                    ? "The parameters of an HSS key are one to eight levels, such as "
                                            + String.join(" or ", sizes) + ". H is 5, 10 or 15, and W is 1, 2, 4 or 8."
                                    : "The parameters of an XMSS key are the name of a set in SP 800-208, such as "
                                            + String.join(" or ", sizes) + "."));
            if (!scheme.isSupported()) {
                throw Refusal.malformed("Keys with the parameters " + scheme.name() + " are too slow or too large."
                        + " Choose lower trees or fewer levels (docs/advanced/stateful-signatures.md).");
            }
            return new KeySpec(this, scheme.name(), scheme.keyType(), scheme.attributes());
        }

        private Refusal unknownSize() {
            String what = option() == Option.CURVE ? "curve" : "parameter set";
            return Refusal.malformed(
                    sizes.isEmpty()
                            ? "Keys of the type " + name + " have only one size."
                            : "Unknown " + what + ". Supported " + what + "s: " + String.join(", ", sizes) + ".");
        }
    }

    private static List<String> curves() {
        return Stream.of(NamedCurve.values()).map(NamedCurve::toString).toList();
    }

    /** The sets of one key type, the given one first. */
    private static List<String> sets(ParameterSet usual) {
        return Stream.concat(Stream.of(usual), Stream.of(ParameterSet.values()))
                .filter(set -> set.keyType() == usual.keyType())
                .distinct()
                .map(KeySpec::nameOf)
                .toList();
    }

    public static List<Family> families() {
        return FAMILIES;
    }

    /** Every family in its usual sizes. */
    public static List<KeySpec> common() {
        return FAMILIES.stream()
                .flatMap(it -> it.sizes().isEmpty()
                        ? Stream.of(it.spec())
                        : it.sizes().stream().map(it::spec))
                .toList();
    }

    /**
     * Reads the name of a family, which stands for its default size, or a {@link #name}. Case does not matter.
     *
     * @throws Refusal if there is no such type or size
     */
    public static KeySpec named(String name) {
        String wanted = name.toLowerCase(Locale.ROOT);
        for (Family family : FAMILIES) {
            if (wanted.equals(family.name())) {
                return family.spec();
            }
            if (family.type() == KeyType.XMSS && wanted.matches("xmss(mt)?-.*")) {
                return family.spec(wanted);
            }
            if (wanted.startsWith(family.name() + "-")) {
                return family.spec(wanted.substring(family.name().length() + 1));
            }
        }
        throw Refusal.malformed("The type must be one of: "
                + FAMILIES.stream().map(Family::name).collect(Collectors.joining(", "))
                + ". It can include its size, as in aes-256, ec-p-256, rsa-3072 or ml-dsa-65.");
    }

    static List<KeyPurpose> purposesOf(KeyType type) {
        KeyType listed = type == KeyType.XMSSMT ? KeyType.XMSS : type;
        return FAMILIES.stream()
                .filter(family -> family.type() == listed)
                .findFirst()
                .orElseThrow()
                .purposes();
    }

    /** The family with the size, in lower case, such as {@code rsa-3072} or {@code ml-dsa-65}. */
    public String name() {
        String lower = size.toLowerCase(Locale.ROOT);
        return lower.startsWith(family.name()) ? lower : family.name() + (lower.isEmpty() ? "" : "-" + lower);
    }

    /**
     * The mechanism that generates such keys.
     *
     * @throws Refusal if that could outlast the request
     */
    public Mechanism mechanism() {
        if (KeyPace.isLargeRsa(parameters.toBuilder().put(type).build())) {
            throw Refusal.malformed("Generating an RSA key of more than " + KeyPace.MAX_QUICK_RSA_BITS
                    + " bits can take minutes. Generate it through PKCS#11, or import it.");
        }
        return Successor.generatorOf(type).orElseThrow();
    }

    /** The template that generates one part of such a key. */
    public Attributes template(String name, KeyProperties properties, ObjectClass part) {
        // Only HSS has its parameters in the template of the private key.
        boolean isSized = type.isSecret() || (part == ObjectClass.PRIVATE_KEY) == (type == KeyType.HSS);
        return properties.attributes(name, part, type).toBuilder()
                .putAll(isSized ? parameters : Attributes.NONE)
                .build();
    }

    /** For example {@code RSA 3072}, as {@link #describe} has it. */
    @Override
    public String toString() {
        return describe(parameters.toBuilder().put(type).build());
    }

    /** The type and size of an existing key, which need not be one that can be generated. Empty for other objects. */
    public static String describe(Attributes key) {
        return key.keyType()
                .map(type -> switch (type.form()) {
                    case RSA -> "RSA" + suffix(modulusBits(key));
                    case EC -> "EC" + suffix(key.bytes(AttributeType.EC_PARAMS).flatMap(NamedCurve::of));
                    case OCTETS -> key.parameterSet(type).map(KeySpec::nameOf).orElseGet(() -> hyphenated(type));
                    case STATEFUL ->
                        (type == KeyType.HSS ? "HSS " : "")
                                + StatefulScheme.of(key)
                                        .map(StatefulScheme::name)
                                        .or(() -> StatefulPublicKey.of(key).map(StatefulPublicKey::name))
                                        .orElse(type.name());
                    case SECRET ->
                        (type == KeyType.GENERIC_SECRET
                                        ? "Secret"
                                        : hyphenated(type).replace("CHACHA", "ChaCha"))
                                + suffix(key.number(AttributeType.VALUE_LEN).map(bytes -> bytes * Byte.SIZE));
                })
                .orElse("");
    }

    /** As {@link #describe}, in the form of {@link #name}. */
    public static String nameOf(Attributes key) {
        String name = describe(key).toLowerCase(Locale.ROOT).replace(' ', '-');
        return name.startsWith("secret") ? "generic-" + name : name;
    }

    /** Lists show neither the modulus of a private key nor its size, but its public key. */
    private static Optional<Long> modulusBits(Attributes key) {
        return key.bytes(AttributeType.MODULUS)
                .map(Octets::toByteArray)
                .or(() -> key.bytes(AttributeType.PUBLIC_KEY_INFO).flatMap(KeySpec::modulus))
                .map(modulus -> (long) new BigInteger(1, modulus).bitLength())
                .or(() -> key.number(AttributeType.MODULUS_BITS));
    }

    /** RFC 5280, section 4.1, and RFC 8017, appendix A.1.1. */
    private static Optional<byte[]> modulus(Octets publicKeyInfo) {
        try {
            Der.Reader fields = new Der.Reader(publicKeyInfo.toByteArray()).enter(Der.SEQUENCE);
            fields.enter(Der.SEQUENCE);
            byte[] bits = fields.enter(Der.BIT_STRING).rest();
            byte[] numbers = Arrays.copyOfRange(bits, Math.min(1, bits.length), bits.length);
            return Optional.of(new Der.Reader(numbers).enter(Der.SEQUENCE).unsigned());
        } catch (Der.MalformedException e) {
            return Optional.empty();
        }
    }

    private static String suffix(Optional<?> size) {
        return size.map(it -> " " + it).orElse("");
    }

    private static String nameOf(ParameterSet set) {
        return hyphenated(set).replaceFirst("^ED", "Ed");
    }

    private static String hyphenated(Enum<?> constant) {
        return constant.name().replace('_', '-');
    }

    private static String word(Enum<?> constant) {
        return hyphenated(constant).toLowerCase(Locale.ROOT);
    }

    private static String letters(String name) {
        return name.toLowerCase(Locale.ROOT).replaceAll("[-_]", "");
    }
}
