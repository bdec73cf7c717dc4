package io.craton.hsm.ops.console.key;

import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.stream.Stream;

/** A column of the list of keys that the operator can show or hide. */
public enum KeyColumn {
    TYPE("Type", "algorithm", true),
    ID("ID", "id", false),
    USAGE("Usage", "", true),
    STATE("State", "state", true),
    VALID_UNTIL("Valid until", "", false),
    CREATED("Created", "created", false),
    LAST_USED("Last used", "last-used", true),
    USES("Uses", "uses", true);

    private final String title;
    private final String sort;
    private final boolean isDefault;

    KeyColumn(String title, String sort, boolean isDefault) {
        this.title = title;
        this.sort = sort;
        this.isDefault = isDefault;
    }

    /** The columns whose parameters are in the query, or the default ones if there is none. */
    static List<KeyColumn> chosen(Map<String, String> query) {
        List<KeyColumn> chosen = Stream.of(values())
                .filter(column -> query.containsKey(column.parameter()))
                .toList();
        return chosen.isEmpty()
                ? Stream.of(values()).filter(column -> column.isDefault).toList()
                : chosen;
    }

    public String title() {
        return title;
    }

    /** The API's name for sorting by it; empty if that is not possible. */
    public String sort() {
        return sort;
    }

    public String parameter() {
        return "show-" + name().toLowerCase(Locale.ROOT).replace('_', '-');
    }

    /** Whether a phone hides it, so that a page of keys stays short. */
    public boolean isWideOnly() {
        return this == USAGE || this == STATE || this == USES;
    }
}
