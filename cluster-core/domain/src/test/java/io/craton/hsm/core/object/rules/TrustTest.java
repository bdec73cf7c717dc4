package io.craton.hsm.core.object.rules;

import static io.craton.hsm.core.object.rules.Samples.object;
import static org.assertj.core.api.Assertions.assertThat;

import io.craton.hsm.core.id.Role;
import io.craton.hsm.core.object.AttributeType;
import io.craton.hsm.core.object.Attributes;
import io.craton.hsm.core.object.rules.Samples.Kind;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

final class TrustTest {
    private static final Attributes ORDINARY = object(Kind.AES);
    private static final Attributes TRUSTED =
            ORDINARY.toBuilder().put(AttributeType.TRUSTED, true).build();

    private static final Optional<Role> OFFICER = Optional.of(Role.SECURITY_OFFICER);
    private static final List<Optional<Role>> OTHERS = List.of(Optional.empty(), Optional.of(Role.USER));

    @Test
    void onlyTheSecurityOfficerSetsTrusted() {
        for (Attributes before : List.of(Attributes.NONE, ORDINARY)) {
            assertThat(ObjectRules.checkTrust(before, TRUSTED, OFFICER)).isEmpty();
            for (Optional<Role> other : OTHERS) {
                assertThat(ObjectRules.checkTrust(before, TRUSTED, other)).contains(KeyRule.ONLY_SO_SETS_TRUSTED);
                assertThat(ObjectRules.checkTrust(before, ORDINARY, other)).isEmpty();
            }
        }
    }

    @Test
    void onlyTheSecurityOfficerChangesAndCopiesTrustedObjects() {
        assertThat(ObjectRules.checkTrust(TRUSTED, ORDINARY, OFFICER)).isEmpty();
        for (Optional<Role> other : OTHERS) {
            assertThat(ObjectRules.checkTrust(TRUSTED, ORDINARY, other)).contains(KeyRule.ONLY_SO_CHANGES_TRUSTED);
        }
    }
}
