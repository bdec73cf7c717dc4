package io.craton.hsm.core.key.rules;

import io.craton.hsm.core.token.TokenEvent;
import io.craton.hsm.core.token.TokenState;
import java.util.List;

/** Converts the keys of a token from the format of version 1.0.0, in steps that its leader commits. Pure. */
public interface TokenConversion {

    /** Whether a step is left that can be taken now. The token's keys must not be used until then. */
    boolean isDue(TokenState state);

    /** The events of the step that is due, with one that records the progress. */
    List<TokenEvent> next(TokenKeys keys);
}
