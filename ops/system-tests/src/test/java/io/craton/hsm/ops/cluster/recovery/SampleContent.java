package io.craton.hsm.ops.cluster.recovery;

import static java.util.Objects.requireNonNull;
import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import io.craton.hsm.ops.cluster.AdminProgram;
import io.craton.hsm.ops.cluster.ApiClient;
import io.craton.hsm.ops.cluster.KmsApplication;
import io.craton.hsm.ops.cluster.TestCluster;
import io.craton.hsm.ops.program.ExitCode;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;

/**
 * Creates and checks the content of a release's sample. What is expected is kept in the sample, so that later samples
 * can contain more. It must not depend on the date.
 */
final class SampleContent {
    private static final ObjectMapper JSON = new ObjectMapper();
    private static final String DATA = "c2FtcGxlIGRhdGE=";
    private static final String EXPECTED = "expected.json";
    private static final String API_TOKEN = "shop.token";
    private static final int API_TOKEN_DAYS = 3650;

    /** A command of craton-admin, and parts of its output. */
    record Output(String command, List<String> parts) {}

    /** A request to the Vault API, and one field of its answer. */
    record Answer(String path, String body, String field, String value) {}

    record Expected(List<Output> cluster, List<Output> token, List<Answer> answers) {}

    private final TestCluster cluster;
    private final AdminProgram admin;
    private final Path sample;
    private final String token;
    private final Expected created = new Expected(new ArrayList<>(), new ArrayList<>(), new ArrayList<>());

    SampleContent(TestCluster cluster, Path sample) {
        this.cluster = cluster;
        this.admin = AdminProgram.demo(cluster, cluster.home());
        this.sample = sample;
        this.token = " --token " + cluster.token() + " --pin-file " + cluster.pinFile();
    }

    void create() throws IOException {
        KmsApplication shop = KmsApplication.create(cluster, "shop");
        createKeys(shop);
        createSettings(shop);
        putSecret("first secret");
        admin.done("key rotate aes --yes" + token);
        encrypt(shop, "aes");
        putSecret("second secret");
        expectInToken("key versions aes", "aes.v1");
        assertThat(admin.run("token delete --yes --token " + cluster.token()).exitCode())
                .isEqualTo(ExitCode.APPROVAL_PENDING);
        JSON.writerWithDefaultPrettyPrinter()
                .writeValue(sample.resolve(EXPECTED).toFile(), created);
    }

    /** Call it after the cluster backup, which takes snapshots. */
    void createLogTail() {
        generate("aes", "late");
        admin.done("application onboard late --for pkcs11-local --credential user:nobody");
    }

    void checkLogTail() {
        assertThat(admin.done("key show late" + token)).containsIgnoringCase("aes");
        assertThat(admin.done("application show late")).contains("user:nobody");
    }

    private void createKeys(KmsApplication shop) {
        for (String type : List.of("rsa", "ec", "ed25519", "ml-dsa-65", "ed448", "x25519", "ml-kem-768")) {
            generate(type, type);
            expectInToken("key public-key " + type, admin.done("key public-key " + type + token));
        }
        for (String key : List.of("rsa", "ec", "ed25519", "ml-dsa-65")) {
            expectInToken("key csr --subject CN=sample " + key, "BEGIN CERTIFICATE REQUEST");
        }
        generate("aes", "aes");
        encrypt(shop, "aes");
        generate("rsa --usage encrypt", "oaep");
        encrypt(shop, "oaep");
        generate("sha256-hmac", "hmac");
        expectSameAnswer(shop, "hmac/hmac", "hmac");
        expectSameAnswer(shop, "sign/ed25519", "signature");

        generate("ec", "limited");
        admin.done("key limit set limited --yes --operation sign --total 987 --per-day 654" + token);
        expectInToken("key limit show limited", "987", "654");
        generate("aes", "scheduled");
        admin.done("key rotation set scheduled --yes --every 93d" + token);
        expectInToken("key versions scheduled -o json", "93d");
        generate("aes", "paused");
        admin.done("key tags paused --set team=billing" + token);
        admin.done("key suspend paused --reason Sample" + token);
        expectInToken("key show paused", "suspended", "billing");
    }

