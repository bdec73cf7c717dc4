package io.craton.hsm.ops.cli.key;

import io.craton.hsm.core.Wording;
import io.craton.hsm.core.key.Obstacle;
import io.craton.hsm.ops.api.inventory.InventoryApi;
import io.craton.hsm.ops.api.inventory.UsageView;
import io.craton.hsm.ops.api.key.AvailabilityView;
import io.craton.hsm.ops.api.key.KeyDetails;
import io.craton.hsm.ops.api.key.KeyEntry;
import io.craton.hsm.ops.api.key.KeyList;
import io.craton.hsm.ops.api.key.ObjectList;
import io.craton.hsm.ops.api.key.ObjectView;
import io.craton.hsm.ops.cli.command.TextTable;
import java.util.Arrays;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.StringJoiner;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Formats keys and their statistics. Times are in UTC. */
final class KeyText {

    private KeyText() {}

    static String list(KeyList list) {
        boolean showsTags = list.keys().stream().anyMatch(it -> !it.tags().isEmpty());
        TextTable table = new TextTable(Stream.concat(
                        Stream.of(
                                "LABEL",
                                "KIND",
                                "ALGORITHM",
                                "USAGE",
                                "STATE",
                                "USES",
                                "LAST USED",
                                "BY",
                                "EXTRACTABLE"),
                        Stream.of("TAGS").filter(_ -> showsTags))
                .toArray(String[]::new));
        for (KeyEntry it : list.keys()) {
            String[] fixed = cells(
                    label(it.label(), it.key()),
                    it.kind(),
                    it.algorithm(),
                    it.usages(),
                    state(it),
                    it.uses(),
                    it.lastUsedAt(),
                    user(it.lastUsedBy()),
                    it.extractable());
            table.row(
                    Stream.concat(Stream.of(fixed), Stream.of(it.tagsInWords()).filter(_ -> showsTags))
                            .toArray(String[]::new));
        }
        return table.toString();
    }

    /** The label, or the handle by which the key must be selected instead. A null label is one that only a PIN opens. */
    static String label(@Nullable String label, String handle) {
        return label == null || label.isEmpty() ? Wording.key("", "", handle, label == null) : label;
    }

    static String objects(ObjectList list) {
        TextTable table = new TextTable("OBJECT", "CLASS", "LABEL", "ID", "TYPE", "BITS", "USAGE");
        list.objects()
                .forEach(it -> table.row(cells(
                        it.object(), it.objectClass(), it.label(), it.id(), it.keyType(), it.keyBits(), it.uses())));
        return table.toString();
    }

    static String attributes(KeyDetails details) {
        TextTable table = new TextTable("OBJECT", "CLASS", "ATTRIBUTE", "VALUE");
        for (ObjectView object : details.objects()) {
            Objects.requireNonNullElse(object.attributes(), List.<ObjectView.Attribute>of())
                    .forEach(it -> table.row(cells(object.object(), object.objectClass(), it.type(), it.value())));
        }
        return table.toString();
    }

    /** Whether the key can work now, and whether that will end. */
    static String state(KeyEntry key) {
        boolean isPlainObject =
                key.keyType() == null && key.availability().reasons().isEmpty();
        return Stream.of(
                        isPlainObject ? "" : key.availability().inWords(),
                        key.deletionAt() == null ? "" : "deletion scheduled")
                .filter(it -> !it.isEmpty())
                .collect(Collectors.joining(", "));
    }

    static String parts(List<ObjectView> objects) {
        return objects.stream().map(it -> it.objectClass() + " " + it.object()).collect(Collectors.joining(", "));
    }

    /** The cells of a row. Null is empty, and a list is joined. */
    static String[] cells(@Nullable Object... values) {
        return Arrays.stream(values)
                .map(value -> value instanceof List<?> list
                        ? list.stream().map(String::valueOf).collect(Collectors.joining(","))
                        : Objects.toString(value, ""))
                .toArray(String[]::new);
    }

    static String details(KeyDetails details) {
        StringJoiner text = new StringJoiner(System.lineSeparator()).add(facts(details));
        if (!details.recentUsers().isEmpty()) {
            TextTable users = new TextTable("RECENT USER", "KIND", "USES", "LAST USED");
            details.recentUsers().forEach(it -> users.row(cells(it.name(), it.kind(), it.uses(), it.lastUsedAt())));
            TextTable days = new TextTable("DAY (UTC)", "USES");
            details.days().stream().filter(it -> it.uses() > 0).forEach(it -> days.row(cells(it.date(), it.uses())));
            text.add(users.toString()).add(days.toString());
        }
        if (!details.certificates().isEmpty()) {
            TextTable table = new TextTable("CERTIFICATE", "SUBJECT", "ISSUER", "EXPIRES", "MATCHES KEY");
            details.certificates()
                    .forEach(it ->
                            table.row(cells(it.object(), it.subject(), it.issuer(), it.notAfter(), it.matchesKey())));
            text.add(table.toString());
        }
        return text.toString();
    }

