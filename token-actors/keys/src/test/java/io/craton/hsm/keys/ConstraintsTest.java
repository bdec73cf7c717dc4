package io.craton.hsm.keys;

import static io.craton.hsm.keys.UnattendedToken.assertRefused;
import static io.craton.hsm.keys.UnattendedToken.utf8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.craton.hsm.actors.edge.FakeCluster;
import io.craton.hsm.core.Octets;
import io.craton.hsm.core.Slice;
import io.craton.hsm.core.fault.ProblemKind;
import io.craton.hsm.core.fault.Reason;
import io.craton.hsm.core.fault.Refusal;
import io.craton.hsm.core.hsm.AttributeAnswer;
import io.craton.hsm.core.hsm.Call;
import io.craton.hsm.core.hsm.HsmRequest;
import io.craton.hsm.core.hsm.KeyRequest;
import io.craton.hsm.core.hsm.KeyScope;
import io.craton.hsm.core.hsm.OperationSpec;
import io.craton.hsm.core.hsm.Principal;
import io.craton.hsm.core.id.ObjectHandle;
import io.craton.hsm.core.key.Key;
import io.craton.hsm.core.key.KeyChange;
import io.craton.hsm.core.key.KeyEdit;
import io.craton.hsm.core.key.KeyProperties;
import io.craton.hsm.core.key.KeyPurpose;
import io.craton.hsm.core.key.KeyRefusal;
import io.craton.hsm.core.key.KeySpec;
import io.craton.hsm.core.key.KeyTarget;
import io.craton.hsm.core.key.Overlap;
import io.craton.hsm.core.key.Staging;
import io.craton.hsm.core.lifecycle.KeyState;
import io.craton.hsm.core.lifecycle.VersionConstraints;
import io.craton.hsm.core.mechanism.Mechanism;
import io.craton.hsm.core.mechanism.MechanismParameters;
import io.craton.hsm.core.mechanism.Operation;
import io.craton.hsm.core.object.AttributeType;
import io.craton.hsm.core.object.AttributeValue;
import io.craton.hsm.core.object.Attributes;
import io.craton.hsm.core.object.Template;
import io.craton.hsm.core.object.rules.KeyRule;
import io.craton.hsm.core.secret.Secret;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.stream.IntStream;
import org.assertj.core.api.ThrowableAssert.ThrowingCallable;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

/** The token enforces constraints for the requests of PKCS#11, which these tests send to another node than the changes. */
@ExtendWith(FakeCluster.Shared.class)
class ConstraintsTest {
    private static final byte[] DATA = utf8("a message");
    private static final Duration WEEK = Duration.ofDays(7);
    private static final Principal OPERATOR = Principal.operator("anne");
    private static final long PAST = 1_000;
    private static final KeyEdit EXPIRED = new KeyEdit.Expires(PAST);

    private final UnattendedToken token;
    private final KeyService keys;
    private final KeyService other;

    ConstraintsTest(FakeCluster cluster) {
        token = new UnattendedToken(cluster);
        keys = token.at("n1");
        other = token.at("n2");
    }

    @AfterEach
    void closeSessions() {
        token.close();
    }

    private Key generate(KeyEdit... edits) {
        return keys.generate(
                "k",
                KeySpec.named("aes-256"),
                KeyProperties.DEFAULT
                        .withPurposes(Set.of(KeyPurpose.ENCRYPT))
                        .withExposure(KeyProperties.Exposure.READABLE)
                        .with(List.of(edits)));
    }

    private Key edit(Key key, KeyEdit... edits) {
        return keys.edit(key, List.of(edits));
    }

    private byte[] encrypt(ObjectHandle key) {
        OperationSpec use =
                new OperationSpec(Mechanism.AES_GCM, new MechanismParameters.GcmNewIv(Octets.copyOf(DATA), 128), key);
        return other.token().inSession(session -> new HsmRequest.Encrypt(session, use, Slice.of(DATA)));
    }

    private byte[] decrypt(byte[] ciphertext) {
        return other.operations().decrypt("k", 1, ciphertext, DATA);
    }

