package io.craton.hsm.gateway.request;

import static org.assertj.core.api.Assertions.assertThat;

import io.craton.hsm.core.Golden;
import io.craton.hsm.core.Repository;
import io.craton.hsm.core.mechanism.KeyType;
import io.craton.hsm.core.mechanism.Mechanism;
import io.craton.hsm.core.mechanism.MechanismParameters.Kind;
import io.craton.hsm.core.mechanism.Operation;
import io.craton.hsm.core.mechanism.Output;
import java.util.Arrays;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** Generates the client library's table of mechanisms. The result is checked in, so it can be reviewed like other C code. */
class ClientRulesTest {
    private static final String HEAD = """
            /* The rows of struct ch_rule. Do not edit: ClientRulesTest generates them from the enum Mechanism. */
            """;

    private static final String ANY = "ANY";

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
                Repository.resolve("pkcs11-gateway/client/src/main/native/mechanism/mechanism_rules.inc"),
                rows.toString());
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
