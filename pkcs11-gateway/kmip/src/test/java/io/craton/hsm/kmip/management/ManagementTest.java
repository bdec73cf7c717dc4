package io.craton.hsm.kmip.management;

import static io.craton.hsm.kmip.KmipClient.name;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.craton.hsm.core.Octets;
import io.craton.hsm.core.Sha256;
import io.craton.hsm.core.fault.Fault;
import io.craton.hsm.core.fault.Refusal;
import io.craton.hsm.core.key.Key;
import io.craton.hsm.core.key.KeyChange;
import io.craton.hsm.core.key.KeyProperties;
import io.craton.hsm.core.key.KeySelector;
import io.craton.hsm.core.key.KeySpec;
import io.craton.hsm.core.key.KeyTarget;
import io.craton.hsm.core.key.Overlap;
import io.craton.hsm.core.key.RotationSchedule;
import io.craton.hsm.core.key.Staging;
import io.craton.hsm.core.key.VersionOptions;
import io.craton.hsm.core.lifecycle.KeyHold;
import io.craton.hsm.core.lifecycle.KeyState;
import io.craton.hsm.core.object.AttributeType;
import io.craton.hsm.core.object.Attributes;
import io.craton.hsm.core.object.ObjectClass;
import io.craton.hsm.core.object.ObjectMetadata;
import io.craton.hsm.core.tls.PemFiles;
import io.craton.hsm.core.tls.TestAuthority;
import io.craton.hsm.keys.KeyService;
import io.craton.hsm.keys.lifecycle.NamedKeys;
import io.craton.hsm.keys.managed.ManagedObjects;
import io.craton.hsm.keys.managed.ObjectChange;
import io.craton.hsm.keys.managed.ObjectSettings;
import io.craton.hsm.kmip.AttributeName;
import io.craton.hsm.kmip.KmipAttributes;
import io.craton.hsm.kmip.KmipClient;
import io.craton.hsm.kmip.object.KmipObject;
import io.craton.hsm.kmip.object.RecordedAttributes;
import io.craton.hsm.kmip.ttlv.MaskBit;
import io.craton.hsm.kmip.ttlv.ProtocolVersion;
import io.craton.hsm.kmip.ttlv.ResultReason;
import io.craton.hsm.kmip.ttlv.Tag;
import io.craton.hsm.kmip.ttlv.Ttlv;
import io.craton.hsm.kmip.ttlv.TtlvCodec;
import io.craton.hsm.kmip.ttlv.value.AdjustmentType;
import io.craton.hsm.kmip.ttlv.value.CertificateType;
import io.craton.hsm.kmip.ttlv.value.CryptographicAlgorithm;
import io.craton.hsm.kmip.ttlv.value.CryptographicUsageMask;
import io.craton.hsm.kmip.ttlv.value.DerivationMethod;
import io.craton.hsm.kmip.ttlv.value.HashingAlgorithm;
import io.craton.hsm.kmip.ttlv.value.LinkType;
import io.craton.hsm.kmip.ttlv.value.ObjectType;
import io.craton.hsm.kmip.ttlv.value.Operation;
import io.craton.hsm.kmip.ttlv.value.ResultStatus;
import io.craton.hsm.kmip.ttlv.value.RevocationReasonCode;
import io.craton.hsm.kmip.ttlv.value.State;
import io.craton.hsm.kmip.ttlv.value.StorageStatusMask;
import io.craton.hsm.kmip.ttlv.value.UsageLimitsUnit;
import io.craton.hsm.kms.KmsFixture;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Objects and attributes where they meet grants, states, versions and the other interfaces. */
class ManagementTest {
    private static final String RIGHTS = " allow=use,export,create,destroy,lifecycle";
    private static final byte[] DATA = "a password".getBytes(UTF_8);
    private static final Ttlv SUPERSEDED = Tag.REVOCATION_REASON.of(RevocationReasonCode.SUPERSEDED.item());
    private static final Ttlv LEAKED = Tag.REVOCATION_REASON.of(RevocationReasonCode.KEY_COMPROMISE.item());
    private static final Ttlv ACTIVE = Tag.ACTIVATION_DATE.of(Instant.ofEpochSecond(1));
    private static final KmsFixture FIXTURE = new KmsFixture();
    private static final AtomicInteger TESTS = new AtomicInteger();

    /** Of this test's application, and of its first key. */
    private final String name = "nas-" + TESTS.incrementAndGet();

    private final KmipClient client = client(name, "owner=" + name + RIGHTS);
    private final KeyService keys = FIXTURE.keys();