    private boolean isReadable(ObjectHandle object) {
        AttributeAnswer answer = other.token()
                .inSession(session -> new HsmRequest.GetAttributes(session, object, List.of(AttributeType.VALUE)))
                .getFirst();
        if (answer instanceof AttributeAnswer.Material(Secret value)) {
            value.close();
        }
        return !(answer instanceof AttributeAnswer.Sensitive);
    }

    private ObjectHandle copy(Key key) {
        Attributes inSession =
                Attributes.builder().put(AttributeType.TOKEN, false).build();
        return other.token()
                .inSession(session -> new HsmRequest.CopyObject(session, key.selected(), Template.of(inSession)));
    }

    private static void assertViolates(ThrowingCallable call, Reason rule) {
        assertThatThrownBy(call)
                .isInstanceOfSatisfying(
                        Refusal.class, it -> assertThat(it.reason()).contains(rule));
    }

    private void change(Principal by, Key key, KeyChange change) {
        Refusal.valueOf(token.cluster
                .service("n1")
                .ask(
                        Call.withoutSession(by, UnattendedToken.deadline()),
                        new KeyRequest.Change(KeyScope.of(token.slot), key.selected(), change)));
    }

    @Test
    void onlyDecryptsWithAnExpiredKeyAndItsEarlierCopiesUntilTheDateIsLifted() {
        Key key = generate();
        ObjectHandle copy = copy(key);
        byte[] ciphertext = encrypt(key.selected());
        assertThat(encrypt(copy)).isNotEmpty();

        assertThat(edit(key, EXPIRED).state()).isEqualTo(KeyState.RESTRICTED);

        assertViolates(() -> encrypt(key.selected()), KeyRule.KEY_OUTSIDE_PERIOD);
        assertViolates(() -> encrypt(copy), KeyRule.KEY_OUTSIDE_PERIOD);
        assertThat(decrypt(ciphertext)).isEqualTo(DATA);
        assertThat(edit(key, new KeyEdit.Expires(VersionConstraints.NEVER)).state())
                .isEqualTo(KeyState.ACTIVE);
        assertThat(encrypt(copy)).isNotEmpty();
    }

    @Test
    void stopsACopyWithItsDestroyedOriginal() {
        Key key = generate();
        ObjectHandle copy = copy(key);
        keys.destroy(key, true);

        assertViolates(() -> encrypt(copy), KeyRule.KEY_DISABLED);
    }

    @Test
    void createsAKeyWithItsConstraintsAndPassesItsOperationsToTheNextVersion() {
        Key key = generate(
                new KeyEdit.PermittedOperations(List.of(Operation.DECRYPT)),
                new KeyEdit.VersionLifetime(WEEK.toMillis()));
        Key.Version next =
                keys.rotation().rotate(key, Overlap.of(WEEK), Staging.NEVER).current();

        assertViolates(() -> encrypt(key.selected()), KeyRule.OPERATION_NOT_PERMITTED);
        assertViolates(() -> encrypt(next.handle()), KeyRule.OPERATION_NOT_PERMITTED);
        assertThat(next.constraints().expiresMillis()).isEqualTo(next.sinceMillis() + WEEK.toMillis());
    }

    @Test
    void stopsTheVersionsBelowEachMinimum() {
        Key first = generate();
        byte[] ciphertext = encrypt(first.selected());
        Key key = keys.rotation().rotate(first, Overlap.of(WEEK), Staging.NEVER);

        edit(key, new KeyEdit.MinEncryptionVersion(2));
        assertViolates(() -> encrypt(first.selected()), KeyRule.BELOW_MINIMUM_VERSION);
        assertThat(decrypt(ciphertext)).isEqualTo(DATA);
        assertThat(isReadable(first.selected())).isTrue();

        edit(key, new KeyEdit.MinDecryptionVersion(2));
        assertViolates(() -> decrypt(ciphertext), KeyRule.BELOW_MINIMUM_VERSION);
        assertThat(isReadable(first.selected())).isFalse();
        assertThat(encrypt(key.current().handle())).isNotEmpty();
    }

