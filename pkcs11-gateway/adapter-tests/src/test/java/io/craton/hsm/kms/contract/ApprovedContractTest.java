package io.craton.hsm.kms.contract;

import static org.assertj.core.api.Assertions.assertThat;

import io.craton.hsm.actors.edge.InMemoryNode;
import io.craton.hsm.core.hsm.IndicatorMark;
import io.craton.hsm.core.lifecycle.KeyState;
import io.craton.hsm.kms.KmsFixture;
import io.craton.hsm.kms.KmsResponse;
import io.craton.hsm.kms.contract.ProtocolClient.Answer;
import io.craton.hsm.kms.contract.ProtocolClient.KeyKind;
import io.craton.hsm.kms.contract.ProtocolClient.Protocol;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** The contract of all adapters in approved mode, and their service indicator. Key Vault signs only digests. */
class ApprovedContractTest extends AdapterContractTest {
    private static final byte[] DATA = {1, 2, 3};

    @Override
    KmsFixture newFixture() {
        return new KmsFixture(InMemoryNode.inApprovedModeWithPrehashed());
    }

    private static String indicator(Answer answer) {
        return answer.status() + " " + answer.response().headers().get(IndicatorMark.HEADER);
    }

    @ParameterizedTest
    @EnumSource
    void reportsWhetherARequestWasAnApprovedService(Protocol protocol) {
        ProtocolClient client = ownerOf(KeyKind.AES, protocol);
        Answer encrypted = client.encrypt(name, DATA, DATA);

        assertThat(List.of(
                        encrypted,
                        client.decrypt(name, encrypted.value(), DATA),
                        client.dataKey(name),
                        client.create(name + "-ec", KeyKind.P256),
                        client.sign(name + "-ec", DATA),
                        client.create(name + "-mac", KeyKind.HMAC),
                        client.mac(name + "-mac", DATA),
                        client.rotate(name, 1)))
                .map(ApprovedContractTest::indicator)
                .containsOnly("DONE true");
        assertThat(indicator(client.describe(name))).isEqualTo("DONE null");
        assertThat(indicator(client.decrypt(name, encrypted.value(), new byte[1])))
                .isEqualTo("REFUSED false");

        fixture.keys().states().set(key().selecting(key().versions().getFirst()), KeyState.DEACTIVATED, "test");
        assertThat(indicator(client.decrypt(name, encrypted.value(), DATA))).isEqualTo("DONE false");
    }

    @Test
    void aBatchWithAMalformedItemIsNotApproved() {
        ownerOf(KeyKind.AES, Protocol.VAULT);
        String batch = """
                {"partial_failure_response_code": 200, "batch_input": [{"plaintext": "aGk="}, {"plaintext": "?"}]}""";

        KmsResponse response = fixture.send(KmsFixture.request(
                "POST",
                "/v1/transit/encrypt/" + name,
                Map.of("x-vault-token", KmsFixture.OWNER),
                batch.getBytes(StandardCharsets.UTF_8)));

        assertThat(response.status()).isEqualTo(200);
        assertThat(response.headers()).containsEntry(IndicatorMark.HEADER, "false");
    }
}