    @Test
    void keepsTheObjectsAndNamesOfApplicationsApart() {
        KmipClient other = client(name + "-b", "owner=" + name + "-b" + RIGHTS);
        Ttlv mine = client.createAes(name(name));
        Ttlv theirs = other.createAes(name(name));

        assertThat(located(client)).containsExactly(mine);
        assertThat(located(other, name(name))).containsExactly(theirs);
        assertThat(located(KmipClient.of(FIXTURE), name(name))).containsExactly(mine, theirs);
        assertThat(List.of(
                        Operation.GET,
                        Operation.GET_ATTRIBUTES,
                        Operation.ACTIVATE,
                        Operation.REKEY,
                        Operation.DESTROY))
                .map(it -> other.refused(it, mine))
                .containsOnly(ResultReason.OBJECT_NOT_FOUND);
        assertThat(client.refused(Operation.CREATE, client.aes(name(name))))
                .isEqualTo(ResultReason.NON_UNIQUE_NAME_ATTRIBUTE);

        client.call(Operation.DESTROY, mine);
        assertThat(client.refused(Operation.GET, mine)).isEqualTo(ResultReason.OBJECT_DESTROYED);
        assertThat(other.refused(Operation.GET_ATTRIBUTES, mine)).isEqualTo(ResultReason.OBJECT_NOT_FOUND);
    }

    @Test
    void makesKeysExtractableOnlyWithTheRightToExport() {
        KmipClient user = client(name + "-b", "owner=" + name + " allow=use,create");
        Ttlv confined = user.createAes();
        Ttlv readable = client.createAes();

        assertThat(client.refused(Operation.GET, confined)).isEqualTo(ResultReason.NOT_EXTRACTABLE);
        assertThat(user.refused(Operation.CREATE, user.aes(Tag.EXTRACTABLE.of(true))))
                .isEqualTo(ResultReason.PERMISSION_DENIED);
        assertThat(client.refused(Operation.SET_ATTRIBUTE, confined, Tag.NEW_ATTRIBUTE.of(Tag.EXTRACTABLE.of(true))))
                .isEqualTo(ResultReason.ATTRIBUTE_READ_ONLY);
        assertThat(client.attributesOf(readable)
                        .get(Tag.DIGEST)
                        .get(Tag.DIGEST_VALUE)
                        .bytes())
                .isEqualTo(Sha256.newDigest().digest(value(readable)));
        assertThat(user.refused(Operation.GET, readable)).isEqualTo(ResultReason.PERMISSION_DENIED);
        assertThat(user.attributesOf(readable).get(Tag.DIGEST).has(Tag.DIGEST_VALUE))
                .isFalse();
    }

    @Test
    void registersACertificateWithAttributesThatTheServerSets(@TempDir Path directory) throws Exception {
        byte[] der = PemFiles.certificates(TestAuthority.create(directory, "ca").certificate())
                .getFirst()
                .getEncoded();
        Ttlv certificate = Tag.CERTIFICATE.of(CertificateType.X_509.item(), Tag.CERTIFICATE_VALUE.of(der));
        Ttlv type = ObjectType.CERTIFICATE.item();
        Ttlv[] known = {type, CertificateType.X_509.item(), Tag.CERTIFICATE_LENGTH.of(der.length), State.ACTIVE.item()};

        Ttlv id = client.call(Operation.REGISTER, type, client.attributes(known), certificate)
                .get(Tag.UNIQUE_IDENTIFIER);

        assertThat(client.attributesOf(id).items()).contains(known).contains(Tag.CRYPTOGRAPHIC_LENGTH.of(256));
        assertThat(client.refused(Operation.REGISTER, type, client.attributes(State.COMPROMISED.item()), certificate))
                .isEqualTo(ResultReason.ATTRIBUTE_READ_ONLY);
    }

    @Test
    void schedulesTheRotationThatItsAttributesAskFor() {
        Ttlv[] monthly = {Tag.ROTATE_AUTOMATIC.of(true), Tag.ROTATE_INTERVAL.of(Duration.ofDays(30))};
        Ttlv first = client.createAes(name(name), ACTIVE, monthly[0], monthly[1]);
        assertThat(NamedKeys.periodOf(stored())).hasDays(30);

        Ttlv second = client.call(Operation.REKEY, first).get(Tag.UNIQUE_IDENTIFIER);
        assertThat(client.attributesOf(second).items()).contains(monthly);
        assertThat(client.attributesOf(first).flag(Tag.ROTATE_AUTOMATIC)).isFalse();
        set(second, Tag.ROTATE_INTERVAL.of(Duration.ofDays(7)));
        assertThat(NamedKeys.periodOf(stored())).hasDays(7);
        set(second, Tag.ROTATE_AUTOMATIC.of(false));
        assertThat(stored().schedule()).isEmpty();

        keys.change(
                KeyTarget.of(stored()),
                new KeyChange.SetSchedule(
                        Duration.ofDays(30).toMillis(),
                        RotationSchedule.LONGEST_OVERLAP.toMillis(),
                        false,
                        Duration.ofDays(30).toMillis()));
        assertThat(client.attributesOf(second).items()).contains(monthly);
        set(second, Tag.COMMENT.of("leaves the schedule alone"));
        assertThat(NamedKeys.periodOf(stored())).hasDays(30);
        keys.rotation().unschedule(stored());
        assertThat(client.attributesOf(second).flag(Tag.ROTATE_AUTOMATIC)).isFalse();
    }

