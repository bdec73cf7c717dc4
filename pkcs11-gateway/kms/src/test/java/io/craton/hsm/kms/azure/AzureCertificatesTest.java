package io.craton.hsm.kms.azure;

import static org.assertj.core.api.Assertions.assertThat;

import io.craton.hsm.actors.edge.InMemoryNode;
import io.craton.hsm.core.Octets;
import io.craton.hsm.core.key.Key;
import io.craton.hsm.core.key.KeySelector;
import io.craton.hsm.core.tls.PemFiles;
import io.craton.hsm.core.tls.TestAuthority;
import io.craton.hsm.keys.certificate.KeyCertificates;
import io.craton.hsm.keys.exchange.CertifiedKey;
import io.craton.hsm.kms.KmsFixture;
import io.craton.hsm.kms.azure.AzureClient.Reply;
import io.craton.hsm.kms.vault.VaultClient;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.KeyStore;
import java.security.MessageDigest;
import java.security.Signature;
import java.security.cert.X509Certificate;
import java.util.ArrayList;
import java.util.Base64;
import java.util.List;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Certificates through the Key Vault API. OpenSSL makes the files, and it and the JDK read the results. */
class AzureCertificatesTest {
    private static final String EXPORTABLE = ",'policy':{'key_props':{'exportable':true}}";
    private static final String MANAGER = "slot=0 label=\"shop-*\" allow=use,create,destroy,lifecycle";

    @TempDir
    private static Path folder;

    private final KmsFixture fixture = new KmsFixture();
    private AzureClient client = AzureClient.of(fixture);

    /** The certificate "again" is for the key of "www", and "next" for a key on another curve. */
    @BeforeAll
    static void issue() {
        TestAuthority.create(folder, "ca").issue("www", "DNS:example.com");
        TestAuthority.create(folder, "stranger");
        String issued = "req -x509 -CA ca.pem -CAkey ca.key -nodes -subj /CN=www ";
        openssl(issued + "-key ca-www.key -out again.pem");
        openssl(issued + "-newkey ec -pkeyopt ec_paramgen_curve:P-384 -keyout next.key -out next.pem");
        openssl(issued + "-newkey ed25519 -keyout edwards.key -out edwards.pem");
    }

    private static void openssl(String arguments) {
        TestAuthority.openssl(folder, arguments);
    }

    private static String text(String... files) throws IOException {
        StringBuilder all = new StringBuilder();
        for (String file : files) {
            all.append(Files.readString(folder.resolve(file)));
        }
        return all.toString();
    }

    private static X509Certificate parsed(String file) {
        return PemFiles.certificates(folder.resolve(file)).getFirst();
    }

    private static String pkcs12(String options) throws IOException {
        openssl("pkcs12 -export -inkey ca-www.key -in ca-www.pem -certfile ca.pem -passout pass:open -out p" + options);
        return Base64.getEncoder().encodeToString(Files.readAllBytes(folder.resolve("p")));
    }

    private Reply send(String name, String value, String members) {
        return client.send(
                "POST /certificates/" + name + "/import", "{'value':'%s'" + members + "}", value.replace("\n", "\\n"));
    }

    private Reply www(String name, String members) throws IOException {
        return send(name, text("ca.pem", "stranger.pem", "ca-www.key", "ca-www.pem"), members);
    }

    private static String path(Reply reply, String field) {
        return reply.text(field).replace("https://" + AzureClient.HOST, "");
    }

    private KeyStore keyStore(String name) throws Exception {
        KeyStore store = KeyStore.getInstance("PKCS12");
        byte[] file =
                Base64.getDecoder().decode(client.send("GET /secrets/" + name).text("/value"));
        store.load(new ByteArrayInputStream(file), new char[0]);
        Files.write(folder.resolve("fetched"), file);
        openssl("pkcs12 -in fetched -passin pass: -nodes -out fetched.pem");
        return store;
    }

