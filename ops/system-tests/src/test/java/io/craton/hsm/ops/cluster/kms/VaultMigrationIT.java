package io.craton.hsm.ops.cluster.kms;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.craton.hsm.ops.CondaProgram;
import io.craton.hsm.ops.DevVault;
import io.craton.hsm.ops.cluster.AdminProgram;
import io.craton.hsm.ops.cluster.ApiClient;
import io.craton.hsm.ops.cluster.DocumentedPage;
import io.craton.hsm.ops.cluster.KmsApplication;
import io.craton.hsm.ops.cluster.TestCluster;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Follows docs/operate/migrate-from-vault.md with a real Vault, and uses every type of key crosswise. */
@Tag("full")
@Tag("own-node")
@Timeout(600)
class VaultMigrationIT {
    private static final ObjectMapper JSON = new ObjectMapper();
    private static final String HELLO = "aGVsbG8=";

    private record Server(HttpClient http, String address, String token) {
        HttpResponse<String> send(String method, String path, String body) throws Exception {
            return http.send(
                    HttpRequest.newBuilder(URI.create(address + "/v1/transit/" + path))
                            .header("X-Vault-Token", token)
                            .timeout(Duration.ofMinutes(1))
                            .method(method, HttpRequest.BodyPublishers.ofString(body.replace('\'', '"')))
                            .build(),
                    HttpResponse.BodyHandlers.ofString());
        }

        JsonNode post(String path, String body) throws Exception {
            return data(send("POST", path, body));
        }

        JsonNode get(String path) throws Exception {
            return data(send("GET", path, ""));
        }

        private static JsonNode data(HttpResponse<String> response) throws IOException {
            assertThat(response.statusCode())
                    .as("%s: %s", response.uri(), response.body())
                    .isIn(200, 204);
            return JSON.readTree(response.body()).path("data");
        }
    }

    /** A request that must give {@code expected} in its member {@code field}. */
    private record Check(String path, String body, String field, String expected) {
        void passesOn(Server server) throws Exception {
            assertThat(server.post(path, body).path(field).asText())
                    .as("%s", this)
                    .isEqualTo(expected);
        }
    }

    @TempDir
    private Path directory;

    @Test
    void movesEveryTypeOfKeyWithAllVersions() throws Exception {
        try (DevVault vault = DevVault.start(directory);
                TestCluster cluster = TestCluster.up(
                        1,
                        home -> Files.writeString(
                                home.resolve("n1/node.conf"),
                                "backup.token-backups = true\n",
                                StandardOpenOption.APPEND));
                HttpClient http = ApiClient.builder(cluster.home(), null).build()) {
            KmsApplication application = KmsApplication.create(cluster, "migration");
            Server old = new Server(http, vault.address().toString(), DevVault.TOKEN);
            Server here = new Server(http, cluster.kmsUrl("n1"), application.apiToken());
            List<Check> earlier = fill(old);
            Check retired = retire(old);

            assertThat(followGuide(old, application)).contains("works");

            passOn(here, earlier);
            for (String name : keys().keySet()) {
                assertThat(settings(here, name)).as(name).isEqualTo(settings(old, name));
                passOn(old, use(here, name));
                exportsAlike(old, here, name);
                movesBack(old, here, name);
            }
            exportsAlike(old, here, "trimmed");
            movesBack(old, here, "trimmed");
            old.post("keys/back-trimmed/config", "{'min_decryption_version':2}");
            new Check("decrypt/back-trimmed", retired.body(), "plaintext", HELLO).passesOn(old);
            signsAlikeWithoutAHash(old, here);
            padsAlike(old, here);
            padsAlike(here, old);
            importsAPublicKeyAlike(old, here);
            Check wrapped = use(old, "orders").getFirst();
            new Check("decrypt/wrapped-orders", wrapped.body(), "plaintext", HELLO).passesOn(here);

            restoreToken(cluster);
            passOn(here, earlier);
            passOn(old, use(here, "convergent"));
            assertThat(settings(here, "trimmed")).isEqualTo(settings(old, "trimmed"));
            assertThat(here.send("POST", retired.path(), retired.body()).body()).contains("too old");
            here.post("keys/trimmed/config", "{'min_decryption_version':2}");
            retired.passesOn(here);
        }
    }

