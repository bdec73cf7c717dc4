package io.craton.hsm.ops.cluster.pkcs11;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.craton.hsm.core.Repository;
import io.craton.hsm.ops.cluster.ClientCommand;
import io.craton.hsm.ops.cluster.TestCluster;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import javax.tools.ToolProvider;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Tests third-party clients (OpenSC and two Java versions) and a C program that reproduces their worst habits. {@link
 * GuidesIT} covers the other clients.
 */
@Tag("cluster")
class ClientsIT {
    private static final Path NATIVE_TESTS = Path.of("src/test/native").toAbsolutePath();

    /** Aliases that have a certificate chain. */
    private static final Set<String> CERTIFIED = new HashSet<>();

    private static TestCluster cluster;

    @TempDir
    static Path shared;

    @TempDir
    Path directory;

    private final List<String> temporaryPairs = new ArrayList<>();

    @BeforeAll
    static void start() throws IOException {
        cluster = TestCluster.shared().withOwnToken("clients");
        compileTraps();
        createAuthority();
        configureJava();
        compileForJava17();
    }

    /** Compiling once is cheaper than launching the source file each time. */
    private static void compileForJava17() {
        Path sources = Path.of("src/test/java/io/craton/hsm/ops/cluster/pkcs11");
        assertThat(ToolProvider.getSystemJavaCompiler()
                        .run(
                                null,
                                null,
                                null,
                                "--release",
                                "17",
                                "-proc:none",
                                "-d",
                                shared.toString(),
                                sources.resolve("SunPkcs11Program.java").toString(),
                                sources.resolve("TokenTlsProgram.java").toString()))
                .isZero();
    }

    private static void configureJava() throws IOException {
        Files.writeString(
                shared.resolve("java-pkcs11.conf"),
                Files.readString(cluster.home().resolve("java-pkcs11.conf"))
                        .replace("slotListIndex = 0", "slot = " + cluster.slot()));
    }

    private static void compileTraps() {
        Path generated = Repository.resolve("pkcs11-gateway/client/target/generated-native");
        command("gcc", "-std=c11", "-O1", "-Wall", "-Wextra", "-Werror", "-I" + generated)
                .and("-o", shared.resolve("p11_traps"), NATIVE_TESTS.resolve("p11_traps.c"), "-ldl", "-lpthread")
                .run();
    }

    /** Creates one CA outside the token for all tests, because Java finds issuers by name. */
    private static void createAuthority() {
        command("openssl", "req", "-x509", "-newkey", "ec", "-pkeyopt", "ec_paramgen_curve:P-256", "-nodes")
                .and("-keyout", shared.resolve("ca.key"), "-out", shared.resolve("ca.pem"))
                .and("-subj", "/CN=authority", "-days", "2")
                .run();
    }

    private static ClientCommand command(String... words) {
        return ClientCommand.of(cluster, words);
    }

    private static ClientCommand pkcs11Tool(Object... arguments) throws IOException {
        return ClientCommand.pkcs11Tool(cluster, arguments);
    }

    @ParameterizedTest
    @CsvSource({"rsa:2048, 11, SHA256-RSA-PKCS", "EC:prime256v1, 12, ECDSA-SHA256"})
    void opensslVerifiesWhatPkcs11ToolSigned(String keyType, String id, String mechanism) throws IOException {
        Path data = Files.writeString(directory.resolve("data"), "what is signed");
        Path signature = directory.resolve("signature");
        Path publicKey = directory.resolve("public.der");
        pkcs11Tool("--keypairgen", "--key-type", keyType, "--label", "pair" + id, "--id", id)
                .run();
        pkcs11Tool("--sign", "--mechanism", mechanism, "--id", id, "--signature-format", "openssl")
                .and("--input-file", data, "--output-file", signature)
                .run();
        pkcs11Tool("--read-object", "--type", "pubkey", "--id", id, "--output-file", publicKey)
                .run();

        assertThat(command("openssl", "dgst", "-sha256", "-keyform", "DER")
                        .and("-verify", publicKey, "-signature", signature, data)
                        .run())
                .contains("Verified OK");
    }

