package io.craton.hsm.ops.route;

import static io.craton.hsm.ops.route.KeyFixture.done;
import static io.craton.hsm.ops.route.KeyFixture.refusal;
import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import io.craton.hsm.core.Octets;
import io.craton.hsm.core.Shell;
import io.craton.hsm.core.admin.AdminOperation;
import io.craton.hsm.core.hsm.HsmRequest;
import io.craton.hsm.core.id.ObjectHandle;
import io.craton.hsm.core.object.AttributeType;
import io.craton.hsm.core.object.AttributeValue;
import io.craton.hsm.core.object.Attributes;
import io.craton.hsm.core.object.Template;
import io.craton.hsm.ops.http.JsonCaller.Reply;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.KeyStore;
import java.util.Base64;
import java.util.HashMap;
import java.util.Map;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Imports the files of the real OpenSSL and keytool, and lets OpenSSL and the JDK read the exported ones. */
class KeyFilesTest {
    private static final String PASSWORD = "correct horse battery";
    private static final String CHAIN = """
            openssl req -x509 -newkey ed25519 -nodes -keyout ca.key -subj /CN=ca -out ca.pem
            openssl genpkey -algorithm EC -pkeyopt ec_paramgen_curve:P-256 -out key.pem
            openssl req -x509 -key key.pem -subj /CN=leaf -CA ca.pem -CAkey ca.key -out leaf.pem
            """;

    private final KeyFixture keys = new KeyFixture();

    @TempDir
    @SuppressWarnings("NullAway.Init")
    private Path directory;

    @AfterEach
    void close() {
        keys.close();
    }

    @Test
    void importsAKeyInEveryEncodingOfOpenSsl() throws IOException {
        run(CHAIN);
        String publicKey = run("openssl pkey -in key.pem -pubout");
        String pkcs12 = "pkcs12 -export -inkey key.pem -in leaf.pem";
        for (String command : new String[] {
            "pkey -in key.pem -outform DER",
            "pkcs8 -topk8 -in key.pem -nocrypt -outform DER",
            "pkey -in key.pem -aes256",
            "pkey -in key.pem -traditional -aes128",
            "pkey -in key.pem -traditional -des3",
            "pkcs8 -topk8 -in key.pem -outform DER -v2 aes128 -v2prf hmacWithSHA512",
            "pkcs8 -topk8 -in key.pem -v1 PBE-SHA1-3DES",
            pkcs12,
            pkcs12 + " -legacy",
            pkcs12 + " -macalg sha512 -keypbe NONE -certpbe NONE"
        }) {
            run("openssl " + command + " -passout env:PASSWORD -out file");

            done(send(AdminOperation.KEY_IMPORT, "file", "label", "moved", "password", PASSWORD));

            // The token skips a key that it has, and would list another one.
            assertThat(keys.list(Map.of()).findValuesAsText("label"))
                    .as(command)
                    .containsExactly("moved");
        }
        assertThat(keys.show(handle("moved")).path("publicKey").asText()).isEqualTo(publicKey);
    }

    @Test
    void importsPkcs12WithItsChainAfterADryRun() throws IOException {
        run(
                CHAIN
                        + "openssl pkcs12 -export -inkey key.pem -in leaf.pem -certfile ca.pem -name web -passout env:PASSWORD -out a");

        assertThat(refusal(send(AdminOperation.KEY_IMPORT, "a"))).contains("protected by a password");
        assertThat(refusal(send(AdminOperation.KEY_IMPORT, "a", "password", "other")))
                .contains("password is wrong");
        assertThat(done(send(AdminOperation.KEY_IMPORT_CHECK, "a", "password", PASSWORD))
                        .findValuesAsText("label"))
                .containsExactly("web", "web", "web", "CN=ca");
        assertThat(keys.list(Map.of()).path("keys")).isEmpty();

        assertThat(done(send(AdminOperation.KEY_IMPORT, "a", "password", PASSWORD))
                        .path("objects"))
                .hasSize(4);
        assertThat(done(send(AdminOperation.KEY_IMPORT, "a", "password", PASSWORD))
                        .path("objects"))
                .isEmpty();
        assertThat(keys.show(handle("web")).at("/certificates/0/matchesKey").asBoolean())
                .isTrue();
    }

    @Test
    void importsCertificatesAndPublicKeysInDerAndLongChainsInPem() throws IOException {
        run(CHAIN + """
                openssl x509 -in ca.pem -outform DER -out ca.der
                openssl pkey -in key.pem -pubout -outform DER -out public.der
                for i in $(seq 20); do
                    openssl req -x509 -newkey ed25519 -nodes -keyout other.key -subj /CN=$i -addext nsComment=$(printf %0400d 0)
                done >many.pem
                """);

        assertThat(done(send(AdminOperation.KEY_IMPORT, "ca.der")).path("objects"))
                .hasSize(1);
        assertThat(done(send(AdminOperation.KEY_IMPORT, "public.der", "label", "peer"))
                        .path("objects"))
                .hasSize(1);
        assertThat(done(send(AdminOperation.KEY_IMPORT, "many.pem")).path("objects"))
                .hasSize(20);
    }