    @Test
    void appliesNoEditIfOneIsRefused() {
        Key key = generate();

        assertViolates(() -> edit(key, EXPIRED, new KeyEdit.MinDecryptionVersion(2)), KeyRefusal.INVALID_MINIMUM);
        assertViolates(() -> edit(key, EXPIRED, new KeyEdit.NotBefore(PAST + 1)), KeyRefusal.INVALID_PERIOD);
        KeyService manager = token.at("n1", "manager", "keys=all allow=lifecycle");
        assertRefused(
                () -> manager.edit(key, List.of(EXPIRED, new KeyEdit.Description("old"))),
                ProblemKind.NOT_ALLOWED,
                "create,destroy,lifecycle");

        assertThat(encrypt(key.selected())).isNotEmpty();
    }

    @Test
    void aProtectedKeyIsNotDestroyableForPkcs11UntilTheProtectionIsLifted() {
        Key key = generate();
        assertThat(isDestroyable(key.selected())).isTrue();

        edit(key, new KeyEdit.DeletionProtection(true));
        assertThat(isDestroyable(key.selected())).isFalse();
        assertThat(isDestroyable(copy(key))).isTrue();

        edit(key, new KeyEdit.DeletionProtection(false));
        assertThat(isDestroyable(key.selected())).isTrue();
    }

    @Test
    void aKeyIsCopyableOnlyForApplicationsThatMayCopyIt() {
        ObjectHandle key = generate().selected();

        assertThat(flag(other, key, AttributeType.COPYABLE)).isTrue();
        assertThat(flag(token.at("n1", "user", "keys=all allow=use"), key, AttributeType.COPYABLE))
                .isFalse();
    }

    private boolean isDestroyable(ObjectHandle key) {
        return flag(other, key, AttributeType.DESTROYABLE);
    }

    private static boolean flag(KeyService caller, ObjectHandle key, AttributeType flag) {
        return caller.token()
                .inSession(session -> new HsmRequest.GetAttributes(session, key, List.of(flag)))
                .equals(List.of(new AttributeAnswer.Value(AttributeValue.of(true))));
    }

    @Test
    void protectsAKeyFromEveryWayOfDeletingIt() {
        Key key = generate();
        keys.scheduleDeletion(key, Duration.ZERO);
        edit(key, new KeyEdit.DeletionProtection(true));
        assertViolates(() -> change(Principal.NODE, key, new KeyChange.DestroyIfDue()), KeyRefusal.DELETION_PROTECTED);
        keys.cancelDeletion(key);

        assertViolates(() -> keys.destroy(key, true), KeyRefusal.DELETION_PROTECTED);
        assertViolates(
                () -> keys.changed(KeyTarget.of(key), new KeyChange.ScheduleDeletion(WEEK.toMillis(), true)),
                KeyRefusal.DELETION_PROTECTED);
        assertViolates(() -> keys.destroyObjects(List.of(keys.object(key.selected()))), KeyRefusal.DELETION_PROTECTED);
        KeyService destroyer = token.at("n1", "destroyer", "keys=all allow=create,destroy");
        assertRefused(
                () -> destroyer.edit(key, List.of(new KeyEdit.DeletionProtection(false))),
                ProblemKind.NOT_ALLOWED,
                "lifecycle");

        assertThat(keys.destroy(edit(key, new KeyEdit.DeletionProtection(false)), true))
                .containsExactly(key.selected());
    }

    @Test
    void generatesNoVersionOfAKeyThatIsOnlyImported() {
        Key key = generate(new KeyEdit.ImportOnly(true));

        assertViolates(() -> keys.rotation().rotate(key, Overlap.of(WEEK), Staging.NEVER), KeyRefusal.IMPORT_ONLY);
        assertViolates(
                () -> keys.change(
                        KeyTarget.of(key),
                        new KeyChange.SetSchedule(WEEK.toMillis(), WEEK.toMillis(), false, WEEK.toMillis())),
                KeyRefusal.IMPORT_ONLY);
    }