    @Test
    void givesANewKeyOrVersionItsScheduleInTheSameChange() {
        Ttlv automatic = Tag.ROTATE_AUTOMATIC.of(true);

        assertThat(FIXTURE.requestsOf(() ->
                        client.createAes(name(name), ACTIVE, automatic, Tag.ROTATE_INTERVAL.of(Duration.ofDays(30)))))
                .doesNotContain("Change");
        assertThat(NamedKeys.periodOf(stored())).hasDays(30);

        Ttlv weekly = client.attributes(automatic, Tag.ROTATE_INTERVAL.of(Duration.ofDays(7)));
        assertThat(FIXTURE.requestsOf(
                        () -> client.call(Operation.REKEY, located(client).getFirst(), weekly)))
                .doesNotContain("Change");
        assertThat(stored().current().number()).isEqualTo(2);
        assertThat(NamedKeys.periodOf(stored())).hasDays(7);
    }

    @Test
    void createsNothingIfItsScheduleWouldBeRefused() {
        KmipClient user = client(name + "-b", "owner=" + name + " allow=use,create,destroy");
        Ttlv automatic = Tag.ROTATE_AUTOMATIC.of(true);

        assertThatThrownBy(() -> user.createAes(automatic, Tag.ROTATE_INTERVAL.of(Duration.ofDays(1))))
                .hasMessageContaining("lifecycle");
        assertThatThrownBy(() -> client.createAes(automatic, Tag.ROTATE_INTERVAL.of(Duration.ofMinutes(59))))
                .hasMessageContaining("one hour");
        assertThat(located(client)).isEmpty();
    }

    @Test
    void givesASuccessorItsDatesAndAttributesInTheSameChange() {
        Instant end = keys.time().instant().plusSeconds(900);
        Ttlv[] given = {
            Tag.DEACTIVATION_DATE.of(end), Tag.PROTECT_STOP_DATE.of(end), Tag.EXTRACTABLE.of(false), custom(2)
        };
        Ttlv first = client.createAes(name(name), ACTIVE, custom(1));

        assertThat(FIXTURE.requestsOf(() -> client.call(Operation.REKEY, first, client.attributes(given))))
                .contains("Rotate")
                .doesNotContain("SetAttributes", "Change");
        assertThat(client.attributesOf(located(client, name(name)).getFirst()).items())
                .contains(given)
                .contains(custom(1));
    }

    @Test
    void givesEachHalfOfANewPairItsOwnAttributes() {
        Ttlv old = client.call(
                        Operation.CREATE_KEY_PAIR,
                        Tag.COMMON_ATTRIBUTES.of(CryptographicAlgorithm.EC.item(), Tag.CRYPTOGRAPHIC_LENGTH.of(256)))
                .get(Tag.PRIVATE_KEY_UNIQUE_IDENTIFIER);

        Ttlv pair = client.call(
                Operation.REKEY_KEY_PAIR,
                old,
                Tag.COMMON_ATTRIBUTES.of(ACTIVE),
                Tag.PRIVATE_KEY_ATTRIBUTES.of(custom(1)),
                Tag.PUBLIC_KEY_ATTRIBUTES.of(custom(2)));

        assertThat(identifiers(pair))
                .map(it -> client.attributesOf(it).get(Tag.ATTRIBUTE))
                .containsExactly(custom(1), custom(2));
        assertThat(identifiers(pair))
                .map(it -> client.attributesOf(it).get(State.class))
                .containsOnly(State.ACTIVE);
    }

    @Test
    void givesASuccessorAttributesOnlyForACallerThatMayChangeIt() {
        client.createAes(name(name));
        KeyService rotator =
                FIXTURE.keys(FIXTURE.application(name + "-b", "slot=0 owner=" + name + " allow=use,lifecycle"));
        Attributes stricter =
                Attributes.builder().put(AttributeType.EXTRACTABLE, false).build();

        assertThatThrownBy(() -> rotator.rotation()
                        .rotate(
                                KeyTarget.of(stored()),
                                new VersionOptions(stored().current().number(), 0, Staging.NEVER),
                                stricter,
                                Attributes.NONE))
                .isInstanceOf(Refusal.class);
        assertThat(rotator.rotation()
                        .rotate(stored(), Overlap.of(Duration.ZERO), Staging.NEVER)
                        .versions())
                .hasSize(2);
    }

    @Test
    void rotatesToNoWeakerKeyWhateverAnAdapterAsksFor() {
        client.createAes(name(name), Tag.EXTRACTABLE.of(false));

        for (AttributeType flag : List.of(AttributeType.EXTRACTABLE, AttributeType.WRAP)) {
            Attributes weaker = Attributes.builder().put(flag, true).build();
            assertThatThrownBy(() -> keys.rotation()
                            .rotate(
                                    KeyTarget.of(stored()),
                                    new VersionOptions(stored().current().number(), 0, Staging.NEVER),
                                    weaker,
                                    Attributes.NONE))
                    .isInstanceOfSatisfying(
                            Refusal.class, it -> assertThat(it.fault()).contains(Fault.ATTRIBUTE_READ_ONLY));
        }
    }

