package io.craton.hsm.ops.conversion;

import static org.assertj.core.api.Assertions.assertThat;

import io.craton.hsm.core.Octets;
import io.craton.hsm.core.aws.AwsKeyInfo;
import io.craton.hsm.core.aws.AwsKeySpec;
import io.craton.hsm.core.id.ObjectHandle;
import io.craton.hsm.core.key.Key;
import io.craton.hsm.core.key.KeyClock;
import io.craton.hsm.core.key.KeyEdit;
import io.craton.hsm.core.key.KeyEdits;
import io.craton.hsm.core.key.KeyPurpose;
import io.craton.hsm.core.key.KeySettings;
import io.craton.hsm.core.key.RotationSchedule;
import io.craton.hsm.core.key.VersionRecord;
import io.craton.hsm.core.key.rules.KeyViews;
import io.craton.hsm.core.key.rules.TokenOfRelease;
import io.craton.hsm.core.lifecycle.Constraints;
import io.craton.hsm.core.lifecycle.KeyConstraints;
import io.craton.hsm.core.lifecycle.KeyState;
import io.craton.hsm.core.lifecycle.StateChange;
import io.craton.hsm.core.lifecycle.VersionConstraints;
import io.craton.hsm.core.object.AttributeType;
import io.craton.hsm.core.object.Attributes;
import io.craton.hsm.core.object.ObjectClass;
import io.craton.hsm.core.token.Requester;
import io.craton.hsm.core.token.TokenEvent;
import io.craton.hsm.core.usage.KeyUser;
import io.craton.hsm.core.usage.UserAndTime;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** The copies, schedules and stand-ins of version 1.0.0. */
class KeyConversionTest {
    private final TokenOfRelease token = new TokenOfRelease();
    private final KeyConversion conversion = new KeyConversion();

    private void convert() {
        assertThat(conversion.isDue(token.keys().state())).isTrue();
        for (int step = 0; step < 20 && conversion.isDue(token.keys().state()); step++) {
            conversion.next(token.keys()).forEach(token::evolve);
        }
        assertThat(conversion.isDue(token.keys().state())).isFalse();
    }

    private void compromise(ObjectHandle key) {
        StateChange change =
                new StateChange(KeyState.COMPROMISED, "leaked", new UserAndTime(new KeyUser("anne", true), 1));
        token.evolve(new TokenEvent.KeyStatesChanged(List.of(key), change, StateChange.Effect.IMMEDIATE));
    }

