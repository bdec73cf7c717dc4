package io.craton.hsm.core.object.rules;

import io.craton.hsm.core.id.Role;
import io.craton.hsm.core.object.AttributeType;
import io.craton.hsm.core.object.Attributes;
import java.util.Optional;

/**
 * Only the security officer may mark an object as trusted (PKCS#11 3.2, section 4.2, footnote 10). Only the security
 * officer may change or copy a trusted object, too. Otherwise a user could enable decryption on a trusted wrapping key
 * or its copy, and decrypt the keys wrapped with it.
 */
final class TrustRules {
    private TrustRules() {}

    /** @param before empty for a new object */
    static Optional<KeyRule> check(Attributes before, Attributes after, Optional<Role> login) {
        if (login.equals(Optional.of(Role.SECURITY_OFFICER))) {
            return Optional.empty();
        }
        if (before.flag(AttributeType.TRUSTED)) {
            return Optional.of(KeyRule.ONLY_SO_CHANGES_TRUSTED);
        }
        return after.flag(AttributeType.TRUSTED) ? Optional.of(KeyRule.ONLY_SO_SETS_TRUSTED) : Optional.empty();
    }
}
