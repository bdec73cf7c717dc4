package io.craton.hsm.actors.edge.session;

import io.craton.hsm.actors.seal.SealContext;
import io.craton.hsm.core.Octets;
import io.craton.hsm.core.codec.SessionEventCodec;
import io.craton.hsm.core.id.SessionHandle;
import io.craton.hsm.core.session.Receipt;
import io.craton.hsm.core.session.SessionBuffer.VersionedEvent;
import io.craton.hsm.crypto.CryptoModule;
import io.craton.hsm.crypto.seal.DataKey;
import io.craton.hsm.crypto.seal.Sealer;
import java.nio.ByteBuffer;
import java.util.Optional;

/**
 * Creates the keys that seal receipts. Each session has its own, which is deleted with the session's journal. After
 * that, not even the cluster key opens a receipt. Thread-safe.
 */
public final class ReceiptKeys {
    private final CryptoModule crypto;
    private final Sealer kept;

    /** @param kept seals the keys for storage */
    public ReceiptKeys(CryptoModule crypto, Sealer kept) {
        this.crypto = crypto;
        this.kept = kept;
    }

    /** A new key in its stored form. */
    Octets generate(SessionHandle session) {
        try (DataKey key = DataKey.generate(crypto::random)) {
            return kept.seal(key.bytes(), SealContext.ofReceiptKey(session));
        }
    }

    /** The stored key under the active cluster key, or empty if it already is. */
    Optional<Octets> reseal(SessionHandle session, Octets stored) {
        return kept.isFormer(stored) ? kept.reseal(stored, SealContext.ofReceiptKey(session)) : Optional.empty();
    }

    Key open(SessionHandle session, Octets stored) {
        return new Key(
                session,
                DataKey.of(kept.openSecret(stored, SealContext.ofReceiptKey(session))
                        .orElseThrow(() -> new IllegalStateException("a receipt key fails authentication"))));
    }

    /** The key of one session. Its user closes it. */
    record Key(SessionHandle session, DataKey key) implements AutoCloseable {
        Receipt seal(VersionedEvent change) {
            byte[] encoded = SessionEventCodec.encode(change.event());
            return new Receipt(session, change.version(), key.sealer().seal(encoded, context(change.version())));
        }

        /** Empty if the receipt was not issued for this session with this version. */
        Optional<VersionedEvent> open(Receipt receipt) {
            return key.sealer()
                    .open(receipt.sealed(), context(receipt.version()))
                    .map(encoded -> new VersionedEvent(receipt.version(), SessionEventCodec.decode(encoded)));
        }

        private byte[] context(long version) {
            return ByteBuffer.allocate(2 * Long.BYTES)
                    .putLong(session.value())
                    .putLong(version)
                    .array();
        }

        @Override
        public void close() {
            key.close();
        }
    }
}
