package io.craton.hsm.kubernetes;

import static io.craton.hsm.kubernetes.ListeningToken.ask;
import static java.util.Objects.requireNonNull;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.craton.hsm.core.Octets;
import io.craton.hsm.core.file.SavedText;
import io.craton.hsm.core.key.Key;
import io.craton.hsm.core.key.KeyProperties;
import io.craton.hsm.core.key.KeySpec;
import io.craton.hsm.core.tls.PemFiles;
import io.craton.hsm.core.tls.PemText;
import io.craton.hsm.core.tls.TlsFiles;
import io.craton.hsm.keys.KeyService;
import io.craton.hsm.keys.certificate.KeyCertificates;
import io.craton.hsm.keys.certificate.ParsedCertificate;
import io.craton.hsm.keys.lifecycle.SuppliedKey;
import io.craton.hsm.keys.secret.VersionedSecrets;
import io.craton.hsm.kms.KmsFixture;
import io.craton.hsm.kubernetes.wire.ProviderMessages.FileVersion;
import io.craton.hsm.kubernetes.wire.ProviderMessages.MountRequest;
import io.craton.hsm.kubernetes.wire.ProviderMessages.Volume;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

abstract class CsiProviderCases {
    private static final String POD_TOKENS = "csi.storage.k8s.io/serviceAccount.tokens";
    private static final String PASSWORD = "{'file':'p','type':'secret','name':'db','field':'password'}";

    @AutoClose
    private static ListeningToken token;

    @SuppressWarnings("NullAway") // JUnit creates instances after @BeforeAll
    private final CsiProvider provider = new CsiProvider(token.client, "craton");

    private final MountRequest.Builder request =
            MountRequest.newBuilder().setSecrets("null").setPermission("420");
    private final ObjectNode attributes = JsonNodeFactory.instance
            .objectNode()
            .put("token", KmsFixture.TOKEN)
            .put(POD_TOKENS, tokens("craton", "export,verify"));

    @BeforeAll
    static void start(@TempDir Path directory) throws IOException {
        token = new ListeningToken(directory);
        Key secret = token.keys().secrets().create("db", Octets.wrap("hunter1".getBytes(StandardCharsets.UTF_8)));
        token.keys()
                .secrets()
                .addVersion(secret, Octets.wrap("{\"password\":\"hunter2\"}".getBytes(StandardCharsets.UTF_8)));
        token.generate("private", "ec-p-256");
        token.keys()
                .generate(
                        "wrappable",
                        KeySpec.named("aes-256"),
                        KeyProperties.DEFAULT.withExposure(KeyProperties.Exposure.WRAPPED));
    }

    @Test
    void deliversVersionsAndFieldsOfSecrets() {
        Volume volume = mount(PASSWORD + ",{'file':'old/.env','type':'secret','name':'db','version':1}");

        assertThat(volume.getFilesList())
                .map(it -> it.getPath() + " " + it.getMode() + " "
                        + it.getContents().toStringUtf8())
                .containsExactly("p 420 hunter2", "old/.env 420 hunter1");
        assertThat(volume.getVersionsList()).map(FileVersion::getVersion).containsExactly("2", "1");
    }

    @Test
    void deliversACertificateWithItsIssuerAndItsPublicKey() throws Exception {
        TlsFiles www = token.authority.issue("www");
        List<ParsedCertificate> chain = List.of(parsed(www.certificate()), parsed(requireNonNull(www.authorities())));
        KeyService keys = token.keys();
        try (SuppliedKey material =
                SuppliedKey.ofPkcs8(PemFiles.privateKey(www.privateKey(), "EC").getEncoded(), keys.secretMemory())) {
            new KeyCertificates(keys).replaceChain(keys.importKey("www", material, KeyProperties.DEFAULT), chain);
        }

        assertThat(mount("{'file':'c','type':'certificate','name':'www'},{'file':'k','type':'public-key','name':'www'}")
                        .getFilesList())
                .map(it -> it.getContents().toStringUtf8())
                .containsExactly(
                        Files.readString(www.certificate()) + Files.readString(www.authorities()),
                        PemText.of(
                                "PUBLIC KEY",
                                chain.getFirst().x509().getPublicKey().getEncoded()));
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '"', textBlock = """
            'type':'secret','name':'private'                     | no secret named
            'type':'secret','name':'wrappable'                   | no secret named
            'type':'public-key','name':'wrappable'               | no public key
            'type':'certificate','name':'private'                | no certificate
            'type':'certificate','name':'db'                     | no key named
            'type':'private-key','name':'private'                | must be secret
            'type':'secret','name':'missing'                     | NOT_FOUND
            'type':'secret','name':'db','version':'1'            | positive number
            'type':'secret','name':'db','field':'user'           | no field
            'type':'secret','name':'db','version':1,'field':'a'  | not valid JSON
            'type':'secret','name':'db','mode':511               | mode
            'type':'secret','name':'db','file':'again'           | not valid JSON
            """)
    void refusesKeysAndWrongObjectsWithoutShowingAValue(String members, String reason) {
        assertThatThrownBy(() -> mount(PASSWORD + ",{'file':'f'," + members + "}"))
                .hasMessageContaining(reason)
                .hasMessageNotContaining("hunter");
    }

