package io.craton.hsm.kms.contract;

import static org.assertj.core.api.Assertions.assertThat;

import io.craton.hsm.keys.use.KeyOperations;
import io.craton.hsm.kms.KmsFixture;
import io.craton.hsm.kms.contract.ProtocolClient.KeyKind;
import io.craton.hsm.kms.contract.ProtocolClient.Protocol;
import io.craton.hsm.kms.contract.ProtocolClient.Status;
import java.util.Base64;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** Every protocol undoes the largest operation that it accepts. */
class LargestMessageContractTest {
    private static final int AWS_MESSAGE_BYTES = 4_096;

    private final KmsFixture fixture = new KmsFixture();

    @ParameterizedTest
    @EnumSource
    void decryptsTheLongestPlaintextAndEncryptsNoMore(Protocol protocol) {
        ProtocolClient client = ownerOf(KeyKind.AES, protocol);
        byte[] longest = new byte[longestOf(protocol)];
        byte[] associated = new byte[protocol == Protocol.AWS ? 4_000 : KeyOperations.MAX_ASSOCIATED_BYTES];

        String ciphertext = client.encrypt("key", longest, associated).value();

        assertThat(Base64.getDecoder()
                        .decode(client.decrypt("key", ciphertext, associated).value()))
                .isEqualTo(longest);
        assertThat(client.encrypt("key", new byte[longest.length + 1], associated)
                        .status())
                .isEqualTo(Status.REFUSED);
    }

    @ParameterizedTest
    @EnumSource
    void verifiesTheMacOfTheLongestMessageAndTakesNoMore(Protocol protocol) {
        ProtocolClient client = ownerOf(KeyKind.HMAC, protocol);
        byte[] longest = new byte[longestOf(protocol)];

        String mac = client.mac("key", longest).value();

        assertThat(client.verifyMac("key", longest, mac).value()).isEqualTo("true");
        assertThat(client.mac("key", new byte[longest.length + 1]).status()).isEqualTo(Status.REFUSED);
    }

    @ParameterizedTest
    @EnumSource
    void verifiesTheSignatureOfTheLongestMessage(Protocol protocol) {
        ProtocolClient client = ownerOf(KeyKind.P256, protocol);
        byte[] longest = new byte[longestOf(protocol)];

        assertThat(client.verify("key", longest, client.sign("key", longest).value())
                        .value())
                .isEqualTo("true");
    }

    private static int longestOf(Protocol protocol) {
        return protocol == Protocol.AWS ? AWS_MESSAGE_BYTES : KeyOperations.MAX_DATA_BYTES;
    }

    private ProtocolClient ownerOf(KeyKind kind, Protocol protocol) {
        ProtocolClient client = protocol.client(fixture, KmsFixture.OWNER, KmsFixture.TOKEN);
        client.create("key", kind).value();
        return client;
    }
}