    /** The tool inspects the key and sends the PIN again after starting the signature. */
    @Test
    @Tag("full")
    void pkcs11ToolSignsWithAKeyThatAsksForThePinEachTime() throws IOException {
        Path data = Files.writeString(directory.resolve("data"), "what is signed");
        Path signature = directory.resolve("signature");
        pkcs11Tool("--keypairgen", "--key-type", "EC:prime256v1", "--label", "asking", "--id", "15", "--always-auth")
                .run();
        assertThat(pkcs11Tool("--list-objects", "--type", "privkey", "--id", "15")
                        .run())
                .contains("always authenticate");
        pkcs11Tool("--sign", "--mechanism", "ECDSA-SHA256", "--id", "15")
                .and("--input-file", data, "--output-file", signature)
                .run();
        assertThat(pkcs11Tool("--verify", "--mechanism", "ECDSA-SHA256", "--id", "15")
                        .and("--input-file", data, "--signature-file", signature)
                        .run())
                .contains("Signature is valid");
    }

    /** The tool asks for a derived key with every usage, which the default key policy must accept. */
    @Test
    @Tag("full")
    void pkcs11ToolDerivesTheSameSecretAsOpenssl() throws IOException {
        Path tokenPublic = directory.resolve("token.der");
        Path peerPrivate = directory.resolve("peer.pem");
        Path peerPublic = directory.resolve("peer.der");
        Path byToken = directory.resolve("by-token");
        Path byOpenssl = directory.resolve("by-openssl");
        command("openssl", "genpkey", "-algorithm", "EC", "-pkeyopt", "ec_paramgen_curve:P-256")
                .and("-out", peerPrivate)
                .run();
        command("openssl", "pkey", "-pubout", "-outform", "DER")
                .and("-in", peerPrivate, "-out", peerPublic)
                .run();
        generatePair("agreement", "EC:prime256v1", "--usage-derive", "--id", "21");
        pkcs11Tool("--read-object", "--type", "pubkey", "--id", "21", "--output-file", tokenPublic)
                .run();

        pkcs11Tool("--derive", "--mechanism", "ECDH1-DERIVE", "--id", "21")
                .and("--input-file", peerPublic, "--output-file", byToken)
                .run();

        command("openssl", "pkeyutl", "-derive", "-peerform", "DER")
                .and("-inkey", peerPrivate, "-peerkey", tokenPublic, "-out", byOpenssl)
                .run();
        assertThat(byToken).hasSize(32).hasSameBinaryContentAs(byOpenssl);
    }

    /** Without CKA_EC_POINT on the private key, libp11 takes the first public key with the same ID, and here both IDs are empty. */
    @Test
    @Tag("full")
    void opensslRequestsACertificateForTheRightKeyWhenKeysHaveNoId() throws IOException {
        List<String> labels = List.of("no-id-1", "no-id-2");
        for (String label : labels) {
            generatePair(label, "EC:prime256v1", "--usage-sign");
        }
        for (String label : labels) {
            Path request = directory.resolve(label + ".csr");
            String key = uri(label, "private") + ";pin-value=" + Files.readString(cluster.pinFile());
            command("openssl", "req", "-new", "-engine", "pkcs11", "-keyform", "engine")
                    .and("-key", key, "-subj", "/CN=" + label, "-out", request)
                    .run();

            assertThat(command("openssl", "req", "-verify", "-noout")
                            .and("-in", request)
                            .run())
                    .as(label)
                    .contains("verify OK");
        }
    }

    @Test
    @Tag("full")
    void p11toolExportsAnEd25519PublicKeyThatVerifiesSignaturesOfTheToken() throws IOException {
        assumeTrue(Files.isExecutable(Path.of("/usr/bin/p11tool")), "p11tool is not installed");
        Path data = Files.writeString(directory.resolve("data"), "signed with Ed25519");
        Path signature = directory.resolve("signature");
        Path publicKey = directory.resolve("public.pem");
        generatePair("ed25519", "EC:edwards25519", "--id", "22");
        pkcs11Tool("--sign", "--mechanism", "EDDSA", "--id", "22")
                .and("--input-file", data, "--output-file", signature)
                .run();

        command("p11tool", "--batch", "--login", "--set-pin", Files.readString(cluster.pinFile()))
                .and("--provider", cluster.module(), "--outfile", publicKey)
                .and("--export-pubkey", uri("ed25519", "public"))
                .run();

        assertThat(command("openssl", "pkeyutl", "-verify", "-rawin", "-pubin")
                        .and("-inkey", publicKey, "-in", data, "-sigfile", signature)
                        .run())
                .contains("Signature Verified Successfully");
    }

    private static String uri(String label, String type) {
        return "pkcs11:token=" + cluster.token() + ";object=" + label + ";type=" + type;
    }

