package io.craton.hsm.keys;

import static io.craton.hsm.keys.UnattendedToken.assertRefused;
import static io.craton.hsm.keys.UnattendedToken.bytes;
import static io.craton.hsm.keys.UnattendedToken.utf8;
import static org.assertj.core.api.Assertions.assertThat;

import io.craton.hsm.actors.edge.FakeCluster;
import io.craton.hsm.core.Octets;
import io.craton.hsm.core.fault.ProblemKind;
import io.craton.hsm.core.fault.Refusal;
import io.craton.hsm.core.hsm.Call;
import io.craton.hsm.core.hsm.HsmRequest;
import io.craton.hsm.core.hsm.KeyRequest;
import io.craton.hsm.core.hsm.KeyScope;
import io.craton.hsm.core.hsm.Principal;
import io.craton.hsm.core.key.Key;
import io.craton.hsm.core.key.KeyChange;
import io.craton.hsm.core.key.KeyEdit;
import io.craton.hsm.core.key.KeyPurpose;
import io.craton.hsm.core.key.KeyTarget;
import io.craton.hsm.core.key.Overlap;
import io.craton.hsm.core.key.Staging;
import io.craton.hsm.core.lifecycle.KeyHold;
import io.craton.hsm.core.lifecycle.KeyState;
import io.craton.hsm.core.object.AttributeType;
import io.craton.hsm.core.object.Attributes;
import io.craton.hsm.core.object.Template;
import io.craton.hsm.keys.secret.VersionedSecrets;
import io.craton.hsm.keys.use.KeyOperations;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

/** One node makes the changes, and another one, which has the keys under its lease, uses them. */
@ExtendWith(FakeCluster.Shared.class)
class DisabledKeysTest {
    private static final byte[] DATA = utf8("a message");
    private static final Duration WEEK = Duration.ofDays(7);
    private static final Principal OPERATOR = Principal.operator("anne");

    private final UnattendedToken token;
    private final KeyService keys;
    private final KeyOperations use;
    private final byte[] ofFirstVersion;
    private final Key key;

    DisabledKeysTest(FakeCluster cluster) {
        token = new UnattendedToken(cluster);
        keys = token.at("n1");
        use = token.at("n2").operations();
        Key first = token.generate("k", "aes-256", KeyPurpose.ENCRYPT);
        ofFirstVersion = bytes(use.encrypt("k", DATA, DATA));
        keys.rotation().rotate(first, Overlap.of(Duration.ZERO), Staging.NEVER);
        key = use.key("k");
        assertThat(decrypt()).isEqualTo(DATA);
    }

    @AfterEach
    void closeSessions() {
        token.close();
    }

    private byte[] decrypt() {
        return use.decrypt("k", 1, ofFirstVersion, DATA);
    }

    private Key rotate() {
        return keys.rotation().rotate(key, Overlap.of(WEEK), Staging.NEVER);
    }

    @Test
    void doesNotConfirmAGuessOfADisabledSecret() {
        Key secret = keys.secrets().create("s", Octets.copyOf(DATA));
        Attributes guess = Attributes.builder()
                .put(AttributeType.VALUE, Octets.copyOf(DATA))
                .build();
        assertThat(keys.token().find(guess)).containsExactly(secret.selected());

        keys.states().setHold(secret, KeyHold.APPLICATION, true);
        assertThat(keys.token().find(guess)).isEmpty();

        keys.states().setHold(secret, KeyHold.APPLICATION, false);
        assertThat(keys.token().find(guess)).containsExactly(secret.selected());
    }

    @Test
    void stopsAllVersionsAndRotationUntilTheKeyIsEnabled() {
        keys.states().setHold(key, KeyHold.APPLICATION, true);

        assertThat(use.key("k").isDisabled()).isTrue();
        assertRefused(this::decrypt, ProblemKind.KEY_DISABLED, "disabled");
        assertRefused(() -> use.encrypt("k", DATA, DATA), ProblemKind.KEY_DISABLED, "disabled");
        assertRefused(this::rotate, ProblemKind.KEY_DISABLED, "disabled");

        assertThat(keys.states().setHold(key, KeyHold.APPLICATION, false).versions())
                .extracting(Key.Version::state)
                .containsExactly(KeyState.DEACTIVATED, KeyState.ACTIVE);
        assertThat(decrypt()).isEqualTo(DATA);
    }

    @Test
    void recoversADeletedKeyWithItsDisabledVersions() {
        keys.states().setHold(key, KeyHold.VERSION, true);
        assertThat(keys.changed(KeyTarget.of(key), new KeyChange.ScheduleDeletion(WEEK.toMillis(), true))
                        .deletion())
                .isPresent();
        keys.states().setHold(key, KeyHold.APPLICATION, false);
        assertRefused(this::decrypt, ProblemKind.KEY_DELETED, "deletion");

        keys.cancelDeletion(key);

        assertThat(decrypt()).isEqualTo(DATA);
        assertRefused(() -> use.encrypt("k", DATA, DATA), ProblemKind.KEY_DISABLED, "disabled");
        assertThat(rotate().state()).isEqualTo(KeyState.ACTIVE);
    }

