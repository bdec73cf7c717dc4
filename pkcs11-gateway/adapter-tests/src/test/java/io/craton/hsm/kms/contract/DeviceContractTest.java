package io.craton.hsm.kms.contract;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.craton.hsm.core.Octets;
import io.craton.hsm.core.fault.ProblemKind;
import io.craton.hsm.core.fault.Refusal;
import io.craton.hsm.core.key.KeyProperties;
import io.craton.hsm.core.key.KeyPurpose;
import io.craton.hsm.core.key.KeySpec;
import io.craton.hsm.keys.exchange.SessionKeys;
import io.craton.hsm.keys.use.KeyEstablishment;
import io.craton.hsm.kms.KmsFixture;
import io.craton.hsm.kms.KmsResponse;
import io.craton.hsm.kms.contract.ProtocolClient.KeyKind;
import io.craton.hsm.kms.contract.ProtocolClient.Protocol;
import io.craton.hsm.kms.contract.ProtocolClient.Status;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;

/** The contract of all adapters for a token in a device. */
class DeviceContractTest extends AdapterContractTest {

    @RegisterExtension
    static final TokenDevice DEVICE = new TokenDevice();

    private static final byte[] DATA = {1, 2, 3};

    @Override
    KmsFixture newFixture() {
        return DEVICE.fixture();
    }

    @ParameterizedTest
    @EnumSource
    void asksForARetryWhileTheDeviceIsDown(Protocol protocol) {
        ProtocolClient client = ownerOf(KeyKind.AES, protocol);
        String ciphertext = client.encrypt(name, DATA, DATA).value();
        client.create(name + "-ec", KeyKind.P256).value();
        client.create(name + "-mac", KeyKind.HMAC).value();
        String mac = client.mac(name + "-mac", DATA).value();

        assertThat(DEVICE.whileDown(() -> List.of(
                        client.encrypt(name, DATA, DATA),
                        client.decrypt(name, ciphertext, DATA),
                        client.dataKey(name),
                        client.sign(name + "-ec", DATA),
                        client.verifyMac(name + "-mac", DATA, mac),
                        client.rotate(name, 1),
                        client.create(name + "-new", KeyKind.P256))))
                .allSatisfy(it -> {
                    assertThat(it.status()).as(it::wire).isEqualTo(Status.UNAVAILABLE);
                    assertThat(it.wire()).contains("device");
                });

        assertThat(client.decrypt(name, ciphertext, DATA).value()).isEqualTo("AQID");
        assertThat(key().versions()).hasSize(1);
    }

    @Test
    void namesTheDeviceWhenItRefusesWhatWouldNeedTheKeyInTheNode() {
        assertThat(transit("POST", "keys/NAME", "{'exportable':true,'allow_plaintext_backup':true}"))
                .startsWith("200");

        assertThat(transit("GET", "export/encryption-key/NAME", "")).startsWith("200");
        assertThat(DEVICE.whileDown(() -> transit("GET", "export/encryption-key/NAME", "")))
                .startsWith("503");
        assertThat(List.of(
                        transit("POST", "hmac/NAME", "{'input':'aGk='}"),
                        transit("GET", "export/hmac-key/NAME", ""),
                        transit("GET", "backup/NAME", ""),
                        transit("POST", "keys/NAME-derived", "{'derived':true}"),
                        transit("POST", "keys/NAME-chacha", "{'type':'chacha20-poly1305'}")))
                .allSatisfy(it -> assertThat(it).startsWith("400").contains("device"));
    }

    @ParameterizedTest
    @ValueSource(strings = {"rsa-2048", "ecdsa-p384", "ed25519"})
    void signsWithAndExportsAnExportablePair(String type) {
        assertThat(List.of(
                        transit("POST", "keys/NAME", "{'exportable':true,'type':'" + type + "'}"),
                        transit("POST", "sign/NAME", "{'input':'aGk='}"),
                        transit("GET", "export/signing-key/NAME", "")))
                .allSatisfy(it -> assertThat(it).startsWith("200"));
    }

    @Test
    void servesRequestsThatNeedSessionKeys() {
        SessionKeys temporary = new SessionKeys(fixture.keys());
        temporary.testEncryption();
        Octets peer = temporary.dataKeyPair(KeySpec.named("ec-p-256")).publicKey();
        fixture.keys()
                .generate(
                        name, KeySpec.named("ec-p-256"), KeyProperties.DEFAULT.withPurposes(Set.of(KeyPurpose.DERIVE)));

        assertThat(fixture.keys()
                        .operations()
                        .establishment()
                        .derive(name, new KeyEstablishment.Derivation(peer, Octets.EMPTY, Octets.EMPTY), 0)
                        .secret())
                .hasSize(32);
        assertThatThrownBy(() -> DEVICE.whileDown(() -> temporary.dataKeyPair(KeySpec.named("ec"))))
                .isInstanceOfSatisfying(
                        Refusal.class, it -> assertThat(it.kind()).isEqualTo(ProblemKind.UNAVAILABLE));
    }

    private String transit(String method, String path, String body) {
        KmsResponse response = fixture.send(KmsFixture.request(
                method,
                "/v1/transit/" + path.replace("NAME", name),
                Map.of("x-vault-token", KmsFixture.OWNER),
                body.replace('\'', '"').getBytes(StandardCharsets.UTF_8)));
        return response.status() + " " + new String(response.body(), StandardCharsets.UTF_8);
    }
}