    /** Generates a key pair that is deleted after the test. */
    private void generatePair(String label, String keyType, Object... options) throws IOException {
        pkcs11Tool("--keypairgen", "--key-type", keyType, "--label", label)
                .and(options)
                .run();
        temporaryPairs.add(label);
    }

    /** These keys would disturb other tests. An Ed25519 key, for example, hides all keys from OpenSSL's engine. */
    @AfterEach
    void deleteTemporaryPairs() throws IOException {
        for (String label : temporaryPairs) {
            for (String type : List.of("pubkey", "privkey")) {
                pkcs11Tool("--delete-object", "--type", type, "--label", label).run();
            }
        }
    }

    @ParameterizedTest
    @Tag("full")
    @CsvSource({"--test, No errors", "--test-fork, Calling C_Initialize in forked child process"})
    void openscsToolFindsNothingWrong(String test, String said) throws IOException {
        pkcs11Tool("--keypairgen", "--key-type", "rsa:2048", "--label", "tested", "--id", "41")
                .run();
        cluster.changePolicy("--add-exemption sha1-signing");
        assertThat(pkcs11Tool(test).run()).contains(said);
    }

    private static String at(String node, ClientCommand program) {
        return command("env", "CRATON_HSM_CONFIG=" + cluster.clientConfiguration(node))
                .and(program.words().toArray())
                .run();
    }

    @Test
    @Tag("full")
    void signsWithSha1OnlyWhileTheTokenAllowsIt() throws IOException {
        Path hash = Files.write(directory.resolve("hash"), new byte[20]);
        pkcs11Tool("--keypairgen", "--key-type", "EC:prime256v1", "--label", "legacy", "--id", "5a01")
                .run();
        for (String mechanism : List.of("ECDSA", "ECDSA-SHA1")) {
            ClientCommand sign = pkcs11Tool("--sign", "-m", mechanism, "--id", "5a01", "-i", hash, "-o", "/dev/null");
            cluster.changePolicy("--add-exemption sha1-signing");
            at("n3", sign);
            cluster.changePolicy("--remove-exemption sha1-signing");
            assertThatThrownBy(() -> at("n3", sign)).hasMessageContaining("C_Sign");
        }
    }

    @Test
    @Tag("full")
    void openscsToolCallsFromSeveralThreads() {
        assertThat(command("pkcs11-tool", "--module", cluster.module().toString())
                        .and("--test-threads", "ILGISLT0", "--test-threads", "ILGISLT0")
                        .run())
                .contains(TestCluster.TOKEN, "test_threads cleanup finished")
                .doesNotContain("CKR_DEVICE_ERROR");
    }

    @ParameterizedTest
    @Tag("full")
    @ValueSource(ints = {17, 25})
    void javaKeepsACertificateChainAndSigns(int version) {
        Optional<Path> home = jdk(version);
        assumeTrue(home.isPresent(), "there is no JDK " + version);
        Path bin = home.orElseThrow().resolve("bin");
        String alias = aliasWithChain(bin, version);

        String said = java(bin, SunPkcs11Program.class)
                .and(shared.resolve("java-pkcs11.conf"), cluster.pinFile(), alias)
                .run();

        assertThat(said)
                .contains("chain of " + alias + ": 2")
                .contains("signed with " + alias)
                .contains("signed with a new EC key")
                .contains("signed with a new RSA key")
                .contains("encrypted and decrypted with AES-GCM")
                .contains("authenticated with HMAC")
                .contains("agreed with ECDH")
                .contains("heard 42 over TLSv1.3");
        assertThat(keytool(bin, "-list")).contains(alias + ", PrivateKeyEntry");
    }