    private void createSettings(KmsApplication shop) {
        String accessKey = requireNonNull(shop.accessKey().get("AWS_ACCESS_KEY_ID"));
        admin.done(
                "application credential create shop --days " + API_TOKEN_DAYS + " --out " + sample.resolve(API_TOKEN));
        admin.done("application set shop --signatures-per-second 543");
        expect("application show shop", "aws-xks", accessKey, "543", "lifecycle");
        admin.doneApproved(cluster, "operator grant auditor --name alice");
        expect("operator list", "alice");
        admin.done("backup schedule --every 7d --keep-count 321");
        expect("backup list -o json", "604800", "321");
        admin.doneApproved(cluster, "approval require cluster 1");
        expect("approval rules", "cluster      1");
    }

    private void generate(String type, String label) {
        admin.done("key generate --type " + type + " --label " + label + token);
    }

    private void putSecret(String value) throws IOException {
        admin.done("secret put password " + Files.writeString(cluster.home().resolve("secret"), value) + token);
    }

    private Path secret(String name) {
        admin.done("secret get " + name + " --out " + sample.resolve(name) + token);
        return sample.resolve(name);
    }

    private void encrypt(KmsApplication shop, String key) {
        String ciphertext = transit(shop, "encrypt/" + key, body("plaintext", DATA), "ciphertext");
        created.answers().add(new Answer("decrypt/" + key, body("ciphertext", ciphertext), "plaintext", DATA));
    }

    private void expectSameAnswer(KmsApplication shop, String path, String field) {
        String body = body("input", DATA);
        created.answers().add(new Answer(path, body, field, transit(shop, path, body, field)));
    }

    private void expect(String command, String... parts) {
        created.cluster().add(new Output(command, List.of(parts)));
    }

    private void expectInToken(String command, String... parts) {
        created.token().add(new Output(command, List.of(parts)));
    }

    void checkCluster() throws IOException {
        checkToken();
        check(expected().cluster(), "");
        Path file = sample.resolve(API_TOKEN);
        if (Files.getLastModifiedTime(file).toInstant().until(Instant.now()).toDays() < API_TOKEN_DAYS - 1) {
            checkAnswers(
                    new KmsApplication(cluster, "shop", Files.readString(file).strip()));
        }
    }

    void checkToken() throws IOException {
        admin.doneWhenAvailable("key list" + token);
        checkAnswers(KmsApplication.create(cluster, "reader"));
        check(expected().token(), token);
        assertThat(secret("password.v1")).hasContent("first secret");
        assertThat(secret("password")).hasContent("second secret");
        generate("aes", "new");
    }

    private void checkAnswers(KmsApplication application) throws IOException {
        assertThat(expected().answers())
                .isNotEmpty()
                .allSatisfy(answer -> assertThat(transit(application, answer.path(), answer.body(), answer.field()))
                        .isEqualTo(answer.value()));
    }

    private void check(List<Output> outputs, String options) {
        assertThat(outputs)
                .isNotEmpty()
                .allSatisfy(output ->
                        assertThat(admin.done(output.command() + options)).contains(output.parts()));
    }

    private Expected expected() throws IOException {
        return JSON.readValue(sample.resolve(EXPECTED).toFile(), Expected.class);
    }

    private String transit(KmsApplication application, String path, String body, String field) {
        try (ApiClient api = ApiClient.kms(cluster, "n1")) {
            ApiClient.Reply reply = api.post("/v1/transit/" + path, body, "X-Vault-Token", application.apiToken());
            JsonNode value = reply.at("/data/" + field);
            assertThat(value.asText()).as("%s: %s", path, reply.body()).isNotEmpty();
            return value.asText();
        }
    }

    private static String body(String field, String value) {
        return JSON.createObjectNode().put(field, value).toString();
    }
}
