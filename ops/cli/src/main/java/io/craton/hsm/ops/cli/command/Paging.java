package io.craton.hsm.ops.cli.command;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.craton.hsm.ops.cli.client.AdminClient;
import io.craton.hsm.ops.cli.client.Response;
import io.craton.hsm.ops.program.CliException;
import io.craton.hsm.ops.program.ExitCode;
import java.util.List;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Option;

/** The options of list commands, and iteration over the API's pages. */
public final class Paging {
    private static final int PAGE = 1_000;

    @Option(names = "--limit", paramLabel = "N", description = "Maximum number of entries (default: ${DEFAULT-VALUE}).")
    private int limit = PAGE;

    @Option(names = "--all", description = "List all entries.")
    private boolean isUnlimited;

    @Option(names = "--cursor", paramLabel = "TEXT", description = "Continue an earlier listing.")
    private @Nullable String cursor;

    /** Reads one page of a list. */
    public interface Source<R> {
        Response<R> page(@Nullable String cursor, int limit) throws CliException;
    }

    /** Prints each page up to the limit as it arrives. The result is one document, with {@code next} if there are more. */
    public <R> void print(AdminCommand command, String list, Source<R> source, Function<R, String> table)
            throws CliException {
        if (limit < 1) {
            throw new CliException(ExitCode.USAGE, "--limit must be at least 1");
        }
        int wanted = isUnlimited ? Integer.MAX_VALUE : limit;
        PagedOutput out = command.pagedOutput(command.options().output());
        String next = cursor;
        int count = 0;
        for (int pages = 1; pages == 1 || (next != null && count < wanted); pages++) {
            String from = next;
            int size = Math.min(PAGE, wanted - count);
            Response<R> page = AdminClient.whileLimited(() -> source.page(from, size));
            JsonNode entries = page.document().path(list);
            next = page.document().path("next").textValue();
            if (pages == 1) {
                out.fields(page.document().<ObjectNode>deepCopy().remove(List.of(list, "next")));
                out.beginList(list);
            }
            entries.forEach(out::entry);
            if (!entries.isEmpty() || (count == 0 && next == null)) {
                out.rows(() -> table.apply(page.value()));
            }
            out.flush();
            count += entries.size();
            if (next != null) {
                command.step("Listed " + count + " so far (page " + pages + ")...");
            }
        }
        end(command, out, next);
    }

    private static void end(AdminCommand command, PagedOutput out, @Nullable String next) throws CliException {
        out.endList();
        if (next == null) {
            out.end("");
        } else {
            out.fields(JsonNodeFactory.instance.objectNode().put("next", next));
            out.end("");
            command.note("More entries are available; add --all, or continue with --cursor " + next);
        }
    }
}
