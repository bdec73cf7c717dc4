package io.craton.hsm.ops.config;

import java.util.List;

/**
 * A node's configuration is invalid. Lists every problem, one per line, with the file, the line number if known, the
 * key and the expected value. Messages never contain the content of a key file.
 */
public final class ConfigurationException extends Exception {
    private static final long serialVersionUID = 1L;

    private final List<String> problems;

    public ConfigurationException(List<String> problems) {
        super(String.join(System.lineSeparator(), problems));
        this.problems = List.copyOf(problems);
    }

    /** Never empty; in the order of the file's sections. */
    public List<String> problems() {
        return problems;
    }
}
