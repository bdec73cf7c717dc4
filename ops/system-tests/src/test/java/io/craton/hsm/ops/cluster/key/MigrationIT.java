package io.craton.hsm.ops.cluster.key;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import io.craton.hsm.core.FreePorts;
import io.craton.hsm.core.Shell;
import io.craton.hsm.core.SoftHsm;
import io.craton.hsm.cryptoki.Cryptoki;
import io.craton.hsm.cryptoki.Pkcs11Exception;
import io.craton.hsm.cryptoki.Pkcs11Mechanism;
import io.craton.hsm.cryptoki.Pkcs11Module;
import io.craton.hsm.cryptoki.Pkcs11Session;
import io.craton.hsm.cryptoki.Pkcs11Template;
import io.craton.hsm.ops.cluster.AdminProgram;
import io.craton.hsm.ops.cluster.DocumentedPage;
import io.craton.hsm.ops.cluster.TestCluster;
import io.craton.hsm.ops.program.ExitCode;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.KeyPair;
import java.security.KeyPairGenerator;
import java.security.interfaces.ECPrivateKey;
import java.time.Duration;
import java.util.Arrays;
import java.util.HashMap;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Moves nginx from SoftHSM2 to the cluster, and tests docs/operate/migrating.md and import-export.md. */
@Tag("cluster")
@Timeout(600)
@Tag("full")
class MigrationIT {
    private static final Duration DEADLINE = Duration.ofMinutes(2);
    private static final Path NGINX = Path.of("/usr/sbin/nginx");
    private static final long DATA = 0;
    private static final long EC = 3;
    private static final long EC_PARAMS = 0x180;
    private static final long EC_POINT = 0x181;

    @SuppressWarnings("NullAway.Init")
    private static TestCluster cluster;

    @TempDir
    @SuppressWarnings("NullAway.Init")
    private Path directory;

    @BeforeAll
    static void takeToken() throws IOException {
        cluster = TestCluster.shared().withOwnToken("migration");
    }

    @Test
    void nginxContinuesWithTheSameKeyAfterAMigrationOf500Objects() throws Exception {
        assumeTrue(Files.isExecutable(NGINX), "nginx is not installed");
        SoftHsm old = source();
        old.run("""
                p11 --keypairgen --key-type rsa:2048 --label nginx --id 01
                PKCS11_MODULE_PATH=%s openssl req -new -x509 -subj /CN=www.example.org -engine pkcs11 -keyform engine \\
                    -key 'pkcs11:object=nginx;type=private?pin-source=file:old.pin' -out www.pem
                openssl x509 -in www.pem -outform DER -out www.der
                p11 --write-object www.der --type cert --label nginx --id 01
                p11 --keygen --key-type AES:32 --label tickets --sensitive
                """.formatted(SoftHsm.MODULE));
        fill(old, 124);
        assertNginxServes(SoftHsm.MODULE, SoftHsm.LABEL, directory.resolve("old.pin"), old.environment());
        AdminProgram admin = AdminProgram.demo(cluster, directory);
        String command = "key import --from softhsm " + old.tokens() + " --source-pin-file "
                + directory.resolve("old.pin") + " --slot " + cluster.slot() + " --pin-file " + cluster.pinFile();

        JsonNode report = migrate(admin, command);

        assertThat(report.at("/counts/imported").asInt()
                        + report.at("/counts/present").asInt())
                .isEqualTo(500);
        assertThat(report.findValuesAsText("matches"))
                .filteredOn(it -> !it.isEmpty())
                .hasSize(250);
        assertThat(migrate(admin, command).at("/counts/present").asInt()).isEqualTo(500);
        assertNginxServes(
                cluster.module(),
                cluster.token(),
                cluster.pinFile(),
                Map.of(
                        "CRATON_HSM_CONFIG",
                        cluster.clientConfiguration(cluster.nodes().toArray(String[]::new))
                                .toString()));
    }

    /** Repeats the command, as an operator would, if an election on the shared cluster interrupts it. */
    private static JsonNode migrate(AdminProgram admin, String command) throws IOException {
        AdminProgram.Ended ended = admin.run(command + " --output json");
        for (int left = 3; left > 0 && ended.exitCode() == ExitCode.UNAVAILABLE; left--) {
            ended = admin.run(command + " --output json");
        }
        assertThat(ended.exitCode()).as(ended.err()).isZero();
        return new ObjectMapper().readTree(ended.out());
    }

    @Test
    @Tag("long")
    void everyCommandOfThePagesWorks() throws Exception {
        SoftHsm old = source();
        old.run("p11 --keypairgen --key-type EC:prime256v1 --label page --id 77");
        Map<String, String> environment = new HashMap<>(old.environment());
        environment.put("CRATON_HOME", cluster.home().toString());
        environment.put("CRATON_ADMIN_CONFIG", directory.resolve("shell.conf").toString());
        String script = (DocumentedPage.commands("docs/operate/migrating.md")
                        + DocumentedPage.commands("docs/operate/import-export.md"))
                .replace("$CRATON_TOKEN", cluster.token())
                .replace("/var/lib/softhsm/tokens", old.tokens().toString());

        String output = cluster.run(
                environment,
                Duration.ofMinutes(8),
                "bash",
                "-ec",
                "cd '" + directory + "'\n" + DocumentedPage.ENVIRONMENT + script);

        assertThat(output)
                .contains("Can be imported:     2", "Imported:            2", "it is not extractable")
                .contains("would create 3 objects", "friendlyName: mail");
        assertThat(directory.resolve("chain.pem")).hasSameTextualContentAs(directory.resolve("mail.pem"));
    }

