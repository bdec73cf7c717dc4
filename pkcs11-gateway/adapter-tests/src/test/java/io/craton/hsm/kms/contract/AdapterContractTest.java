package io.craton.hsm.kms.contract;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.craton.hsm.core.Octets;
import io.craton.hsm.core.key.Key;
import io.craton.hsm.core.key.KeyProperties;
import io.craton.hsm.core.key.KeySelector;
import io.craton.hsm.core.key.KeySettings;
import io.craton.hsm.core.key.KeySpec;
import io.craton.hsm.core.key.NameRules;
import io.craton.hsm.core.lifecycle.KeyState;
import io.craton.hsm.core.limit.LimitChange;
import io.craton.hsm.core.limit.LimitedOperation;
import io.craton.hsm.keys.KeyService;
import io.craton.hsm.keys.secret.VersionedSecrets;
import io.craton.hsm.keys.use.KeyOperations;
import io.craton.hsm.keys.use.MechanismChoice;
import io.craton.hsm.kms.KmsFixture;
import io.craton.hsm.kms.contract.ProtocolClient.Answer;
import io.craton.hsm.kms.contract.ProtocolClient.KeyKind;
import io.craton.hsm.kms.contract.ProtocolClient.Protocol;
import io.craton.hsm.kms.contract.ProtocolClient.Status;
import java.util.Arrays;
import java.util.Base64;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** What every adapter of the KMS listener must do. A new adapter needs a {@link ProtocolClient}, and no new test here. */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
class AdapterContractTest {
    private static final byte[] MESSAGE = "attack at dawn".getBytes(UTF_8);
    private static final String MESSAGE_TEXT = Base64.getEncoder().encodeToString(MESSAGE);
    private static final byte[] ROW = "row 7".getBytes(UTF_8);
    private static final byte[] NONE = {};
    private static final String ALL_RIGHTS = " allow=use,export,create,destroy,lifecycle";

    final KmsFixture fixture = newFixture();
    private int tests;

    /** Differs for each test, because they share the token. */
    String name;

    KmsFixture newFixture() {
        return new KmsFixture();
    }

    @BeforeEach
    void chooseName() {
        name = "key-" + ++tests;
    }

    /** The proxies for clouds only encrypt and decrypt, and have tests of their own. KMIP has {@link KmipContractTest}. */
    @Test
    void coversEveryAdapter() {
        assertThat(fixture.adapters())
                .filteredOn(it -> !List.of("xks", "ekm", "kmip").contains(it.protocol()))
                .map(it -> Protocol.valueOf(it.protocol().toUpperCase(Locale.ROOT)))
                .containsExactlyInAnyOrder(Protocol.values());
    }

    @ParameterizedTest
    @EnumSource
    void decryptsAfterARotationWithoutBeingToldTheVersion(Protocol protocol) {
        ProtocolClient client = ownerOf(KeyKind.AES, protocol);
        String first = client.encrypt(name, MESSAGE, ROW).value();
        String dataKey = client.dataKey(name).value();
        client.rotate(name, 1).value();

        assertThat(client.describe(name).value()).isEqualTo("2");
        assertThat(client.decrypt(name, first, ROW).value()).isEqualTo(MESSAGE_TEXT);
        assertThat(client.decrypt(name, client.encrypt(name, MESSAGE, ROW).value(), ROW)
                        .value())
                .isEqualTo(MESSAGE_TEXT);
        assertThat(Base64.getDecoder()
                        .decode(client.decrypt(name, dataKey, NONE).value()))
                .hasSize(32);
    }

    @ParameterizedTest
    @EnumSource
    void verifiesSignaturesOfEarlierVersions(Protocol protocol) {
        ProtocolClient client = ownerOf(KeyKind.P256, protocol);
        String signature = client.sign(name, MESSAGE).value();
        client.rotate(name, 1).value();
        Octets current = operations()
                .using(MechanismChoice.DEFAULT.withDer(protocol != Protocol.AZURE))
                .sign(name, MESSAGE)
                .value();

        assertThat(client.verify(name, MESSAGE, signature).value()).isEqualTo("true");
        assertThat(client.verify(name, ROW, signature).value()).isEqualTo("false");
        assertThat(client.verify(name, MESSAGE, client.signature(2, current.toByteArray()))
                        .value())
                .isEqualTo("true");
        // A signature of AWS names no version.
        if (protocol != Protocol.AWS) {
            assertThat(client.verify(name, MESSAGE, client.signature(1, current.toByteArray()))
                            .value())
                    .isEqualTo("false");
        }
        assertThat(client.publicKey(name).value().strip())
                .isEqualTo(fixture.keys().publicKey(key(), 2).pem().strip());
    }

