package io.craton.hsm.kms.contract;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.craton.hsm.core.Octets;
import io.craton.hsm.core.fault.Refusal;
import io.craton.hsm.core.key.Key;
import io.craton.hsm.core.key.KeyProperties;
import io.craton.hsm.core.key.KeyRefusal;
import io.craton.hsm.core.key.KeySelector;
import io.craton.hsm.core.key.KeySettings;
import io.craton.hsm.core.key.KeySpec;
import io.craton.hsm.core.key.KeyTarget;
import io.craton.hsm.core.object.AttributeType;
import io.craton.hsm.core.object.Attributes;
import io.craton.hsm.core.object.ObjectClass;
import io.craton.hsm.core.object.Template;
import io.craton.hsm.keys.KeyService;
import io.craton.hsm.keys.token.ObjectCreator;
import io.craton.hsm.kms.KmsFixture;
import io.craton.hsm.kms.contract.ProtocolClient.KeyKind;
import io.craton.hsm.kms.contract.ProtocolClient.Protocol;
import io.craton.hsm.kms.contract.ProtocolClient.Status;
import io.craton.hsm.kms.rpc.NativeClient;
import java.util.Base64;
import java.util.List;
import java.util.Locale;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** What a name means in each protocol (ADR 70). */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
class NameContractTest {
    private static final String RIGHTS = " allow=use,export,create,destroy,lifecycle";
    private static final byte[] MESSAGE = "attack at dawn".getBytes(UTF_8);
    private static final byte[] NONE = {};

    private final KmsFixture fixture = new KmsFixture();
    private final ProtocolClient azure = client(Protocol.AZURE);
    private final ProtocolClient vault = client(Protocol.VAULT);
    private int tests;

    /** Differs for each test, because they share the token. */
    private String name;

    private String capitals;

    @BeforeEach
    void chooseName() {
        name = "db-" + ++tests + "-x";
        capitals = name.toUpperCase(Locale.ROOT);
    }

    @AfterEach
    void removeGrants() {
        List.of("writer", "reader").forEach(fixture::removeApplication);
    }

    @ParameterizedTest
    @EnumSource
    void createsRotatesAndDestroysAKeyBesideASecretWithItsName(Protocol protocol) {
        ProtocolClient client = client(protocol);
        vault.putSecret(name, "first", 0).value();
        vault.putSecret(name, "second", 1).value();
        assertThat(client.describe(name).status()).isEqualTo(Status.REFUSED);

        client.create(name, KeyKind.AES).value();
        String ciphertext = client.encrypt(name, MESSAGE, NONE).value();
        client.rotate(name, 1).value();
        vault.putSecret(name, "third", 2).value();

        assertThat(client.describe(name).value()).isEqualTo("2");
        assertThat(client.decrypt(name, ciphertext, NONE).value())
                .isBase64()
                .decodedAsBase64()
                .isEqualTo(MESSAGE);
        client.destroy(name).value();
        assertThat(vault.getSecret(name).value()).isEqualTo("third");
        assertThat(secret(name).versions()).hasSize(3);
    }

    @ParameterizedTest
    @EnumSource(names = "AWS", mode = EnumSource.Mode.EXCLUDE)
    void writesASecretBesideAKeyWithItsName(Protocol protocol) {
        ProtocolClient client = client(protocol);
        // A key of AWS also has a permanent name.
        client(Protocol.AWS).create(name, KeyKind.AES).value();
        vault.rotate(name, 1).value();

        client.putSecret(name, "first", 0).value();
        client.putSecret(name, "second", 1).value();

        assertThat(client.getSecret(name).value()).isEqualTo("second");
        assertThat(client.describe(name).value()).isEqualTo("2");
    }

    @ParameterizedTest
    @EnumSource
    void destroysASecretThroughTheNativeApiOnlyIfTheRequestSaysSo(NativeClient.Encoding encoding) {
        NativeClient client = new NativeClient(fixture, encoding, KmsFixture.OWNER, KmsFixture.TOKEN);
        vault.create(name, KeyKind.AES).value();
        vault.putSecret(name, "value", 0).value();
        String uid = client.call("GetKey", "'name':'%s','secret':true", name).text("uid");

        assertThat(client.call("DestroyKey", "'name':'%s','uid':'%s'", name, uid)
                        .problem())
                .isEqualTo("conflict");
        assertThat(client.call("DestroyKey", "'name':'%s','uid':'%s','secret':true", name, uid)
                        .problem())
                .isEmpty();

        assertThat(vault.getSecret(name).status()).isEqualTo(Status.REFUSED);
        assertThat(vault.describe(name).value()).isEqualTo("1");
    }

