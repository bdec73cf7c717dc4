package io.craton.hsm.ops.config;

import java.util.List;

/** How a node writes its log to standard output. */
public enum LogFormat {
    TEXT,
    /** One object per line. */
    JSON;

    /** Reads the {@code log} section. */
    static LogFormat read(Section section) {
        String word = section.word("format", List.of("text", "json"), "text");
        section.refuseUnknownKeys();
        return word.equals("json") ? JSON : TEXT;
    }
}