    @ParameterizedTest
    @EnumSource
    void computesTheMacOfTheKeyService(Protocol protocol) {
        ProtocolClient client = ownerOf(KeyKind.HMAC, protocol);
        byte[] expected = operations().mac(name, MESSAGE).value().toByteArray();
        String mac = client.mac(name, MESSAGE).value();

        assertThat(mac).isEqualTo(client.signature(1, expected));
        assertThat(client.verifyMac(name, MESSAGE, mac).value()).isEqualTo("true");
        assertThat(client.verifyMac(name, MESSAGE, client.signature(1, Arrays.copyOf(expected, 16)))
                        .value())
                .isEqualTo("false");
    }

    @ParameterizedTest
    @EnumSource
    void givesOneAnswerToAllWrongCiphertexts(Protocol protocol) {
        ProtocolClient client = ownerOf(KeyKind.AES, protocol);
        byte[] valid = operations()
                .encrypt(name, MESSAGE, client.associatedData(name, 1, ROW))
                .value()
                .toByteArray();
        byte[] changed = valid.clone();
        changed[12] ^= 1;
        assertThat(client.decrypt(name, client.ciphertext(name, 1, valid), ROW).value())
                .isEqualTo(MESSAGE_TEXT);

        Answer otherRow = client.decrypt(name, client.ciphertext(name, 1, valid), NONE);
        assertRefused(otherRow);
        assertThat(List.of(changed, Arrays.copyOf(valid, valid.length - 1), Arrays.copyOf(valid, 13), new byte[1]))
                .map(it -> client.decrypt(name, client.ciphertext(name, 1, it), ROW)
                        .wire())
                .containsOnly(otherRow.wire());
    }

    @ParameterizedTest
    @EnumSource
    void refusesBadInputAndChangesNothing(Protocol protocol) {
        ProtocolClient client = ownerOf(KeyKind.AES, protocol);
        String free = name + "-free";
        List<String> before = contents();

        assertThat(client.createMalformed(free)).isNotEmpty().allSatisfy(AdapterContractTest::assertRefused);
        assertRefused(client.create(free, KeyKind.UNKNOWN));
        for (String bad : List.of(
                "x".repeat(241), "x.v1", "x\u202e", KeySettings.Name.SECRET_DEFAULTS.text(), NameRules.WRAPPING_KEY)) {
            assertRefused(client.create(bad, KeyKind.AES));
            assertRefused(client.putSecret(bad, "x", 0));
        }
        assertRefused(client.encrypt(free, new byte[KeyOperations.MAX_DATA_BYTES + 1], NONE));
        assertRefused(client.encrypt(free, MESSAGE, new byte[KeyOperations.MAX_ASSOCIATED_BYTES + 1]));
        assertRefused(client.decrypt(name, MESSAGE_TEXT, NONE));
        assertRefused(client.decrypt(name, client.ciphertext(name, 9, new byte[40]), NONE));
        assertRefused(client.sign(name, MESSAGE));
        assertRefused(client.rotate(free, 1));
        assertRefused(client.putSecret(free, "x".repeat(VersionedSecrets.MAX_BYTES + 1), 0));
        // A write to Key Vault names no version.
        if (protocol != Protocol.AZURE) {
            assertRefused(client.putSecret(free, "value", 3));
        }

        assertRefused(client.getSecret(name));

        assertThat(contents()).isEqualTo(before);
    }

    @ParameterizedTest
    @EnumSource(names = "AWS", mode = EnumSource.Mode.EXCLUDE)
    void storesEmptyAndLargeSecrets(Protocol protocol) {
        ProtocolClient client = client(protocol, KmsFixture.OWNER);
        List<String> values = List.of("", "a".repeat(512 << 10), "b".repeat(512 << 10), "");

        for (int version = 0; version < values.size(); version++) {
            client.putSecret(name, values.get(version), version).value();

            assertThat(client.getSecret(name).value().equals(values.get(version)))
                    .as("version %d", version + 1)
                    .isTrue();
        }
        // It would end the first page of a list, which other tests read.
        fixture.keys().destroy(fixture.keys().find(KeySelector.secret(name)), true);
    }

    @ParameterizedTest
    @EnumSource
    void refusesAnUnsupportedOptionByName(Protocol protocol) {
        ProtocolClient.Unsupported sent = ownerOf(KeyKind.AES, protocol).encryptWithUnsupportedOption(name);

        assertRefused(sent.answer());
        assertThat(sent.answer().wire()).contains(sent.option());
    }

