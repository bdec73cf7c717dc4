package io.craton.hsm.ops.cluster;

import io.craton.hsm.auth.TestPki;
import io.craton.hsm.auth.ldap.Slapd;
import io.craton.hsm.auth.oidc.NodeProvider;
import io.craton.hsm.core.FreePorts;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.List;
import java.util.Map;

/**
 * The directory and OpenID provider for operator sign-in on the shared cluster. They are always configured, but run
 * only when a test starts them.
 *
 * @param home the cluster's directory
 */
public record SignInProviders(Path home) {
    private static final String SECRET = "a-client-secret-for-a-test-0123456789";
    private static final String AUTHORITY = "ca";

    /**
     * Chooses ports, creates secrets and a CA, and adds them to the configuration of nodes that have not started yet.
     */
    static void configure(Path home) {
        try {
            SignInProviders providers = new SignInProviders(home);
            Path files = Files.createDirectories(providers.files());
            TestPki pki = new TestPki(files, AUTHORITY);
            Path password = secret(files.resolve("ldap.password"), "service");
            Path clientSecret = secret(files.resolve("idp.secret"), SECRET);
            int directoryPort = FreePorts.take();
            int issuerPort = FreePorts.take();
            Files.writeString(files.resolve("ports"), directoryPort + "\n" + issuerPort + "\n");
            String section = """
                    sign-in {
                      directories = [ {
                        name = corp
                        servers = [ { host = 127.0.0.1, port = %d } ]
                        authorities = "%s"
                        account { dn = "cn=hsm,dc=example,dc=com", password-file = "%s" }
                        people { base = "ou=people,dc=example,dc=com", object-class = inetOrgPerson }
                        groups { base = "ou=groups,dc=example,dc=com" }
                        roles = [
                          { group = "cn=security,ou=groups,dc=example,dc=com", roles = [ security-officer ] }
                          { group = "cn=readers,ou=groups,dc=example,dc=com", roles = [ viewer ] }
                        ]
                      } ]
                      oidc = [ {
                        name = idp
                        issuer = "http://127.0.0.1:%d"
                        client { id = hsm, secret-file = "%s", redirect = "%s" }
                        claims { scopes = [ groups ] }
                        roles = [ { group = staff, roles = [ viewer ] } ]
                      } ]
                    }
                    """.formatted(
                    directoryPort, pki.file("ca.pem"), password, issuerPort, clientSecret, providers.redirect());
            for (String node : List.of("n1", "n2", "n3")) {
                Files.writeString(home.resolve(node).resolve("node.conf"), section, StandardOpenOption.APPEND);
            }
        } catch (Exception e) {
            throw new AssertionError(e);
        }
    }

    private static Path secret(Path file, String text) throws Exception {
        Files.writeString(file, text);
        return Files.setPosixFilePermissions(file, PosixFilePermissions.fromString("rw-------"));
    }

    private Path files() {
        return home.resolve("sign-in");
    }

    /** Browsers are redirected to n2. */
    private String redirect() {
        return TestCluster.consoleUrl(home, "n2") + "/sign-in/oidc/idp/return";
    }

    private int port(int line) throws Exception {
        return Integer.parseInt(Files.readAllLines(files().resolve("ports")).get(line));
    }

    public int issuerPort() throws Exception {
        return port(1);
    }

    /** @param ldif the directory's entries */
    public Slapd startDirectory(Path scratch, String ldif) throws Exception {
        return new Slapd(scratch, TestPki.made(files(), AUTHORITY), ldif, port(0));
    }

    /** The provider posts logouts to n2, whose certificate is issued by the cluster's CA. */
    public NodeProvider startIssuer(String keyId) throws Exception {
        return new NodeProvider(
                issuerPort(),
                keyId,
                SECRET,
                URI.create(redirect()),
                URI.create(ApiClient.url(home, "n2") + "/api/v1/oidc/idp/back-channel-logout"),
                Map.of("NODE_EXTRA_CA_CERTS", home.resolve("ca/ca.pem").toString()));
    }
}