    @Test
    void createsNothingIfOneKeyOfAFileIsUnacceptable() throws IOException {
        run(CHAIN + """
                openssl req -x509 -newkey rsa:1024 -nodes -keyout small.key -subj /CN=small -out small.pem
                openssl pkcs12 -export -inkey small.key -in small.pem -certfile ca.pem -name old -passout env:PASSWORD -out a
                """);

        assertThat(refusal(send(AdminOperation.KEY_IMPORT, "a", "password", PASSWORD)))
                .contains("RSA 1024", "\"old\"", "size is not supported");
        assertThat(keys.list(Map.of()).path("keys")).isEmpty();
    }

    @ParameterizedTest
    @ValueSource(strings = {"JKS", "JCEKS", "PKCS12"})
    @Tag("full")
    void importsTheKeystoresOfKeytool(String type) throws Exception {
        String keyPassword = type.equals("PKCS12") ? PASSWORD : "another password";
        String keytool = System.getProperty("java.home") + "/bin/keytool -J-XX:TieredStopAtLevel=1 -J-XX:+UseSerialGC"
                + " -keystore store -storetype " + type + " -storepass:env PASSWORD -keypass '" + keyPassword + "' ";
        boolean hasSecret = !type.equals("JKS");
        run(keytool + "-genkeypair -alias server -keyalg EC -dname CN=server\n"
                + (hasSecret ? keytool + "-genseckey -alias data -keyalg AES -keysize 256" : ""));
        String[] fields = {"password", PASSWORD, "keyPassword", keyPassword, "exportable", "true"};

        assertThat(refusal(send(AdminOperation.KEY_IMPORT, "store", "password", PASSWORD, "keyPassword", "wrong")))
                .contains("password is wrong");
        assertThat(refusal(send(AdminOperation.KEY_IMPORT, "store", "password", PASSWORD, "alias", "none")))
                .contains("no entry with this alias");
        assertThat(done(send(AdminOperation.KEY_IMPORT, "store", fields)).path("objects"))
                .hasSize(hasSecret ? 4 : 3);
        assertThat(done(send(AdminOperation.KEY_IMPORT, "store", fields)).path("objects"))
                .isEmpty();

        KeyStore original = KeyStore.getInstance(directory.resolve("store").toFile(), PASSWORD.toCharArray());
        String alias = hasSecret ? "data" : "server";
        KeyStore copy =
                KeyStore.getInstance(export(alias, hasSecret ? "pkcs12" : "jks").toFile(), PASSWORD.toCharArray());
        if (hasSecret) {
            assertThat(copy.getKey(alias, PASSWORD.toCharArray()))
                    .isEqualTo(original.getKey(alias, keyPassword.toCharArray()));
        } else {
            assertThat(copy.getKey(alias, PASSWORD.toCharArray()).getAlgorithm())
                    .isEqualTo("EC");
            assertThat(copy.getCertificateChain(alias)).isEqualTo(original.getCertificateChain(alias));
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"RSA", "EC -pkeyopt ec_paramgen_curve:P-521", "ED25519"})
    @Tag("full")
    void exportsTheKeyThatWasImported(String algorithm) throws IOException {
        run("openssl genpkey -out key.pem -algorithm " + algorithm);
        done(send(AdminOperation.KEY_IMPORT, "key.pem", "label", "k", "exportable", "true"));

        Path file = export("k", algorithm.equals("RSA") ? "pkcs8" : "pem");

        assertThat(run("openssl pkey -pubout -passin env:PASSWORD -in " + file))
                .isEqualTo(run("openssl pkey -pubout -in key.pem"));
        assertThat(run("openssl pkey -check -noout -passin env:PASSWORD -in " + file))
                .contains("Key is valid");
    }

    @Test
    @Tag("full")
    void exportsPkcs12WithTheChainForOpenSslAndJava() throws Exception {
        run(CHAIN + "cat key.pem leaf.pem ca.pem >all.pem");
        done(send(AdminOperation.KEY_IMPORT, "all.pem", "label", "web", "exportable", "true"));

        Path file = export("web", "pkcs12");

        assertThat(run("openssl pkcs12 -nodes -passin env:PASSWORD -in " + file))
                .contains("friendlyName: web", run("cat key.pem"), run("cat leaf.pem"), run("cat ca.pem"));
        assertThat(KeyStore.getInstance(file.toFile(), PASSWORD.toCharArray()).getCertificateChain("web"))
                .hasSize(2);
    }

