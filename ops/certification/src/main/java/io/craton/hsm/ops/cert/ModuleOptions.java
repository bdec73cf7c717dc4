package io.craton.hsm.ops.cert;

import io.craton.hsm.crypto.TestableModule;
import io.craton.hsm.crypto.backend.CryptoStartException;
import io.craton.hsm.ops.cert.subject.PlainModule;
import io.craton.hsm.ops.config.NodeConfiguration;
import java.nio.file.Path;
import java.util.Optional;
import picocli.CommandLine.Option;

/** The option that selects the backend under test. */
final class ModuleOptions {
    @Option(
            names = "--backend",
            paramLabel = "BACKEND",
            description =
                    "One of ${COMPLETION-CANDIDATES}. The default, auto, selects the backend for each mechanism as a"
                            + " node does. bcfips runs in approved mode.")
    private TestableModule.Subject backend = TestableModule.Subject.AUTO;

    TestableModule.Subject backend() {
        return backend;
    }

    PlainModule open() throws CertException {
        try {
            return PlainModule.open(
                    backend,
                    Optional.ofNullable(System.getProperty(NodeConfiguration.BACKENDS_PROPERTY))
                            .map(Path::of));
        } catch (CryptoStartException e) {
            throw new CertException(e.getMessage());
        }
    }
}
