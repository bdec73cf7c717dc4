package io.craton.hsm.core.object.rules;

import static io.craton.hsm.core.object.rules.Samples.creation;
import static io.craton.hsm.core.object.rules.Samples.done;
import static io.craton.hsm.core.object.rules.Samples.octets;
import static io.craton.hsm.core.object.rules.Samples.with;
import static org.assertj.core.api.Assertions.assertThat;

import io.craton.hsm.core.fault.Fault;
import io.craton.hsm.core.fault.Outcome;
import io.craton.hsm.core.object.AttributeType;
import io.craton.hsm.core.object.AttributeValue;
import io.craton.hsm.core.object.Attributes;
import io.craton.hsm.core.object.Template;
import io.craton.hsm.core.object.rules.Samples.Kind;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

final class CertificateTrustTest {
    /** CKM_SHA256. */
    private static final AttributeValue SHA256 = AttributeValue.of(0x250);

    @ParameterizedTest
    @CsvSource({"0, ok", "1, TEMPLATE_INCOMPLETE", "2, TEMPLATE_INCOMPLETE", "3, ok", "4, TEMPLATE_INCOMPLETE"})
    void trustWantsTheHashOfItsCertificate(long trust, String expected) {
        Template bare = with(creation(Kind.TRUST), AttributeType.TRUST_CODE_SIGNING, AttributeValue.of(trust));
        assertThat(ObjectRules.created(bare))
                .satisfies(outcome -> assertThat(
                                outcome instanceof Outcome.Refused<Attributes>(Fault fault, var _)
                                        ? fault.name()
                                        : "ok")
                        .isEqualTo(expected));
        Template whole = with(
                with(bare, AttributeType.HASH_OF_CERTIFICATE, AttributeValue.of(octets(32))),
                AttributeType.NAME_HASH_ALGORITHM,
                SHA256);
        assertThat(ObjectRules.created(whole).isDone()).isTrue();
    }

    @Test
    void refusesDegreesOfTrustThatThereAreNot() {
        assertThat(ObjectRules.created(
                        with(creation(Kind.TRUST), AttributeType.TRUST_SERVER_AUTH, AttributeValue.of(5))))
                .isEqualTo(Outcome.refused(Fault.ATTRIBUTE_VALUE_INVALID));
    }

    @Test
    void trustChangesWithinTheSameRule() {
        Attributes object = done(ObjectRules.created(creation(Kind.TRUST)));
        assertThat(object.number(AttributeType.TRUST_SERVER_AUTH)).contains(0L);
        Attributes trusted =
                Attributes.builder().put(AttributeType.TRUST_SERVER_AUTH, 1).build();
        assertThat(ObjectRules.changed(object, trusted)).isEqualTo(Outcome.refused(Fault.TEMPLATE_INCONSISTENT));
        Attributes withHash = trusted.toBuilder()
                .put(AttributeType.HASH_OF_CERTIFICATE, octets(32))
                .put(AttributeType.NAME_HASH_ALGORITHM, SHA256)
                .build();
        assertThat(done(ObjectRules.changed(object, withHash)).number(AttributeType.TRUST_SERVER_AUTH))
                .contains(1L);
    }
}