    @Test
    void exportsOnlyTheCertificatesOfAProtectedKey() throws IOException {
        run(CHAIN + "cat key.pem leaf.pem ca.pem >all.pem");
        done(send(AdminOperation.KEY_IMPORT, "all.pem", "label", "web"));

        assertThat(refusal(exported("web", "pem"))).contains("not extractable");
        JsonNode chain = done(keys.call(
                AdminOperation.KEY_EXPORT, handle("web"), Map.of("format", "pem", "certificatesOnly", "true")));
        assertThat(Base64.getDecoder().decode(chain.path("file").asText()))
                .asString()
                .isEqualTo(run("cat leaf.pem ca.pem"));
    }

    @Test
    void saysWhyAKeyCannotBeExported() throws IOException {
        run("openssl genpkey -out key.pem -algorithm ED25519");
        done(send(AdminOperation.KEY_IMPORT, "key.pem", "label", "k", "exportable", "true"));

        assertThat(refusal(keys.call(AdminOperation.KEY_EXPORT, handle("k"), Map.of("format", "pem"))))
                .contains("needs a password");
        assertThat(refusal(keys.call(
                        AdminOperation.KEY_EXPORT, handle("k"), Map.of("format", "pem", "password", "11 letters."))))
                .contains("at least 12");
        assertThat(refusal(exported("k", "jks"))).contains("needs a certificate");
        set(AttributeType.END_DATE, text("20010101"));
        assertThat(refusal(exported("k", "pem"))).contains("its state is deactivated");
        set(AttributeType.WRAP_WITH_TRUSTED, AttributeValue.of(true));
        assertThat(refusal(exported("k", "pem"))).contains("trusted key");
        set(AttributeType.VENDOR_USAGE_LIMITS, text("sign=5"));
        assertThat(refusal(exported("k", "pem"))).contains("usage limits");
        set(AttributeType.SENSITIVE, AttributeValue.of(true));
        assertThat(refusal(exported("k", "pem"))).contains("it is sensitive");
    }

    private static AttributeValue text(String text) {
        return AttributeValue.of(Octets.wrap(text.getBytes(StandardCharsets.US_ASCII)));
    }

    @Test
    void exportsNoCopyOfAKeyThatWasLimitedLater() throws IOException {
        run("openssl genpkey -out key.pem -algorithm ED25519");
        done(send(AdminOperation.KEY_IMPORT, "key.pem", "label", "k", "exportable", "true"));
        ObjectHandle key = new ObjectHandle(Long.parseLong(handle("k")));
        Template label = Template.of(
                Attributes.builder().put(AttributeType.LABEL, text("copy")).build());
        keys.as("app", 1, session -> new HsmRequest.CopyObject(session, key, label));
        done(exported("copy", "pem"));

        set(AttributeType.VENDOR_USAGE_LIMITS, text("sign=5"));

        assertThat(refusal(exported("copy", "pem"))).contains("it has usage limits");
        keys.as("app", 1, session -> new HsmRequest.DestroyObject(session, key));
        assertThat(refusal(exported("copy", "pem"))).contains("it has usage limits");
    }

    private void set(AttributeType type, AttributeValue value) {
        ObjectHandle key = new ObjectHandle(Long.parseLong(handle("k")));
        Template change = Template.of(Attributes.builder().put(type, value).build());
        keys.as("app-" + type.id(), 1, session -> new HsmRequest.SetAttributes(session, key, change));
    }

    private String handle(String label) {
        return keys.list(Map.of("search", label)).at("/keys/0/key").asText();
    }

    private Reply exported(String label, String format) {
        return keys.call(AdminOperation.KEY_EXPORT, handle(label), Map.of("format", format, "password", PASSWORD));
    }

    private Path export(String label, String format) throws IOException {
        return Files.write(
                directory.resolve("exported." + format),
                Base64.getDecoder()
                        .decode(done(exported(label, format)).path("file").asText()));
    }

    /** @param fields alternates names and values */
    private Reply send(AdminOperation operation, String file, String... fields) throws IOException {
        Map<String, String> request = new HashMap<>();
        request.put("file", Base64.getEncoder().encodeToString(Files.readAllBytes(directory.resolve(file))));
        for (int i = 0; i < fields.length; i += 2) {
            request.put(fields[i], fields[i + 1]);
        }
        return keys.call(operation, "", request);
    }

    private String run(String script) {
        return Shell.run(Map.of("PASSWORD", PASSWORD), "bash", "-ec", "cd '" + directory + "'\n" + script);
    }
}