    @Test
    void importsAKeyThatSignsForItsCertificate() throws Exception {
        client = client.as("shop", MANAGER);
        X509Certificate www = parsed("ca-www.pem");
        Reply imported = send("Shop-www", pkcs12(""), ",'pwd':'open','tags':{'a':'1'},'attributes':{'exp':5}");

        Reply read = client.send("GET /certificates/shop-www/");
        assertThat(read.json()).isEqualTo(imported.json());
        assertThat(Base64.getDecoder().decode(read.text("/cer"))).isEqualTo(www.getEncoded());
        assertThat(read.bytes("/x5t"))
                .isEqualTo(MessageDigest.getInstance("SHA-1").digest(www.getEncoded()));
        assertThat(read.at("/attributes/exp").asLong())
                .isEqualTo(www.getNotAfter().toInstant().getEpochSecond());
        assertThat(read.at("/policy"))
                .isEqualTo(client.send("GET /certificates/shop-www/policy").json());
        assertThat(List.of("key_props/kty", "key_props/exportable", "x509_props/sans/dns_names/0"))
                .map(it -> read.text("/policy/" + it))
                .containsExactly("EC", "false", "example.com");

        byte[] digest = MessageDigest.getInstance("SHA-256").digest();
        Signature verifier = Signature.getInstance("SHA256withECDSAinP1363Format");
        verifier.initVerify(www);
        assertThat(verifier.verify(
                        client.use(path(read, "/kid"), "sign", "ES256", digest).bytes("/value")))
                .isTrue();
        assertThat(List.of("/keys", "/secrets", "/certificates"))
                .map(client::list)
                .containsOnly(List.of("shop-www"));
        assertThat(fixture.keys().find(KeySelector.name("shop-www")).current().certificates())
                .map(Key.Part::label)
                .containsExactly(Octets.wrap("shop-www".getBytes(StandardCharsets.UTF_8)));

        keyStore("shop-www");
        assertThat(text("fetched.pem"))
                .containsSubsequence(text("ca-www.pem"), text("ca.pem"))
                .doesNotContain("KEY");
    }

    @Test
    void revealsOnlyAnExportableKeyAndOnlyWithTheRightToExport() throws Exception {
        www("kept", "").id();
        assertThat(client.send("GET /secrets/kept").text("/value")).isEqualTo(text("ca-www.pem", "ca.pem"));
        www("kept", EXPORTABLE).isError(409, "exportable");

        Reply open = send("open", text("next.key", "next.pem", "ca.pem"), EXPORTABLE);
        String secret = "GET " + path(open, "/sid");
        Files.writeString(folder.resolve("fetched.pem"), client.send(secret).text("/value"));
        openssl("pkcs12 -export -in fetched.pem -passout pass: -out fetched");
        assertThat(text("fetched.pem")).startsWith("-----BEGIN PRIVATE KEY").endsWith(text("next.pem", "ca.pem"));
        assertThat(client.as("signer", "slot=0 label=open allow=sign")
                        .send(secret)
                        .text("/value"))
                .isEqualTo(text("next.pem", "ca.pem"));

        client.send("PATCH /certificates/open", "{'attributes':{'enabled':false}}")
                .at("");
        client.send(secret).isError(403, "SecretDisabled");
        assertThat(client.send("GET /certificates/open").text("/attributes/enabled"))
                .isEqualTo("false");
    }

    @Test
    void returnsPkcs12WithoutAPasswordAlsoInApprovedMode() throws Exception {
        for (KmsFixture node : List.of(fixture, new KmsFixture(InMemoryNode.inApprovedMode()))) {
            client = AzureClient.of(node);
            send("www", pkcs12(""), ",'pwd':'open'" + EXPORTABLE).at("");

            KeyStore store = keyStore("www");
            assertThat(store.getCertificateChain("www")).containsExactly(parsed("ca-www.pem"), parsed("ca.pem"));
            assertThat(store.getKey("www", new char[0]).getAlgorithm()).isEqualTo("EC");
            assertThat(client.send("GET /secrets/www?api-version=2025-07-01&outContentType=application/x-pem-file")
                            .text("/value"))
                    .endsWith(text("ca-www.pem", "ca.pem"));
        }
    }

