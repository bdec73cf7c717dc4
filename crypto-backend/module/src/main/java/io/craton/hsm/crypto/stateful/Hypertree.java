package io.craton.hsm.crypto.stateful;

import io.craton.hsm.core.Octets;
import io.craton.hsm.core.object.stateful.HssScheme;
import io.craton.hsm.core.object.stateful.StatefulScheme;
import io.craton.hsm.core.object.stateful.XmssScheme;

/**
 * How a scheme arranges its trees. A key is determined by a secret and a public seed. The public key ends with the
 * public seed and the root, in either order. Immutable.
 */
sealed interface Hypertree permits HssHypertree, XmssHypertree {

    static Hypertree of(StatefulScheme scheme) {
        return switch (scheme) {
            case HssScheme hss -> new HssHypertree(hss);
            case XmssScheme xmss -> new XmssHypertree(xmss);
        };
    }

    int secretBytes();

    int publicSeedBytes();

    byte[] publicSeed(Octets publicKey);

    Octets publicKey(byte[] publicSeed, byte[] root);

    /** The keys of the top tree. The caller keeps ownership of {@code secret}, here and below. */
    OneTimeKeys top(byte[] secret, byte[] publicSeed);

    /** Equal arguments give equal signatures. The part that signs a lower tree does not depend on the message. */
    byte[] sign(byte[] secret, Octets publicKey, TreeCache trees, long index, byte[] message);
}
