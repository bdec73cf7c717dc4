package io.craton.hsm.ops.cli.client;

import io.craton.hsm.core.file.TextInput;
import io.craton.hsm.formats.file.FileDigest;
import io.craton.hsm.formats.file.PrivateFile;
import io.craton.hsm.ops.program.CliException;
import io.craton.hsm.ops.program.ExitCode;
import io.craton.hsm.ops.program.FileErrors;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * The token of a sign-in, stored in a file that only the owner can read. The token expires within a day.
 *
 * <p>The lines after the token name the endpoints and the CA of the sign-in, so that no other cluster gets it. Both are
 * needed: clusters can share a CA, and a forwarded port can lead to different clusters.
 */
public record SavedSignIn(Path file) {
    private static final int MAX_BYTES = 8192;
    private static final String CERTIFICATE = " certificate";

    /**
     * @param withCertificate whether the sign-in was made with a client certificate and is only valid together with it
     */
    public record Token(String token, boolean withCertificate) {
        @Override
        public String toString() {
            return "Token";
        }
    }

    public boolean exists() {
        return Files.exists(file);
    }

    /** Empty unless the sign-in was made with the CA and all endpoints of {@code settings}. */
    public Optional<Token> read(ConnectionSettings settings) throws CliException {
        try {
            if (!exists()) {
                return Optional.empty();
            }
            if (Files.size(file) > MAX_BYTES) {
                throw new CliException(ExitCode.USAGE, file + " is not a valid sign-in token file");
            }
            List<String> lines = TextInput.read(file, MAX_BYTES).lines().toList();
            if (!lines.containsAll(audience(settings))) {
                return Optional.empty();
            }
            String text = lines.getFirst();
            return Optional.of(
                    text.endsWith(CERTIFICATE)
                            ? new Token(text.substring(0, text.length() - CERTIFICATE.length()), true)
                            : new Token(text, false));
        } catch (IOException e) {
            throw new CliException(ExitCode.USAGE, file + " cannot be read: " + FileErrors.reason(e));
        }
    }

    /** @param settings with which the sign-in was made */
    public void write(String token, ConnectionSettings settings) throws CliException, IOException {
        String text = token + (settings.key().isPresent() ? CERTIFICATE : "") + "\n"
                + String.join("\n", audience(settings)) + "\n";
        PrivateFile.replace(file, text.getBytes(StandardCharsets.UTF_8));
    }

    public void delete() throws IOException {
        Files.deleteIfExists(file);
    }

    private static List<String> audience(ConnectionSettings settings) throws CliException {
        try {
            List<String> lines = new ArrayList<>(settings.endpoints());
            lines.add("ca-sha256:" + FileDigest.sha256(settings.authorities()));
            return lines;
        } catch (IOException e) {
            throw new CliException(ExitCode.USAGE, settings.authorities() + " cannot be read: " + FileErrors.reason(e));
        }
    }
}
