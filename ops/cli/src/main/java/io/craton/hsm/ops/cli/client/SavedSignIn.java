package io.craton.hsm.ops.cli.client;

import io.craton.hsm.formats.file.PrivateFile;
import io.craton.hsm.ops.program.ExitCode;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;

/** The token of a sign-in, stored in a file that only the owner can read. The token expires within a day. */
public record SavedSignIn(Path file) {
    private static final int MAX_BYTES = 256;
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

    public Optional<Token> read() throws CliException {
        try {
            if (!Files.exists(file)) {
                return Optional.empty();
            }
            if (Files.size(file) > MAX_BYTES) {
                throw new CliException(ExitCode.USAGE, file + " is not a valid sign-in token file");
            }
            String text = Files.readString(file).strip();
            return Optional.of(
                    text.endsWith(CERTIFICATE)
                            ? new Token(text.substring(0, text.length() - CERTIFICATE.length()), true)
                            : new Token(text, false));
        } catch (IOException e) {
            throw new CliException(ExitCode.USAGE, file + " cannot be read: " + FileErrors.reason(e));
        }
    }

    public void write(Token saved) throws IOException {
        String text = saved.token() + (saved.withCertificate() ? CERTIFICATE : "") + System.lineSeparator();
        PrivateFile.replace(file, text.getBytes(StandardCharsets.UTF_8));
    }

    public void delete() throws IOException {
        Files.deleteIfExists(file);
    }
}
