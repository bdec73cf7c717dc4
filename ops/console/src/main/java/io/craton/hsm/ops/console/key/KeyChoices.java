package io.craton.hsm.ops.console.key;

import io.craton.hsm.core.key.KeyPurpose;
import io.craton.hsm.core.key.KeySpec;
import io.craton.hsm.core.mechanism.KeyType;
import io.craton.hsm.core.object.stateful.StatefulScheme;
import io.craton.hsm.ops.api.key.AvailabilityView;
import io.craton.hsm.ops.console.page.Format;
import java.util.List;
import java.util.Locale;
import java.util.function.Function;
import java.util.stream.Stream;

/** The options of the forms for keys, taken from {@link KeySpec}. Each list alternates values and their texts. */
public final class KeyChoices {
    private KeyChoices() {}

    public static List<String> types() {
        return options(KeySpec.families().stream(), KeySpec.Family::name, KeyChoices::title);
    }

    /** The values of the filter {@code keyType}. */
    public static List<String> keyTypes() {
        return withAll(options(
                Stream.of(KeyType.values()),
                KeyChoices::word,
                type -> word(type).toUpperCase(Locale.ROOT)));
    }

    /** The values of the filter {@code state}. */
    public static List<String> states() {
        return withAll(options(AvailabilityView.WORDS.stream(), state -> state, KeyFormat::state));
    }

    private static String title(KeySpec.Family family) {
        String name = family.name().equals("generic-secret")
                ? "Generic secret (HMAC)"
                : family.name()
                        .toUpperCase(Locale.ROOT)
                        .replaceFirst("^ED", "Ed")
                        .replace("CHACHA", "ChaCha");
        return name
                + (family.type().isSecret() ? " key" : " key pair")
                + (family.type().isStateful() ? " (stateful)" : "");
    }

    /** The name of the field that has the size. */
    public static String sizeField(KeySpec.Family family) {
        return word(family.option());
    }

    public static String sizeLabel(KeySpec.Family family) {
        return switch (family.option()) {
            case BITS -> "Size in bits";
            case CURVE -> "Curve";
            case PARAMETERS, NONE -> "Parameters";
        };
    }

    /** The default first. */
    public static List<String> sizes(KeySpec.Family family) {
        return options(family.sizes().stream(), size -> size, size -> size + signatures(family.spec(size)));
    }

    private static String signatures(KeySpec spec) {
        return StatefulScheme.named(spec.type(), spec.size())
                .map(scheme -> " (" + Format.count(scheme.signatures()) + " signatures)")
                .orElse("");
    }

    /** The usual purpose first. */
    public static List<String> usages(KeySpec.Family family) {
        Stream<KeyPurpose> usual = family.type() == KeyType.AES ? Stream.of(KeyPurpose.ENCRYPT) : Stream.empty();
        List<String> single = options(
                Stream.concat(usual, family.purposes().stream()).distinct(),
                KeyPurpose::word,
                purpose -> text(purpose, family.type().isSecret()));
        return family.type() == KeyType.RSA
                ? Stream.concat(single.stream(), Stream.of("sign,encrypt", "Sign and decrypt"))
                        .toList()
                : single;
    }

    private static String text(KeyPurpose purpose, boolean isSecret) {
        return switch (purpose) {
            case SIGN -> isSecret ? "Compute MACs" : "Sign";
            case ENCRYPT -> isSecret ? "Encrypt and decrypt" : "Decrypt";
            case WRAP -> isSecret ? "Wrap and unwrap keys" : "Unwrap keys";
            case DERIVE -> isSecret ? "Derive keys" : "Agree on keys";
            case ENCAPSULATE -> "Encapsulate keys";
        };
    }

    private static List<String> withAll(List<String> options) {
        return Stream.concat(Stream.of("", "All"), options.stream()).toList();
    }

    private static <T> List<String> options(Stream<T> all, Function<T, String> value, Function<T, String> text) {
        return all.flatMap(it -> Stream.of(value.apply(it), text.apply(it))).toList();
    }

    private static String word(Enum<?> constant) {
        return constant.name().toLowerCase(Locale.ROOT).replace('_', '-');
    }
}
