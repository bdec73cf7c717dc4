package io.craton.hsm.ops.console.page;

import java.util.List;
import java.util.stream.Stream;

/** The column headings of {@code ui/table.jte}, from left to right. */
public record Columns(List<Column> all) {
    /** @param style its CSS classes */
    public record Column(String title, String style) {}

    public static Columns of(String... titles) {
        return new Columns(List.of()).and(titles);
    }

    public Columns and(String... titles) {
        return styled("", titles);
    }

    public Columns numeric(String... titles) {
        return styled("num", titles);
    }

    /** Adds columns that a phone hides. */
    public Columns wideOnly(String... titles) {
        return styled("wide-only", titles);
    }

    /** Adds the column of buttons, whose heading only screen readers show. */
    public Columns actions() {
        return styled("unseen", "Actions");
    }

    public Columns styled(String style, String... titles) {
        Stream<Column> more = Stream.of(titles).map(title -> new Column(title, style));
        return new Columns(Stream.concat(all.stream(), more).toList());
    }
}