    @ParameterizedTest
    @EnumSource
    void keepsTheFirstKeyIfACreationIsRepeated(Protocol protocol) {
        ProtocolClient client = ownerOf(KeyKind.AES, protocol);
        String ciphertext = client.encrypt(name, MESSAGE, NONE).value();
        List<String> before = contents();

        client.create(name, KeyKind.AES);

        // Key Vault adds a version.
        if (protocol != Protocol.AZURE) {
            assertThat(contents()).isEqualTo(before);
        }
        assertThat(client.decrypt(name, ciphertext, NONE).value()).isEqualTo(MESSAGE_TEXT);
    }

    /** Whether the repetition adds a version depends on the protocol. */
    @ParameterizedTest
    @EnumSource
    void losesNoCiphertextIfARotationIsRepeated(Protocol protocol) {
        ProtocolClient client = ownerOf(KeyKind.AES, protocol);
        String first = client.encrypt(name, MESSAGE, NONE).value();
        client.rotate(name, 1).value();
        String second = client.encrypt(name, MESSAGE, NONE).value();

        client.rotate(name, 1);

        assertThat(List.of(first, second))
                .map(it -> client.decrypt(name, it, NONE).value())
                .containsOnly(MESSAGE_TEXT);
    }

    @ParameterizedTest
    @EnumSource
    void changesNothingIfADestructionIsRepeated(Protocol protocol) {
        List<String> before = contents();
        ProtocolClient client = ownerOf(KeyKind.P256, protocol);
        client.rotate(name, 1).value();
        assertThat(client.list().value().split(",")).contains(name);

        client.destroy(name).value();
        assertThat(contents()).isEqualTo(before);
        assertRefused(client.destroy(name));
        assertThat(contents()).isEqualTo(before);
    }

    @ParameterizedTest
    @EnumSource(
            mode = EnumSource.Mode.EXCLUDE,
            names = {"AWS", "AZURE"})
    void doesNotOverwriteANewerSecretIfAWriteIsRepeated(Protocol protocol) {
        ProtocolClient client = client(protocol, KmsFixture.OWNER);
        client.putSecret(name, "first", 0).value();
        client.putSecret(name, "second", 1).value();
        client.putSecret(name, "third", 2).value();

        assertRefused(client.putSecret(name, "first", 0));
        assertRefused(client.putSecret(name, "second", 1));
        assertThat(client.getSecret(name).value()).isEqualTo("third");
        assertThat(fixture.keys().find(KeySelector.secret(name)).versions()).hasSize(3);
    }

    @ParameterizedTest
    @EnumSource
    void deniesEverythingWithoutAValidCredential(Protocol protocol) {
        ownerOf(KeyKind.AES, protocol);
        ProtocolClient client = client(protocol, "guessed");

        assertThat(tryEverything(client)).allSatisfy(it -> {
            assertThat(it.status()).isEqualTo(Status.DENIED);
            assertThat(it.wire()).doesNotContain("guessed");
        });
    }

    @ParameterizedTest
    @EnumSource
    void namesTheMissingRight(Protocol protocol) {
        ownerOf(KeyKind.AES, Protocol.REST)
                .putSecret(name + "-secret", "value", 0)
                .value();
        ProtocolClient client = client(protocol, fixture.application("sender", "slot=0 keys=all allow=encrypt"));
        String ciphertext = client.encrypt(name, MESSAGE, NONE).value();
        List<String> before = contents();

        assertLacks("decrypt", client.decrypt(name, ciphertext, NONE));
        assertLacks("create", client.create(name + "-new", KeyKind.AES));
        assertLacks("lifecycle", client.rotate(name, 1));
        assertLacks("destroy", client.destroy(name));
        if (protocol != Protocol.AWS) {
            assertLacks("export", client.getSecret(name + "-secret"));
        }
        assertThat(contents()).isEqualTo(before);
    }

    @ParameterizedTest
    @EnumSource
    void answersAlikeWhetherOrNotAnUngrantedNameExists(Protocol protocol) {
        ProtocolClient client = client(protocol, fixture.application("shop", "slot=0 label=\"shop-*\"" + ALL_RIGHTS));
        client.create("shop-" + name, KeyKind.AES).value();
        String listed = client.list().value();
        List<Answer> whileMissing = tryEverything(client);
        assertThat(whileMissing).extracting(Answer::status).doesNotContain(Status.DONE);

        List<Runnable> creations = List.of(
                () -> fixture.keys().generate(name, KeySpec.named("aes"), KeyProperties.DEFAULT),
                () -> fixture.keys().generate(name, KeySpec.named("ec"), KeyProperties.DEFAULT),
                () -> client(Protocol.REST, KmsFixture.OWNER)
                        .putSecret(name, "value", 0)
                        .value());
        for (Runnable creation : creations) {
            creation.run();
            assertThat(wires(tryEverything(client))).containsExactlyElementsOf(wires(whileMissing));
            assertThat(client.list().value()).isEqualTo(listed);
            fixture.keys()
                    .lookUp(KeySelector.name(name))
                    .ifPresent(key -> fixture.keys().destroy(key, true));
        }
    }