    private SoftHsm source() throws IOException, InterruptedException {
        Files.writeString(directory.resolve("old.pin"), SoftHsm.PIN);
        return SoftHsm.create(directory);
    }

    /** Each group is a key pair, an AES key and a data object. No key is extractable. */
    private static void fill(SoftHsm token, int groups) throws Pkcs11Exception, GeneralSecurityException {
        token.useInThisProcess();
        KeyPairGenerator generator = KeyPairGenerator.getInstance("EC");
        generator.initialize(256);
        byte[] curve = HexFormat.of().parseHex("06082a8648ce3d030107");
        try (Pkcs11Module module = Pkcs11Module.load(SoftHsm.MODULE);
                Pkcs11Session session = module.open(module.token(SoftHsm.LABEL), true)) {
            session.login(SoftHsm.PIN.getBytes(StandardCharsets.US_ASCII));
            for (int i = 0; i < groups; i++) {
                KeyPair pair = generator.generateKeyPair();
                byte[] info = pair.getPublic().getEncoded();
                byte[] point = Arrays.copyOfRange(info, info.length - 67, info.length);
                point[0] = 0x04;
                point[1] = 65;
                session.create(key(Cryptoki.CKO_PRIVATE_KEY, EC, "pair-" + i)
                        .bytes(EC_PARAMS, curve)
                        .bytes(
                                Cryptoki.CKA_VALUE,
                                ((ECPrivateKey) pair.getPrivate()).getS().toByteArray()));
                session.create(key(Cryptoki.CKO_PUBLIC_KEY, EC, "pair-" + i)
                        .bytes(EC_PARAMS, curve)
                        .bytes(EC_POINT, point));
                session.generateKey(
                        Pkcs11Mechanism.of(Cryptoki.CKM_AES_KEY_GEN),
                        key(Cryptoki.CKO_SECRET_KEY, Cryptoki.CKK_AES, "aes-" + i)
                                .number(Cryptoki.CKA_VALUE_LEN, 32));
                session.create(object(DATA, "data-" + i).bytes(Cryptoki.CKA_VALUE, info));
            }
        }
    }

    private static Pkcs11Template object(long objectClass, String label) {
        return new Pkcs11Template()
                .flag(Cryptoki.CKA_TOKEN, true)
                .number(Cryptoki.CKA_CLASS, objectClass)
                .text(Cryptoki.CKA_LABEL, label);
    }

    private static Pkcs11Template key(long objectClass, long keyType, String label) {
        return object(objectClass, label).number(Cryptoki.CKA_KEY_TYPE, keyType).text(Cryptoki.CKA_ID, label);
    }

    /** curl accepts only the certificate that was made for the key in SoftHSM2. */
    private void assertNginxServes(Path module, String token, Path pin, Map<String, String> environment)
            throws IOException, InterruptedException {
        int port = FreePorts.take();
        Path configuration = Files.writeString(
                directory.resolve("nginx.conf"), """
                daemon off; user %s; pid nginx.pid; error_log stderr;
                env SOFTHSM2_CONF; env CRATON_HSM_CONFIG;
                ssl_engine pkcs11;
                events {}
                http {
                    access_log off;
                    client_body_temp_path t1; proxy_temp_path t2; fastcgi_temp_path t3; uwsgi_temp_path t4; scgi_temp_path t5;
                    server {
                        listen 127.0.0.1:%d ssl;
                        ssl_certificate www.pem;
                        ssl_certificate_key "engine:pkcs11:pkcs11:token=%s;object=nginx;type=private?pin-source=file:%s";
                        location / { return 200 "served"; }
                    }
                }
                """.formatted(System.getProperty("user.name"), port, token, pin));
        Path log = directory.resolve("nginx.log");
        ProcessBuilder builder = new ProcessBuilder(
                        NGINX.toString(), "-e", "stderr", "-p", directory.toString(), "-c", configuration.toString())
                .redirectErrorStream(true)
                .redirectOutput(log.toFile());
        builder.environment().putAll(environment);
        builder.environment().put("PKCS11_MODULE_PATH", module.toString());
        Process nginx = builder.start();
        try {
            await().atMost(DEADLINE)
                    .pollInterval(Duration.ofMillis(500))
                    .failFast(() -> assertThat(nginx.isAlive())
                            .as(Files.readString(log))
                            .isTrue())
                    .untilAsserted(() -> assertThat(Shell.run(
                                    "curl",
                                    "-sS",
                                    "--noproxy",
                                    "*",
                                    "--cacert",
                                    directory.resolve("www.pem").toString(),
                                    "--resolve",
                                    "www.example.org:" + port + ":127.0.0.1",
                                    "https://www.example.org:" + port))
                            .isEqualTo("served"));
        } finally {
            List<ProcessHandle> workers = nginx.descendants().toList();
            nginx.destroy();
            nginx.waitFor(10, TimeUnit.SECONDS);
            nginx.destroyForcibly();
            workers.forEach(ProcessHandle::destroyForcibly);
        }
    }
}
