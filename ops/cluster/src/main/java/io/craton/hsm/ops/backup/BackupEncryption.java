package io.craton.hsm.ops.backup;

import io.craton.hsm.core.Octets;
import io.craton.hsm.crypto.memory.SecretMemory;
import io.craton.hsm.crypto.random.ModuleRandom;
import io.craton.hsm.crypto.seal.ClusterKey;
import io.craton.hsm.crypto.seal.DataKey;
import io.craton.hsm.crypto.seal.KeyId;
import io.craton.hsm.crypto.seal.Purpose;
import io.craton.hsm.formats.file.PrivateFile;
import io.craton.hsm.ops.backup.BackupEnvelope.Header;
import io.craton.hsm.ops.backup.BackupEnvelope.Protection;
import java.io.BufferedOutputStream;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;

/** Encrypts the archive of a cluster backup as a whole, under a random file key that the cluster key seals. */
final class BackupEncryption {
    /** More than the header of any cluster backup. */
    static final int MAX_HEADER_BYTES = 512;

    private static final int RECORD_BYTES = 1 << 20;
    private static final byte[] CONTEXT = "backup file key".getBytes(StandardCharsets.US_ASCII);

    private BackupEncryption() {}

    static void encrypt(PrivateFile.Content archive, ClusterKey key, OutputStream target) throws IOException {
        encrypt(BackupEnvelope.VERSION, archive, key, target);
    }

    static void encrypt(int version, PrivateFile.Content archive, ClusterKey key, OutputStream target)
            throws IOException {
        byte[] random = new byte[DataKey.BYTES];
        ModuleRandom.fill(random);
        try (DataKey fileKey = DataKey.of(SecretMemory.ofProcess().take(random))) {
            BackupEnvelope.Writer writer = new BackupEnvelope.Writer(target, header(version, key, fileKey), fileKey);
            OutputStream records = new BufferedOutputStream(new RecordStream(writer), RECORD_BYTES);
            archive.writeTo(records);
            records.flush();
            writer.finish();
        }
    }

    private static Header header(int version, ClusterKey key, DataKey fileKey) {
        List<KeyId> ids = key.ids();
        Octets sealed = key.sealer(Purpose.BACKUP).seal(fileKey.bytes(), CONTEXT);
        ByteBuffer slot = ByteBuffer.allocate(1 + ids.size() * KeyId.BYTES + sealed.length());
        slot.put((byte) ids.size());
        ids.forEach(id -> slot.put(id.value().toByteArray()));
        return new Header(
                version,
                Protection.CLUSTER_KEY,
                Octets.wrap(slot.put(sealed.toByteArray()).array()));
    }

    /** Writes the archive. It is complete only if this method returns. */
    static void decrypt(InputStream source, ClusterKey key, OutputStream archive) throws IOException, BackupException {
        Header header = Header.read(source);
        try (DataKey fileKey = Slot.of(header).open(key)) {
            BackupEnvelope.Reader reader = new BackupEnvelope.Reader(source, header, fileKey);
            for (Optional<byte[]> next = reader.next(); next.isPresent(); next = reader.next()) {
                archive.write(next.get());
            }
        }
    }

    /** The cluster keys that a restore needs, by the first bytes of a backup. They are not authenticated. */
    static List<KeyId> neededKeys(byte[] beginning) throws IOException, BackupException {
        return Slot.of(Header.read(new ByteArrayInputStream(beginning))).needed();
    }

    /**
     * @param needed the key that has sealed the file key, and those before it: during a rotation, they seal some of
     *     the records in the backup. A key after it was not in use yet.
     */
    private record Slot(List<KeyId> needed, Octets sealedFileKey) {
        static Slot of(Header header) throws BackupException {
            if (header.protection() != Protection.CLUSTER_KEY) {
                throw new BackupException("this is the backup of a token; use 'craton-admin token restore'");
            }
            byte[] slot = header.keySlot().toByteArray();
            int end = slot.length == 0 ? 1 : 1 + Byte.toUnsignedInt(slot[0]) * KeyId.BYTES;
            if (end > slot.length) {
                throw BackupEnvelope.damaged();
            }
            List<KeyId> ids = new ArrayList<>();
            for (int at = 1; at < end; at += KeyId.BYTES) {
                ids.add(new KeyId(Octets.copyOf(slot, at, KeyId.BYTES)));
            }
            Octets sealed = Octets.copyOf(slot, end, slot.length - end);
            KeyId active = KeyId.inBlob(sealed).filter(ids::contains).orElseThrow(BackupEnvelope::damaged);
            return new Slot(List.copyOf(ids.subList(0, ids.indexOf(active) + 1)), sealed);
        }

        DataKey open(ClusterKey key) throws BackupException {
            if (!key.ids().containsAll(needed)) {
                throw new BackupException("the backup was created with a different cluster key: it needs " + needed
                        + ", and this node has " + key.ids() + "; use a key file from the time of the backup");
            }
            return key.sealer(Purpose.BACKUP)
                    .openSecret(sealedFileKey, CONTEXT)
                    .map(DataKey::of)
                    .orElseThrow(BackupEnvelope::damaged);
        }
    }

    private static final class RecordStream extends OutputStream {
        private final BackupEnvelope.Writer writer;

        RecordStream(BackupEnvelope.Writer writer) {
            this.writer = writer;
        }

        @Override
        public void write(int value) throws IOException {
            writer.write(new byte[] {(byte) value});
        }

        @Override
        public void write(byte[] bytes, int offset, int length) throws IOException {
            for (int done = 0; done < length; done += RECORD_BYTES) {
                writer.write(Arrays.copyOfRange(bytes, offset + done, offset + Math.min(length, done + RECORD_BYTES)));
            }
        }
    }
}
