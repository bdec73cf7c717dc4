package io.craton.hsm.ops.chaos;

import io.craton.hsm.core.Repository;
import io.craton.hsm.core.Shell;
import io.craton.hsm.ops.cluster.AdminProgram;
import io.craton.hsm.ops.cluster.ApiClient;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.http.HttpClient;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** Reaches the nodes' ports with the files that {@code craton init} wrote to {@code home}. */
record Operators(Path home, Namespaces network) {
    static final int ADMIN_PORT = 7103;
    static final int KMS_PORT = 7110;
    static final String APPROVER = "approver";

    /** The path of a role's certificate and key, without their extensions. */
    Path files(String role) {
        return home.resolve("operators/" + role);
    }

    /** A client with the certificate and key in {@code files}, if any. */
    HttpClient client(@Nullable Path files) {
        return ApiClient.presenting(home, files)
                .version(HttpClient.Version.HTTP_1_1)
                .build();
    }

    /** Runs {@code craton-admin} in this process, at the first node. */
    AdminProgram securityOfficer() {
        return program("security-officer");
    }

    /** The same for a new operator who is a crypto officer and an approver. */
    AdminProgram approver() {
        Shell.run(
                Map.of("CRATON_HOME", home.toString()),
                Repository.resolve("bin/craton").toString(),
                "operator-certificate",
                "--roles",
                "approver,crypto-officer",
                APPROVER);
        return program(APPROVER);
    }

    private AdminProgram program(String operator) {
        try {
            return new AdminProgram(Files.write(home.resolve(operator + ".conf"), settings(operator, 1)));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** Runs {@code craton-admin node} on the machine of a node, so that it reaches only what this node reaches. */
    void changeNodes(int from, int asked, String... command) {
        try {
            Path settings = Files.write(home.resolve("admin.conf"), settings("cluster-admin", asked));
            List<String> words = new ArrayList<>(
                    List.of(Repository.resolve("bin/craton-admin").toString(), "node"));
            words.addAll(List.of(command));
            words.addAll(List.of("--no-wait", "--config", settings.toString()));
            Shell.run(network.command(from, words.toArray(String[]::new)).toArray(String[]::new));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private List<String> settings(String role, int node) {
        return List.of(
                "endpoint = https://" + network.address(node) + ":" + ADMIN_PORT,
                "ca = " + home.resolve("ca/ca.pem"),
                "certificate = " + files(role) + ".pem",
                "private-key = " + files(role) + ".key");
    }
}