    @ParameterizedTest
    @EnumSource
    void managesAndUsesAKeyWhoseNameHasSlashes(Protocol protocol) {
        ProtocolClient client = client(protocol);
        // These clients put the name into a path as it is.
        String path = name + (protocol == Protocol.AZURE ? "%2Fprod%2Fdb" : "/prod/db");
        client.create(path, KeyKind.AES).value();
        client.create(path + "2", KeyKind.P256).value();
        String ciphertext = client.encrypt(path, MESSAGE, NONE).value();

        client.rotate(path, 1).value();

        assertThat(fixture.keys().find(KeySelector.name(name + "/prod/db")).versions())
                .hasSize(2);
        client.decrypt(path, ciphertext, NONE).value();
        assertThat(client.verify(
                                path + "2",
                                MESSAGE,
                                client.sign(path + "2", MESSAGE).value())
                        .value())
                .isEqualTo("true");
        client.destroy(path).value();
        assertThat(client.describe(path).status()).isEqualTo(Status.REFUSED);
    }

    @Test
    void renamesToANameOfTheOtherKindOnly() {
        KeyService operator = fixture.loggedInOperator();
        Key key = operator.generate(name, KeySpec.named("aes"), KeyProperties.DEFAULT);
        Key secret = operator.secrets().create(name + "2", Octets.ofHex("01"));
        Key other = operator.secrets().create(name + "3", Octets.ofHex("02"));

        operator.rename(secret, name);

        assertTaken(() -> operator.rename(other, name));
        assertTaken(() -> operator.secrets().create(name, Octets.ofHex("03")));
        assertThat(secret(name).uid()).isEqualTo(secret.uid());
        assertThat(operator.find(KeySelector.name(name)).uid()).isEqualTo(key.uid());
    }

    @Test
    void keepsPkcs11FromTakingTheNameOfARotatedKeyBehindManyVersionsOfASecret() {
        for (int version = 0; version < 70; version++) {
            vault.putSecret(name, "value", version).value();
        }
        vault.create(name, KeyKind.AES).value();
        vault.rotate(name, 1).value();

        assertThatThrownBy(() -> fixture.keys().namedKeys().alias(name, KeyTarget.of(KeySelector.name(name))))
                .hasMessageContaining("already has");
        assertTaken(() -> createData(Attributes.NONE));
    }

    @Test
    void refusesANameThatACrowdOfTheOtherKindWouldHide() {
        for (int i = 0; i < 31; i++) {
            createData(Attributes.NONE);
        }
        fixture.keys().destroy(fixture.keys().generate(name, KeySpec.named("aes"), KeyProperties.DEFAULT), true);
        createData(Attributes.NONE);

        assertTaken(() -> fixture.keys().generate(name, KeySpec.named("aes"), KeyProperties.DEFAULT));
    }

    @Test
    void grantsOnlyTheKindThatAGrantNames() {
        vault.create(name, KeyKind.AES).value();
        vault.putSecret(name, "value", 0).value();
        ProtocolClient reader = granted(Protocol.VAULT, "reader", "label=" + name + " class=data" + RIGHTS);

        assertThat(reader.getSecret(name).value()).isEqualTo("value");
        assertThat(reader.encrypt(name, MESSAGE, NONE).status()).isNotEqualTo(Status.DONE);
    }

    @Test
    void meansOneItemInAzureByEverySpelling() {
        azure.putSecret(capitals, "old", 0).value();
        assertThat(azure.putSecret(name, "new", 0).value()).contains("/secrets/" + capitals + "/");
        azure.create(capitals, KeyKind.AES).value();
        String ciphertext = azure.encrypt(name, MESSAGE, NONE).value();
        azure.create(name, KeyKind.AES).value();

        assertThat(azure.getSecret(capitals).value()).isEqualTo("new");
        assertThat(azure.describe(capitals).value()).isEqualTo("2");
        assertThat(azure.decrypt("Db" + name.substring(2), ciphertext, NONE).value())
                .isEqualTo(Base64.getEncoder().encodeToString(MESSAGE));
        assertThat(vault.getSecret(name).status()).isEqualTo(Status.REFUSED);
        azure.destroy(name).value();
        assertThat(azure.describe(capitals).status()).isEqualTo(Status.REFUSED);
    }