    @Test
    void doesNotLetADisabledVersionEscapeItsSuspensionByARotation() {
        keys.states().set(key, KeyState.SUSPENDED, "Incident");
        keys.states().setHold(key, KeyHold.VERSION, true);

        assertRefused(this::rotate, ProblemKind.CONFLICT, "suspended");
    }

    @Test
    void keepsApplicationsFromLiftingTheHoldOfAnOperator() {
        change(OPERATOR, new KeyChange.SetHold(KeyHold.OPERATOR, true));

        assertRefused(
                () -> keys.states().setHold(use.key("k"), KeyHold.APPLICATION, false),
                ProblemKind.NOT_ALLOWED,
                "operator");
        assertRefused(() -> keys.states().setHold(key, KeyHold.OPERATOR, false), ProblemKind.NOT_ALLOWED, "right");
        assertRefused(this::decrypt, ProblemKind.KEY_DISABLED, "disabled");
    }

    @Test
    void keepsApplicationsFromDestroyingWhatAnOperatorHasDisabled() {
        keys.changed(KeyTarget.of(key), new KeyChange.ScheduleDeletion(Duration.ZERO.toMillis(), true));
        change(OPERATOR, new KeyChange.SetHold(KeyHold.OPERATOR, true));

        assertRefused(() -> keys.destroy(key, true), ProblemKind.KEY_DISABLED, "operator");
        assertRefused(
                () -> keys.changed(KeyTarget.of(key), new KeyChange.ScheduleDeletion(WEEK.toMillis(), true)),
                ProblemKind.KEY_DISABLED,
                "operator");
        assertRefused(
                () -> keys.destroyObjects(List.of(keys.object(key.selected()))), ProblemKind.KEY_DISABLED, "operator");
        assertRefused(
                () -> change(Principal.NODE, new KeyChange.DestroyIfDue()), ProblemKind.CONFLICT, "ACTION_PROHIBITED");

        change(OPERATOR, new KeyChange.SetHold(KeyHold.OPERATOR, false));
        change(Principal.NODE, new KeyChange.DestroyIfDue());
        assertRefused(this::decrypt, ProblemKind.NOT_FOUND, "no key");
    }

    @Test
    void keepsApplicationsFromRenamingWhatAnOperatorHasDisabled() {
        change(OPERATOR, new KeyChange.SetHold(KeyHold.OPERATOR, true));
        Attributes label = Attributes.builder()
                .put(AttributeType.LABEL, Octets.utf8("other"))
                .build();

        assertRefused(
                () -> keys.token()
                        .inSession(
                                session -> new HsmRequest.SetAttributes(session, key.selected(), Template.of(label))),
                ProblemKind.KEY_DISABLED,
                "operator");
    }

    private void change(Principal by, KeyChange change) {
        Refusal.valueOf(token.cluster
                .service("n1")
                .ask(
                        Call.withoutSession(by, UnattendedToken.deadline()),
                        new KeyRequest.Change(KeyScope.of(token.slot), key.selected(), change)));
    }

    @Test
    void needsTheRightLifecycle() {
        KeyService user = token.at("n1", "user", "keys=all allow=use,create,destroy");

        assertRefused(
                () -> user.states().setHold(key, KeyHold.APPLICATION, true), ProblemKind.NOT_ALLOWED, "lifecycle");
        assertRefused(
                () -> user.changed(KeyTarget.of(key), new KeyChange.ScheduleDeletion(WEEK.toMillis(), true)),
                ProblemKind.NOT_ALLOWED,
                "lifecycle");
    }

    @Test
    void neitherReadsNorCopiesNorReplacesADisabledSecret() {
        Key secret = keys.states().setHold(keys.secrets().create("s", Octets.copyOf(DATA)), KeyHold.APPLICATION, true);

        assertRefused(() -> keys.secrets().read(secret.current()), ProblemKind.KEY_DISABLED, "disabled");
        assertRefused(
                () -> keys.secrets().addVersion(secret, Octets.copyOf(DATA)), ProblemKind.KEY_DISABLED, "disabled");
        assertThat(keys.object(secret.selected()).attributes().has(AttributeType.VALUE))
                .isFalse();
        assertRefused(
                () -> keys.token()
                        .inSession(
                                it -> new HsmRequest.CopyObject(it, secret.selected(), Template.of(Attributes.NONE))),
                ProblemKind.CONFLICT,
                "ACTION_PROHIBITED");

        assertThat(keys.secrets()
                        .read(keys.states()
                                .setHold(secret, KeyHold.APPLICATION, false)
                                .current()))
                .isEqualTo(Octets.copyOf(DATA));
    }

    @Test
    void keepsAVersionWithLongTagsDeletedWhenItGetsASuccessor() {
        VersionedSecrets secrets = keys.secrets();
        Key first = secrets.create("s", Octets.copyOf(DATA));
        secrets.configure("s", List.of(new KeyEdit.SetTags(Map.of("owner", "x".repeat(200)), true)), List.of());
        secrets.delete("s", List.of(1));
        secrets.addVersion(first, Octets.copyOf(DATA));

        Key.Version deleted = secrets.lookUp("s").orElseThrow().key().versions().getFirst();
        assertRefused(() -> secrets.read(deleted), ProblemKind.CONFLICT, "deleted");
    }
}
