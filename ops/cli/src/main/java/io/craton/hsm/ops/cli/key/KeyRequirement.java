package io.craton.hsm.ops.cli.key;

import java.util.List;
import java.util.Locale;
import java.util.function.Predicate;

/** What a verifier can require of a key. A missing claim fails. */
enum KeyRequirement {
    GENERATED(claims -> claims.hasKey(it -> "generated".equals(it.origin()))),
    /** Also in the past: a key that was extractable may have left. */
    NON_EXTRACTABLE(claims -> claims.hasKey(StatementClaims.Key::neverExtractable)),
    SENSITIVE(claims -> claims.hasKey(StatementClaims.Key::alwaysSensitive)),
    ACTIVE(claims -> claims.hasKey(it -> "active".equals(it.state()))),
    SIGN_ONLY(claims -> claims.hasKey(it -> List.of("sign").equals(it.usages()))),
    STRICT_POLICY(
            claims -> claims.token() != null && "strict".equals(claims.token().keyPolicy())),
    APPROVED_MODE(
            claims -> claims.cluster().approvedMode() && claims.hasKey(StatementClaims.Key::createdInApprovedMode)),
    TRANSPORT_KEY(claims -> claims.hasKey(StatementClaims.Key::transportKey));

    @SuppressWarnings("ImmutableEnumChecker") // The predicates have no state.
    private final Predicate<StatementClaims> test;

    KeyRequirement(Predicate<StatementClaims> test) {
        this.test = test;
    }

    boolean isMetBy(StatementClaims claims) {
        return test.test(claims);
    }

    /** The command line takes this form. */
    @Override
    public String toString() {
        return name().toLowerCase(Locale.ROOT).replace('_', '-');
    }
}