    @ParameterizedTest
    @ValueSource(strings = {"../a", "a/../../b", "/etc/a", "..data", ".", "a/", "a//b", "a\\u0000", "", "p", "p/q"})
    void refusesPathsThatLeadOutsideOrCollide(String path) {
        assertThatThrownBy(() -> mount(PASSWORD + ",{'file':'" + path + "','type':'secret','name':'db'}"))
                .hasMessageStartingWith("INVALID_ARGUMENT");
    }

    @ParameterizedTest
    @ValueSource(strings = {"nodes", "ca", "audience"})
    void letsNoClassRedirectTheToken(String parameter) {
        attributes.put(parameter, "other");

        assertThatThrownBy(() -> mount(PASSWORD)).hasMessageContaining(parameter + "\" is not supported");
    }

    @Test
    void usesOnlyThePodsTokenForItsAudience() {
        mount(PASSWORD);

        attributes.put(POD_TOKENS, tokens("craton", "use"));
        assertThatThrownBy(() -> mount(PASSWORD)).hasMessageStartingWith("PERMISSION_DENIED");
        attributes.put(POD_TOKENS, tokens("other", "export"));
        assertThatThrownBy(() -> mount(PASSWORD)).hasMessageContaining("tokenRequests");
        request.setSecrets("{\"token\":\"other\"}");
        assertThatThrownBy(() -> mount(PASSWORD)).hasMessageContaining("nodePublishSecretRef");
    }

    /** As version 1.6 of the driver does from Kubernetes 1.35 on. It also copies them into the attributes. */
    @Test
    void takesThePodsTokensFromTheSecrets() {
        ObjectNode secrets = JsonNodeFactory.instance.objectNode().set(POD_TOKENS, attributes.get(POD_TOKENS));
        request.setSecrets(secrets.toString());
        assertThat(mount(PASSWORD).getFiles(0).getContents().toStringUtf8()).isEqualTo("hunter2");

        // The author of a pod or class can set this attribute.
        attributes.put(POD_TOKENS, tokens("other", "export,verify"));
        assertThat(mount(PASSWORD).getFiles(0).getContents().toStringUtf8()).isEqualTo("hunter2");

        request.setSecrets(secrets.put("token", "other").toString());
        assertThatThrownBy(() -> mount(PASSWORD)).hasMessageContaining("nodePublishSecretRef");
    }

    @Test
    void readsAFieldOfAFileFromWindowsAndReplacesNoBytes() {
        String json = "{\"password\":\"p\u00e4ss\"}\n";
        token.keys().secrets().create("wide", Octets.wrap(SavedText.POWERSHELL.bytes(json)));
        token.keys().secrets().create("latin", Octets.wrap(json.getBytes(StandardCharsets.ISO_8859_1)));

        assertThat(mount(PASSWORD.replace("db", "wide"))
                        .getFiles(0)
                        .getContents()
                        .toStringUtf8())
                .isEqualTo("p\u00e4ss");
        assertThatThrownBy(() -> mount(PASSWORD.replace("db", "latin"))).hasMessageContaining("UTF-8");
    }

    @Test
    void limitsTheFilesAndBytesOfAVolume() {
        token.keys().secrets().create("large", Octets.wrap(new byte[VersionedSecrets.MAX_BYTES]));
        int fitting = CsiProvider.MAX_VOLUME_BYTES / VersionedSecrets.MAX_BYTES;

        assertThat(mountCopies("db", VolumeSpec.MAX_FILES).getFilesList()).hasSize(VolumeSpec.MAX_FILES);
        assertThatThrownBy(() -> mountCopies("db", VolumeSpec.MAX_FILES + 1)).hasMessageContaining("1 to 64");
        assertThat(mountCopies("large", fitting).getFilesList()).hasSize(fitting);
        assertThatThrownBy(() -> mountCopies("large", fitting + 1)).hasMessageContaining("must not exceed");
    }

    private Volume mountCopies(String name, int count) {
        return mount(IntStream.range(0, count)
                .mapToObj(i -> "{'file':'" + i + "','type':'secret','name':'" + name + "'}")
                .collect(Collectors.joining(",")));
    }

    private Volume mount(String objects) {
        attributes.put("objects", "[" + objects.replace("'", "\"") + "]");
        return ask(provider::mount, request.setAttributes(attributes.toString()).build());
    }

    /** The name gives the fixture's bearer token the three parts of a JWT. */
    private static String tokens(String audience, String rights) {
        return "{\"%s\":{\"token\":\"%s\"}}"
                .formatted(audience, token.fixture.application("web.shop.pod", "slot=0 keys=all allow=" + rights));
    }

    private static ParsedCertificate parsed(Path file) throws Exception {
        return ParsedCertificate.parse(
                        Octets.wrap(PemFiles.certificates(file).getFirst().getEncoded()))
                .orElseThrow();
    }
}
