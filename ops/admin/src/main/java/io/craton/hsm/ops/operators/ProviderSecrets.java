package io.craton.hsm.ops.operators;

import io.craton.hsm.auth.settings.OperatorSettings;
import io.craton.hsm.auth.settings.OperatorSettings.Replaced;
import io.craton.hsm.auth.settings.ProviderDefinition;
import io.craton.hsm.core.Octets;
import io.craton.hsm.core.secret.Secret;
import io.craton.hsm.crypto.seal.ClusterKey;
import io.craton.hsm.crypto.seal.Purpose;
import io.craton.hsm.crypto.seal.Sealer;
import java.nio.charset.StandardCharsets;
import java.util.List;

/** Seals the secrets of sign-in providers under the cluster key, bound to the provider's name. Thread-safe. */
public final class ProviderSecrets {
    private final Sealer sealer;

    public ProviderSecrets(ClusterKey key) {
        this.sealer = key.sealer(Purpose.OPERATOR);
    }

    public Octets seal(String provider, byte[] secret) {
        return sealer.seal(secret, context(provider));
    }

    /** The caller closes the secret. */
    Secret open(ProviderDefinition provider) {
        return sealer.openSecret(provider.sealedSecret(), context(provider.name()))
                .orElseThrow(() -> new IllegalArgumentException("its secret cannot be decrypted with the cluster key"));
    }

    /** The event that seals all secrets under the active key; none if they already are. */
    List<Replaced> reseal(OperatorSettings settings) {
        OperatorSettings next = settings;
        for (ProviderDefinition provider : settings.providers().values()) {
            if (sealer.isFormer(provider.sealedSecret())) {
                next = sealer.reseal(provider.sealedSecret(), context(provider.name()))
                        .map(provider::withSecret)
                        .map(next::with)
                        .orElse(next);
            }
        }
        return next.equals(settings) ? List.of() : List.of(new Replaced(next.next()));
    }

    /** Differs from the context of every TOTP secret, because a provider name contains no space. */
    private static byte[] context(String provider) {
        return ("provider secret " + provider).getBytes(StandardCharsets.UTF_8);
    }
}
