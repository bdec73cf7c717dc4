package io.craton.hsm.core.key.rules;

import io.craton.hsm.core.key.ConversionProgress;
import io.craton.hsm.core.token.TokenEvent;
import io.craton.hsm.core.token.TokenState;
import java.util.List;

/** For a token that meets no keys of version 1.0.0. */
public record NothingToConvert() implements TokenConversion {
    @Override
    public boolean isDue(TokenState state) {
        return state.identity().isPresent() && !state.lifecycles().conversion().isDone();
    }

    @Override
    public List<TokenEvent> next(TokenKeys keys) {
        return List.of(new TokenEvent.Converted(ConversionProgress.DONE, List.of()));
    }
}