    @Test
    void choosesNoneOfTheSpellingsThatAnotherProtocolHasStored() {
        vault.putSecret(name, "meant", 0).value();
        assertThat(azure.getSecret(capitals).value()).contains("meant");

        granted(Protocol.VAULT, "writer", "label=DB-*" + RIGHTS)
                .putSecret(capitals, "planted", 0)
                .value();

        assertThat(List.of(azure.getSecret(capitals), azure.getSecret(name), azure.putSecret(capitals, "next", 0)))
                .allSatisfy(it -> assertThat(it.wire()).startsWith("409").contains("if case is ignored"));
    }

    @Test
    void spellsANewNameOfAzureAsTheOwnGrantDoes() {
        ProtocolClient writer = granted(Protocol.AZURE, "writer", "label=db-*" + RIGHTS);

        assertThat(writer.putSecret(capitals, "value", 0).value()).contains("/secrets/db-" + tests + "-X/");
        writer.create(capitals, KeyKind.AES).value();

        assertThat(writer.getSecret(name).value()).isEqualTo("value");
        assertThat(writer.describe(name).value()).isEqualTo("1");
    }

    @Test
    void movesNoNewNameUnderTheGrantOfAnotherApplication() {
        ProtocolClient reader = granted(Protocol.AZURE, "reader", "label=DB-*" + RIGHTS);

        azure.putSecret(name, "value", 0).value();

        assertThat(reader.getSecret(name).status()).isEqualTo(Status.REFUSED);
    }

    @Test
    void reachesNothingOutsideItsGrantsThroughAnotherSpelling() {
        vault.putSecret(capitals, "foreign", 0).value();
        vault.create(capitals, KeyKind.AES).value();
        ProtocolClient writer = granted(Protocol.AZURE, "writer", "label=db-*" + RIGHTS);

        assertThat(List.of(
                        writer.getSecret(name),
                        writer.getSecret(capitals),
                        writer.putSecret(name, "mine", 0),
                        writer.encrypt(name, MESSAGE, NONE),
                        writer.create(name, KeyKind.AES)))
                .allMatch(it -> it.status() == Status.REFUSED);
        assertThat(secret(capitals).versions()).hasSize(1);
    }

    @Test
    void reservesEverySpellingOfAGrantedLabel() {
        ProtocolClient planter = granted(Protocol.VAULT, "writer", "class=data" + RIGHTS);
        granted(Protocol.AZURE, "reader", "label=" + name + " allow=export");

        assertThat(planter.putSecret(capitals, "planted", 0).status()).isEqualTo(Status.DENIED);
        planter.putSecret(capitals + "2", "own", 0).value();
    }

    @Test
    void reachesNoSettingThroughAnotherSpelling() {
        String setting = KeySettings.Name.SECRET_DEFAULTS.text().toUpperCase(Locale.ROOT);
        fixture.keys().secrets().configureDefaults(List.of());

        assertThat(azure.putSecret(setting, "value", 0).status()).isEqualTo(Status.REFUSED);
        assertThat(azure.getSecret(setting).status()).isEqualTo(Status.REFUSED);
    }

    /** As PKCS#11 does, which may repeat a label. */
    private void createData(Attributes more) {
        new ObjectCreator(fixture.keys().token())
                .create(List.of(Template.of(more.toBuilder()
                        .put(ObjectClass.DATA)
                        .put(AttributeType.TOKEN, true)
                        .putText(AttributeType.LABEL, name)
                        .build())));
    }

    private static void assertTaken(Runnable change) {
        assertThatThrownBy(change::run)
                .isInstanceOfSatisfying(
                        Refusal.class, it -> assertThat(it.reason()).contains(KeyRefusal.NAME_TAKEN));
    }

    private Key secret(String label) {
        return fixture.keys().find(KeySelector.secret(label));
    }

    private ProtocolClient client(Protocol protocol) {
        return protocol.client(fixture, KmsFixture.OWNER, KmsFixture.TOKEN);
    }

    private ProtocolClient granted(Protocol protocol, String application, String grant) {
        return protocol.client(fixture, fixture.application(application, "slot=0 " + grant), KmsFixture.TOKEN);
    }
}
