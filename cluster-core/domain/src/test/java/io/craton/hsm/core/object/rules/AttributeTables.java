package io.craton.hsm.core.object.rules;

import io.craton.hsm.core.Octets;
import io.craton.hsm.core.mechanism.KeyType;
import io.craton.hsm.core.object.AttributeType;
import io.craton.hsm.core.object.AttributeValue;
import io.craton.hsm.core.object.Attributes;
import io.craton.hsm.core.object.ObjectClass;
import io.craton.hsm.core.object.rules.AttributeRule.Change;
import io.craton.hsm.core.object.rules.AttributeRule.Presence;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;

/**
 * Renders the attributes of all objects as Markdown for the user documentation: first the rules that all objects share,
 * then what keys, each class and each type add.
 */
public final class AttributeTables {
    private static final String HEADER =
            "| Attributes | To create | To generate | Can change | Default |\n|---|---|---|---|---|\n";

    private record Row(String attribute, String rules) {}

    /** A kind of object that an application can make, with the rows that no table has shown yet. */
    private record Kind(ObjectClass objectClass, String type, List<Row> rows) {}

    private AttributeTables() {}

    public static String markdown() {
        List<Kind> all = new ArrayList<>();
        for (ObjectClass objectClass : ObjectClass.values()) {
            kinds(objectClass)
                    .forEach((type, attributes) ->
                            rows(attributes).ifPresent(rows -> all.add(new Kind(objectClass, type, rows))));
        }
        StringBuilder text = new StringBuilder(section("### All objects", takeSharedRows(all)));
        List<Kind> keys = all.stream()
                .filter(kind -> kind.objectClass().name().endsWith("_KEY"))
                .toList();
        text.append(section("### All public, private and secret keys", takeSharedRows(keys)));
        all.stream()
                .collect(Collectors.groupingBy(Kind::objectClass, LinkedHashMap::new, Collectors.toList()))
                .forEach((objectClass, kinds) -> text.append(tablesOfClass(objectClass, kinds)));
        return text.toString();
    }

    /** Types that add the same rows share one table. */
    private static String tablesOfClass(ObjectClass objectClass, List<Kind> kinds) {
        String title = "`CKO_" + objectClass + "`";
        StringBuilder text = new StringBuilder(section("### " + title, takeSharedRows(kinds)));
        Map<List<Row>, String> types = new LinkedHashMap<>();
        kinds.stream()
                .filter(kind -> !kind.rows().isEmpty())
                .forEach(kind -> types.merge(kind.rows(), kind.type(), (a, b) -> a + ", " + b));
        types.forEach((rows, names) -> text.append(section(title + " of the type " + names + " also has:", rows)));
        return text.toString();
    }

    /** Removes the rows that all of the kinds have, and returns them. */
    private static List<Row> takeSharedRows(List<Kind> kinds) {
        List<Row> shared = new ArrayList<>(kinds.getFirst().rows());
        kinds.forEach(kind -> shared.retainAll(kind.rows()));
        kinds.forEach(kind -> kind.rows().removeAll(shared));
        return shared;
    }

    /** Attributes with the same rules share a line. */
    private static String section(String title, List<Row> rows) {
        Map<String, String> lines = new LinkedHashMap<>();
        rows.forEach(row -> lines.merge(row.rules(), row.attribute(), (a, b) -> a + ", " + b));
        StringBuilder text = new StringBuilder("\n" + title + "\n\n" + HEADER);
        lines.forEach((rules, attributes) -> text.append("| %s | %s |\n".formatted(attributes, rules)));
        return text.toString();
    }

    /** The attributes that select the table for an object of the class, by table name. */
    private static Map<String, Attributes> kinds(ObjectClass objectClass) {
        Attributes bare = Attributes.builder().put(objectClass).build();
        Map<String, Attributes> kinds = new LinkedHashMap<>();
        if (objectClass.hasKeyType()) {
            for (KeyType type : KeyType.values()) {
                kinds.put("`CKK_" + type + "`", bare.toBuilder().put(type).build());
            }
        } else if (objectClass == ObjectClass.CERTIFICATE) {
            kinds.put("`CKC_X_509`", certificate(bare, 0));
            kinds.put("`CKC_X_509_ATTR_CERT`", certificate(bare, ValueRules.X_509_ATTR_CERT));
        } else {
            kinds.put("", bare);
        }
        return kinds;
    }

    private static Attributes certificate(Attributes bare, long type) {
        return bare.toBuilder().put(AttributeType.CERTIFICATE_TYPE, type).build();
    }

    /** Only for objects that can be created from a template. */
    private static Optional<List<Row>> rows(Attributes kind) {
        return ObjectSchema.find(kind)
                .filter(AttributeTables::isMade)
                .map(schema -> schema.rules().entrySet().stream()
                        .map(AttributeTables::row)
                        .collect(Collectors.toCollection(ArrayList::new)));
    }

    private static boolean isMade(ObjectSchema schema) {
        return schema.rule(AttributeType.CLASS).orElseThrow().created() != Presence.FORBIDDEN;
    }

    private static Row row(Map.Entry<AttributeType, AttributeRule> entry) {
        AttributeRule rule = entry.getValue();
        List<String> cells = List.of(
                word(rule.created()),
                word(rule.generated()),
                word(rule.change()),
                rule.initialValue().map(AttributeTables::word).orElse("–"));
        return new Row("`CKA_" + entry.getKey() + "`", String.join(" | ", cells));
    }

    private static String word(Presence presence) {
        return switch (presence) {
            case REQUIRED -> "required";
            case OPTIONAL -> "optional";
            case FORBIDDEN -> "–";
        };
    }

    private static String word(Change change) {
        return switch (change) {
            case NEVER -> "no";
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
