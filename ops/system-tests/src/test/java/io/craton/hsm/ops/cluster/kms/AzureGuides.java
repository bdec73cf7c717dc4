package io.craton.hsm.ops.cluster.kms;

import static io.craton.hsm.ops.cluster.Guide.SET_UP;
import static io.craton.hsm.ops.cluster.KmsGuides.check;
import static org.assertj.core.api.Assertions.assertThat;

import com.nimbusds.jose.JOSEException;
import io.craton.hsm.auth.oidc.NpmPackages;
import io.craton.hsm.core.FreePorts;
import io.craton.hsm.core.Repository;
import io.craton.hsm.ops.CondaProgram;
import io.craton.hsm.ops.cluster.AdminProgram;
import io.craton.hsm.ops.cluster.Guide;
import io.craton.hsm.ops.cluster.GuideServer;
import io.craton.hsm.ops.cluster.KmsGuides;
import io.craton.hsm.ops.cluster.ProgramHost;
import io.craton.hsm.ops.cluster.ProgramLoad.Request;
import io.craton.hsm.ops.cluster.TestCluster;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.function.Function;

/** Sets up the programs of {@code docs/integrate/apis.md}, as {@link KmsGuides} does for the others. */
record AzureGuides(TestCluster cluster, KmsGuides guides) {
    static final Path CHECKS =
            Repository.resolve("ops/system-tests/src/test/resources/io/craton/hsm/ops/cluster/kms/azure");
    private static final String SECTION = "With Azure Key Vault";
    private static final String CHECK = "Check with Azure Key Vault";
    static final String[] OUTPUT = {"decrypted: order 1001", "password: correct horse"};

    /** The SDK has its own class path. Its checks name the token in the host, which only they can resolve. */
    Request java() throws IOException, JOSEException {
        ProgramHost.needs("mvn");
        Guide guide = sdk("azure-java", "azure.md#azure-sdk-for-java");
        guide.follow("Install the SDK", Duration.ofMinutes(5));
        guide.follow(SET_UP);
        assertThat(guide.host()
                        .run("""
                . etc/craton-hsm/azure.env
                echo '%1$s kms.example.org %2$s.kms.example.org' >hosts
                AZURE_KEYVAULT_URL=${AZURE_KEYVAULT_URL/%1$s/%2$s.kms.example.org}
                IDENTITY_ENDPOINT=${IDENTITY_ENDPOINT/%1$s/kms.example.org}
                java -ea -cp 'lib/*' -Djdk.net.hosts.file=hosts -Djavax.net.ssl.trustStore=etc/craton-hsm/kms-ca.p12 \\
                    -Djavax.net.ssl.trustStorePassword=changeit %3$s/Checks.java
                """.formatted(KmsGuides.PROXY_HOST, cluster.token(), CHECKS), Duration.ofMinutes(3)))
                .contains("all checks passed");
        runAsDemo(guide, "java -cp 'lib/*:.' Billing", "ClientAuthenticationException");
        return check(guide, OUTPUT);
    }

    Request javaScript() throws IOException, InterruptedException, JOSEException {
        Path installed = Repository.resolve("ops/system-tests/target/azure-sdk");
        NpmPackages.install(installed, AzureGuides.class, "azure/");
        Guide guide = sdk("azure-javascript", "azure.md#azure-sdk-for-javascript");
        guide.follow(SET_UP);
        guide.host().run("ln -s " + installed + "/node_modules; cp " + CHECKS + "/checks.mjs .");
        assertThat(guide.host().run(". etc/craton-hsm/azure.env; node checks.mjs"))
                .contains("all checks passed");
        runAsDemo(guide, "node tickets.mjs", "CredentialUnavailableError");
        return check(guide, OUTPUT);
    }

    /** Runs a program with nothing but the variables of the demo cluster, and again with a wrong API token. */
    void runAsDemo(Guide guide, String command, String exception) throws IOException {
        ProgramHost host = guide.host();
        Files.writeString(host.root().resolve("demo.env"), cluster.craton("env", "--for", "azure"));
        assertThat(host.run(". ./demo.env; " + command)).contains(OUTPUT);
        // Otherwise the SDK would go on to the developer's own accounts.
        assertThat(host.run(". ./demo.env; ! AZURE_TOKEN_CREDENTIALS=prod IDENTITY_HEADER=wrong " + command))
                .contains(exception);
    }

    Request sops() throws IOException {
        Guide guide = section("sops", CondaProgram.SOPS);
        assertThat(guide.follow(SECTION)).contains("azure_kv").doesNotContain("correct horse");
        guide.host().operate("key rotate sops-azure --yes --token " + cluster.token());
        return () -> assertThat(guide.follow(CHECK)).contains("password: correct horse");
    }

    Request cosign() throws IOException {
        Guide guide = guides.addressed(section("cosign", CondaProgram.COSIGN));
        guide.follow(SECTION);
        return () -> assertThat(guide.follow(CHECK)).contains("Verified OK");
    }

    Request vaultServer() throws IOException {
        String[] address = guides.address().split("\\.", 2);
        Guide guide = section("vault-unseal", CondaProgram.VAULT)
                .with("\"kms\"", '"' + address[0] + '"')
                .with("\"example.org:8200", '"' + address[1])
                .with("8300", FreePorts.take());
        GuideServer vault = GuideServer.started(guide, 0, () -> guide.start(SECTION));
        KmsGuides.awaitServer(guide.host(), vault.process(), () -> guide.follow("Initialise Vault"));
        return KmsGuides.restarting(vault, check(guide, "azurekeyvault", "Sealed                   false"));
    }

    /** A client certificate cannot pass this HAProxy, so curl calls a node, and another one if that is gone. */
    Request ekm() throws IOException {
        String name = "azure-ekm";
        ProgramHost host = guides.host(name);
        Guide guide = Guide.read(host, "external-keys.md#external-keys-for-azure-managed-hsm-ekm");
        host.grants().register(guide);
        host.granted(guide);
        Function<String, Request> on = node -> check(
                guide.with("https://kms.example.org:8200", cluster.kmsUrl(node)),
                "Craton HSM",
                "\"key_size\":256",
                "c2l4dGVlbiBieXRlIGtleQ");
        return () -> {
            try {
                on.apply("n1").send();
            } catch (AssertionError e) {
                assertThat(e.getMessage()).as("only the connection may fail").containsPattern("curl: \\((?!22\\))");
                on.apply("n2").send();
            }
        };
    }

    /** The guide of an SDK, on a host that also has a valid and an expired JWT. */
    private Guide sdk(String name, String page) throws IOException, JOSEException {
        ProgramHost host = host(name);
        RegisteredIssuer issuer = new RegisteredIssuer(AdminProgram.demo(cluster, host.root()), name, host.root());
        Files.writeString(host.root().resolve("valid.jwt"), issuer.jwt(Duration.ofHours(1)));
        Files.writeString(host.root().resolve("expired.jwt"), issuer.jwt(Duration.ofMinutes(-5)));
        return host.guide(page);
    }

    /** A guide that has a section for Azure, with the grants of that section. */
    private Guide section(String page, CondaProgram program) throws IOException {
        Guide guide = Guide.read(host("azure-" + page, program.path()), page + ".md");
        for (String command : guide.adminCommands(SECTION)) {
            guide.host().operate(command);
        }
        return guide;
    }

    ProgramHost host(String application, Path... programs) throws IOException {
        ProgramHost host = guides.registered(application, programs);
        guides.addressed(Guide.read(host, "apis.md#programs-for-azure-key-vault"))
                .follow(SET_UP);
        return host;
    }
}
