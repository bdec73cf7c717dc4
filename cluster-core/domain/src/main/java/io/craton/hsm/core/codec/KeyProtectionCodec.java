package io.craton.hsm.core.codec;

import io.craton.hsm.core.Octets;
import io.craton.hsm.core.keyring.KeyLock;
import io.craton.hsm.core.keyring.KeyProtection;
import io.craton.hsm.core.keyring.ProtectionMethod;
import io.craton.hsm.core.keyring.ProtectionState;
import io.craton.hsm.core.keyring.ProtectionState.Report;
import io.craton.hsm.core.shares.ShareSet;
import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * The persisted form of {@link ProtectionState}, which is also that of its event: a version byte, the protection, the
 * number of reports (1), and the node, generation (8), method (1) and problem of each. A protection is its generation
 * (8), its method (1), the method of its lock (1; 0 for none), and the lock's fields in the order of their
 * declaration. Byte strings and texts begin with their length (2). Invalid input throws {@link
 * CorruptRecordException}. Stateless.
 */
public final class KeyProtectionCodec {
    private static final int VERSION = 1;
    private static final String WHAT = "key protection";

    private KeyProtectionCodec() {}

    public static byte[] encode(ProtectionState state) {
        return SmallRecord.write(VERSION, out -> {
            write(out, state.wanted());
            out.writeByte(state.reports().size());
            for (var report : state.reports().entrySet()) {
                out.writeUTF(report.getKey());
                out.writeLong(report.getValue().generation());
                out.writeByte(report.getValue().method().id());
                out.writeUTF(report.getValue().problem());
            }
        });
    }

    public static ProtectionState decode(byte[] bytes) {
        return SmallRecord.read(WHAT, VERSION, bytes, in -> {
            KeyProtection wanted = read(in);
            SortedMap<String, Report> reports = new TreeMap<>();
            for (int left = in.readUnsignedByte(); left > 0; left--) {
                reports.put(SharedRecords.node(in.readUTF()), new Report(in.readLong(), method(in), in.readUTF()));
            }
            return new ProtectionState(wanted, reports);
        });
    }

    public static void write(DataOutputStream out, KeyProtection protection) throws IOException {
        out.writeLong(protection.generation());
        out.writeByte(protection.method().id());
        out.writeByte(protection
                .lock()
                .map(KeyLock::method)
                .orElse(ProtectionMethod.FILE)
                .id());
        if (protection.lock().isEmpty()) {
            return;
        }
        KeyLock lock = protection.lock().get();
        SmallRecord.writeOctets(out, lock.publicKey());
        SmallRecord.writeOctets(out, lock.encryptedPrivateKey());
        switch (lock) {
            case KeyLock.Passphrase passphrase -> {
                SmallRecord.writeOctets(out, passphrase.salt());
                out.writeInt(passphrase.iterations());
            }
            case KeyLock.Shares shares ->
                SmallRecord.writeOctets(out, shares.set().encoded());
        }
    }

    public static KeyProtection read(DataInputStream in) throws IOException {
        try {
            return new KeyProtection(in.readLong(), method(in), lock(in));
        } catch (IllegalArgumentException e) {
            throw new CorruptRecordException(WHAT + ": " + e.getMessage(), e);
        }
    }

    private static Optional<KeyLock> lock(DataInputStream in) throws IOException {
        return switch (method(in)) {
            case FILE -> Optional.empty();
            case PASSPHRASE -> Optional.of(new KeyLock.Passphrase(octets(in), octets(in), octets(in), in.readInt()));
            case SHARES -> Optional.of(new KeyLock.Shares(octets(in), octets(in), ShareSet.decode(octets(in))));
            case TPM, PKCS11 -> throw new IllegalArgumentException("a device is not a lock");
        };
    }

    private static Octets octets(DataInputStream in) throws IOException {
        return SmallRecord.readOctets(in);
    }

    private static ProtectionMethod method(DataInputStream in) throws IOException {
        Optional<ProtectionMethod> method = ProtectionMethod.withId(in.readUnsignedByte());
        Check.that(method.isPresent(), WHAT + ": unknown method");
        return method.orElseThrow();
    }
}
