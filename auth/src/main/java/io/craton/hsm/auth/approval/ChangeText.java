package io.craton.hsm.auth.approval;

/**
 * The parts of {@link ChangeRequest#text}, which has one on each line.
 *
 * @param request the method, path and fields, without secrets
 * @param description what the change does, in words
 * @param basis a digest of further facts that the approval depends on
 */
public record ChangeText(String request, String description, String basis) {
    public ChangeText {
        if ((request + description).contains("\n")) {
            throw new IllegalArgumentException("line breaks must be escaped");
        }
    }

    /** @throws IllegalArgumentException unless the text is {@link #joined} */
    public static ChangeText parse(String text) {
        String[] lines = text.split("\n", 3);
        if (lines.length < 3) {
            throw new IllegalArgumentException("the text of a change has three lines");
        }
        return new ChangeText(lines[0], lines[1], lines[2]);
    }

    /** The text to store. */
    public String joined() {
        return String.join("\n", request, description, basis);
    }
}
