package io.craton.hsm.crypto.seal;

import io.craton.hsm.core.Octets;
import io.craton.hsm.core.fault.Fault;
import io.craton.hsm.core.secret.Secret;
import io.craton.hsm.core.token.EncryptionLedger;
import io.craton.hsm.core.token.TokenLimits;
import io.craton.hsm.crypto.engine.EncryptionLimit;
import java.io.IOException;
import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Counts AES-GCM encryptions for a process that uses the module without a cluster. A key value may encrypt 2^32 times,
 * even if it is imported again under another name; after that it can only decrypt.
 *
 * <p>The counts are stored in a file. Encryptions are reserved there in blocks of 1024 before use, so a process that
 * exits is charged for the whole block. If the file cannot be written, encryption is refused. Thread-safe; all keys
 * wait while a reservation is written.
 */
public final class EncryptionJournal implements EncryptionLimit {
    static final int BLOCK = 1024;

    private static final Logger LOG = LoggerFactory.getLogger(EncryptionJournal.class);

    /** Guarded by the class. */
    private static @Nullable EncryptionJournal installed;

    private final EncryptionJournalFile file;

    /** The counts as stored on disk. Guarded by this. */
    private EncryptionLedger ledger;

    /** The unused encryptions of each reserved block. Guarded by this. */
    private final Blocks left = new Blocks();

    /** An LRU map. An evicted key loses the rest of its block. */
    private static final class Blocks extends LinkedHashMap<Octets, Integer> {
        private static final long serialVersionUID = 1L;

        Blocks() {
            super(16, 0.75f, true);
        }

        @Override
        protected boolean removeEldestEntry(Map.Entry<Octets, Integer> eldest) {
            return size() > EncryptionJournalFile.MAX_KEYS;
        }
    }

    EncryptionJournal(EncryptionJournalFile file) throws IOException {
        this.file = file;
        this.ledger = file.read();
        // Persist the counts that were assumed for a damaged file.
        file.write(ledger);
    }

    /**
     * Returns the process-wide journal, for opening modules. The first call selects the file; later calls return the
     * same journal and ignore their argument.
     *
     * @throws IOException if another process has locked the file, or it cannot be read or written
     */
    public static synchronized EncryptionJournal install(Path file) throws IOException {
        EncryptionJournal known = installed;
        if (known == null) {
            known = open(file);
            installed = known;
        } else {
            LOG.warn("an encryption journal is already installed; ignoring {}", file);
        }
        return known;
    }

    private static EncryptionJournal open(Path path) throws IOException {
        EncryptionJournalFile file = EncryptionJournalFile.open(path);
        try {
            return new EncryptionJournal(file);
        } catch (IOException e) {
            file.close();
            throw e;
        }
    }

    @Override
    public Allowance of(Secret value) {
        Octets key = KeyFingerprint.of(value);
        return () -> take(key);
    }

    private synchronized @Nullable Fault take(Octets key) {
        int rest = left.getOrDefault(key, 0);
        if (rest == 0) {
            long used = ledger.usedBy(key);
            rest = (int) Math.min(BLOCK, TokenLimits.MAX_ENCRYPTIONS - used);
            if (rest <= 0) {
                return Fault.KEY_EXHAUSTED;
            }
            EncryptionLedger next = ledger.with(key, used + rest, EncryptionJournalFile.MAX_KEYS);
            try {
                file.write(next);
            } catch (IOException e) {
                LOG.error("cannot write the encryption journal", e);
                return Fault.DEVICE_ERROR;
            }
            ledger = next;
        }
        left.put(key, rest - 1);
        return null;
    }
}
