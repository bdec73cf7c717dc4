package io.craton.hsm.ops.console.page;

import io.craton.hsm.core.Printable;
import io.craton.hsm.ops.http.Reply;
import io.craton.hsm.ops.http.RouteCaller;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/**
 * Makes a change for each selected row of a list. Each is an API request of its own, with its own permission check,
 * approval and audit record, so some can succeed while others do not.
 *
 * @param variable the path parameter that names a row
 * @param command the {@code craton-admin} command for one row, without arguments
 */
public record BulkChange(Change<?, ?> change, String variable, Frame.Section section, String title, String command) {
    /** No request begins later, so that the results arrive while the browser still waits. */
    private static final Duration MAX_TIME = Duration.ofSeconds(60);

    /** The result for one row. */
    public record Item(String name, String outcome, String tone, String detail) {
        static Item of(String name, Reply<?> reply) {
            return switch (reply) {
                case Reply.Answered<?>(Object value) -> new Item(name, "Done", "good", FormResult.message(value));
                case Reply.Pending<?> it -> new Item(name, it.title(), "warn", it.detail());
                case Reply.Refused<?> it -> new Item(name, it.title(), "bad", it.detail());
            };
        }
    }

    /** The form has a field {@code item[]} for each row, as {@code ui/pick.jte} writes it. */
    public FormResult make(RouteCaller api, PageWriter writer, SignedInRequest request, Map<String, String> path) {
        List<String> selected = request.form().texts("item").stream().distinct().toList();
        String back = change.nextPage(path);
        if (selected.isEmpty() || selected.size() > Listing.SIZES.getLast()) {
            return new FormResult.Rejected(
                    "Nothing was changed", "Select 1 to " + Listing.SIZES.getLast() + " rows.", back);
        }
        long endNanos = System.nanoTime() + MAX_TIME.toNanos();
        List<Item> items = new ArrayList<>();
        for (String row : selected) {
            List<String> idAndName = List.of(row.split(" ", 2));
            String name = Printable.of(idAndName.getLast());
            Map<String, String> parameters = new HashMap<>(path);
            parameters.put(variable, idAndName.getFirst());
            items.add(
                    endNanos - System.nanoTime() > 0
                            ? Item.of(name, change.ask(api, request, parameters))
                            : new Item(
                                    name, "Not attempted", "bad", "The other changes took too long. Select it again."));
        }
        Frame frame = writer.frame(request, section, title, "craton-admin " + command + " --help");
        return new FormResult.Shown(writer.page("bulk-result.jte", frame, Map.of("items", items, "back", back)));
    }
}
