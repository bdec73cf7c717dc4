package io.craton.hsm.core.object.rules;

import static io.craton.hsm.core.object.rules.Samples.object;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;

import io.craton.hsm.core.Octets;
import io.craton.hsm.core.fault.Fault;
import io.craton.hsm.core.fault.Outcome;
import io.craton.hsm.core.mechanism.KeyType;
import io.craton.hsm.core.mechanism.NamedCurve;
import io.craton.hsm.core.mechanism.ParameterSet;
import io.craton.hsm.core.object.AttributeType;
import io.craton.hsm.core.object.AttributeValue;
import io.craton.hsm.core.object.Attributes;
import io.craton.hsm.core.object.ObjectClass;
import io.craton.hsm.core.object.rules.Samples.Kind;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;

final class ObjectAccessTest {
    @ParameterizedTest
    @CsvSource({"true, true, SENSITIVE", "true, false, SENSITIVE", "false, false, SENSITIVE", "false, true, MATERIAL"})
    void keyMaterialIsReadableOnlyIfExtractableAndNotSensitive(
            boolean sensitive, boolean extractable, ReadStatus reading) {
        for (Kind kind : Kind.values()) {
            if (kind.objectClass().holdsKeyMaterial()) {
                Attributes key = object(kind).toBuilder()
                        .put(AttributeType.SENSITIVE, sensitive)
                        .put(AttributeType.EXTRACTABLE, extractable)
                        .build();
                AttributeType material =
                        kind == Kind.RSA_PRIVATE ? AttributeType.PRIVATE_EXPONENT : AttributeType.VALUE;
                assertThat(ObjectRules.reading(key, material)).isEqualTo(reading);
            }
        }
    }

    @Test
    void aValueThatIsNoKeyMaterialIsReadLikeAnyOther() {
        assertThat(ObjectRules.reading(object(Kind.DATA), AttributeType.VALUE)).isEqualTo(ReadStatus.VALUE);
        assertThat(ObjectRules.reading(object(Kind.X_509), AttributeType.VALUE)).isEqualTo(ReadStatus.VALUE);
        assertThat(ObjectRules.reading(object(Kind.EC_PUBLIC), AttributeType.VALUE))
                .isEqualTo(ReadStatus.ABSENT);
        assertThat(ObjectRules.reading(object(Kind.RSA_PRIVATE), AttributeType.VALUE))
                .isEqualTo(ReadStatus.ABSENT);
    }

    @ParameterizedTest
    @EnumSource
    void aPrivateObjectIsSeenOnlyWhileTheUserIsLoggedIn(Kind kind) {
        Attributes shown =
                object(kind).toBuilder().put(AttributeType.PRIVATE, false).build();
        Attributes hidden =
                object(kind).toBuilder().put(AttributeType.PRIVATE, true).build();
        assertThat(ObjectRules.visible(shown, false)).isTrue();
        assertThat(ObjectRules.visible(shown, true)).isTrue();
        assertThat(ObjectRules.visible(hidden, false)).isFalse();
        assertThat(ObjectRules.visible(hidden, true)).isTrue();
    }

    @Test
    void refusesToJudgeInvalidObject() {
        assertThatIllegalArgumentException()
                .isThrownBy(() -> ObjectRules.reading(Attributes.NONE, AttributeType.LABEL));
    }

    /** OpenSSL's provider fails if this returns an error. */
    @Test
    void aKeyWithoutAListOfMechanismsShowsAnEmptyOne() {
        assertThat(ObjectRules.value(object(Kind.RSA_PRIVATE), AttributeType.ALLOWED_MECHANISMS))
                .contains(AttributeValue.of(List.of()));
        assertThat(ObjectRules.reading(object(Kind.DATA), AttributeType.ALLOWED_MECHANISMS))
                .isEqualTo(ReadStatus.ABSENT);
    }

    /** libp11 would otherwise take the first public key with the same CKA_ID for the other half of the pair. */
    @Test
    void aPrivateKeyOfACurveShowsItsPoint() {
        String point = "04" + "11".repeat(64);
        String info = "3059301306072a8648ce3d020106082a8648ce3d030107034200";
        Attributes key = object(Kind.EC_PRIVATE).toBuilder()
                .put(AttributeType.PUBLIC_KEY_INFO, AttributeValue.of(Octets.ofHex(info + point)))
                .build();
        assertThat(ObjectRules.reading(key, AttributeType.EC_POINT)).isEqualTo(ReadStatus.VALUE);
        assertThat(ObjectRules.value(key, AttributeType.EC_POINT))
                .contains(AttributeValue.of(Octets.ofHex("0441" + point)));
    }

    /** The format that Debian's tools can read. */
    @Test
    void aKeyOfAnEdwardsCurveShowsItsPointAsAnOctetString() {
        String point = "11".repeat(32);
        Attributes key = Attributes.builder()
                .put(ObjectClass.PUBLIC_KEY)
                .put(KeyType.EC_EDWARDS)
                .put(AttributeType.EC_PARAMS, ParameterSet.ED25519.identifier())
                .put(AttributeType.EC_POINT, Octets.ofHex(point))
                .build();
        assertThat(ObjectRules.value(key, AttributeType.EC_POINT))
                .contains(AttributeValue.of(Octets.ofHex("0420" + point)));
    }

    @Test
    void aKeyIsHeldAgainstThePublicKeyThatItsTemplateNames() {
        Octets info = Octets.ofHex("0102");
        Attributes facts = Attributes.builder()
                .put(AttributeType.PUBLIC_KEY_INFO, AttributeValue.of(info))
                .build();
        Attributes key = object(Kind.EC_PRIVATE);
        for (Octets given : List.of(info, Octets.EMPTY)) {
            Attributes named = key.toBuilder()
                    .put(AttributeType.PUBLIC_KEY_INFO, AttributeValue.of(given))
                    .build();
            assertThat(ObjectRules.withCheckedFacts(named, facts))
                    .isEqualTo(Outcome.done(ObjectRules.withFacts(key, facts)));
        }
        Attributes other = key.toBuilder()
                .put(AttributeType.PUBLIC_KEY_INFO, AttributeValue.of(Octets.ofHex("03")))
                .build();
        assertThat(ObjectRules.withCheckedFacts(other, facts))
                .isEqualTo(Outcome.refused(Fault.ATTRIBUTE_VALUE_INVALID));
    }

    @Test
    void anUnwrappedKeyMustBeOnTheCurveThatItsTemplateNames() {
        Attributes key = object(Kind.EC_PRIVATE).toBuilder()
                .put(AttributeType.EC_PARAMS, NamedCurve.P_256.ecParams())
                .build();
        Attributes facts = Attributes.builder()
                .put(AttributeType.EC_PARAMS, NamedCurve.P_384.ecParams())
                .build();

        assertThat(ObjectRules.withCheckedFacts(key, facts)).isEqualTo(Outcome.refused(Fault.TEMPLATE_INCONSISTENT));
    }
}
