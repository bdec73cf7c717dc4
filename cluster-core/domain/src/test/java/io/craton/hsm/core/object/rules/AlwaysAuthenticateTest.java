package io.craton.hsm.core.object.rules;

import static io.craton.hsm.core.object.rules.Samples.creation;
import static io.craton.hsm.core.object.rules.Samples.done;
import static io.craton.hsm.core.object.rules.Samples.object;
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

final class AlwaysAuthenticateTest {
    private static final Template ASKING =
            with(creation(Kind.RSA_PRIVATE), AttributeType.ALWAYS_AUTHENTICATE, AttributeValue.of(true));

    @Test
    void onlyAPrivateObjectAsksForThePin() {
        assertThat(done(ObjectRules.created(ASKING)).flag(AttributeType.ALWAYS_AUTHENTICATE))
                .isTrue();
        assertThat(ObjectRules.created(with(ASKING, AttributeType.PRIVATE, AttributeValue.of(false))))
                .isEqualTo(Outcome.refused(Fault.TEMPLATE_INCONSISTENT));
    }

    @Test
    void anAlwaysAuthenticateKeyCannotBeExported() {
        Attributes key = done(ObjectRules.created(ASKING)).toBuilder()
                .put(AttributeType.EXTRACTABLE, true)
                .put(AttributeType.SENSITIVE, false)
                .build();
        assertThat(ObjectRules.reading(key, AttributeType.PRIVATE_EXPONENT)).isEqualTo(ReadStatus.SENSITIVE);
        assertThat(ObjectRules.checkWrap(key, object(Kind.AES))).contains(KeyRule.KEY_ALWAYS_AUTHENTICATES);
        assertThat(ObjectRules.copied(key, Attributes.NONE)).isEqualTo(Outcome.refused(Fault.ACTION_PROHIBITED));
    }

    @Test
    void neverStopsAskingNorBegins() {
        Attributes off = Attributes.builder()
                .put(AttributeType.ALWAYS_AUTHENTICATE, false)
                .build();
        Attributes on = Attributes.builder()
                .put(AttributeType.ALWAYS_AUTHENTICATE, true)
                .build();
        Outcome<Attributes> readOnly = Outcome.refused(Fault.ATTRIBUTE_READ_ONLY);
        assertThat(ObjectRules.changed(done(ObjectRules.created(ASKING)), off)).isEqualTo(readOnly);
        assertThat(ObjectRules.changed(object(Kind.RSA_PRIVATE), on)).isEqualTo(readOnly);
    }
}
