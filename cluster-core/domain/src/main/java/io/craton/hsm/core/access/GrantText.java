package io.craton.hsm.core.access;

import io.craton.hsm.core.Wording;
import io.craton.hsm.core.id.SlotSet;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.IntFunction;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/** The text of a {@link Grant}, and its description in words. */
final class GrantText {
    private static final int MAX_CHARS = 8192;
    private static final String ALL = "all";
    private static final String EXAMPLE = "slot=0 label=web allow=use";

    /** A name and a value. A value with spaces is quoted, and a quote in it is doubled. */
    private static final Pattern FIELD =
            Pattern.compile("\\G\\s*+([a-z0-9-]++)=(?:\"((?:[^\"]++|\"\")*+)\"|([^\\s\"]++))(?:\\s++|$)");

    /** The rights whose names would be wrong or misleading before "keys". */
    private static final Map<String, String> VERBS = Map.of(
            "encrypt", "encrypt with",
            "decrypt", "decrypt with",
            "sign", "sign with",
            "verify", "verify with",
            "derive", "derive from",
            "wrap", "wrap with",
            "unwrap", "unwrap with",
            "lifecycle", "manage the lifecycle of",
            "on-approval", "request approval to use");

    private GrantText() {}

    static Grant parse(String text) {
        Map<String, String> fields = fields(text);
        SlotSet slots = slots(fields.remove("slot"));
        String allow = fields.remove("allow");
        String keys = fields.remove("keys");
        if (keys == null ? fields.isEmpty() : !keys.equals(ALL) || !fields.isEmpty()) {
            throw new IllegalArgumentException("a grant needs either keys=all, or a label, ID or other attribute");
        }
        List<KeyCondition> conditions = new ArrayList<>();
        fields.forEach((name, value) -> conditions.add(KeyCondition.parse(name, value)));
        Set<Right> rights = allow == null ? Right.USE : Right.parse(allow);
        return new Grant(slots, conditions, rights);
    }

    static String format(Grant grant) {
        String slots = grant.slots().isAll() ? ALL : String.join(",", slotNumbers(grant));
        String keys = grant.keys().isEmpty()
                ? "keys=" + ALL
                : grant.keys().stream()
                        .map(condition -> condition.name() + "=" + quoted(condition.text()))
                        .collect(Collectors.joining(" "));
        return "slot=" + slots + " " + keys + " allow=" + String.join(",", Right.words(grant.rights()));
    }

    static String describe(Grant grant, IntFunction<String> tokens) {
        Set<Right> effective = grant.rights().stream()
                .filter(right -> !grant.isOnApproval() || !Right.USE.contains(right))
                .collect(Collectors.toSet());
        List<String> verbs = Right.words(effective).stream()
                .filter(word -> !word.equals(Right.SO.text()))
                .map(word -> VERBS.getOrDefault(word, word))
                .toList();
        List<String> parts = new ArrayList<>();
        if (!verbs.isEmpty()) {
            List<String> conditions =
                    grant.keys().stream().map(KeyCondition::describe).toList();
            parts.add(listedVerbs(verbs) + (conditions.isEmpty() ? " all keys" : " keys with " + listed(conditions)));
        }
        if (grant.rights().contains(Right.SO)) {
            parts.add("act as security officer");
        }
        String where = grant.slots().isAll() ? "all tokens" : tokens(grant, tokens);
        String words = String.join(" and ", parts) + " in " + where;
        return Wording.capitalized(words);
    }

    /** Verbs that all end in "with" share it: "sign and verify with". */
    private static String listedVerbs(List<String> verbs) {
        return verbs.stream().allMatch(verb -> verb.endsWith(" with"))
                ? listed(verbs).replace(" with", "") + " with"
                : listed(verbs);
    }

    private static String tokens(Grant grant, IntFunction<String> names) {
        List<String> tokens =
                new ArrayList<>(grant.namedSlots().stream().map(names::apply).toList());
        List<String> others = slotNumbers(grant).stream().skip(tokens.size()).toList();
        if (!others.isEmpty()) {
            tokens.add((others.size() == 1 ? "the token in slot " : "the tokens in slots ") + listed(others));
        }
        return listed(tokens);
    }

    private static Map<String, String> fields(String text) {
        if (text.length() > MAX_CHARS) {
            throw new IllegalArgumentException("a grant is longer than " + MAX_CHARS + " characters");
        }
        Map<String, String> fields = new LinkedHashMap<>();
        Matcher field = FIELD.matcher(text);
        int end = 0;
        while (field.find()) {
            String value =
                    field.group(2) == null ? field.group(3) : field.group(2).replace("\"\"", "\"");
            if (fields.put(field.group(1), value) != null) {
                throw new IllegalArgumentException("a grant names " + field.group(1) + " twice");
            }
            end = field.end();
        }
        if (end < text.length()) {
            throw new IllegalArgumentException("a grant consists of name=value pairs, such as: " + EXAMPLE);
        }
        return fields;
    }

    private static SlotSet slots(@Nullable String text) {
        if (ALL.equals(text)) {
            return SlotSet.ALL;
        }
        List<String> numbers = text == null ? List.of("") : List.of(text.split(",", -1));
        if (!numbers.stream().allMatch(number -> number.matches("[0-9]{1,3}"))) {
            throw new IllegalArgumentException("a grant needs slot=all or slot numbers, such as: " + EXAMPLE);
        }
        return SlotSet.of(numbers.stream().map(Integer::valueOf).toList());
    }

    private static List<String> slotNumbers(Grant grant) {
        return grant.slots().numbers().stream().map(String::valueOf).toList();
    }

    private static String quoted(String value) {
        return value.matches("[A-Za-z0-9*._:/@+-]+") ? value : '"' + value.replace("\"", "\"\"") + '"';
    }

    private static String listed(List<String> words) {
        int last = words.size() - 1;
        return last == 0 ? words.getFirst() : String.join(", ", words.subList(0, last)) + " and " + words.getLast();
    }
}
