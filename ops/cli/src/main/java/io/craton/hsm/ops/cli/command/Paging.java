package io.craton.hsm.ops.cli.command;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.craton.hsm.ops.cli.client.AdminClient;
import io.craton.hsm.ops.cli.client.CliException;
import io.craton.hsm.ops.program.ExitCode;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Option;

/** The options of list commands, and iteration over the API's pages. */
public final class Paging {
    private static final int PAGE = 1_000;
    private static final int MAX_LIMIT = 250_000;

    @Option(names = "--limit", paramLabel = "N", description = "Maximum number of entries (default: ${DEFAULT-VALUE}).")
    private int limit = PAGE;

    @Option(names = "--cursor", paramLabel = "TEXT", description = "Continue an earlier listing from this cursor.")
    private @Nullable String cursor;

    /** Merges pages up to the limit into one API document, which has {@code next} if more entries exist. */
    public JsonNode all(AdminClient client, String path, String query, String list) throws CliException {
        if (limit < 1 || limit > MAX_LIMIT) {
            throw new CliException(ExitCode.USAGE, "--limit must be between 1 and " + MAX_LIMIT);
        }
        ObjectNode merged = JsonNodeFactory.instance.objectNode();
        ArrayNode entries = merged.putArray(list);
        @Nullable String next = cursor;
        do {
            JsonNode page = client.get(path + "?limit=" + Math.min(PAGE, limit - entries.size())
                    + (query.isEmpty() ? "" : "&" + query)
                    + (next == null ? "" : "&cursor=" + AdminCommand.encoded(next)));
            page.path(list).forEach(entries::add);
            next = page.hasNonNull("next") ? page.get("next").asText() : null;
        } while (next != null && entries.size() < limit);
        if (next != null) {
            merged.put("next", next);
        }
        return merged;
    }

    /** Tells the user if the list was truncated. */
    public void noteIfTruncated(AdminCommand command, JsonNode merged) {
        if (merged.hasNonNull("next")) {
            command.note("More entries are available; continue with --cursor "
                    + merged.get("next").asText());
        }
    }
}
