package io.craton.hsm.ops.config;

import com.typesafe.config.ConfigList;
import com.typesafe.config.ConfigValue;
import java.util.Comparator;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/**
 * The settings that a node has read, with their defaults, in a form that can be given to others. Numbers, flags, names
 * and file names are shown. Free text is shown only for the keys listed here, so a new setting is omitted until someone
 * adds it. Immutable once the configuration has been read.
 */
public final class EffectiveSettings {
    private static final String OMITTED = "(omitted)";
    private static final String FROM_ENVIRONMENT = "(from the environment)";

    /** Hosts are shown even if they come from the environment, because the node announces them to others. */
    private static final Set<String> HOST_KEYS = Set.of("host", "advertised-host");

    private static final Set<String> SHOWN_KEYS = Set.of(
            "name",
            "slots",
            "allow",
            "users",
            "group",
            "groups",
            "roles",
            "second-factor",
            "scopes",
            "name-attribute",
            "member-attribute",
            "object-class",
            "url",
            "bucket",
            "region",
            "issuer",
            "redirect");

    /** Replacing shorter values would make a log unreadable, and they are too short to be credentials. */
    private static final int MIN_SECRET_LENGTH = 6;

    /** Tokens can be in any part of a URL except its scheme, host and port. Actor paths are not URLs of services. */
    private static final Pattern URL =
            Pattern.compile("\\b(?!pekko://)([a-zA-Z][a-zA-Z0-9]{1,15}://)(?:[^/\\s]*@)?([^/?#\\s]*)(\\S*)");

    private final Map<String, String> values = new TreeMap<>();

    /** For each setting, the texts that came from the environment and are not shown. */
    private final Map<String, Set<String>> environmentTexts = new TreeMap<>();

    EffectiveSettings() {}

    /** Records a value whose form rules out a secret: a number, a flag, a name, or one of a list of words. */
    <T> T show(String setting, T value) {
        values.put(setting, String.valueOf(value));
        environmentTexts.remove(setting);
        return value;
    }

    /** Records free text, or a list of texts. */
    void text(String setting, ConfigValue value) {
        String key = setting.substring(setting.lastIndexOf('.') + 1);
        if (HOST_KEYS.contains(key)) {
            show(setting, value.unwrapped());
        } else {
            showUnlessSubstituted(setting, value, SHOWN_KEYS.contains(key) ? value.unwrapped() : OMITTED);
        }
    }

    /** Records {@code shown}, unless a part of {@code value} came from the environment. */
    void showUnlessSubstituted(String setting, ConfigValue value, Object shown) {
        Set<String> substituted = new HashSet<>();
        collectSubstituted(value, substituted);
        environmentTexts.put(setting, substituted);
        values.put(setting, substituted.isEmpty() ? String.valueOf(shown) : FROM_ENVIRONMENT);
    }

    private static void collectSubstituted(ConfigValue value, Set<String> texts) {
        if (value instanceof ConfigList list) {
            list.forEach(entry -> collectSubstituted(entry, texts));
        } else if (value.origin().description().contains("env variables")) {
            texts.add(value.unwrapped().toString());
        }
    }

    /** One line {@code setting = value} for each setting, in alphabetical order. */
    public String describe() {
        return values.entrySet().stream()
                .map(entry -> entry.getKey() + " = " + withoutUrlDetails(entry.getValue()) + "\n")
                .collect(Collectors.joining());
    }

    /** Removes from a log what {@link #describe} does not show: values from the environment, and details of URLs. */
    public String redact(String log) {
        String redacted = withoutUrlDetails(log);
        for (String text : environmentTexts.values().stream()
                .flatMap(Set::stream)
                .filter(text -> text.length() >= MIN_SECRET_LENGTH)
                .sorted(Comparator.comparing(String::length).reversed())
                .toList()) {
            redacted = redacted.replace(text, FROM_ENVIRONMENT);
        }
        return redacted;
    }

    private static String withoutUrlDetails(String text) {
        return URL.matcher(text).replaceAll(url -> url.group(3).length() > 1 ? "$1$2/" + OMITTED : "$1$2$3");
    }
}