    @Test
    void answersAlikeWhetherOrNotAnUngrantedTokenExists() {
        // The protocols of clouds give an application with one token that token under any label.
        String nobody = fixture.application("nobody");
        List<ProtocolClient> clients = Stream.concat(
                        Stream.of(Protocol.GRPC, Protocol.REST, Protocol.VAULT)
                                .map(it -> it.client(fixture, KmsFixture.OWNER, "payroll")),
                        Stream.of(Protocol.values()).map(it -> it.client(fixture, nobody, "payroll")))
                .toList();
        List<Answer> whileMissing =
                clients.stream().flatMap(it -> tryEverything(it).stream()).toList();
        assertThat(whileMissing).extracting(Answer::status).doesNotContain(Status.DONE);

        fixture.addUnattendedToken(1, "payroll");
        Protocol.REST
                .client(fixture, fixture.application("payroll", "slot=1 keys=all" + ALL_RIGHTS), "payroll")
                .create(name, KeyKind.AES)
                .value();

        assertThat(clients.stream().flatMap(it -> wires(tryEverything(it)).stream()))
                .containsExactlyElementsOf(wires(whileMissing));
    }

    @ParameterizedTest
    @EnumSource
    void obeysTheStateOfAKeyAtOnce(Protocol protocol) {
        ProtocolClient client = ownerOf(KeyKind.P256, protocol);
        client.sign(name, MESSAGE).value();

        fixture.keys().states().set(key(), KeyState.SUSPENDED, "test");

        assertRefused(client.sign(name, MESSAGE));
    }

    @Test
    void countsAllProtocolsAgainstOneLimit() {
        ownerOf(KeyKind.AES, Protocol.REST);
        Optional<Long> none = Optional.empty();
        Optional<Long> oneEach = Optional.of((long) Protocol.values().length);
        KeyService keys = fixture.keys();
        keys.limits()
                .apply(
                        keys.object(key().selected()),
                        new LimitChange.SetLimits(LimitedOperation.ENCRYPT, oneEach, none, none, none));

        for (Status expected : List.of(Status.DONE, Status.REFUSED)) {
            assertThat(Protocol.values())
                    .extracting(it -> client(it, KmsFixture.OWNER)
                            .encrypt(name, MESSAGE, NONE)
                            .status())
                    .containsOnly(expected);
        }
    }

    private List<Answer> tryEverything(ProtocolClient client) {
        return List.of(
                client.describe(name),
                client.publicKey(name),
                client.encrypt(name, MESSAGE, NONE),
                client.encrypt(name, MESSAGE, ROW),
                client.decrypt(name, client.ciphertext(name, 1, new byte[40]), NONE),
                client.decrypt(name, client.ciphertext(name, 9, new byte[1]), ROW),
                client.dataKey(name),
                client.sign(name, MESSAGE),
                client.verify(name, MESSAGE, client.signature(1, new byte[64])),
                client.mac(name, MESSAGE),
                client.verifyMac(name, MESSAGE, client.signature(1, new byte[32])),
                client.getSecret(name),
                client.putSecret(name, "value", 0),
                client.putSecret(name, "value", 1),
                client.create(name, KeyKind.AES),
                client.create(name, KeyKind.P256),
                client.rotate(name, 1),
                client.destroy(name));
    }

    private static List<String> wires(List<Answer> answers) {
        return answers.stream().map(Answer::wire).toList();
    }

    /** Creates the key of this test. */
    ProtocolClient ownerOf(KeyKind kind, Protocol protocol) {
        ProtocolClient client = client(protocol, KmsFixture.OWNER);
        client.create(name, kind).value();
        return client;
    }

    private ProtocolClient client(Protocol protocol, String credential) {
        return protocol.client(fixture, credential, KmsFixture.TOKEN);
    }

    Key key() {
        return fixture.keys().find(KeySelector.name(name));
    }

    private KeyOperations operations() {
        return fixture.keys().operations();
    }

    /** Every object of the token with its attributes. */
    private List<String> contents() {
        return fixture.keys().list("").keys().stream()
                .flatMap(key -> key.versions().stream())
                .flatMap(version -> version.parts().stream())
                .map(part -> part.handle() + " " + part.attributes().asMap())
                .toList();
    }

    private static void assertRefused(Answer answer) {
        assertThat(answer.status()).as(answer::wire).isEqualTo(Status.REFUSED);
    }

    private static void assertLacks(String right, Answer answer) {
        assertThat(answer.status()).as(answer::wire).isEqualTo(Status.DENIED);
        assertThat(answer.wire()).contains(right);
    }
}