    @Test
    void neitherReadsNorCopiesNorFindsTheValueOfADeletedSecret() {
        Attributes guess = Attributes.builder()
                .put(AttributeType.VALUE, Octets.copyOf(DATA))
                .build();
        for (KeyEdit restriction : List.of(new KeyEdit.SoftDeletion(true), new KeyEdit.SoftDeletionAt(PAST))) {
            Key secret = keys.secrets().create("s", Octets.copyOf(DATA));
            edit(secret, EXPIRED);
            assertThat(isReadable(secret.selected())).isTrue();
            assertThat(other.token().find(guess)).containsExactly(secret.selected());

            edit(secret, restriction);

            assertThat(isReadable(secret.selected())).as("%s", restriction).isFalse();
            assertThat(other.object(secret.selected()).attributes().has(AttributeType.VALUE))
                    .isFalse();
            assertThat(other.token().find(guess)).isEmpty();
            assertRefused(() -> copy(secret), ProblemKind.CONFLICT, "ACTION_PROHIBITED");
            keys.destroy(secret, true);
        }
    }

    @Test
    void losesNoTagAndNoSettingAmongFiftyConcurrentChanges() throws Exception {
        Key key = generate();
        List<KeyEdit> edits = new ArrayList<>();
        IntStream.range(0, 50).forEach(i -> edits.add(new KeyEdit.SetTags(Map.of("tag " + i, "a, b"), false)));
        edits.add(25, new KeyEdit.DeletionProtection(true));

        try (ExecutorService callers = Executors.newVirtualThreadPerTaskExecutor()) {
            for (Future<Key> change : callers.invokeAll(edits.stream()
                    .<Callable<Key>>map(it -> () -> token.at("n2").edit(key, List.of(it)))
                    .toList())) {
                change.get();
            }
        }

        Key after = other.operations().key("k");
        assertThat(after.tags()).hasSize(50);
        assertThat(after.constraints().isDeletionProtected()).isTrue();
    }

    @Test
    void keepsTheConstraintsWhenAllTagsAreReplaced() {
        Key key = edit(generate(EXPIRED), new KeyEdit.SetTags(Map.of("kms:terms", ""), true));

        assertViolates(() -> encrypt(key.selected()), KeyRule.KEY_OUTSIDE_PERIOD);
    }

    @Test
    void letsNoApplicationEndTheSuspensionOfAnOperator() {
        Key first = generate();
        keys.rotation().rotate(first, Overlap.of(WEEK), Staging.NEVER);
        Key key = edit(first, new KeyEdit.MinEncryptionVersion(2));
        keys.states().set(key, KeyState.SUSPENDED, "The application's own");
        change(OPERATOR, key, new KeyChange.SetState(KeyState.SUSPENDED, "Incident", 0));

        Key lowered = edit(key, new KeyEdit.MinEncryptionVersion(0));

        for (KeyState next : List.of(KeyState.ACTIVE, KeyState.DEACTIVATED, KeyState.COMPROMISED)) {
            assertViolates(() -> keys.states().set(lowered, next, "Resume"), KeyRefusal.SUSPENDED_BY_OPERATOR);
        }
        assertViolates(() -> keys.destroy(lowered, true), KeyRefusal.SUSPENDED_BY_OPERATOR);
        assertViolates(() -> encrypt(first.selected()), KeyRule.KEY_SUSPENDED);
        assertThat(isReadable(first.selected())).isFalse();

        change(
                OPERATOR,
                key,
                new KeyChange.SetState(
                        KeyState.ACTIVE, "Resolved", lowered.selectedVersion().changedMillis()));
        assertThat(encrypt(first.selected())).isNotEmpty();
    }

    @Test
    void repeatsOnlyRestrictionsAfterARestore() {
        Key key = generate(new KeyEdit.DeletionProtection(true));
        assertThatThrownBy(() -> change(OPERATOR, key, new KeyChange.RepeatEdit(EXPIRED)))
                .isInstanceOf(Refusal.class);

        change(Principal.NODE, key, new KeyChange.RepeatEdit(new KeyEdit.DeletionProtection(false)));
        change(Principal.NODE, key, new KeyChange.RepeatEdit(new KeyEdit.MinDecryptionVersion(2)));

        assertThat(other.operations().key("k").constraints().isDeletionProtected())
                .isTrue();
        assertViolates(() -> encrypt(key.selected()), KeyRule.BELOW_MINIMUM_VERSION);
    }
}
