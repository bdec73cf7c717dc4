package io.craton.hsm.ops.cert;

import java.nio.file.Path;
import picocli.CommandLine.Option;

/** The {@code --repository} option. */
final class RepositoryOption {
    @Option(
            names = "--repository",
            paramLabel = "DIRECTORY",
            defaultValue = "${sys:craton.repository:-.}",
            description = "The repository that was built and tested; default: the one that contains bin/craton-cert.")
    private Path repository = Path.of("");

    Path path() {
        return repository;
    }
}
