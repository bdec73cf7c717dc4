package io.craton.hsm.ops.config;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowableOfType;

import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class GrpcSectionTest {
    @TempDir
    Path directory;

    private NodeFiles files() {
        return new NodeFiles(directory)
                .write("operators.pem", "-----BEGIN CERTIFICATE-----\n")
                .write("operators.crl", "DER")
                .with("admin.port", "7103")
                .with("admin.operators.authorities", "operators.pem")
                .with("admin.operators.revocation-lists", "[operators.crl]")
                .with("admin.operators.roles", "[{group = \"ou=ops\", roles = [operator]}]");
    }

    @Test
    void isOffUnlessConfiguredAndDefaultsToLoopback() throws ConfigurationException {
        assertThat(files().load().grpc()).isEmpty();
        assertThat(files().with("grpc.port", "7106").load().grpc())
                .contains(new NodeConfiguration.Grpc("127.0.0.1", 7106));
    }

    @Test
    void requiresOperators() {
        ConfigurationException refused = catchThrowableOfType(
                ConfigurationException.class,
                () -> new NodeFiles(directory).with("grpc.port", "7106").load());
        assertThat(refused.problems()).singleElement().asString().contains("grpc.port: gRPC requires admin.operators");
    }
}
