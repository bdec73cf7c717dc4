package io.craton.hsm.kms.contract;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.craton.hsm.core.key.Key;
import io.craton.hsm.core.key.KeyChange;
import io.craton.hsm.core.key.KeyRefusal;
import io.craton.hsm.core.key.KeySelector;
import io.craton.hsm.core.key.KeyTarget;
import io.craton.hsm.core.key.Overlap;
import io.craton.hsm.core.key.Staging;
import io.craton.hsm.core.object.AttributeType;
import io.craton.hsm.keys.KeyService;
import io.craton.hsm.kmip.KmipClient;
import io.craton.hsm.kmip.ttlv.Tag;
import io.craton.hsm.kmip.ttlv.Ttlv;
import io.craton.hsm.kmip.ttlv.value.Operation;
import io.craton.hsm.kmip.ttlv.value.RevocationReasonCode;
import io.craton.hsm.kms.KmsFixture;
import io.craton.hsm.kms.aws.AwsClient;
import io.craton.hsm.kms.azure.AzureClient;
import io.craton.hsm.kms.contract.ProtocolClient.KeyKind;
import io.craton.hsm.kms.contract.ProtocolClient.Protocol;
import io.craton.hsm.kms.contract.ProtocolClient.Status;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** Every interface rotates and destroys keys by the same rules, whichever interface has created them. */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
class RotationContractTest {
    private static final byte[] MESSAGE = "attack at dawn".getBytes(StandardCharsets.UTF_8);
    private static final byte[] NONE = {};
    private static final Ttlv REASON = Tag.REVOCATION_REASON.of(RevocationReasonCode.UNSPECIFIED.item());

    private enum Interface {
        OPERATOR,
        REST,
        VAULT,
        AWS,
        AZURE,
        KMIP
    }

    private final KmsFixture fixture = new KmsFixture();
    private final KmipClient kmip = KmipClient.of(fixture);
    private final AwsClient aws = new AwsClient(fixture, "owner");
    private int tests;

    /** Differs for each test, because they share the token. */
    private String name;

    @BeforeEach
    void chooseName() {
        name = "key-" + ++tests;
    }

    @ParameterizedTest
    @EnumSource
    void locksOutNoApplicationWhoseGrantNamesTheId(Interface through) {
        client(Protocol.VAULT).create(name, KeyKind.AES).value();
        String credential =
                fixture.application("shop", "slot=0 id=" + key().current().id().toHex() + " allow=encrypt,decrypt");
        ProtocolClient shop = Protocol.VAULT.client(fixture, credential, KmsFixture.TOKEN);
        String ciphertext = shop.encrypt(name, MESSAGE, NONE).value();
        boolean showsStages = through == Interface.OPERATOR || through == Interface.REST;

        assertThat(rotates(through)).isEqualTo(showsStages);

        assertThat(Base64.getDecoder()
                        .decode(shop.decrypt(name, ciphertext, NONE).value()))
                .isEqualTo(MESSAGE);
        assertThat(key().current().number()).isEqualTo(1);
        assertThat(key().inStage(Key.Stage.STAGED).isPresent()).isEqualTo(showsStages);
    }

    @ParameterizedTest
    @EnumSource
    void rotatesAgainAfterAnUndoAndKeepsEveryCiphertext(Interface through) {
        ProtocolClient vault = client(Protocol.VAULT);
        vault.create(name, KeyKind.AES).value();
        assertThat(rotates(through)).isTrue();
        Map<ProtocolClient, String> ciphertexts = Stream.of(Protocol.values())
                .map(this::client)
                .collect(Collectors.toMap(
                        it -> it, it -> it.encrypt(name, MESSAGE, NONE).value()));

        fixture.loggedInOperator().rotation().undo(key(), Overlap.of(Duration.ZERO));

        assertThat(vault.encrypt(name, MESSAGE, NONE).value()).startsWith("vault:v1:");
        ciphertexts.forEach((client, it) -> assertThat(Base64.getDecoder()
                        .decode(client.decrypt(name, it, NONE).value()))
                .isEqualTo(MESSAGE));
        assertThat(rotates(through)).isTrue();
        assertThat(key().current().number()).isEqualTo(3);
    }