    @Test
    void keepsTheIndexesOfOtherInstancesAfterADeletion() {
        KmipClient old = client.in(ProtocolVersion.V1_2);
        Ttlv key = client.createAes(custom(1), custom(2), custom(3));
        Ttlv attribute = Tag.ATTRIBUTE_NAME.of("x-count");

        old.call(Operation.DELETE_ATTRIBUTE, key, attribute, Tag.ATTRIBUTE_INDEX.of(1));
        assertThat(old.refused(Operation.DELETE_ATTRIBUTE, key, attribute, Tag.ATTRIBUTE_INDEX.of(1)))
                .isEqualTo(ResultReason.ITEM_NOT_FOUND);
        old.call(Operation.MODIFY_ATTRIBUTE, key, KmipAttributes.named(custom(1), 2));
        assertThat(old.call(Operation.ADD_ATTRIBUTE, key, KmipAttributes.named(custom(4), 0))
                        .items())
                .contains(KmipAttributes.named(custom(4), 3));
        old.call(Operation.DELETE_ATTRIBUTE, key, attribute, Tag.ATTRIBUTE_INDEX.of(2));

        assertThat(old.call(Operation.GET_ATTRIBUTES, key, attribute).all(Tag.ATTRIBUTE))
                .containsExactly(KmipAttributes.named(custom(1), 0), KmipAttributes.named(custom(4), 3));
    }

    @Test
    void locatesItsOwnDestroyedObjectsOnRequest() {
        Ttlv gone = client.createAes(name(name));
        client.call(Operation.DESTROY, gone);
        client.call(Operation.DESTROY, client.createAes());
        Ttlv[] query = {StorageStatusMask.DESTROYED_STORAGE.item(), client.attributes(name(name))};

        assertThat(client.call(Operation.LOCATE, query).items()).containsExactly(gone);
        assertThat(located(client, name(name))).isEmpty();
        assertThat(client(name + "-b", "owner=" + name + "-b" + RIGHTS)
                        .call(Operation.LOCATE, query)
                        .items())
                .isEmpty();
    }

    @Test
    void answersAtOnceIfAskedToAnswerLater() {
        assertThat(client.batch(
                                List.of(Tag.ASYNCHRONOUS_INDICATOR.enumeration(1)),
                                KmipClient.item(Operation.CREATE, client.aes()))
                        .getFirst()
                        .items())
                .contains(ResultStatus.SUCCESS.item());
    }

    @Test
    void repeatsUsageLimitsWithTheirCount() {
        Ttlv limit = Tag.USAGE_LIMITS.of(Tag.USAGE_LIMITS_TOTAL.longInteger(7), UsageLimitsUnit.OBJECT.item());

        Ttlv answer = client.in(ProtocolVersion.V1_2)
                .call(Operation.ADD_ATTRIBUTE, client.createAes(), KmipAttributes.named(limit, 0));

        assertThat(KmipAttributes.read(answer).getFirst().items()).contains(Tag.USAGE_LIMITS_COUNT.longInteger(7));
    }

    @Test
    void locatesWithCriteriaThatAreNotQuiteStandard() {
        Ttlv id = client.createAes();
        Ttlv length = Tag.ATTRIBUTE.of(Tag.ATTRIBUTE_NAME.of("CryptographicLength"), Tag.ATTRIBUTE_VALUE.of(256));

        assertThat(client.in(ProtocolVersion.V1_2)
                        .call(Operation.LOCATE, length)
                        .items())
                .containsExactly(id);
        assertThat(client.call(Operation.LOCATE, ObjectType.SYMMETRIC_KEY.item())
                        .items())
                .containsExactly(id);
        assertThat(client.call(Operation.LOCATE, ObjectType.SECRET_DATA.item()).items())
                .isEmpty();
    }

    @Test
    void givesItsStatesToEveryInterface() {
        Ttlv key = client.createAes(name(name));
        assertThatThrownBy(this::encrypt).hasMessageContaining("pre-active");

        client.call(Operation.ACTIVATE, key);
        encrypt();
        assertThat(client.refused(Operation.DESTROY, key)).isEqualTo(ResultReason.WRONG_KEY_LIFECYCLE_STATE);
        assertThat(client.refused(Operation.MODIFY_ATTRIBUTE, key, Tag.NEW_ATTRIBUTE.of(ACTIVE)))
                .isEqualTo(ResultReason.WRONG_KEY_LIFECYCLE_STATE);

        client.call(Operation.REVOKE, key, SUPERSEDED);
        assertThatThrownBy(this::encrypt).hasMessageContaining("deactivated");
        assertThat(client.attributesOf(key).items()).contains(State.DEACTIVATED.item(), SUPERSEDED);
        assertThat(value(key)).hasSize(32);
    }

