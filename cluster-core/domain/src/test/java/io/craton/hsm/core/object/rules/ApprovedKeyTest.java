package io.craton.hsm.core.object.rules;

import static io.craton.hsm.core.object.rules.Samples.done;
import static io.craton.hsm.core.object.rules.Samples.object;
import static org.assertj.core.api.Assertions.assertThat;

import io.craton.hsm.core.codec.AttributesCodec;
import io.craton.hsm.core.object.AttributeType;
import io.craton.hsm.core.object.AttributeValue;
import io.craton.hsm.core.object.Attributes;
import io.craton.hsm.core.object.rules.Samples.Kind;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** CKA_VENDOR_FIPS_APPROVED is stored only in some keys, but can be read from all. */
final class ApprovedKeyTest {
    private static final Attributes APPROVED = approved(true);
    private static final Attributes NOT_APPROVED = approved(false);

    private static Attributes approved(boolean value) {
        return Attributes.builder()
                .put(AttributeType.VENDOR_FIPS_APPROVED, value)
                .build();
    }

    @ParameterizedTest
    @EnumSource
    void aKeyWithoutAnApprovalFlagIsNotApproved(Kind kind) {
        Attributes old = AttributesCodec.decode(AttributesCodec.encode(object(kind)));
        boolean isKey = kind.objectClass().isKey();
        assertThat(old.has(AttributeType.VENDOR_FIPS_APPROVED)).isFalse();
        assertThat(old.get(AttributeType.VENDOR_FIPS_APPROVED))
                .isEqualTo(isKey ? Optional.of(AttributeValue.of(false)) : Optional.empty());
        assertThat(ObjectRules.reading(old, AttributeType.VENDOR_FIPS_APPROVED))
                .isEqualTo(isKey ? ReadStatus.VALUE : ReadStatus.ABSENT);
        assertThat(old.matches(NOT_APPROVED)).isEqualTo(isKey);
        assertThat(old.matches(APPROVED)).isFalse();
    }

    @Test
    void aCopyOfAnApprovedKeyIsApproved() {
        Attributes key = object(Kind.AES).toBuilder().putAll(APPROVED).build();
        assertThat(done(ObjectRules.copied(key, Attributes.NONE)).matches(APPROVED))
                .isTrue();
    }
}
