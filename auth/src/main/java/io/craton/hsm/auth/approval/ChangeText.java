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

    public static ChangeText parse(String text) {
        String[] lines = text.split("\n", 3);
        return new ChangeText(lines[0], lines.length > 1 ? lines[1] : "", lines.length > 2 ? lines[2] : "");
    }

    /** The text to store. */
    public String joined() {
        return String.join("\n", request, description, basis);
    }
}
