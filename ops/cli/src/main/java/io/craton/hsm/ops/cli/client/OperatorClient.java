package io.craton.hsm.ops.cli.client;

import io.craton.hsm.ops.api.Endpoint;
import io.craton.hsm.ops.cli.client.ConnectionSettings.ClientKey;
import io.craton.hsm.ops.program.CliException;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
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
     * @throws CliException also if the change now waits for approval
     */
    public <Q extends Record, R extends Record> R call(Endpoint<Q, R> endpoint, Q request, Object... pathValues)
            throws CliException {
        return new AdminClient(settings, Optional.empty())
                .call(endpoint, request, pathValues)
                .value();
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
