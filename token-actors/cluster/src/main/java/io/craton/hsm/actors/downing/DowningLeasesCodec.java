package io.craton.hsm.actors.downing;

import io.craton.hsm.core.codec.Check;
import io.craton.hsm.core.codec.CorruptRecordException;
import io.craton.hsm.core.codec.SmallRecord;
import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * The persisted form of {@link DowningLeases} and {@link DowningLease}: a version byte; for the state, the number of holds; for
 * each hold, the lease and owner names (two-byte length, modified UTF-8) and the expiry time (8 bytes). Equal values
 * have equal encodings. Any other input throws {@link CorruptRecordException}. Stateless.
 */
final class DowningLeasesCodec {
    private static final int VERSION = 1;
    private static final String WHAT = "actor leases";

    /** Lease names are fixed in the program, so there are only a few. */
    private static final int MAX_HOLDS = 64;

    private DowningLeasesCodec() {}

    static byte[] encodeHold(DowningLease hold) {
        return SmallRecord.write(VERSION, out -> write(out, hold));
    }

    static DowningLease decodeHold(byte[] bytes) {
        return SmallRecord.read(WHAT, VERSION, bytes, DowningLeasesCodec::readHold);
    }

    static byte[] encode(DowningLeases holds) {
        return SmallRecord.write(VERSION, out -> {
            out.writeByte(holds.latest().size());
            for (DowningLease hold : holds.latest().values()) {
                write(out, hold);
            }
        });
    }

    static DowningLeases decode(byte[] bytes) {
        return SmallRecord.read(WHAT, VERSION, bytes, in -> {
            int count = in.readUnsignedByte();
            Check.that(count <= MAX_HOLDS, WHAT + ": too many");
            SortedMap<String, DowningLease> latest = new TreeMap<>();
            for (int i = 0; i < count; i++) {
                DowningLease hold = readHold(in);
                Check.that(
                        latest.isEmpty() || latest.lastKey().compareTo(hold.lease()) < 0,
                        WHAT + ": names out of order");
                latest.put(hold.lease(), hold);
            }
            return new DowningLeases(latest);
        });
    }

    private static void write(DataOutputStream out, DowningLease hold) throws IOException {
        out.writeUTF(hold.lease());
        out.writeUTF(hold.owner());
        out.writeLong(hold.untilMillis());
    }

    private static DowningLease readHold(DataInputStream in) throws IOException {
        return new DowningLease(in.readUTF(), in.readUTF(), in.readLong());
    }
}
