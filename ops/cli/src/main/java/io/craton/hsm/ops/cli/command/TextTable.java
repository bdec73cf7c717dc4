package io.craton.hsm.ops.cli.command;

import io.craton.hsm.ops.api.ApiEnum;
import io.craton.hsm.ops.cli.client.PlainText;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** A text table whose columns are as wide as their content. */
public final class TextTable {
    private final List<List<String>> rows = new ArrayList<>();

    public TextTable(String... headings) {
        rows.add(List.of(headings));
    }

    /** A missing value is shown as a dash, a list with spaces, and an enum as the API writes it. */
    public TextTable row(@Nullable Object... cells) {
        rows.add(Stream.of(cells)
                .map(TextTable::text)
                .map(text -> text.isEmpty() ? "-" : PlainText.of(text))
                .toList());
        return this;
    }

    private static String text(@Nullable Object cell) {
        return switch (cell) {
            case null -> "";
            case ApiEnum constant -> constant.text();
            case List<?> values -> values.stream().map(TextTable::text).collect(Collectors.joining(" "));
            default -> cell.toString();
        };
    }

    @Override
    public String toString() {
        int columns = rows.getFirst().size();
        int[] widths = new int[columns];
        rows.forEach(row -> {
            for (int i = 0; i < columns; i++) {
                widths[i] = Math.max(widths[i], row.get(i).length());
            }
        });
        StringBuilder text = new StringBuilder();
        for (List<String> row : rows) {
            StringBuilder line = new StringBuilder();
            for (int i = 0; i < columns; i++) {
                line.append(row.get(i)).repeat(' ', widths[i] - row.get(i).length() + 2);
            }
            text.append(line.toString().stripTrailing()).append('\n');
        }
        return text.toString();
    }
}