    private static String facts(KeyDetails details) {
        KeyEntry key = details.key();
        TextTable table = new TextTable("PROPERTY", "VALUE")
                .row("Token", details.token())
                .row("Name", key.name())
                .row(cells("Version", key.version()))
                .row("Label", key.label())
                .row("ID", key.id())
                .row("PKCS#11 URI", details.uri())
                .row("KMIP identifier", details.uniqueId())
                .row("Kind", (key.kind() + " " + key.algorithm()).strip())
                .row("Objects", parts(details.objects()))
                .row(cells("Usage", key.usages()))
                .row("Kept in", details.keptIn())
                .row("Protection", String.join(" ", details.protection()));
        table.row("Origin", details.origin());
        Optional.ofNullable(details.owner()).ifPresent(it -> table.row("Owner", it));
        Optional.ofNullable(details.aliasOf()).ifPresent(it -> table.row("Alias of", it));
        Optional.ofNullable(details.awsKeyId()).ifPresent(it -> table.row("AWS key ID", it));
        if (details.hasUnenforcedAwsPolicy()) {
            table.row("AWS key policy", "stored, but not enforced; only grants decide who can use this key");
        }
        table.row("State", KeyStateCommands.describe(state(key), details.stateRecord()));
        AvailabilityView now = key.availability();
        if (!now.reasons().isEmpty()) {
            boolean isLimited = now.has(Obstacle.EXHAUSTED) || now.has(Obstacle.BLOCKED);
            table.row("Reason", now.explanation() + (isLimited ? " See 'key limit show'." : ""));
        }
        details.constraints().forEach(it -> table.row("Constraint", it.kind() + ": " + it.effect()));
        table.row(
                        "Validity",
                        key.validFrom() == null && key.validUntil() == null
                                ? (details.hasDatedConstraint() ? "see the constraints" : "no dates set")
                                : Objects.toString(key.validFrom(), "any time") + " to "
                                        + Objects.toString(key.validUntil(), "any time"))
                .row("Deletion", Objects.toString(key.deletionAt(), "not scheduled"))
                .row(
                        "Created",
                        key.createdAt() == null ? "not recorded" : key.createdAt() + " by " + user(key.createdBy()))
                .row(
                        "Last used",
                        key.lastUsedAt() == null
                                ? "no use recorded"
                                : key.lastUsedAt() + " by " + user(key.lastUsedBy()))
                .row(cells("Uses", key.uses()));
        table.row("Tags", key.tags().isEmpty() ? "none" : key.tagsInWords());
        List<String> permitted = details.permittedUsers();
        if (permitted != null) {
            String users =
                    permitted.stream().map(it -> it + details.approvalMark(it)).collect(Collectors.joining(", "));
            table.row("Permitted users", permitted.isEmpty() ? "no application" : users);
        }
        return table.toString();
    }

    static String busiest(UsageView usage) {
        TextTable keys = new TextTable("TOKEN", "KEY", "USES", "LAST USED", "BY");
        usage.keys()
                .forEach(it -> keys.row(cells(
                        it.token(), label(it.label(), it.key()), it.uses(), it.lastUsedAt(), user(it.lastUsedBy()))));
        TextTable users = new TextTable("USER", "KIND", "USES");
        usage.applications().forEach(it -> users.row(cells(it.name(), it.kind(), it.uses())));
        return usage.applications().isEmpty()
                ? "No use recorded since %s.%n".formatted(usage.since())
                : "Uses since %s%n%n%s%n%s".formatted(usage.since(), keys, users);
    }

    static String matches(InventoryApi.KeyMatches found) {
        TextTable table = new TextTable("TOKEN", "KEY", "TYPE");
        found.keys().forEach(it -> table.row(cells(it.token(), it.label(), it.algorithm())));
        return found.keys().isEmpty() ? "No key was found.%n".formatted() : table.toString();
    }

    /** An application or an operator, as the console names it. */
    static String user(@Nullable String id) {
        return id == null ? "" : Wording.operator(id);
    }
}
