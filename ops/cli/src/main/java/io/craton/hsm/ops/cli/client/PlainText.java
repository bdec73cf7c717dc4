package io.craton.hsm.ops.cli.client;

import java.util.List;
import java.util.stream.Collectors;

/** Sanitises untrusted text for a terminal, so that a label cannot move the cursor or start a new line. */
public final class PlainText {
    private PlainText() {}

    public static String of(String text) {
        return text.codePoints()
                .map(point -> isPlain(point) ? point : '?')
                .collect(StringBuilder::new, StringBuilder::appendCodePoint, StringBuilder::append)
                .toString();
    }

    /** The sanitised lines, each with its line break. */
    public static String lines(List<String> lines) {
        return lines.stream().map(line -> of(line) + System.lineSeparator()).collect(Collectors.joining());
    }

    private static boolean isPlain(int point) {
        return switch (Character.getType(point)) {
            case Character.CONTROL,
                    Character.FORMAT,
                    Character.SURROGATE,
                    Character.LINE_SEPARATOR,
                    Character.PARAGRAPH_SEPARATOR -> false;
            default -> true;
        };
    }
}