    @Test
    void renewsWithAFurtherVersionOrWithTheSameKey() throws Exception {
        Reply first = www("www", "");
        assertThat(www("www", "").json()).isEqualTo(first.json());

        String encoded = Base64.getEncoder()
                .encodeToString(text("again.pem", "ca-www.key").getBytes(StandardCharsets.UTF_8));
        Reply again = send("www", encoded, "");
        assertThat(again.text("/id")).isEqualTo(first.text("/id"));
        assertThat(client.send("GET /secrets/www").text("/value")).isEqualTo(text("again.pem", "ca.pem"));

        Reply next = send("www", text("next.pem", "next.key", "ca.pem"), "");
        assertThat(client.send("GET /certificates/www").text("/policy/key_props/crv"))
                .isEqualTo("P-384");
        assertThat(client.send("GET " + path(first, "/id")).text("/cer")).isEqualTo(again.text("/cer"));
        assertThat(client.list("/certificates/www/versions"))
                .isEqualTo(client.list("/secrets/www/versions"))
                .map(it -> "/certificates/www/" + it)
                .containsExactly(path(first, "/id"), path(next, "/id"));
        assertThat(fixture.keys().list("").keys()).as("the key and one issuer").hasSize(2);
        client.send("POST /keys/www/rotate").isError(409, "certificate");
    }

    @Test
    void storesEachImportWithItsIssuersInOneCommit() throws Exception {
        client.create("opens-the-session", "'kty':'oct'");
        openssl("x509 -in ca.pem -key ca.key -set_serial 77 -out reissued.pem");
        String disabled = ",'attributes':{'enabled':false}";

        for (String file : List.of(
                text("ca-www.key", "ca-www.pem", "ca.pem"),
                text("ca-www.key", "again.pem", "ca.pem"),
                text("next.key", "next.pem", "reissued.pem"))) {
            assertThat(fixture.node()
                            .costOf(() -> assertThat(send("www", file, disabled).text("/attributes/enabled"))
                                    .isEqualTo("false"))
                            .commits())
                    .isOne();
        }

        assertThat(fixture.keys().list("").keys())
                .map(Key::name)
                .as("with two issuers")
                .containsExactly("opens-the-session", "www", "", "");
    }

    @Test
    void storesNoIssuerOfARefusedImport() throws Exception {
        send("www", text("ca-www.key", "ca-www.pem"), "").id();
        client = client.as("creator", "slot=0 keys=all allow=use,create");

        send("www", text("next.key", "next.pem", "ca.pem"), "").isError(403, "lifecycle");
        send("other", text("next.key", "next.pem", "ca.pem"), ",'attributes':{'enabled':false}")
                .isError(403, "lifecycle");

        assertThat(fixture.keys().list("").keys()).flatMap(Key::versions).hasSize(1);
    }

    @Test
    void letsNoSecretHideTheFileOfACertificate() throws Exception {
        Reply imported = www("www", "");

        client.send("PUT /secrets/WWW", "{'value':'planted'}").isError(409, "belongs to a certificate");
        fixture.keys().secrets().create("WWW", Octets.ofHex("01"));

        client.send("GET /secrets/www").isError(409, "A secret and a certificate");
        assertThat(client.send("GET " + path(imported, "/sid")).text("/value")).contains("BEGIN CERTIFICATE");
    }

    @Test
    void parsesAFileAsASlowOperation() throws Exception {
        String file = pkcs12("");

        assertThat(fixture.requestsOf(() -> send("a", file, ",'pwd':'wrong'").isError(400, "password")))
                .contains("computeSlowly");
    }

    @Test
    void deletesTheKeyWithItsCertificateButNotThroughTheSecret() throws Exception {
        Reply imported = www("www", "");
        client.send("PATCH " + path(imported, "/id"), "{'attributes':{'nbf':1,'exp':2}}")
                .at("");
        assertThat(client.send("GET /keys/www").text("/attributes/exp")).isEmpty();
        client.send("DELETE /secrets/www").isError(404, "SecretNotFound");

        assertThat(client.send("DELETE /certificates/www").text("/recoveryId")).endsWith("/deletedcertificates/www");
        client.send("GET /keys/www").isError(404, "KeyNotFound");
        client.send("GET /secrets/www").isError(404, "SecretNotFound");
        www("www", "").isError(409, "ObjectIsDeletedButRecoverable");
        assertThat(client.list("/deletedcertificates")).containsExactly("www");
        assertThat(client.list("/deletedsecrets")).isEmpty();
        assertThat(client.send("POST /deletedcertificates/www/recover").json()).isEqualTo(imported.json());

        client.send("DELETE /certificates/www").at("");
        client.send("DELETE /deletedcertificates/www").at("");
        client.send("GET /certificates/www").isError(404, "CertificateNotFound", "was not found in this key vault");
    }

