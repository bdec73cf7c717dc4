package io.craton.hsm.auth.approval;

import io.craton.hsm.core.PastedSecrets;
import io.craton.hsm.core.id.SlotSet;
import java.math.BigInteger;

/**
 * The parsed form of {@link ChangeRequest#text}, which has one part on each line.
 *
 * @param request the method, path and fields, without secrets
 * @param description what the change does, in words
 * @param basis a digest of further facts that the approval depends on
 * @param tokens those that the change concerns; only operators of all of them see the request
 */
public record ChangeText(String request, String description, String basis, SlotSet tokens) {
    private static final int HEX = 16;

    public ChangeText {
        if ((request + description).contains("\n")) {
            throw new IllegalArgumentException("line breaks must be escaped");
        }
        request = PastedSecrets.masked(request);
        description = PastedSecrets.masked(description);
    }

    /** @throws IllegalArgumentException unless the text is {@link #joined} */
    public static ChangeText parse(String text) {
        String[] lines = text.split("\n", 4);
        if (lines.length < 4) {
            throw new IllegalArgumentException("the text of a change has four lines");
        }
        return new ChangeText(lines[0], lines[1], lines[2], new SlotSet(new BigInteger(lines[3], HEX)));
    }

    /** The text to store. */
    public String joined() {
        return String.join("\n", request, description, basis, tokens.bits().toString(HEX));
    }
}