    private static Map<String, String> keys() {
        Map<String, String> keys = new TreeMap<>(Map.of(
                "orders", "{'auto_rotate_period':'720h'}",
                "hmac", "{'type':'hmac','key_size':40}",
                "derived", "{'derived':true}",
                "derived-ed25519", "{'type':'ed25519','derived':true}",
                "convergent", "{'derived':true,'convergent_encryption':true}",
                "convergent-chacha", "{'type':'chacha20-poly1305','derived':true,'convergent_encryption':true}"));
        for (String type : List.of(
                "aes128-gcm96",
                "chacha20-poly1305",
                "ed25519",
                "ecdsa-p256",
                "ecdsa-p384",
                "ecdsa-p521",
                "rsa-2048",
                "rsa-3072",
                "rsa-4096")) {
            keys.put(type, "{'type':'" + type + "'}");
        }
        return keys;
    }

    /** Creates the keys with two versions, and uses both. */
    private static List<Check> fill(Server old) throws Exception {
        List<Check> checks = new ArrayList<>();
        for (Map.Entry<String, String> key : keys().entrySet()) {
            old.post("keys/" + key.getKey(), key.getValue());
            checks.addAll(use(old, key.getKey()));
            old.post("keys/" + key.getKey() + "/rotate", "{}");
            checks.addAll(use(old, key.getKey()));
        }
        return checks;
    }

    /** Makes a key whose version 1 is destroyed, and whose version 2 is only in the archive. */
    private static Check retire(Server old) throws Exception {
        old.post("keys/trimmed", "{}");
        old.post("keys/trimmed/rotate", "{}");
        Check second = use(old, "trimmed").getFirst();
        old.post("keys/trimmed/rotate", "{}");
        old.post(
                "keys/trimmed/config",
                "{'min_decryption_version':3,'min_encryption_version':3,'deletion_allowed':true}");
        old.post("keys/trimmed/trim", "{'min_available_version':2}");
        return second;
    }

    /** Encrypts, signs and computes an HMAC as far as the key can. Returns what the other server must make of it. */
    private static List<Check> use(Server server, String name) throws Exception {
        JsonNode key = server.get("keys/" + name);
        String input = "'input':'" + HELLO + "'";
        String context = key.path("derived").asBoolean() ? "'context':'YQ=='," : "";
        List<Check> checks = new ArrayList<>();
        if (key.path("supports_encryption").asBoolean()) {
            String request = "{" + context + "'plaintext':'" + HELLO + "'";
            JsonNode encrypted = server.post("encrypt/" + name, request + "}");
            String ciphertext = encrypted.path("ciphertext").asText();
            checks.add(new Check(
                    "decrypt/" + name, "{" + context + "'ciphertext':'" + ciphertext + "'}", "plaintext", HELLO));
            if (key.path("convergent_encryption").asBoolean()) {
                checks.add(new Check(
                        "encrypt/" + name,
                        request + ",'key_version':" + encrypted.path("key_version") + "}",
                        "ciphertext",
                        ciphertext));
            }
        }
        if (key.path("supports_signing").asBoolean()) {
            JsonNode signature =
                    server.post("sign/" + name, "{" + context + input + "}").path("signature");
            checks.add(new Check(
                    "verify/" + name, "{" + context + input + ",'signature':" + signature + "}", "valid", "true"));
        }
        JsonNode hmac = server.post("hmac/" + name, "{" + input + "}").path("hmac");
        checks.add(new Check("verify/" + name, "{" + input + ",'hmac':" + hmac + "}", "valid", "true"));
        return checks;
    }

    private static void passOn(Server server, List<Check> checks) throws Exception {
        for (Check check : checks) {
            check.passesOn(server);
        }
    }

    private String followGuide(Server old, KmsApplication application) throws IOException {
        Map<String, String> environment = new TreeMap<>(application.vaultEnvironment("n1"));
        environment.putAll(Map.of("OLD_ADDR", old.address(), "OLD_TOKEN", old.token(), "HOME", directory.toString()));
        String script = "cd; PATH='" + CondaProgram.VAULT.path().getParent() + "':$PATH\n"
                + DocumentedPage.blocks("docs/operate/migrate-from-vault.md", "sh");
        return application.cluster().run(environment, Duration.ofMinutes(5), "bash", "-ec", script);
    }

