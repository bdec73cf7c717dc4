package io.craton.hsm.ops;

import static org.junit.jupiter.api.Assumptions.assumeTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Locale;
import java.util.stream.Stream;

/** The providers that {@code bin/test --full} installs from conda-forge, for {@link CondaProgram#OPENTOFU}. */
public enum TerraformProvider {
    AWS,
    VAULT;

    /**
     * Lets {@code tofu init} in this directory find the provider without a network: OpenTofu takes
     * {@code terraform.d/plugins} for a mirror. Skips the test if the provider is not installed.
     */
    public void mirrorIn(Path directory) throws IOException {
        String name = name().toLowerCase(Locale.ROOT);
        Path versions = Path.of(
                String.valueOf(System.getenv("CRATON_PROGRAM_CACHE")),
                "terraform-provider-" + name,
                "plugins/registry.terraform.io/hashicorp",
                name);
        assumeTrue(Files.isDirectory(versions), "the provider " + name + " is not installed: run bin/test --full");
        Path mirror = directory.resolve("terraform.d/plugins/registry.opentofu.org/hashicorp/" + name);
        try (Stream<Path> installed = Files.list(versions)) {
            for (Path version : installed.toList()) {
                Files.createSymbolicLink(
                        Files.createDirectories(mirror.resolve(version.getFileName()))
                                .resolve("linux_amd64"),
                        version.resolve("linux_amd64"));
            }
        }
    }
}
