package io.craton.hsm.ops.route;

import io.craton.hsm.core.secret.Secret;
import io.craton.hsm.core.secret.SecretStore;
import io.craton.hsm.crypto.memory.SecretMemory;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** What a caller offers to a token besides their role. Closing wipes a PIN. Thread-safe. */
public sealed interface TokenCredential extends AutoCloseable {
    @Override
    default void close() {}

    enum WithoutPin implements TokenCredential {
        /** Enough for an unattended token. */
        ROLE,
        /** The caller does not want to log in, and sees only public objects. */
        PUBLIC_ONLY
    }

    /** The user PIN, outside the heap. It may serve several requests, and is wiped when a token rejects it. */
    final class UserPin implements TokenCredential {
        private @Nullable Secret pin;

        /** Wipes {@code utf8}. */
        public UserPin(byte[] utf8) {
            this.pin = SecretMemory.ofProcess().take(utf8);
        }

        /** Empty once it has been wiped. */
        synchronized Optional<Secret> copyInto(SecretStore store) {
            return Optional.ofNullable(pin).map(it -> it.withBytes(bytes -> store.take(bytes.clone())));
        }

        public synchronized boolean isWiped() {
            return pin == null;
        }

        @Override
        public synchronized void close() {
            if (pin != null) {
                pin.close();
                pin = null;
            }
        }
    }
}
