package io.craton.hsm.ops.cli.key;

import com.fasterxml.jackson.databind.JsonNode;
import java.util.Locale;
import java.util.function.Predicate;

/** What a verifier can require of a key. A missing claim fails. */
enum KeyRequirement {
    GENERATED(claims -> claims.at("/key/origin").asText().equals("generated")),
    /** Also in the past: a key that was extractable may have left. */
    NON_EXTRACTABLE(claims -> claims.at("/key/neverExtractable").booleanValue()),
    SENSITIVE(claims -> claims.at("/key/alwaysSensitive").booleanValue()),
    ACTIVE(claims -> claims.at("/key/state").asText().equals("active")),
    SIGN_ONLY(claims -> claims.at("/key/usages").toString().equals("[\"sign\"]")),
    STRICT_POLICY(claims -> claims.at("/token/keyPolicy").asText().equals("strict")),
    APPROVED_MODE(claims -> claims.at("/cluster/approvedMode").booleanValue()
            && claims.at("/key/createdInApprovedMode").booleanValue()),
    TRANSPORT_KEY(claims -> claims.at("/key/transportKey").booleanValue());

    @SuppressWarnings("ImmutableEnumChecker") // The predicates have no state.
    private final Predicate<JsonNode> test;

    KeyRequirement(Predicate<JsonNode> test) {
        this.test = test;
    }

    boolean isMetBy(JsonNode claims) {
        return test.test(claims);
    }

    /** The command line takes this form. */
    @Override
    public String toString() {
        return name().toLowerCase(Locale.ROOT).replace('_', '-');
    }
}