    /** The configuration makes secrets unreadable, so the handshake succeeds only if the token derives all of them. */
    @ParameterizedTest
    @Tag("full")
    @ValueSource(ints = {17, 25})
    void javaTalksTls12WithSecretsThatNeverLeaveTheToken(int version) throws IOException {
        Optional<Path> home = jdk(version);
        assumeTrue(home.isPresent(), "there is no JDK " + version);
        Path bin = home.orElseThrow().resolve("bin");
        String alias = aliasWithChain(bin, version);
        Path configuration = Files.write(
                directory.resolve("sensitive.conf"),
                Files.readAllLines(shared.resolve("java-pkcs11.conf")).stream()
                        .filter(line -> !line.contains("CKA_SENSITIVE = false"))
                        .toList());

        String said = java(bin, TokenTlsProgram.class)
                .and(configuration, cluster.pinFile(), alias)
                .and("TLS_ECDHE_ECDSA_WITH_AES_128_GCM_SHA256", "TLS_ECDHE_ECDSA_WITH_AES_256_GCM_SHA384")
                .and("TLS_ECDHE_ECDSA_WITH_AES_256_CBC_SHA384", "TLS_ECDHE_ECDSA_WITH_AES_128_CBC_SHA")
                .run();

        assertThat(said)
                .contains("heard 42 over TLSv1.2 with TLS_ECDHE_ECDSA_WITH_AES_128_GCM_SHA256")
                .contains("heard 42 over TLSv1.2 with TLS_ECDHE_ECDSA_WITH_AES_256_GCM_SHA384")
                .contains("heard 42 over TLSv1.2 with TLS_ECDHE_ECDSA_WITH_AES_256_CBC_SHA384")
                .contains("heard 42 over TLSv1.2 with TLS_ECDHE_ECDSA_WITH_AES_128_CBC_SHA");
    }

    private static ClientCommand java(Path bin, Class<?> program) {
        return command(bin.resolve("java").toString(), "-XX:TieredStopAtLevel=1", "-XX:+UseSerialGC")
                .and("-cp", shared, program.getName());
    }

    /** The alias of a key with a certificate chain, created once for all tests by that version's keytool. */
    private String aliasWithChain(Path bin, int version) {
        String alias = "java" + version;
        if (CERTIFIED.add(alias)) {
            importChain(bin, alias);
        }
        return alias;
    }

    /** Follows an administrator's steps: generate a key, have it certified, import the chain. */
    private void importChain(Path bin, String alias) {
        Path request = directory.resolve("request.pem");
        Path chain = directory.resolve("chain.pem");
        keytool(
                bin,
                "-genkeypair",
                "-keyalg",
                "EC",
                "-groupname",
                "secp256r1",
                "-alias",
                alias,
                "-dname",
                "CN=" + alias);
        keytool(bin, "-certreq", "-alias", alias, "-file", request);
        command("openssl", "x509", "-req", "-days", "2", "-in")
                .and(request, "-CA", shared.resolve("ca.pem"), "-CAkey", shared.resolve("ca.key"))
                .and("-out", chain)
                .run();
        append(shared.resolve("ca.pem"), chain);
        keytool(bin, "-importcert", "-noprompt", "-alias", alias, "-file", chain);
    }

    private static void append(Path from, Path to) {
        command("sh", "-c", "cat \"$0\" >>\"$1\"").and(from, to).run();
    }

    private static String keytool(Path bin, Object... arguments) {
        return command(
                        bin.resolve("keytool").toString(),
                        "-J-XX:TieredStopAtLevel=1",
                        "-keystore",
                        "NONE",
                        "-storetype",
                        "PKCS11")
                .and("-providerClass", "sun.security.pkcs11.SunPKCS11")
                .and("-providerArg", shared.resolve("java-pkcs11.conf"))
                .and("-storepass:file", cluster.pinFile())
                .and(arguments)
                .run();
    }

    /** Finds a JDK of this version: the one that runs the tests, or an installed one. */
    private static Optional<Path> jdk(int version) {
        if (Runtime.version().feature() == version) {
            return Optional.of(Path.of(System.getProperty("java.home")));
        }
        try (Stream<Path> installed = Files.list(Path.of("/usr/lib/jvm"))) {
            return installed.filter(path -> isJdk(path, version)).findFirst();
        } catch (IOException e) {
            return Optional.empty();
        }
    }

    private static boolean isJdk(Path home, int version) {
        try {
            return Files.isExecutable(home.resolve("bin/keytool"))
                    && Files.readString(home.resolve("release")).contains("JAVA_VERSION=\"" + version + ".");
        } catch (IOException e) {
            return false;
        }
    }

    @ParameterizedTest
    @Tag("full")
    @ValueSource(
            strings = {
                "child-initializes-anew",
                "forks-while-threads-sign",
                "finalize-while-threads-sign",
                "finalize-at-exit",
                "reload-without-finalize",
                "many-initialize-at-once",
                "sockets-do-not-reach-other-programs",
                "application-closes-our-sockets",
                "gcm-round-trip",
            })
    void theLibraryEndures(String trap) {
        command(shared.resolve("p11_traps").toString())
                .and(cluster.module(), cluster.token(), cluster.pinFile(), trap)
                .run();
    }
}
