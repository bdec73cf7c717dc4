package io.craton.hsm.cryptoki;

import io.craton.hsm.core.object.AttributeType;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;

/**
 * The standard's numbers for attributes, classes, key types, mechanisms and the like. The constants of the domain have the
 * standard's names without their prefix. {@code Pkcs11NamesTest} generates the table from the gateway's.
 */
public final class Pkcs11Names {
    private static final Map<String, Long> NUMBERS = load();

    private Pkcs11Names() {}

    private static Map<String, Long> load() {
        try (InputStream in = Objects.requireNonNull(Pkcs11Names.class.getResourceAsStream("pkcs11-names.tsv"))) {
            Map<String, Long> numbers = new LinkedHashMap<>();
            new String(in.readAllBytes(), StandardCharsets.US_ASCII)
                    .lines()
                    .map(line -> line.split("\t", -1))
                    .forEach(fields -> numbers.put(fields[0], Long.decode(fields[1])));
            return numbers;
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** Empty for a vendor-defined attribute. */
    public static Optional<Long> number(AttributeType type) {
        return number("CKA_" + type);
    }

    public static Optional<Long> number(String name) {
        return Optional.ofNullable(NUMBERS.get(name));
    }

    /** The {@code CK_RV} with a standard name, which is given without its prefix. */
    public static long returnValue(String name) {
        return number("CKR_" + name).orElseThrow();
    }

    public static Optional<AttributeType> attribute(long number) {
        return constant(AttributeType.values(), "CKA_", number);
    }

    public static <E extends Enum<E>> Optional<E> constant(E[] constants, String prefix, long number) {
        return Arrays.stream(constants)
                .filter(it -> Long.valueOf(number).equals(NUMBERS.get(prefix + it.name())))
                .findFirst();
    }

    /** The name with its prefix, or the number if the standard has no name for it. */
    public static String name(String prefix, long number) {
        return NUMBERS.entrySet().stream()
                .filter(it -> it.getValue() == number && it.getKey().startsWith(prefix))
                .map(Map.Entry::getKey)
                .findFirst()
                .orElseGet(() -> "0x" + Long.toHexString(number));
    }
}
