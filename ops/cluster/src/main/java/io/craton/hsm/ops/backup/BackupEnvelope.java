package io.craton.hsm.ops.backup;

import io.craton.hsm.core.Octets;
import io.craton.hsm.core.Sha256;
import io.craton.hsm.crypto.seal.DataKey;
import io.craton.hsm.crypto.seal.Sealer;
import java.io.DataOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * The encryption of cluster and token backups: a header, then records that are sealed under the file key
 * (docs/internals/backup-formats.md). Each record is bound to the header, to its position and to whether it is the
 * last, so that a reader detects changed, reordered, foreign and missing records.
 */
final class BackupEnvelope {
    static final int MAX_RECORD_BYTES = 4 << 20;

    /** What this build writes. Its content may have records that the previous format lacks; the layout is the same. */
    static final int VERSION = 9;

    private static final int OLDEST_VERSION = 8;

    private static final byte[] MAGIC = "CRATONBK".getBytes(StandardCharsets.US_ASCII);
    private static final int MAX_SEAL_BYTES = 1024;

    private BackupEnvelope() {}

    /** What protects the file key. It also determines the content. */
    enum Protection {
        /** A cluster backup. */
        CLUSTER_KEY(1),
        /** A token backup. */
        PASSPHRASE(2),
        /** A token backup. */
        SHARES(3);

        private final int id;

        Protection(int id) {
            this.id = id;
        }
    }

    /** @param keySlot what the holder of the secret needs to get the file key */
    record Header(int version, Protection protection, Octets keySlot) {
        Header(Protection protection, Octets keySlot) {
            this(VERSION, protection, keySlot);
        }

        byte[] encode() {
            return ByteBuffer.allocate(MAGIC.length + 2 + Short.BYTES + keySlot.length())
                    .put(MAGIC)
                    .put((byte) version)
                    .put((byte) protection.id)
                    .putShort((short) keySlot.length())
                    .put(keySlot.toByteArray())
                    .array();
        }

        /** Reads the header. The first record authenticates it. */
        static Header read(InputStream source) throws IOException, BackupException {
            if (!Arrays.equals(source.readNBytes(MAGIC.length), MAGIC)) {
                throw new BackupException("the file is not a backup");
            }
            ByteBuffer fields = ByteBuffer.wrap(exactly(source, 2 + Short.BYTES));
            int version = Byte.toUnsignedInt(fields.get());
            if (version < OLDEST_VERSION || version > VERSION) {
                throw new BackupException("the backup has format " + version + ", but this build reads only format "
                        + OLDEST_VERSION + " or " + VERSION + "; restore it with the build that created it");
            }
            int id = fields.get();
            Protection protection = Stream.of(Protection.values())
                    .filter(it -> it.id == id)
                    .findFirst()
                    .orElseThrow(BackupEnvelope::damaged);
            return new Header(
                    version, protection, Octets.wrap(exactly(source, Short.toUnsignedInt(fields.getShort()))));
        }
    }

    /** Writes one envelope. Not thread-safe. */
    static final class Writer {
        private final DataOutputStream out;
        private final Sealer sealer;
        private final byte[] digest;
        private long index;

        Writer(OutputStream target, Header header, DataKey key) throws IOException {
            this.out = new DataOutputStream(target);
            this.sealer = key.sealer();
            this.digest = Sha256.newDigest().digest(header.encode());
            out.write(header.encode());
        }

        /** @param record 1 to {@link #MAX_RECORD_BYTES} bytes */
        void write(byte[] record) throws IOException {
            if (record.length == 0 || record.length > MAX_RECORD_BYTES) {
                throw new IllegalArgumentException("a record of a backup cannot have " + record.length + " bytes");
            }
            seal(record);
        }

        /** Writes the empty record that ends the file. */
        void finish() throws IOException {
            seal(new byte[0]);
            out.flush();
        }

        private void seal(byte[] record) throws IOException {
            byte[] blob = sealer.seal(record, context(digest, index++)).toByteArray();
            out.writeInt(blob.length);
            out.write(blob);
        }
    }

    /** Reads the records that follow a header. Not thread-safe. */
    static final class Reader {
        private final InputStream in;
        private final Sealer sealer;
        private final byte[] digest;
        private long index;

        Reader(InputStream source, Header header, DataKey key) {
            this.in = source;
            this.sealer = key.sealer();
            this.digest = Sha256.newDigest().digest(header.encode());
        }

        /** The next record; empty at the authenticated end of the file. */
        Optional<byte[]> next() throws IOException, BackupException {
            int length = ByteBuffer.wrap(exactly(in, Integer.BYTES)).getInt();
            if (length < 0 || length > MAX_RECORD_BYTES + MAX_SEAL_BYTES) {
                throw damaged();
            }
            byte[] record = sealer.open(Octets.wrap(exactly(in, length)), context(digest, index++))
                    .orElseThrow(BackupEnvelope::damaged);
            if (record.length == 0 && in.read() >= 0) {
                throw damaged();
            }
            return record.length == 0 ? Optional.empty() : Optional.of(record);
        }
    }

    private static byte[] context(byte[] headerDigest, long index) {
        return ByteBuffer.allocate(headerDigest.length + Long.BYTES)
                .put(headerDigest)
                .putLong(index)
                .array();
    }

    private static byte[] exactly(InputStream in, int length) throws IOException, BackupException {
        byte[] bytes = in.readNBytes(length);
        if (bytes.length < length) {
            throw new BackupException("the backup is truncated");
        }
        return bytes;
    }

    static BackupException damaged() {
        return new BackupException("the backup is damaged or was modified");
    }
}