    @Test
    void linksEveryCopyToItsOriginalAndKeepsWhatStoppedIt() {
        ObjectHandle original = token.store("original");
        ObjectHandle copy = token.store("copy", original);
        ObjectHandle grandchild = token.store("grandchild", original, copy);
        compromise(copy);

        convert();

        assertThat(Stream.of(copy, grandchild).map(token.keys()::originalOf)).containsOnly(Optional.of(original));
        assertThat(Stream.of(original, copy, grandchild).map(token::stateOf))
                .containsExactly(KeyState.ACTIVE, KeyState.COMPROMISED, KeyState.COMPROMISED);
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void theOldestCopyTakesThePlaceOfADestroyedOriginal(boolean wasCompromised) {
        ObjectHandle original = token.store("original");
        ObjectHandle heir = token.store("heir", original);
        ObjectHandle sibling = token.store("sibling", original);
        if (wasCompromised) {
            compromise(original);
        }
        token.destroy(original);

        convert();

        assertThat(Stream.of(heir, sibling).map(token.keys()::originalOf))
                .containsExactly(Optional.empty(), Optional.of(heir));
        assertThat(Stream.of(heir, sibling).map(token::stateOf))
                .containsOnly(wasCompromised ? KeyState.COMPROMISED : KeyState.ACTIVE);
    }

    @ParameterizedTest
    @CsvSource({"7, false", "1, true"})
    void aScheduleWithAnOverlapIsAnOperatorsAndSevenDaysCountAsTheDefault(int days, boolean isChosen) {
        ObjectHandle key = token.store("key");
        RotationSchedule old =
                new RotationSchedule(1_000, Duration.ofDays(days).toMillis(), true, false, 5, Optional.empty());
        token.evolve(new TokenEvent.KeyRotated(
                List.of(), List.of(VersionRecord.first(key, 1).with(Optional.of(old))), Optional.empty()));

        convert();

        RotationSchedule converted = token.keys()
                .state()
                .lifecycles()
                .versions()
                .of(key)
                .flatMap(VersionRecord::schedule)
                .orElseThrow();
        assertThat(converted.author().orElseThrow().isOperator()).isTrue();
        assertThat(converted.isOverlapChosen()).isEqualTo(isChosen);
    }

    private static Attributes.Builder standIn(String label, int kind, String subject) {
        return Attributes.builder()
                .put(ObjectClass.DATA)
                .put(AttributeType.TOKEN, true)
                .put(AttributeType.PRIVATE, true)
                .putText(AttributeType.LABEL, label)
                .putText(AttributeType.UNIQUE_ID, "uid of " + label)
                .put(AttributeType.VALUE, Octets.EMPTY)
                .put(AttributeType.VENDOR_PLACEHOLDER, kind)
                .putText(AttributeType.VENDOR_SUBJECT, subject);
    }

    private Key key(ObjectHandle part) {
        Requester operator =
                new Requester(new KeyUser("anne", true), List.of("slot=all keys=all allow=use"), Optional.empty());
        return new KeyViews(token.keys(), operator, new KeyClock(1, true, 0))
                .key(part)
                .orElseThrow();
    }

    private void constrain(ObjectHandle object, KeyEdit... edits) {
        Constraints constraints = new Constraints(
                KeyEdits.applied(List.of(edits), KeyConstraints.NONE),
                KeyEdits.applied(List.of(edits), VersionConstraints.NONE, 0));
        token.evolve(new TokenEvent.ConstraintsChanged(
                List.of(new TokenEvent.ConstraintsChanged.Entry(object, constraints)), false));
    }

    @Test
    void turnsStandInsIntoAliasesAndVersionsWithoutAValue() {
        ObjectHandle alias =
                token.store(standIn("cards", 1, "uid of pay.import").build());
        ObjectHandle pending = token.store(standIn("pay.import", 2, "ec-p-256 sign")
                .putText(AttributeType.VENDOR_DESCRIPTION, "mine")
                .build());
        ObjectHandle unwritten = token.store(standIn("new", 3, "").build());
        ObjectHandle destroyed = token.store(standIn("old", 4, "").build());
        ObjectHandle own = token.store(
                standIn("own", 4, "").putText(AttributeType.VALUE, "kept").build());

        convert();

        assertThat(key(alias).main().aliasOf()).contains(key(pending).uid());
        assertThat(AwsKeyInfo.of(key(pending)))
                .contains(new AwsKeyInfo("pay", AwsKeySpec.ECC_NIST_P256, List.of(KeyPurpose.SIGN)));
        assertThat(key(pending).description()).isEqualTo("mine");
        assertThat(Stream.of(pending, unwritten, destroyed, own)
                        .map(it -> key(it).current().content()))
                .containsExactly(Key.Content.AWAITED, Key.Content.AWAITED, Key.Content.REMOVED, Key.Content.VALUE);
    }

    @Test
    void dropsAStandInBesideItsKey() {
        ObjectHandle key = token.store(Attributes.builder()
                .put(ObjectClass.SECRET_KEY)
                .putText(AttributeType.VENDOR_KEY_UID, "uid of pay.import")
                .build());
        token.store(standIn("pay.import", 2, "aes-256 encrypt").build());

        convert();

        assertThat(token.keys().state().objects()).containsOnlyKeys(key);
    }

    @Test
    void turnsTheObjectsOfSettingsIntoSettings() {
        constrain(
                token.store(standIn("kms-secret-defaults", 3, "").build()),
                new KeyEdit.KeptVersions(4),
                new KeyEdit.CheckAndSet(true),
                new KeyEdit.VersionLifetime(9));
        token.store(standIn("kms-disable-upsert", 0, "")
                .remove(AttributeType.VENDOR_PLACEHOLDER)
                .build());

        convert();

        assertThat(token.keys().state().lifecycles().settings()).isEqualTo(new KeySettings(4, true, 9, true));
        assertThat(token.keys().state().objects()).isEmpty();
    }
}
