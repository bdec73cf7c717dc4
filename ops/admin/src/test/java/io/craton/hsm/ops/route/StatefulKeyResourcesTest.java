package io.craton.hsm.ops.route;

import static io.craton.hsm.ops.route.KeyFixture.done;
import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import io.craton.hsm.core.admin.AdminOperation;
import io.craton.hsm.core.x509.Der;
import java.security.GeneralSecurityException;
import java.security.KeyFactory;
import java.security.Signature;
import java.security.spec.X509EncodedKeySpec;
import java.util.Arrays;
import java.util.Base64;
import java.util.Map;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

class StatefulKeyResourcesTest {
    private final KeyFixture keys = new KeyFixture();
    private final String key = done(keys.call(
                    AdminOperation.KEY_GENERATE,
                    "",
                    Map.of("type", "hss", "label", "boot", "parameters", "H5/W2+H5/W1")))
            .path("key")
            .asText();

    @AfterEach
    void stop() {
        keys.close();
    }

    private static byte[] content(String pem) {
        return Base64.getMimeDecoder().decode(pem.replaceAll("-----[A-Z ]+-----", ""));
    }

    @Test
    void showsTheParametersAndSignsARequestThatTheJdkVerifies()
            throws GeneralSecurityException, Der.MalformedException {
        keys.allowStatefulSigning();
        JsonNode shown = keys.show(key);
        JsonNode request = done(keys.call(AdminOperation.KEY_CSR, key, Map.of("subject", "CN=boot")));
        Der.Reader fields = new Der.Reader(content(request.elements().next().asText())).enter(Der.SEQUENCE);
        Signature verifier = Signature.getInstance("HSS/LMS");
        verifier.initVerify(KeyFactory.getInstance("HSS/LMS")
                .generatePublic(
                        new X509EncodedKeySpec(content(shown.path("publicKey").asText()))));

        verifier.update(Der.element(Der.SEQUENCE, fields.enter(Der.SEQUENCE).rest()));
        fields.enter(Der.SEQUENCE);
        byte[] bits = fields.enter(Der.BIT_STRING).rest();

        assertThat(verifier.verify(Arrays.copyOfRange(bits, 1, bits.length))).isTrue();
        assertThat(shown.at("/key/algorithm").asText()).isEqualTo("HSS H5/W2+H5/W1");
        assertThat(shown.path("protection").toString()).contains("can sign 1,024 times");
    }

    @Test
    void signsOnlyAfterAnOperatorHasAcceptedTheRisk() {
        Map<String, String> subject = Map.of("subject", "CN=boot");
        assertThat(KeyFixture.refusal(keys.call(AdminOperation.KEY_CSR, key, subject)))
                .contains("craton-admin token stateful-signing on");
        assertThat(KeyFixture.refusal(
                        keys.asSecurityOfficer(AdminOperation.TOKEN_STATEFUL_SIGNING_SET, Map.of("enabled", true))))
                .contains("can forge", "acceptRisk");
        assertThat(done(keys.call(AdminOperation.TOKEN_STATEFUL_SIGNING_SHOW, "", Map.of()))
                        .path("enabled")
                        .asBoolean(true))
                .isFalse();

        keys.allowStatefulSigning();

        done(keys.call(AdminOperation.KEY_CSR, key, subject));
    }

    @Test
    void importsTheExportedPublicKeyIntoAnotherCluster() {
        String pem = keys.show(key).path("publicKey").asText();
        try (KeyFixture other = new KeyFixture()) {
            done(other.call(AdminOperation.KEY_IMPORT, "", Map.of("pem", pem, "label", "verifier")));

            JsonNode entry = other.list(Map.of("keyType", "hss")).at("/keys/0");

            assertThat(entry.path("algorithm").asText()).isEqualTo("HSS H5/W2 (2 levels)");
            assertThat(other.show(entry.path("key").asText()).path("publicKey").asText())
                    .isEqualTo(pem);
        }
    }
}