    @Test
    void showsTheCertificatesOfOtherInterfacesOnlyWithAGrant() throws Exception {
        AzureClient stranger = client.as("shop", MANAGER);
        List<String> lines = List.of("GET /certificates/www", "GET /secrets/www", "GET /certificates");
        client.create("www", "'kty':'EC'");
        List<String> before =
                lines.stream().map(it -> client.send(it).json().toString()).toList();

        VaultClient vault = VaultClient.of(fixture);
        Files.writeString(
                folder.resolve("csr"), vault.post("transit/keys/www/csr", "{}").text("csr"));
        openssl("x509 -req -in csr -CA ca.pem -CAkey ca.key -subj /CN=transit -out transit.pem");
        vault.post(
                        "transit/keys/www/set-certificate",
                        "{'certificate_chain':'%s'}",
                        text("transit.pem").replace("\n", "\\n"))
                .data();

        assertThat(client.send("GET /certificates").text("/value/0/subject")).isEqualTo("CN=transit");
        assertThat(keyStore("www").getCertificate("www")).isEqualTo(parsed("transit.pem"));
        assertThat(lines).map(it -> stranger.send(it).json().toString()).isEqualTo(before);
        www("www", "").isError(409, "takes no imported versions");
    }

    @Test
    void refusesAChainWhoseIssuersItCannotStore() throws Exception {
        AzureClient owner = client;
        client = client.as("web", "slot=0 label=www allow=use,create");
        www("www", "").isError(403, "issuers");
        assertThat(fixture.keys().list("").keys()).isEmpty();
        send("www", text("ca-www.key", "ca-www.pem"), "").id();

        client = owner;
        www("www", "").isError(403, "a key of its own");
    }

    @Test
    void verifiesManyIssuersWithOneNameAsSlowOperations() throws Exception {
        List<Long> slow = new ArrayList<>();
        for (int issuers = 1; issuers <= 9; issuers++) {
            openssl("x509 -in ca.pem -key ca.key -set_serial " + issuers + " -out renewed.pem");
            send("www", text("ca-www.key", "ca-www.pem", "renewed.pem"), "").id();
            Key key = fixture.keys().list("").keys().getFirst();
            List<String> requests = fixture.requestsOf(() ->
                    assertThat(new KeyCertificates(fixture.keys()).chain(key)).hasSize(2));
            slow.add(requests.stream().filter("computeSlowly"::equals).count());
        }

        assertThat(slow).endsWith(0L, 1L);
    }

    @Test
    void boundsAFileAndStoresNothingOfABadOne() throws Exception {
        String file = text("ca-www.key", "ca-www.pem");
        String costly = pkcs12(" -iter " + (CertifiedKey.MAX_ITERATIONS + 1) + " -keypbe NONE -certpbe NONE");
        send("a", costly, ",'pwd':'open'").isError(400, CertifiedKey.MAX_ITERATIONS + " iterations");
        send("a", pkcs12(""), ",'pwd':'wrong'").isError(400, "password");
        send("a", file, ",'pwd':'" + "x".repeat(CertifiedKey.MAX_PASSWORD_CHARS + 1) + "'")
                .isError(400, "longer");
        send("a", file + "\n".repeat(CertifiedKey.MAX_BYTES + 1 - file.length()), "")
                .isError(413, "longer");
        send("a", file + text("ca.pem").repeat(CertifiedKey.MAX_CERTIFICATES), "")
                .isError(400, "at most");
        send("a", text("ca-www.pem"), "").isError(400, "one private key");
        send("a", text("ca-www.key", "ca.pem"), "").isError(400, "belongs to the key");
        send("a", text("edwards.key", "edwards.pem"), "").isError(400, "Ed25519");
        send("a", "?", "").isError(400, "Base64");
        send("a", "", "").isError(400, "empty");
        assertThat(fixture.keys().list("").keys()).isEmpty();

        String most = file + text("ca.pem").repeat(CertifiedKey.MAX_CERTIFICATES - 1);
        String password = "x".repeat(CertifiedKey.MAX_PASSWORD_CHARS);
        send("a", most + "\n".repeat(CertifiedKey.MAX_BYTES - most.length()), ",'pwd':'" + password + "'")
                .at("");
        client = client.as("user", "slot=0 keys=all allow=use");
        send("b", costly, "").isError(403, "create");
    }
}
