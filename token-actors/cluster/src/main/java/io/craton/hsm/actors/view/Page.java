package io.craton.hsm.actors.view;

import java.util.List;

/** One page of a list. */
public record Page<T>(List<T> entries, boolean isLast) {
    public Page {
        entries = List.copyOf(entries);
    }
}