    /** The description of a key, without what a migration changes. */
    private static ObjectNode settings(Server server, String name) throws Exception {
        ObjectNode key = ((ObjectNode) server.get("keys/" + name))
                .remove(List.of("exportable", "allow_plaintext_backup", "backup_info", "restore_info"));
        key.path("keys")
                .properties()
                .forEach(version -> version.setValue(
                        version.getValue() instanceof ObjectNode it ? it.without("creation_time") : key.nullNode()));
        return key;
    }

    /** Restores twice, which must change nothing the second time. */
    private static void exportsAlike(Server old, Server here, String name) throws Exception {
        String backup =
                "{'exportable':true,'backup':" + old.get("backup/" + name).path("backup") + "}";
        here.post("restore/copy-" + name, backup);
        here.post("restore/copy-" + name, backup);
        for (String type : List.of("encryption-key", "signing-key", "hmac-key")) {
            if (old.send("GET", "export/" + type + "/" + name, "").statusCode() == 200) {
                assertThat(exported(here, type + "/copy-" + name))
                        .as("%s of %s", type, name)
                        .isEqualTo(exported(old, type + "/" + name));
            }
        }
    }

    /** Vault restores a backup of the copy that {@link #exportsAlike} has made, and uses and rotates the key. */
    private static void movesBack(Server old, Server here, String name) throws Exception {
        old.post(
                "restore/back-" + name,
                "{'backup':" + here.get("backup/copy-" + name).path("backup") + "}");
        assertThat(settings(old, "back-" + name).without("name").toString())
                .isEqualTo(settings(old, name).without("name").toString());
        for (Check check : use(old, "back-" + name)) {
            new Check(check.path().replace("back-", ""), check.body(), check.field(), check.expected()).passesOn(here);
        }
        if (!name.startsWith("rsa")) {
            old.post("keys/back-" + name + "/rotate", "{}");
        }
    }

    private static void signsAlikeWithoutAHash(Server old, Server here) throws Exception {
        String request = "{'input':'" + HELLO + "','prehashed':true,'signature_algorithm':'pkcs1v15'}";
        String path = "sign/rsa-2048/none";
        new Check(
                        path,
                        request,
                        "signature",
                        old.post(path, request).path("signature").asText())
                .passesOn(here);
    }

    private static void padsAlike(Server from, Server to) throws Exception {
        String request = "{'padding_scheme':'pkcs1v15','%s':'%s'}";
        String ciphertext = from.post("encrypt/rsa-2048", request.formatted("plaintext", HELLO))
                .path("ciphertext")
                .asText();
        new Check("decrypt/rsa-2048", request.formatted("ciphertext", ciphertext), "plaintext", HELLO).passesOn(to);
    }

    private static void importsAPublicKeyAlike(Server old, Server here) throws Exception {
        for (String type : List.of("ecdsa-p384", "rsa-3072")) {
            String request = "{'type':'" + type + "','public_key':"
                    + old.get("keys/" + type).at("/keys/1/public_key") + "}";
            JsonNode signature =
                    old.post("sign/" + type, "{'input':'','key_version':1}").path("signature");
            for (Server server : List.of(old, here)) {
                server.post("keys/public-" + type + "/import", request);
                new Check("verify/public-" + type, "{'input':'','signature':" + signature + "}", "valid", "true")
                        .passesOn(server);
            }
            assertThat(settings(here, "public-" + type)).isEqualTo(settings(old, "public-" + type));
        }
    }

    private static String exported(Server server, String path) throws Exception {
        return server.get("export/" + path).path("keys").toString().replace("\\n", "");
    }

    private void restoreToken(TestCluster cluster) {
        AdminProgram admin = AdminProgram.demo(cluster, directory);
        Path file = directory.resolve("demo.token");
        String userPin = " --pin-file " + cluster.pinFile();
        String pins = " --so-pin-file " + cluster.home().resolve("so.pin") + userPin;
        String token = " --token " + cluster.token();
        admin.doneApproved(cluster, "token backup --threshold 2 --shares 2 --out " + file + token + pins);
        admin.doneApproved(cluster, "token delete --yes" + token);
        admin.doneApproved(cluster, "token purge --yes" + token);
        admin.doneApproved(
                cluster,
                "token restore " + file + " --slot 0 --share-file " + file + ".share-1 --share-file " + file
                        + ".share-2" + pins);
        admin.doneApproved(cluster, "token unattended on --yes" + token + userPin);
        admin.doneApproved(
                cluster, "application grant migration --all-keys --allow use,create,destroy,lifecycle" + token);
    }
}
