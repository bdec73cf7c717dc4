package io.craton.hsm.keys.file;

import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;

/** Recognises files that are mistaken for key files, or that hold keys in a format that is not supported. */
final class OtherFiles {
    private record Kind(Pattern start, String description) {
        Kind(String start, String description) {
            this(Pattern.compile("(?:\\xef\\xbb\\xbf)?\\s*+(?:" + start + ")"), description);
        }
    }

    private static final List<Kind> KINDS = List.of(
            new Kind("\\z", "it is empty"),
            new Kind("\\xff\\xfe|\\xfe\\xff", "it is text in UTF-16; save it as UTF-8"),
            new Kind("PuTTY-User-Key-File", "it is a PuTTY key; convert it with puttygen -O private-openssh"),
            new Kind("---- BEGIN SSH2 ", "it is a key in the SSH2 format; convert it with ssh-keygen -i"),
            new Kind("-----BEGIN PGP ", "it is in the OpenPGP format, which is not supported"),
            new Kind("\\{\\s*+\"", "it is JSON, and JSON Web Keys are not supported"),
            new Kind("PK\\x03\\x04|\\x1f\\x8b", "it is a compressed archive; unpack it first"),
            new Kind("M[A-I][A-Za-z0-9+/=\\s]{40,}+\\z", "it is Base64 without the BEGIN and END lines of PEM"));

    private OtherFiles() {}

    /**
     * A clause that says what the file is; empty if its kind is not listed.
     *
     * @param text one character for each byte
     */
    static Optional<String> describe(CharSequence text) {
        return KINDS.stream()
                .filter(kind -> kind.start.matcher(text).lookingAt())
                .map(Kind::description)
                .findFirst();
    }
}
