package io.craton.hsm.ops.cli.client;

import io.craton.hsm.core.admin.TokenSelector;
import io.craton.hsm.ops.api.Pin;
import io.craton.hsm.ops.api.token.TokenHeaders;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * The token of a command, and what its requests offer to it. It is the first path value of a call. The slot stands for
 * the token, so that all requests of the command reach the same one, whatever is renamed meanwhile.
 *
 * @param pin the user PIN, which its reader closes; null if the operator's role is enough
 */
public record TokenTarget(int slot, @Nullable Pin pin, boolean isPublicOnly) {
    Map<String, String> headers() {
        if (isPublicOnly) {
            return Map.of(TokenHeaders.PUBLIC_ONLY, "true");
        }
        return pin == null ? Map.of() : Map.of(TokenHeaders.USER_PIN, TokenHeaders.encode(pin));
    }

    /** The form in a path. */
    @Override
    public String toString() {
        return new TokenSelector.InSlot(slot).text();
    }
}
