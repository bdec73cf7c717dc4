package io.craton.hsm.ops.cluster.upgrade;

import com.fasterxml.jackson.databind.JsonNode;
import java.util.List;
import java.util.Set;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** Compares a JSON answer with an earlier one. New fields are no change, as for any client. */
final class AnswerChanges {
    private AnswerChanges() {}

    /**
     * A line for each value that was lost or changed.
     *
     * @param ignored the names of fields that change with time or use
     */
    static List<String> between(JsonNode before, JsonNode after, Set<String> ignored) {
        return changes("", before, after, ignored).toList();
    }

    private static Stream<String> changes(String path, JsonNode before, JsonNode after, Set<String> ignored) {
        // The changelog names both: a key that waits for its deletion is restricted, and a deletion can be undone.
        if (after.path("reasons").toString().equals("[\"deletion-scheduled\"]")
                || (path.endsWith("/loss")
                        && before.asText()
                                .replace("It cannot be undone.", "An operator can undelete it for 7 days.")
                                .equals(after.asText()))) {
            return Stream.empty();
        }
        if (before.isObject() && after.isObject()) {
            return before.propertyStream()
                    .filter(field -> !ignored.contains(field.getKey()))
                    .flatMap(field -> changes(
                            path + "/" + field.getKey(), field.getValue(), after.path(field.getKey()), ignored));
        }
        if (before.isArray() && after.isArray() && before.size() == after.size()) {
            return IntStream.range(0, before.size())
                    .boxed()
                    .flatMap(at -> changes(path + "/" + at, before.path(at), after.path(at), ignored));
        }
        return before.equals(after) ? Stream.empty() : Stream.of(path + " was " + before + ", and is " + after);
    }
}