    @Test
    void followsDatesToTheSecond() {
        Instant now = keys.time().instant();
        Ttlv key = client.createAes(
                name(name),
                Tag.ACTIVATION_DATE.of(now.plusSeconds(600)),
                Tag.DEACTIVATION_DATE.of(now.plusSeconds(700)));
        assertThatThrownBy(this::encrypt).hasMessageContaining("pre-active");

        set(key, Tag.ACTIVATION_DATE.of(now.minusSeconds(2)));
        set(key, Tag.DEACTIVATION_DATE.of(now.plusSeconds(800)));
        encrypt();

        set(key, Tag.DEACTIVATION_DATE.of(now.minusSeconds(1)));
        assertThatThrownBy(this::encrypt).hasMessageContaining("deactivated");
    }

    @Test
    void needsTheRightLifecycleToMoveADate() {
        KmipClient user = client(name + "-b", "owner=" + name + " allow=use,create,destroy");

        assertThat(user.refused(Operation.SET_ATTRIBUTE, user.createAes(), Tag.NEW_ATTRIBUTE.of(ACTIVE)))
                .isEqualTo(ResultReason.PERMISSION_DENIED);
    }

    @Test
    void cannotUndoWhatAnOperatorHasStopped() {
        Ttlv key = client.createAes(name(name), ACTIVE);
        FIXTURE.operatorKeys().states().set(stored(), KeyState.SUSPENDED, "test");
        assertThat(List.of(
                        Operation.GET, Operation.EXPORT, Operation.ACTIVATE, Operation.REKEY, Operation.OBTAIN_LEASE))
                .map(it -> client.in(ProtocolVersion.V1_4).refused(it, key))
                .containsOnly(ResultReason.PERMISSION_DENIED);

        assertThat(client.refused(Operation.REVOKE, key, LEAKED)).isEqualTo(ResultReason.PERMISSION_DENIED);
        FIXTURE.operatorKeys().states().set(stored(), KeyState.ACTIVE, "test");
        FIXTURE.operatorKeys().states().setHold(stored(), KeyHold.OPERATOR, true);
        client.call(Operation.REVOKE, key, SUPERSEDED);
        assertThat(List.of(Operation.RECOVER, Operation.GET, Operation.DESTROY, Operation.REKEY))
                .map(it -> client.in(ProtocolVersion.V1_4).refused(it, key))
                .containsOnly(ResultReason.PERMISSION_DENIED);
    }

    @Test
    void hidesTheDigestOfASuspendedKeyAlthoughItWasReadBefore() {
        Ttlv key = client.createAes(name(name), ACTIVE);
        assertThat(client.attributesOf(key).get(Tag.DIGEST).has(Tag.DIGEST_VALUE))
                .isTrue();

        FIXTURE.operatorKeys().states().set(stored(), KeyState.SUSPENDED, "test");

        assertThat(client.attributesOf(key).get(Tag.DIGEST).has(Tag.DIGEST_VALUE))
                .isFalse();
    }

    @Test
    void archivesForEveryInterface() {
        Ttlv key = client.createAes(name(name), ACTIVE);
        client.call(Operation.ARCHIVE, key);

        assertThat(client.refused(Operation.GET, key)).isEqualTo(ResultReason.OBJECT_ARCHIVED);
        assertThatThrownBy(this::encrypt).hasMessageContaining("disabled");
        assertThat(located(client)).isEmpty();
        assertThat(client.call(Operation.LOCATE, StorageStatusMask.ARCHIVAL_STORAGE.item())
                        .items())
                .containsExactly(key);

        client.call(Operation.RECOVER, key);
        assertThat(client.attributesOf(key).has(Tag.ARCHIVE_DATE)).isFalse();
        encrypt();
    }

    @Test
    void givesEachVersionAnIdentifierAndTheNewestTheName() {
        Ttlv group = Tag.OBJECT_GROUP.of("disks");
        Ttlv first = client.createAes(name(name), group);
        byte[] value = value(first);
        Ttlv second = client.call(Operation.REKEY, first).get(Tag.UNIQUE_IDENTIFIER);
        assertThat(client.attributesOf(second).items())
                .contains(
                        State.PRE_ACTIVE.item(),
                        Tag.FRESH.of(true),
                        name(name),
                        KmipObject.linkTo(LinkType.REPLACED_OBJECT_LINK, first.text()));
        client.call(Operation.ACTIVATE, second);

        keys.rotation().rotate(stored(), Overlap.of(Duration.ZERO), Staging.NEVER);

        List<Ttlv> newest = located(client, name(name));
        assertThat(newest).hasSize(1);
        assertThat(located(client, group)).containsExactly(newest.getFirst(), second, first);
        assertThat(client.attributesOf(newest.getFirst()).items()).contains(State.ACTIVE.item());
        assertThat(value(first)).isEqualTo(value).isNotEqualTo(value(second));
        assertThatThrownBy(() -> client.call(Operation.REKEY, first)).hasMessageContaining("current");
    }

