package io.craton.hsm.crypto.seal;

import io.craton.hsm.core.Octets;
import io.craton.hsm.core.codec.Check;
import io.craton.hsm.core.codec.KeyProtectionCodec;
import io.craton.hsm.core.codec.SmallRecord;
import io.craton.hsm.core.keyring.KeyLock;
import io.craton.hsm.core.keyring.KeyProtection;
import io.craton.hsm.core.secret.Secret;
import io.craton.hsm.core.shares.InvalidShareException;
import io.craton.hsm.core.shares.Share;
import io.craton.hsm.crypto.memory.SecretMemory;
import io.craton.hsm.crypto.memory.Secrets;
import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collection;
import java.util.List;
import java.util.Optional;

/**
 * The contents of a protected cluster key file ({@code docs/adr/0031}). The key ring is encrypted under a file key,
 * which is new at each write. The lock's private key, the device and every key of the ring each give the file key.
 * The last lets running nodes read the file without the secret. Immutable, and nothing in it is secret.
 *
 * <p>The format is magic (8) | version (1) | protection | KEM ciphertext | blob of the device, or nothing | number
 * of challenges (1) | challenges | encrypted ring. Byte strings begin with their length (2). The ring's tag covers all
 * fields before it.
 */
public final class ProtectedKeyFile {
    /** Above the size with the largest ring and blob. */
    public static final int MAX_BYTES = 24 * 1024;

    private static final byte[] MAGIC = "CRATKEY3".getBytes(StandardCharsets.US_ASCII);
    private static final byte[] CHALLENGE_CONTEXT = "cluster key file v1".getBytes(StandardCharsets.US_ASCII);
    private static final int VERSION = 2;

    private record Header(KeyProtection protection, Octets ciphertext, Octets deviceBlob, List<Octets> challenges) {
        void write(DataOutputStream out) throws IOException {
            KeyProtectionCodec.write(out, protection);
            SmallRecord.writeOctets(out, ciphertext);
            SmallRecord.writeOctets(out, deviceBlob);
            out.writeByte(challenges.size());
            for (Octets challenge : challenges) {
                SmallRecord.writeOctets(out, challenge);
            }
        }

        static Header read(DataInputStream in) throws IOException {
            KeyProtection protection = KeyProtectionCodec.read(in);
            Octets ciphertext = SmallRecord.readOctets(in);
            Octets deviceBlob = SmallRecord.readOctets(in);
            int count = in.readUnsignedByte();
            Check.that(
                    !protection.isPlain()
                            && count <= KeyRing.MAX_KEYS
                            && deviceBlob.length() <= KeyDevice.MAX_BLOB_BYTES,
                    "invalid header");
            List<Octets> challenges = new ArrayList<>();
            while (challenges.size() < count) {
                challenges.add(SmallRecord.readOctets(in));
            }
            return new Header(protection, ciphertext, deviceBlob, List.copyOf(challenges));
        }

        Octets encoded() {
            return Octets.wrap(SmallRecord.write(VERSION, this::write));
        }
    }

    private final Header header;
    private final Octets encryptedRing;

    private ProtectedKeyFile(Header header, Octets encryptedRing) {
        this.header = header;
        this.encryptedRing = encryptedRing;
    }

    /**
     * Empty if the file is not protected.
     *
     * @throws ClusterKeyException if the file is unreadable, damaged, or accessible to other users
     */
    public static Optional<ProtectedKeyFile> read(Path file) {
        return new KeyRingFile(file).readProtected();
    }

    /** Whether these are the first bytes of a protected file. */
    public static boolean isProtected(byte[] content) {
        return content.length > ClusterKey.BYTES && Arrays.equals(content, 0, MAGIC.length, MAGIC, 0, MAGIC.length);
    }

    /** @throws CorruptRecordException if this is not a protected file */
    public static ProtectedKeyFile parse(byte[] content) {
        Check.that(isProtected(content) && content.length <= MAX_BYTES, "not a protected key file");
        return SmallRecord.read(
                "protected key file",
                VERSION,
                Arrays.copyOfRange(content, MAGIC.length, content.length),
                in -> new ProtectedKeyFile(Header.read(in), SmallRecord.readOctets(in)));
    }

