package io.craton.hsm.kms.contract;

import static org.assertj.core.api.Assertions.assertThat;

import io.craton.hsm.core.key.Key;
import io.craton.hsm.core.key.KeyEdit;
import io.craton.hsm.core.key.KeySelector;
import io.craton.hsm.core.lifecycle.KeyState;
import io.craton.hsm.core.lifecycle.VersionConstraints;
import io.craton.hsm.keys.KeyService;
import io.craton.hsm.keys.managed.ManagedObject;
import io.craton.hsm.kmip.KmipClient;
import io.craton.hsm.kmip.ttlv.Tag;
import io.craton.hsm.kmip.ttlv.Ttlv;
import io.craton.hsm.kmip.ttlv.value.State;
import io.craton.hsm.kms.KmsFixture;
import io.craton.hsm.kms.aws.AwsClient;
import io.craton.hsm.kms.contract.ProtocolClient.KeyKind;
import io.craton.hsm.kms.contract.ProtocolClient.Protocol;
import java.util.List;
import java.util.UUID;
import org.junit.jupiter.api.Test;

/** Every adapter shows in its own words whether a key can work now. */
class AvailabilityContractTest {
    private static final KmsFixture FIXTURE = new KmsFixture();

    private final KeyService keys = FIXTURE.keys();
    private final String name = "key-" + UUID.randomUUID();

    private static ProtocolClient client(Protocol protocol) {
        return protocol.client(FIXTURE, KmsFixture.OWNER, KmsFixture.TOKEN);
    }

    private Key create() {
        client(Protocol.AZURE).create(name, KeyKind.AES).value();
        return keys.find(KeySelector.name(name));
    }

    private String described(Protocol protocol) {
        return client(protocol).describe(name).wire().replaceAll("\\s*([:,\\[\\]])\\s*", "$1");
    }

    private Ttlv kmipState(Key key) {
        return KmipClient.of(FIXTURE)
                .attributesOf(Tag.UNIQUE_IDENTIFIER.of(ManagedObject.uniqueId(key)))
                .get(Tag.STATE);
    }

    private String awsState() {
        return new AwsClient(FIXTURE, "owner")
                .on(name, "DescribeKey")
                .ok()
                .at("/KeyMetadata/KeyState")
                .asText();
    }

    @Test
    void showsAnExpiredKeyAsUsableNowhereUntilItsExpiryIsMoved() {
        Key key = keys.edit(create(), List.of(new KeyEdit.Expires(1_000)));

        assertThat(described(Protocol.REST))
                .contains("\"decrypt-only\"", "[\"expired\"]")
                .doesNotContain("\"active\"");
        assertThat(described(Protocol.VAULT)).contains("The key is decrypt-only (expired).");
        assertThat(described(Protocol.AZURE)).contains("\"availability\":\"decrypt-only (expired)\"", "\"exp\":1,");
        assertThat(awsState()).isEqualTo("Unavailable");
        assertThat(kmipState(key)).isEqualTo(State.DEACTIVATED.item());

        keys.edit(key, List.of(new KeyEdit.Expires(VersionConstraints.NEVER)));
        assertThat(awsState()).isEqualTo("Enabled");
        assertThat(kmipState(key)).isEqualTo(State.ACTIVE.item());
    }

    /** KMIP clients discard a deactivated key, and Azure's tools write {@code enabled} back. */
    @Test
    void keepsASuspensionOutOfWhatClientsTakeForPermanent() {
        Key key = create();
        FIXTURE.operatorKeys().states().set(key, KeyState.SUSPENDED, "test");

        assertThat(described(Protocol.AZURE)).contains("\"enabled\":true", "decrypt-only (suspended)");
        assertThat(kmipState(key)).isEqualTo(State.ACTIVE.item());
        assertThat(awsState()).isEqualTo("Unavailable");
    }
}
