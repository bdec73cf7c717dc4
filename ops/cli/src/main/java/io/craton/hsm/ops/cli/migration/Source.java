package io.craton.hsm.ops.cli.migration;

import java.util.List;
import java.util.function.Function;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/** A token to migrate from. It is never changed. */
public interface Source extends AutoCloseable {
    /** For example {@code SoftHSM2 token web (serial number 1a2b)}. */
    String description();

    /** The caller wipes the PIN. */
    void login(byte[] pin) throws SourceException;

    List<SourceObject> objects() throws SourceException;

    @Override
    void close();

    /** The only token, or the only one with this label. */
    static <T> T select(List<T> tokens, Function<T, String> label, @Nullable String wanted) throws SourceException {
        List<T> found = tokens.stream()
                .filter(token -> wanted == null || wanted.equals(label.apply(token)))
                .toList();
        if (found.size() == 1) {
            return found.getFirst();
        }
        throw new SourceException(
                tokens.isEmpty()
                        ? "the source has no initialised token"
                        : "use --source-token to select exactly one of the source's tokens: "
                                + tokens.stream().map(label).sorted().collect(Collectors.joining(", ")));
    }
}