    @Test
    void movesTheDatesOfASuccessorByAnOffset() {
        Instant now = keys.time().instant();
        Ttlv first = client.createAes(
                Tag.ACTIVATION_DATE.of(now.minusSeconds(100)), Tag.DEACTIVATION_DATE.of(now.plusSeconds(900)));

        Ttlv next = client.attributesOf(client.call(Operation.REKEY, first, Tag.OFFSET.of(Duration.ofHours(1)))
                .get(Tag.UNIQUE_IDENTIFIER));

        assertThat(next.get(State.class)).isEqualTo(State.PRE_ACTIVE);
        assertThat(Duration.between(
                        next.get(Tag.ACTIVATION_DATE).time(),
                        next.get(Tag.DEACTIVATION_DATE).time()))
                .hasSeconds(1_000);
    }

    @Test
    void treatsTheHalvesOfAPairAsTwoObjectsOfOneKey() {
        List<Ttlv> pair = identifiers(client.call(
                Operation.CREATE_KEY_PAIR,
                Tag.COMMON_ATTRIBUTES.of(CryptographicAlgorithm.EC.item(), Tag.CRYPTOGRAPHIC_LENGTH.of(256)),
                Tag.PRIVATE_KEY_ATTRIBUTES.of(name(name)),
                Tag.PUBLIC_KEY_ATTRIBUTES.of(name(name + "-public"))));
        client.call(Operation.ACTIVATE, pair.getFirst());
        List<Ttlv> next = identifiers(
                client.call(Operation.REKEY_KEY_PAIR, pair.getFirst().under(Tag.PRIVATE_KEY_UNIQUE_IDENTIFIER)));
        client.call(Operation.REVOKE, pair.getFirst(), LEAKED);
        client.call(Operation.DESTROY, pair.getFirst());

        assertThat(pair)
                .map(it -> client.attributesOf(it).get(State.class))
                .containsExactly(State.DESTROYED_COMPROMISED, State.PRE_ACTIVE);
        assertThat(located(client, name(name + "-public"))).containsExactly(next.getLast());
        assertThat(stored().current().parts()).hasSize(2);
        assertThat(keys.operations().sign(name, DATA).version()).isEqualTo(2);
    }

    @Test
    void takesSecretDataThroughItsLife() {
        Ttlv secret = client.call(
                        Operation.CREATE,
                        ObjectType.SECRET_DATA.item(),
                        client.attributes(name(name), Tag.CRYPTOGRAPHIC_LENGTH.of(768)))
                .get(Tag.UNIQUE_IDENTIFIER);
        client.call(Operation.ACTIVATE, secret);
        assertThat(value(secret)).hasSize(96);
        assertThat(stored().state()).isEqualTo(KeyState.ACTIVE);

        client.call(Operation.REVOKE, secret, LEAKED);
        assertThat(stored().state()).isEqualTo(KeyState.COMPROMISED);
        client.call(Operation.DESTROY, secret);
        assertThat(keys.lookUp(KeySelector.secret(name))).isEmpty();
    }

    @Test
    void showsAGrantedKeyOfAnotherInterface() {
        keys.generate(name, KeySpec.named("aes-128"), KeyProperties.DEFAULT);
        KmipClient user = client(name + "-b", "label=" + name + RIGHTS);
        Ttlv key = located(user, name(name)).getFirst();
        user.call(Operation.ADD_ATTRIBUTE, key, Tag.NEW_ATTRIBUTE.of(custom(1)));

        assertThat(user.attributesOf(key).items())
                .contains(
                        name(name),
                        custom(1),
                        State.ACTIVE.item(),
                        Tag.CRYPTOGRAPHIC_LENGTH.of(128),
                        Tag.NEVER_EXTRACTABLE.of(true));
        assertThat(located(client)).isEmpty();
    }

    @Test
    void importsAnExportUnderItsIdentifierAndState() {
        Ttlv key = client.createAes(name(name), ACTIVE, custom(1));
        client.call(Operation.REVOKE, key, LEAKED);
        byte[] value = value(key);
        List<Ttlv> export = new ArrayList<>(client.call(Operation.EXPORT, key).items());
        assertThat(client.refused(Operation.IMPORT, export.toArray(Ttlv[]::new)))
                .isEqualTo(ResultReason.OBJECT_ALREADY_EXISTS);

        export.add(Tag.REPLACE_EXISTING.of(true));
        client.call(Operation.IMPORT, export.toArray(Ttlv[]::new));

        assertThat(located(client)).containsExactly(key);
        assertThat(value(key)).isEqualTo(value);
        assertThat(client.attributesOf(key).items()).contains(name(name), custom(1), ACTIVE, State.COMPROMISED.item());
        assertThat(stored().state()).isEqualTo(KeyState.COMPROMISED);
    }

