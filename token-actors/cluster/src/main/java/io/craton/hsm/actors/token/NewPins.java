package io.craton.hsm.actors.token;

import io.craton.hsm.actors.protocol.TokenMessage;
import io.craton.hsm.actors.seal.LoginKeys;
import io.craton.hsm.actors.seal.SealContext;
import io.craton.hsm.core.Octets;
import io.craton.hsm.core.id.SlotId;
import io.craton.hsm.core.secret.Secret;
import io.craton.hsm.core.secret.WrappedSecret;
import io.craton.hsm.core.token.TokenCommand;
import io.craton.hsm.crypto.CryptoModule;
import io.craton.hsm.crypto.random.ModuleRandom;
import io.craton.hsm.crypto.seal.DataKey;
import io.craton.hsm.crypto.seal.PinWrap;
import io.craton.hsm.crypto.seal.Sealer;
import java.util.HexFormat;
import java.util.Optional;

/** Opens the PINs that nodes send to a token's leader, and encrypts data keys with new ones. Thread-safe. */
final class NewPins {
    private final SlotId slot;
    private final CryptoModule crypto;
    private final Sealer transit;
    private final int iterations;

    /** @param iterations of PBKDF2 */
    NewPins(SlotId slot, CryptoModule crypto, Sealer transit, int iterations) {
        this.slot = slot;
        this.crypto = crypto;
        this.transit = transit;
        this.iterations = iterations;
    }

    Secret open(Octets sealed) {
        return transit.openSecret(sealed, SealContext.ofPin(slot))
                .orElseThrow(() -> new IllegalStateException("a PIN was not sealed by this cluster"));
    }

    boolean isShorter(Octets sealed, int minBytes) {
        if (minBytes == 0) {
            return false;
        }
        try (Secret pin = open(sealed)) {
            return pin.length() < minBytes;
        }
    }

    /** Slow. */
    WrappedSecret wrap(DataKey key, Octets sealed) {
        try (Secret pin = open(sealed)) {
            PinWrap.WrappedKey wrapped = crypto.pinWrap().wrap(key, pin, iterations);
            return new WrappedSecret(wrapped.salt(), wrapped.iterations(), wrapped.blob());
        }
    }

    /** Slow. */
    TokenCommand initialization(TokenMessage.InitializeToken it, boolean blank) {
        try (DataKey key = DataKey.generate(crypto::random)) {
            return new TokenCommand.InitializeToken(it.cause(), blank, it.label(), newSerial(), wrap(key, it.soPin()));
        }
    }

    /** Slow. */
    TokenCommand creation(TokenMessage.CreateToken it, LoginKeys loginKeys) {
        try (DataKey key = DataKey.generate(crypto::random)) {
            return new TokenCommand.CreateToken(
                    it.cause(),
                    it.replaces(),
                    it.label(),
                    newSerial(),
                    it.minPinBytes(),
                    wrap(key, it.soPin()),
                    wrap(key, it.userPin()),
                    it.isUnattended() ? Optional.of(loginKeys.sealUnattended(key)) : Optional.empty(),
                    it.device());
        }
    }

    private static String newSerial() {
        byte[] serial = new byte[8];
        ModuleRandom.fill(serial);
        return HexFormat.of().formatHex(serial);
    }
}
