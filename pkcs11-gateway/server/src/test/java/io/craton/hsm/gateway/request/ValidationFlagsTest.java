package io.craton.hsm.gateway.request;

import static org.assertj.core.api.Assertions.assertThat;

import io.craton.hsm.core.fault.Fault;
import io.craton.hsm.core.fault.Outcome;
import io.craton.hsm.core.hsm.IndicatorMark;
import io.craton.hsm.core.mechanism.ServiceIndicator;
import io.craton.hsm.core.object.AttributeType;
import io.craton.hsm.core.object.AttributeValue;
import io.craton.hsm.core.object.Attributes;
import io.craton.hsm.core.object.Template;
import io.craton.hsm.gateway.HeapSecrets;
import io.craton.hsm.gateway.WireTemplate;
import io.craton.hsm.gateway.wire.Cka;
import io.craton.hsm.gateway.wire.Reply;
import io.craton.hsm.gateway.wire.ReplyHeader;
import java.util.Optional;
import org.junit.jupiter.api.Test;

/** The approved-service indicator in PKCS#11: the flags of the last operation and of keys. */
class ValidationFlagsTest {
    @Test
    void theFlagsOfAKeyAreAnotherFormOfTheVendorsAttribute() {
        TemplateReader reader = new TemplateReader(new HeapSecrets());
        for (boolean approved : new boolean[] {true, false}) {
            long flags = approved ? ServiceIndicator.VALIDATION_FLAG : 0;
            Attributes wanted = Attributes.builder()
                    .put(AttributeType.VENDOR_FIPS_APPROVED, approved)
                    .build();
            WireTemplate byFlags = new WireTemplate().number(Cka.OBJECT_VALIDATION_FLAGS, flags);
            assertThat(reader.readSearch(byFlags.attributes()).map(found -> found.map(Template::attributes)))
                    .isEqualTo(Outcome.done(Optional.of(wanted)));
            assertThat(AttributeValues.write(Cka.OBJECT_VALIDATION_FLAGS, AttributeValue.of(approved)))
                    .isEqualTo(byFlags.attributes().getFirst().value().copy());
            assertThat(AttributeValues.write(Cka.VENDOR_FIPS_APPROVED, AttributeValue.of(approved)))
                    .containsExactly(approved ? 1 : 0);
        }
    }

    @Test
    void aSearchForFlagsOfAnotherValidationFindsNothing() {
        TemplateReader reader = new TemplateReader(new HeapSecrets());
        assertThat(reader.readSearch(new WireTemplate()
                        .number(Cka.OBJECT_VALIDATION_FLAGS, 2)
                        .attributes()))
                .isEqualTo(Outcome.done(Optional.empty()));
        assertThat(reader.readSearch(new WireTemplate()
                        .flag(Cka.OBJECT_VALIDATION_FLAGS, true)
                        .attributes()))
                .isEqualTo(Outcome.refused(Fault.ATTRIBUTE_VALUE_INVALID));
    }

    @Test
    void repliesCarryTheMarkOfTheCall() {
        IndicatorMark mark = new IndicatorMark();
        WireResult done = WireResult.done(new Reply.Ping(), 0);
        assertThat(done.indicating(mark).flags()).isZero();
        mark.note(true);
        assertThat(done.indicating(mark).flags()).isEqualTo(ReplyHeader.APPROVED);
        mark.note(false);
        mark.note(true);
        assertThat(done.indicating(mark).flags()).isEqualTo(ReplyHeader.NOT_APPROVED);
    }
}