    @Test
    void losesNoConcurrentChangeAndAllocatesNoUnitTwice() {
        Ttlv key = client.createAes(
                ACTIVE, Tag.USAGE_LIMITS.of(Tag.USAGE_LIMITS_TOTAL.longInteger(5), UsageLimitsUnit.OBJECT.item()));
        List<CompletableFuture<Ttlv>> allocations;
        try (ExecutorService threads = Executors.newVirtualThreadPerTaskExecutor()) {
            allocations = IntStream.range(0, 8)
                    .mapToObj(i -> CompletableFuture.supplyAsync(
                            () -> {
                                client.call(Operation.ADD_ATTRIBUTE, key, Tag.NEW_ATTRIBUTE.of(custom(i)));
                                return client.call(
                                        Operation.GET_USAGE_ALLOCATION, key, Tag.USAGE_LIMITS_COUNT.longInteger(1));
                            },
                            threads))
                    .toList();
        }

        assertThat(client.attributesOf(key).all(Tag.ATTRIBUTE)).hasSize(8);
        assertThat(allocations)
                .filteredOn(CompletableFuture::isCompletedExceptionally)
                .hasSize(3);
        assertThat(client.refused(Operation.CHECK, key, Tag.USAGE_LIMITS_COUNT.longInteger(1)))
                .isEqualTo(ResultReason.USAGE_LIMIT_EXCEEDED);
    }

    @Test
    void namesInstancesByIndexOrByValue() {
        Ttlv key = client.createAes(custom(1), custom(2), custom(3));
        Ttlv reference = AttributeName.of(custom(0)).write(ProtocolVersion.V2_1);
        client.in(ProtocolVersion.V1_2).call(Operation.MODIFY_ATTRIBUTE, key, KmipAttributes.named(custom(7), 1));
        assertThat(client.refused(Operation.SET_ATTRIBUTE, key, Tag.NEW_ATTRIBUTE.of(custom(0))))
                .isEqualTo(ResultReason.MULTI_VALUED_ATTRIBUTE);
        client.call(Operation.DELETE_ATTRIBUTE, key, Tag.CURRENT_ATTRIBUTE.of(custom(3)));
        client.in(ProtocolVersion.V1_0).call(Operation.DELETE_ATTRIBUTE, key, Tag.ATTRIBUTE_NAME.of("x-count"));
        client.call(Operation.ADJUST_ATTRIBUTE, key, reference, AdjustmentType.INCREMENT.item());

        assertThat(client.attributesOf(key).all(Tag.ATTRIBUTE)).containsExactly(custom(8));
        assertThat(client.refused(Operation.SET_ATTRIBUTE, key, Tag.NEW_ATTRIBUTE.of(State.ACTIVE.item())))
                .isEqualTo(ResultReason.ATTRIBUTE_READ_ONLY);
    }

    @Test
    void locatesAcrossPagesTheNewestFirst() {
        Ttlv large = Tag.COMMENT.of("x".repeat(15_000));
        Ttlv group = Tag.OBJECT_GROUP.of(name);
        List<Ttlv> all = IntStream.range(0, 40)
                .mapToObj(i -> client.createAes(large, group, custom(i % 2)))
                .toList()
                .reversed();

        assertThat(located(client, group, CryptographicUsageMask.ENCRYPT.item()))
                .isEqualTo(all);
        assertThat(located(client, group, CryptographicUsageMask.SIGN.item())).isEmpty();
        assertThat(client.call(
                                Operation.LOCATE,
                                Tag.MAXIMUM_ITEMS.of(1),
                                Tag.OFFSET_ITEMS.of(1),
                                client.attributes(custom(1)))
                        .items())
                .containsExactly(Tag.LOCATED_ITEMS.of(20), all.get(2));
    }

    @Test
    void limitsTheAttributesOfAnObject() {
        Ttlv key = client.createAes(IntStream.range(0, ObjectMetadata.MAX_TERMS)
                .mapToObj(i -> Tag.OBJECT_GROUP.of("g" + i))
                .toArray(Ttlv[]::new));

        assertThatThrownBy(() -> set(key, name(name))).hasMessageContaining("16 can be names");
        assertThatThrownBy(() -> set(key, Tag.COMMENT.of("x".repeat(ObjectMetadata.MAX_BYTES))))
                .hasMessageContaining("16384 bytes");
    }

    @Test
    void findsAKnownObjectWithoutAskingTheToken() {
        Ttlv key = client.createAes(name(name));
        value(key);

        FIXTURE.assertRequestsOnceCached(() -> value(located(client, name(name)).getFirst()), "GetAttributes");
    }

    @Test
    void keepsOneOfSeveralConcurrentImports() {
        Ttlv key = client.createAes();
        Ttlv[] export = client.call(Operation.EXPORT, key).items().toArray(Ttlv[]::new);
        client.call(Operation.DESTROY, key);

        try (ExecutorService threads = Executors.newVirtualThreadPerTaskExecutor()) {
            IntStream.range(0, 8)
                    .forEach(_ ->
                            threads.execute(() -> client.batch(List.of(), KmipClient.item(Operation.IMPORT, export))));
        }

        assertThat(located(client)).containsExactly(key);
    }

