package io.craton.hsm.ops.config;

import com.typesafe.config.ConfigList;
import com.typesafe.config.ConfigObject;
import com.typesafe.config.ConfigOrigin;
import com.typesafe.config.ConfigValue;
import com.typesafe.config.ConfigValueType;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.OptionalInt;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * One object of the configuration file, read key by key. A missing or invalid value is recorded as a problem and
 * replaced by a placeholder ({@code ""}, {@code 0}), so that reading continues and finds the remaining problems. {@link
 * #refuseUnknownKeys} reports the keys that were never read. Not thread-safe.
 */
final class Section {
    private static final Pattern NAME = Pattern.compile("[a-z0-9](?:[a-z0-9-]{0,30}[a-z0-9])?");

    private final String path;
    private final @Nullable ConfigObject values;

    /** The directory of the file; null if the settings come from the API and must not name files. */
    private final @Nullable Path base;

    private final Problems problems;
    private final EffectiveSettings settings;
    private final Set<String> known = new TreeSet<>();

    private Section(
            String path,
            @Nullable ConfigObject values,
            @Nullable Path base,
            Problems problems,
            EffectiveSettings settings) {
        this.path = path;
        this.values = values;
        this.base = base;
        this.problems = problems;
        this.settings = settings;
    }

    /** The whole file. Relative paths are resolved against {@code base}. */
    static Section root(ConfigObject values, Path base, Problems problems, EffectiveSettings settings) {
        return new Section("", values, base, problems, settings);
    }

    /** Settings that were given through the API. */
    static Section withoutFiles(ConfigObject values, Problems problems) {
        return new Section("", values, null, problems, new EffectiveSettings());
    }

    /** Whether the section is part of a configuration file. Only then may it name other files. */
    boolean isInFile() {
        return base != null;
    }

    private Path resolve(String text) {
        return Objects.requireNonNull(base, "only a configuration file may name files")
                .resolve(text)
                .normalize();
    }

    /** A required sub-section. */
    Section section(String key) {
        ConfigValue value = value(key);
        if (value == null) {
            missing(key, "a section { … }");
            return new Section(full(key), null, base, problems, settings);
        }
        return asSection(full(key), value);
    }

    /** A sub-section that may be omitted because all of its keys have defaults. */
    Section optionalSection(String key) {
        ConfigValue value = value(key);
        return value == null ? new Section(full(key), null, base, problems, settings) : asSection(full(key), value);
    }

    /** A required list of objects. */
    List<Section> sections(String key) {
        ConfigValue value = value(key);
        if (value == null) {
            missing(key, "a list of sections [ { … }, … ]");
            return List.of();
        }
        if (!(value instanceof ConfigList list)) {
            wrong(key, value, "a list of sections [ { … }, … ]");
            return List.of();
        }
        List<Section> sections = new ArrayList<>();
        for (int i = 0; i < list.size(); i++) {
            sections.add(asSection(full(key) + "[" + i + "]", list.get(i)));
        }
        return sections;
    }

    /** A required name: lower-case letters, digits and hyphens, at most 32. */
    String name(String key) {
        String expected = "a name of at most 32 lower-case letters, digits and hyphens";
        String text = string(key, expected);
        if (!text.isEmpty() && !NAME.matcher(text).matches()) {
            wrong(key, value(key), expected);
        }
        return settings.show(full(key), text);
    }

    /** A required non-empty string. */
    String string(String key, String expected) {
        ConfigValue value = value(key);
        if (value == null) {
            missing(key, expected);
            return "";
        }
        if (value.valueType() != ConfigValueType.STRING
                || !isText(value.unwrapped().toString())) {
            wrong(key, value, expected);
            return "";
        }
        settings.text(full(key), value);
        return value.unwrapped().toString();
    }

    /** A non-empty string with a default, which must not be a secret. */
    String string(String key, String expected, String whenAbsent) {
        return has(key) ? string(key, expected) : settings.show(full(key), whenAbsent);
    }

    /** A required whole number. */
    int integer(String key, int min, int max) {
        if (value(key) == null) {
            missing(key, wholeNumber(min, max));
            return 0;
        }
        return integer(key, min, max, 0);
    }

    /** A whole number with a default, which is also the placeholder for an invalid value. */
    int integer(String key, int min, int max, int whenAbsent) {
        ConfigValue value = value(key);
        if (value == null) {
            return settings.show(full(key), whenAbsent);
        }
        OptionalInt number = number(value);
        if (number.isEmpty() || number.getAsInt() < min || number.getAsInt() > max) {
            wrong(key, value, wholeNumber(min, max));
            return whenAbsent;
        }
        return settings.show(full(key), number.getAsInt());
    }

    /** The keys of a section in which the user chooses them, in alphabetical order. */
    Set<String> keys() {
        return values == null ? Set.of() : new TreeSet<>(values.keySet());
    }

    /** Whether {@code key} is set. */
    boolean has(String key) {
        return value(key) != null;
    }

    /** A boolean with a default. */
    boolean flag(String key, boolean whenAbsent) {
        ConfigValue value = value(key);
        if (value == null) {
            return settings.show(full(key), whenAbsent);
        }
        if (value.unwrapped() instanceof Boolean flag) {
            return settings.show(full(key), flag);
        }
        wrong(key, value, "true or false");
        return whenAbsent;
    }

    /** One of {@code words}, with a default. */
    String word(String key, List<String> words, String whenAbsent) {
        if (value(key) == null) {
            return settings.show(full(key), whenAbsent);
        }
        String expected = "one of " + String.join(", ", words);
        String text = string(key, expected);
        if (!text.isEmpty() && !words.contains(text)) {
            wrong(key, value(key), expected);
        }
        return settings.show(full(key), text);
    }

    /** A required list of one or more strings. */
    List<String> strings(String key, String expected) {
        ConfigValue value = value(key);
        if (value == null) {
            missing(key, expected);
            return List.of();
        }
        if (!(value instanceof ConfigList list)
                || list.isEmpty()
                || !list.stream()
                        .allMatch(entry -> entry.valueType() == ConfigValueType.STRING
                                && isText(entry.unwrapped().toString()))) {
            wrong(key, value, expected);
            return List.of();
        }
        settings.text(full(key), list);
        return list.stream().map(entry -> entry.unwrapped().toString()).toList();
    }

    /** Whether the value of {@code key} is {@code word}. */
    boolean is(String key, String word) {
        ConfigValue value = value(key);
        return value != null && word.equals(value.unwrapped());
    }

    /** Whether the value of {@code key} is a list. */
    boolean isList(String key) {
        return value(key) instanceof ConfigList;
    }

    /** A required list of one or more whole numbers. */
    List<Integer> integers(String key, int min, int max) {
        ConfigValue value = value(key);
        List<Integer> numbers = new ArrayList<>();
        if (value instanceof ConfigList list) {
            list.forEach(entry -> number(entry).ifPresent(numbers::add));
        }
        boolean isRight = value instanceof ConfigList list
                && !list.isEmpty()
                && list.size() == numbers.size()
                && numbers.stream().allMatch(number -> number >= min && number <= max);
        if (!isRight) {
            wrong(key, value, "a list of whole numbers from " + min + " to " + max);
            return List.of();
        }
        return settings.show(full(key), numbers);
    }

    /** Required paths, each made absolute. */
    List<Path> paths(String key) {
        return files(
                key, strings(key, "a list of paths").stream().map(this::resolve).toList());
    }

    /** A required path, made absolute. Returns {@code null} and records a problem if it is missing or malformed. */
    @Nullable
    Path path(String key) {
        String text = string(key, "a path");
        return text.isEmpty() ? null : files(key, resolve(text));
    }

    /** A path with a default. */
    @Nullable
    Path path(String key, Path whenAbsent) {
        return value(key) == null
                ? settings.show(full(key), whenAbsent.toAbsolutePath().normalize())
                : path(key);
    }

    /** Records a problem for every key that was not read. Call this last. */
    void refuseUnknownKeys() {
        if (values == null) {
            return;
        }
        for (String key : new TreeSet<>(values.keySet())) {
            if (!known.contains(key)) {
                ConfigValue value = values.get(key);
                problems.add(
                        value == null ? null : value.origin(),
                        full(key),
                        "unknown key; expected one of " + String.join(", ", known));
            }
        }
    }

    /** Records a problem with the value of {@code key}. */
    void refuse(String key, String text) {
        ConfigValue value = values == null ? null : values.get(key);
        problems.add(value == null ? origin() : value.origin(), full(key), text);
    }

    private <T> T files(String key, T resolved) {
        ConfigValue value = value(key);
        if (value != null) {
            settings.showUnlessSubstituted(full(key), value, resolved);
        }
        return resolved;
    }

    private Section asSection(String name, ConfigValue value) {
        if (value instanceof ConfigObject object) {
            return new Section(name, object, base, problems, settings);
        }
        problems.add(value.origin(), name, "expected a section { … }, found " + describe(value));
        return new Section(name, null, base, problems, settings);
    }

    private @Nullable ConfigValue value(String key) {
        known.add(key);
        return values == null ? null : values.get(key);
    }

    /** A missing section has already been reported, so its keys are not reported too. */
    private void missing(String key, String expected) {
        if (values != null) {
            problems.add(origin(), full(key), "missing; expected " + expected);
        }
    }

    private void wrong(String key, @Nullable ConfigValue value, String expected) {
        if (value != null) {
            problems.add(value.origin(), full(key), "expected " + expected + ", found " + describe(value));
        }
    }

    private @Nullable ConfigOrigin origin() {
        return values == null || path.isEmpty() ? null : values.origin();
    }

    private String full(String key) {
        return path.isEmpty() ? key : path + "." + key;
    }

    /** Control characters are invalid in names and paths, and would break one-line error messages. */
    private static boolean isText(String text) {
        return !text.isBlank() && text.chars().noneMatch(Character::isISOControl);
    }

    private static String wholeNumber(int min, int max) {
        return "a whole number from " + min + " to " + max;
    }

    private static OptionalInt number(ConfigValue value) {
        return switch (value.unwrapped()) {
            case Integer i -> OptionalInt.of(i);
            // A substitution from the environment arrives as text.
            case String text when text.matches("\\d{1,9}") -> OptionalInt.of(Integer.parseInt(text));
            case Object other -> OptionalInt.empty();
        };
    }

    private static String describe(ConfigValue value) {
        return switch (value.valueType()) {
            case OBJECT -> "a section";
            case LIST -> "a list";
            case NUMBER, BOOLEAN -> value.unwrapped().toString();
            case NULL -> "null";
            case STRING -> quoted(value.unwrapped().toString().replaceAll("\\p{Cntrl}", "?"));
        };
    }

    private static String quoted(String text) {
        return text.length() <= 60 ? "\"" + text + "\"" : "\"" + text.substring(0, 57) + "…\"";
    }
}
