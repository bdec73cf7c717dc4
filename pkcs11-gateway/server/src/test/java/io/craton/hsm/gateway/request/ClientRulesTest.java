package io.craton.hsm.gateway.request;

import static org.assertj.core.api.Assertions.assertThat;

import io.craton.hsm.core.Golden;
import io.craton.hsm.core.Repository;
import io.craton.hsm.core.mechanism.KeyType;
import io.craton.hsm.core.mechanism.Mechanism;
import io.craton.hsm.core.mechanism.MechanismParameters.Kind;
import io.craton.hsm.core.mechanism.Operation;
import io.craton.hsm.core.mechanism.Output;
import io.craton.hsm.core.object.AttributeType;
import io.craton.hsm.gateway.wire.Cka;
import io.craton.hsm.gateway.wire.Ckf;
import java.io.IOException;
import java.nio.file.Files;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** Generates the client library's tables. The results are checked in, so they can be reviewed like other C code. */
class ClientRulesTest {
    private static final String HEAD = """
            /* The rows of struct ch_rule. Do not edit: ClientRulesTest generates them from the enum Mechanism. */
            """;

    private static final String ANY = "ANY";

    /** Milliseconds since 1970 do not fit a CK_ULONG of 32 bits, so these have eight bytes on every platform. */
    private static final Set<AttributeType> TIMES = Set.of(
            AttributeType.VENDOR_DEACTIVATION_TIME, AttributeType.VENDOR_START_TIME, AttributeType.VENDOR_END_TIME);

    private static final Set<AttributeType> ARRAYS = Set.of(AttributeType.HSS_LMS_TYPES, AttributeType.HSS_LMOTS_TYPES);

    /** The library lists these mechanisms too, because it refuses parameters for a mechanism that it does not know. */
    private static final String DEFAULT_ROW = "{CKM_%s, CH_NO_PARAMETERS, CH_OUTPUT_UNKNOWN, 0, ANY, ANY, false},\n";

    @Test
    void theClientLibraryHasTheRulesOfTheCatalogue() {
        StringBuilder rows = new StringBuilder(HEAD);
        for (Mechanism mechanism : Mechanism.values()) {
            if (needsRule(mechanism)) {
                rows.append(row(mechanism.name(), mechanism));
            }
        }
        rows.append(row("AES_KEY_WRAP_PAD", Mechanism.AES_KEY_WRAP_KWP));
        Arrays.stream(Mechanism.values())
                .filter(mechanism -> !needsRule(mechanism))
                .forEach(mechanism -> rows.append(DEFAULT_ROW.formatted(mechanism.name())));
        Golden.verify(
                Repository.resolve("pkcs11-gateway/client/src/main/native/encoding/mechanism_rules.inc"),
                rows.toString());
    }

    @Test
    void theClientLibraryKnowsWhichAttributesHoldNumbersOrTemplates() throws IOException {
        Map<Long, String> names = new TreeMap<>();
        for (String row :
                Files.readAllLines(Repository.resolve("pkcs11-gateway/src/main/schema/pkcs11-constants.tsv"))) {
            if (row.startsWith("CKA_")) {
                String[] cells = row.split("\t", -1);
                names.put(Long.decode(cells[1]), cells[0]);
                names.putIfAbsent(Long.decode(cells[1]) ^ Ckf.ARRAY_ATTRIBUTE, cells[0] + " ^ CKF_ARRAY_ATTRIBUTE");
            }
        }
        StringBuilder cases = new StringBuilder(
                "/* The cases of kind_of. Do not edit: ClientRulesTest generates them from the enum AttributeType. */\n");
        for (String kind : List.of("NUMBERS", "TEMPLATE")) {
            names.forEach(
                    (number, name) -> cases.append(kind.equals(attributeKind(number)) ? "case " + name + ":\n" : ""));
            cases.append("    return ").append(kind).append(";\n");
        }
        Golden.verify(
                Repository.resolve("pkcs11-gateway/client/src/main/native/encoding/attribute_kinds.inc"),
                cases.toString());
    }

    private static String attributeKind(long number) {
        AttributeType type = ObjectNumbers.attribute(number);
        if (type == null || TIMES.contains(type)) {
            return "BYTES";
        }
        return switch (type.kind()) {
            case NUMBER, CLASS, KEY_TYPE, MECHANISM, MECHANISMS -> "NUMBERS";
            case TEMPLATE -> "TEMPLATE";
            case FLAG -> number == Cka.OBJECT_VALIDATION_FLAGS ? "NUMBERS" : "BYTES";
            case BYTES -> ARRAYS.contains(type) ? "NUMBERS" : "BYTES";
        };
    }

    /** The default rule has no parameters, accepts any key, and leaves the output length to the node. */
    private static boolean needsRule(Mechanism mechanism) {
        boolean generates = mechanism.does(Operation.GENERATE) || mechanism.does(Operation.GENERATE_KEY_PAIR);
        boolean isDefault = mechanism.parameters() == Kind.NONE
                && mechanism.output() == Output.UNKNOWN
                && keys(mechanism).contains(ANY);
        return !generates && !isDefault;
    }

    private static String row(String name, Mechanism mechanism) {
        boolean hasSize = mechanism.output() == Output.FIXED || mechanism.parameters() == Kind.MAC_LENGTH;
        List<String> keys = keys(mechanism);
        assertThat(keys).as("key types of %s", mechanism).hasSizeBetween(1, 2);
        return "{CKM_%s, %s, CH_OUTPUT_%s, %d, %s, %s, %b},\n"
                .formatted(
                        name,
                        parameters(mechanism.parameters()),
                        mechanism.output(),
                        hasSize ? mechanism.macBytes() : 0,
                        keys.getFirst(),
                        keys.getLast(),
                        !mechanism.isMultiPart());
    }

    private static List<String> keys(Mechanism mechanism) {
        if (mechanism.keyType().isEmpty()
                || Arrays.stream(KeyType.values()).filter(KeyType::isSecret).allMatch(mechanism::accepts)) {
            return List.of(ANY);
        }
        KeyType first = mechanism.keyType().orElseThrow();
        // C_DeriveKey leaves the check of the key to the node.
        boolean onlyDerives = mechanism.operations().equals(Set.of(Operation.DERIVE));
        Stream<KeyType> others = Arrays.stream(KeyType.values())
                .filter(type -> !onlyDerives && type != first && mechanism.accepts(type));
        return Stream.concat(Stream.of(first), others)
                .map(type -> "CKK_" + type)
                .toList();
    }

    private static String parameters(Kind kind) {
        return switch (kind) {
            case NONE -> "CH_NO_PARAMETERS";
            case SIGNING_CONTEXT -> "CH_SIGN_CONTEXT";
            case DIGEST_CONTEXT -> "CH_HASH_SIGN_CONTEXT";
            case DATA, BLOCKS -> "CH_STRING";
            case IV_AND_BLOCKS -> "CH_IV_AND_STRING";
            default -> "CH_" + kind;
        };
    }
}
