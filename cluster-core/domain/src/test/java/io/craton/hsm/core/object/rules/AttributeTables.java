package io.craton.hsm.core.object.rules;

import io.craton.hsm.core.Octets;
import io.craton.hsm.core.mechanism.KeyType;
import io.craton.hsm.core.object.AttributeType;
import io.craton.hsm.core.object.AttributeValue;
import io.craton.hsm.core.object.Attributes;
import io.craton.hsm.core.object.ObjectClass;
import io.craton.hsm.core.object.rules.AttributeRule.Change;
import io.craton.hsm.core.object.rules.AttributeRule.Presence;
import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Renders the attributes of every kind of object as Markdown for the user documentation. */
public final class AttributeTables {
    private AttributeTables() {}

    public static String markdown() {
        return Arrays.stream(ObjectClass.values())
                .flatMap(AttributeTables::tables)
                .collect(Collectors.joining("\n"));
    }

    /** Key types with the same attributes share one table. */
    private static Stream<String> tables(ObjectClass objectClass) {
        Map<String, String> names = new LinkedHashMap<>();
        kinds(objectClass)
                .forEach((name, kind) -> table(kind).ifPresent(table -> names.merge(table, name, String::concat)));
        return names.entrySet().stream()
                .map(entry -> "### `CKO_" + objectClass + "`" + entry.getValue() + "\n\n" + entry.getKey());
    }

    /** The attributes that select the table for an object of the class, by table name. */
    private static Map<String, Attributes> kinds(ObjectClass objectClass) {
        Attributes bare = Attributes.builder().put(objectClass).build();
        Map<String, Attributes> kinds = new LinkedHashMap<>();
        if (objectClass.hasKeyType()) {
            for (KeyType type : KeyType.values()) {
                kinds.put(", `CKK_" + type + "`", bare.toBuilder().put(type).build());
            }
        } else if (objectClass == ObjectClass.CERTIFICATE) {
            kinds.put(", `CKC_X_509`", certificate(bare, 0));
            kinds.put(", `CKC_X_509_ATTR_CERT`", certificate(bare, ValueRules.X_509_ATTR_CERT));
        } else {
            kinds.put("", bare);
        }
        return kinds;
    }

    private static Attributes certificate(Attributes bare, long type) {
        return bare.toBuilder().put(AttributeType.CERTIFICATE_TYPE, type).build();
    }

    /** Only for objects that can be created from a template. */
    private static Optional<String> table(Attributes kind) {
        return ObjectSchema.find(kind)
                .filter(AttributeTables::isMade)
                .map(schema ->
                        "| Attribute | To create | To generate | Changes | If not given |\n|---|---|---|---|---|\n"
                                + schema.rules().entrySet().stream()
                                        .map(AttributeTables::row)
                                        .collect(Collectors.joining()));
    }

    private static boolean isMade(ObjectSchema schema) {
        return schema.rule(AttributeType.CLASS).orElseThrow().created() != Presence.FORBIDDEN;
    }

    private static String row(Map.Entry<AttributeType, AttributeRule> entry) {
        AttributeRule rule = entry.getValue();
        List<String> cells = List.of(
                "`CKA_" + entry.getKey() + "`",
                word(rule.created()),
                word(rule.generated()),
                word(rule.change()),
                rule.initialValue().map(AttributeTables::word).orElse("–"));
        return "| " + String.join(" | ", cells) + " |\n";
    }

    private static String word(Presence presence) {
        return switch (presence) {
            case REQUIRED -> "needed";
            case OPTIONAL -> "may be given";
            case FORBIDDEN -> "–";
        };
    }

    private static String word(Change change) {
        return switch (change) {
            case NEVER -> "never";
            case FREE -> "yes";
            case TO_TRUE -> "to true";
            case TO_FALSE -> "to false";
            case TO_NOTHING -> "to empty";
            case TIGHTER -> "to tighter limits";
            case NEXT_REVISION -> "to the next revision";
            case IN_COPY -> "in a copy";
            case IN_COPY_TO_TRUE -> "in a copy, to true";
        };
    }

    private static String word(AttributeValue value) {
        return switch (value) {
            case AttributeValue.Flag(boolean flag) -> String.valueOf(flag);
            case AttributeValue.Number(long number) -> String.valueOf(number);
            case AttributeValue.Bytes(Octets octets) -> octets.isEmpty() ? "empty" : "`" + octets.toHex() + "`";
            default -> value.toString();
        };
    }
}