    @Test
    void rotatesNothingIfTheNewAttributesAreRefused() {
        Ttlv key = client.createAes(Tag.EXTRACTABLE.of(false));

        assertThat(List.of(Tag.EXTRACTABLE.of(true), Tag.COMMENT.of("x".repeat(ObjectMetadata.MAX_BYTES))))
                .map(it -> client.refused(Operation.REKEY, key, client.attributes(it)))
                .containsExactly(ResultReason.ATTRIBUTE_READ_ONLY, ResultReason.SERVER_LIMIT_EXCEEDED);
        assertThat(located(client)).containsExactly(key);
    }

    @Test
    void derivesNoConfinedKeyThatAMacWouldReveal() {
        Ttlv[] aes = {
            CryptographicAlgorithm.AES.item(),
            Tag.CRYPTOGRAPHIC_LENGTH.of(256),
            ACTIVE,
            Tag.EXTRACTABLE.of(false),
            Tag.CRYPTOGRAPHIC_USAGE_MASK.of(
                    MaskBit.mask(CryptographicUsageMask.DERIVE_KEY, CryptographicUsageMask.MAC_GENERATE))
        };
        Ttlv base = client.call(Operation.CREATE, ObjectType.SYMMETRIC_KEY.item(), client.attributes(aes))
                .get(Tag.UNIQUE_IDENTIFIER);
        Ttlv how = Tag.DERIVATION_PARAMETERS.of(
                Tag.CRYPTOGRAPHIC_PARAMETERS.of(HashingAlgorithm.SHA_256.item()), Tag.DERIVATION_DATA.of(DATA));

        assertThatThrownBy(() -> client.call(
                        Operation.DERIVE_KEY,
                        ObjectType.SYMMETRIC_KEY.item(),
                        base,
                        DerivationMethod.NIST800_108_C.item(),
                        how,
                        client.attributes(aes)))
                .hasMessageContaining("could reveal");
    }

    @Test
    void showsOperatorsAFetchedKeyAsUsedUnderItsIdentifier() {
        Ttlv key = client.createAes(name(name));
        value(key);

        assertThat(keys.list(key.text()).keys()).map(Key::name).containsExactly(name);
        FIXTURE.node().keyUses().report().orTimeout(1, TimeUnit.MINUTES).join();
        assertThat(stored().current().totals().used()).isPresent();
    }

    @Test
    void keepsTheRestrictionsOfAnObjectWithMetadataThatItCannotRead() {
        Ttlv key = client.createAes(Tag.EXTRACTABLE.of(false));
        ManagedObjects objects = new ManagedObjects(keys);
        ObjectSettings forged = new ObjectSettings(ObjectClass.SECRET_KEY);
        forged.metadata(new ObjectMetadata(
                2,
                List.of(),
                Octets.EMPTY,
                Octets.wrap(TtlvCodec.encode(Tag.ATTRIBUTES.of(RecordedAttributes.IMPORTED_ID.of(7))))));

        objects.commit(
                List.of(new ObjectChange(objects.search(key.text()).findFirst().orElseThrow()).set(forged)));
        assertThat(client.refused(Operation.GET, key)).isEqualTo(ResultReason.NOT_EXTRACTABLE);
        assertThat(located(client)).containsExactly(key);
    }

    private static KmipClient client(String application, String grant) {
        return KmipClient.of(FIXTURE, FIXTURE.application(application, "slot=0 " + grant));
    }

    private static List<Ttlv> located(KmipClient by, Ttlv... attributes) {
        return by.call(Operation.LOCATE, by.attributes(attributes)).items();
    }

    private static List<Ttlv> identifiers(Ttlv pair) {
        return pair.items().stream().map(it -> it.under(Tag.UNIQUE_IDENTIFIER)).toList();
    }

    private static Ttlv custom(int value) {
        return new AttributeName(Tag.ATTRIBUTE, "x", "count").with(Tag.ATTRIBUTE_VALUE.of(value));
    }

    private void set(Ttlv object, Ttlv attribute) {
        client.call(Operation.SET_ATTRIBUTE, object, Tag.NEW_ATTRIBUTE.of(attribute));
    }

    private byte[] value(Ttlv object) {
        return client.call(Operation.GET, object)
                .items()
                .getLast()
                .get(Tag.KEY_BLOCK)
                .get(Tag.KEY_VALUE)
                .get(Tag.KEY_MATERIAL)
                .bytes();
    }

    private Key stored() {
        return keys.lookUp(KeySelector.secret(name)).orElseGet(() -> keys.find(KeySelector.name(name)));
    }

    private void encrypt() {
        keys.operations().encrypt(name, DATA, DATA);
    }
}
