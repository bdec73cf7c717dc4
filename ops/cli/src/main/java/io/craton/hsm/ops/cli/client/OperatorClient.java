package io.craton.hsm.ops.cli.client;

import com.fasterxml.jackson.databind.JsonNode;
import io.craton.hsm.core.admin.AdminOperation;
import io.craton.hsm.ops.cli.client.ConnectionSettings.ClientKey;
import io.craton.hsm.ops.program.CliException;
import io.craton.hsm.ops.program.ExitCode;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** The administration API of one node for other programs, with an operator's certificate. Thread-safe. */
public final class OperatorClient {
    private final ConnectionSettings settings;
    private final Path certificate;

    /** @param endpoint {@code https://HOST:PORT} */
    public OperatorClient(String endpoint, Path authorities, Path certificate, Path privateKey) {
        this.settings = new ConnectionSettings(
                List.of(endpoint), authorities, Optional.of(new ClientKey(certificate, privateKey)));
        this.certificate = certificate;
    }

    /**
     * Calls an operation once.
     *
     * @param fields of the request: strings, lists of strings, integers, booleans, and secrets as {@code char[]}
     * @return the response; empty if the change now waits for approval
     */
    public Optional<JsonNode> call(AdminOperation operation, Map<String, ?> fields, Object... pathValues)
            throws CliException {
        AdminClient client = new AdminClient(settings, Optional.empty());
        try (RequestBody body = new RequestBody()) {
            fields.forEach((name, value) -> {
                switch (value) {
                    case Integer number -> body.put(name, number.longValue());
                    case char[] secret -> body.secret(name, secret);
                    case Boolean flag -> body.put(name, flag.booleanValue());
                    case String text -> body.put(name, text);
                    case List<?> texts ->
                        body.put(name, texts.stream().map(String.class::cast).toList());
                    default -> throw new IllegalArgumentException("the field " + name + " has an unsupported type");
                }
            });
            return Optional.of(client.send(operation, body, pathValues));
        } catch (CliException e) {
            if (e.exitCode() == ExitCode.APPROVAL_PENDING) {
                return Optional.empty();
            }
            throw e;
        }
    }

    /**
     * Saves this connection as a profile of {@code craton-admin}.
     *
     * @return false if the profile belongs to another operator, and is kept
     */
    public boolean saveAs(Profile profile) throws IOException {
        if (profile.exists()
                && !ConnectionSettings.savedCertificate(profile.file())
                        .equals(Optional.of(certificate.toAbsolutePath()))) {
            return false;
        }
        settings.save(profile.file());
        return true;
    }
}
