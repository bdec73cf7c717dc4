package io.craton.hsm.core.file;

import java.util.regex.Pattern;

/** Decides whether an error message may repeat the name of a setting that is unknown. */
public final class SettingName {
    private static final int MAX_CHARS = 40;
    private static final Pattern WORDS = Pattern.compile("[A-Za-z][a-z]*+([A-Z_. -][a-z]++)*+");

    private SettingName() {}

    /** Returns the name if it consists of words. Other text may be a secret in the wrong file, and becomes "...". */
    public static String printable(String name) {
        return name.length() <= MAX_CHARS && WORDS.matcher(name).matches() ? name : "...";
    }
}
