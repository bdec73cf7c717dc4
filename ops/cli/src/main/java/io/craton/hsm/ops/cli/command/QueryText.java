package io.craton.hsm.ops.cli.command;

import java.util.StringJoiner;
import org.jspecify.annotations.Nullable;

/** Builds the query of a URL. Not thread-safe. */
public final class QueryText {
    private final StringJoiner text = new StringJoiner("&");

    /** Omits a null value. */
    public QueryText put(String name, @Nullable Object value) {
        if (value != null) {
            text.add(name + "=" + AdminCommand.encoded(value.toString()));
        }
        return this;
    }

    @Override
    public String toString() {
        return text.toString();
    }
}