    @Test
    void keepsTheCurrentVersionAndThereforeTheName() {
        client(Protocol.REST).create(name, KeyKind.AES).value();
        rotates(Interface.VAULT);
        kmip.call(Operation.REVOKE, kmipId(), REASON);

        kmip.refused(Operation.DESTROY, kmipId());
        for (KeyService caller : List.of(fixture.keys(), fixture.loggedInOperator())) {
            assertThatThrownBy(() -> caller.destroy(key(), false)).hasMessage(KeyRefusal.CURRENT_VERSION.text());
        }

        assertThat(key().versions()).hasSize(2);
    }

    @ParameterizedTest
    @EnumSource(names = {"P256", "HMAC"})
    void letsOnlyAnOperatorRotateASigningKeyOfAws(KeyKind kind) {
        client(Protocol.AWS).create(name, kind).value();

        assertThat(client(Protocol.AZURE).create(name, kind).status()).isEqualTo(Status.REFUSED);
        assertThat(Stream.of(Interface.REST, Interface.VAULT, Interface.AZURE, Interface.KMIP)
                        .filter(this::rotates))
                .isEmpty();
        Duration day = Duration.ofDays(1);
        assertThatThrownBy(() -> fixture.keys()
                        .change(
                                KeyTarget.of(key()),
                                new KeyChange.SetSchedule(day.toMillis(), day.toMillis(), false, day.toMillis())))
                .hasMessage(KeyRefusal.FIXED_VALUE.text());

        assertThat(rotates(Interface.OPERATOR)).isTrue();
        assertThat(rotates(Interface.VAULT)).isFalse();
    }

    @Test
    void letsNoInterfaceEndTheWaitingPeriodOfAws() {
        client(Protocol.AWS).create(name, KeyKind.AES).value();
        aws.on(name, "ScheduleKeyDeletion").ok();

        AzureClient azure = new AzureClient(fixture, KmsFixture.OWNER, KmsFixture.TOKEN + ".example.org");
        assertThat(azure.send("POST /deletedkeys/" + name + "/recover").json().toString())
                .contains("another interface");
        assertThat(azure.send("DELETE /deletedkeys/" + name).json().toString()).contains("waiting period");
        assertThat(List.of(
                        client(Protocol.VAULT).destroy(name),
                        client(Protocol.REST).destroy(name)))
                .allSatisfy(it -> assertThat(it.wire()).contains("waiting period"));
        assertThatThrownBy(() -> fixture.keys().destroyObjects(fixture.keys().requireDestroyable(key().handles())))
                .hasMessage(KeyRefusal.WAITING_PERIOD.text());
        assertThat(client(Protocol.VAULT).create(name, KeyKind.AES).wire()).contains("waiting for its deletion");

        assertThat(aws.on(name, "DescribeKey").text("KeyState")).isEqualTo("PendingDeletion");
    }

    private boolean rotates(Interface through) {
        Key key = key();
        return switch (through) {
            case OPERATOR ->
                fixture.loggedInOperator()
                                .rotation()
                                .rotate(key, Overlap.of(Duration.ofDays(1)), Staging.IF_NEEDED)
                                .versions()
                                .size()
                        > key.versions().size();
            case KMIP ->
                !kmip.batch(List.of(), KmipClient.item(Operation.REKEY, kmipId()))
                        .getFirst()
                        .has(Tag.RESULT_REASON);
            case REST, VAULT, AWS, AZURE ->
                client(Protocol.valueOf(through.name()))
                                .rotate(name, key.current().number())
                                .status()
                        == Status.DONE;
        };
    }

    private Ttlv kmipId() {
        return Tag.UNIQUE_IDENTIFIER.of(key().main().attributes().text(AttributeType.UNIQUE_ID));
    }

    private ProtocolClient client(Protocol protocol) {
        return protocol.client(fixture, KmsFixture.OWNER, KmsFixture.TOKEN);
    }

    private Key key() {
        return fixture.keys().find(KeySelector.name(name));
    }
}