    /** @throws IOException if the device fails, or does not give back what it has wrapped */
    static ProtectedKeyFile of(KeyRing ring, KeyProtection protection, KeyDevice.Finder devices) throws IOException {
        HybridKem.Encapsulated encapsulated =
                HybridKem.encapsulate(protection.lock().orElseThrow().publicKey());
        try (Secret fileKey = encapsulated.key();
                Secret plain = SecretMemory.ofProcess().take(KeyRingFile.encode(ring))) {
            Header header = new Header(
                    protection,
                    encapsulated.ciphertext(),
                    protection.method().usesDevice() ? wrap(fileKey, devices.of(protection.method())) : Octets.EMPTY,
                    ring.keys().stream()
                            .map(key -> fileKey.withBytes(
                                    bytes -> key.sealer(Purpose.RING).seal(bytes, CHALLENGE_CONTEXT)))
                            .toList());
            return new ProtectedKeyFile(header, OneTimeSeal.seal(fileKey, plain, header.encoded()));
        }
    }

    /** Checks that a device can protect a file. */
    static void requireUsable(KeyDevice device) throws IOException {
        try (Secret key = SecretMemory.ofProcess().take(StorageCrypto.random(ClusterKey.BYTES))) {
            var _ = wrap(key, device);
        }
    }

    private static Octets wrap(Secret fileKey, KeyDevice device) throws IOException {
        byte[] key = fileKey.withBytes(byte[]::clone);
        try {
            byte[] blob = device.wrap(key);
            try (Secret back = SecretMemory.ofProcess().take(device.unwrap(blob))) {
                if (blob.length > KeyDevice.MAX_BLOB_BYTES || !Secrets.equal(back, fileKey)) {
                    throw new IOException("the device did not return the key that it had wrapped");
                }
            }
            return Octets.wrap(blob);
        } finally {
            Secrets.wipe(key);
        }
    }

    public byte[] bytes() {
        byte[] body = SmallRecord.write(VERSION, out -> {
            header.write(out);
            SmallRecord.writeOctets(out, encryptedRing);
        });
        return ByteBuffer.allocate(MAGIC.length + body.length)
                .put(MAGIC)
                .put(body)
                .array();
    }

    /** Authentic only once the file has been opened. */
    public KeyProtection protection() {
        return header.protection();
    }

    /** The file key, sealed under each key of the ring. Anyone with such a key can {@linkplain ClusterKey#answer answer}. */
    public List<Octets> challenges() {
        return header.challenges();
    }

    static Optional<Secret> answer(KeyRing ring, List<Octets> challenges) {
        Sealer sealer = new RingSealer(Purpose.RING, () -> ring);
        for (Octets challenge : challenges) {
            Optional<Secret> fileKey = sealer.openSecret(challenge, CHALLENGE_CONTEXT);
            if (fileKey.isPresent()) {
                return fileKey;
            }
        }
        return Optional.empty();
    }

    /** Empty if the passphrase is wrong, or the file has none. Takes as long as {@link PinWrap} does. */
    public Optional<OpenKeyFile> openWithPassphrase(Secret passphrase) {
        return protection().lock().orElseThrow() instanceof KeyLock.Passphrase lock
                ? KeyLocks.open(lock, passphrase).flatMap(this::openWithPrivateKey)
                : Optional.empty();
    }

    /** Empty if the file is damaged, or is not protected with shares. */
    public Optional<OpenKeyFile> openWithShares(Collection<Share> shares) throws InvalidShareException {
        return protection().lock().orElseThrow() instanceof KeyLock.Shares lock
                ? KeyLocks.open(lock, shares).flatMap(this::openWithPrivateKey)
                : Optional.empty();
    }

    /** @throws IOException if the device of {@link #protection} is missing, or cannot open this file */
    public OpenKeyFile openWithDevice(KeyDevice.Finder devices) throws IOException {
        byte[] fileKey =
                devices.of(protection().method()).unwrap(header.deviceBlob().toByteArray());
        return openWithFileKey(SecretMemory.ofProcess().take(fileKey))
                .orElseThrow(() -> new IOException("the device returned a key that does not open the file"));
    }

    private Optional<OpenKeyFile> openWithPrivateKey(Secret privateKey) {
        try (privateKey) {
            return HybridKem.decapsulate(privateKey, header.ciphertext()).flatMap(this::openWithFileKey);
        }
    }

    /** Closes {@code fileKey}. Empty if it is wrong. */
    public Optional<OpenKeyFile> openWithFileKey(Secret fileKey) {
        return decrypt(fileKey).map(OpenKeyFile::new);
    }

    /** Empty unless the file has a key of {@code known}. */
    Optional<KeyRing> decryptWith(KeyRing known) {
        return answer(known, challenges()).flatMap(this::decrypt);
    }

    private Optional<KeyRing> decrypt(Secret fileKey) {
        try (fileKey) {
            return OneTimeSeal.open(fileKey, encryptedRing, header.encoded()).flatMap(plain -> {
                try (plain) {
                    return plain.withBytes(KeyRingFile::decode);
                }
            });
        }
    }
}
