package io.craton.hsm.auth.approval;

import io.craton.hsm.auth.OperatorId;
import io.craton.hsm.auth.approval.ChangeRequest.Progress;
import io.craton.hsm.core.Octets;
import io.craton.hsm.core.codec.Check;
import io.craton.hsm.core.codec.CorruptRecordException;
import io.craton.hsm.core.codec.SmallRecord;
import io.craton.hsm.core.secret.PasswordVerifier;
import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;
import org.pcollections.PSortedMap;
import org.pcollections.TreePMap;

/**
 * The persisted format of {@link ChangeRequests} and their events: a version byte followed by the fields in order.
 * Strings are modified UTF-8 with a two-byte length. Equal values have equal bytes. Decoding validates everything and
 * throws {@link CorruptRecordException}. Encoding a value that could not be decoded is a bug in the caller and throws
 * {@link IllegalArgumentException}. Stateless.
 */
public final class ApprovalCodec {
    static final int VERSION = 2;

    /** Fits into one message between nodes, and exceeds the largest state that {@link ApprovalLimits} allows. */
    static final int MAX_BYTES = 900 * 1024;

    private static final String WHAT = "approvals";
    private static final Pattern ID = Pattern.compile("[0-9a-f]{1,32}");
    private static final Pattern OPERATION = Pattern.compile("[a-z.-]{1,100}");
    private static final int MAX_ITERATIONS = 100_000_000;

    private static final int ASKED = 1;
    private static final int APPROVED = 2;
    private static final int PROGRESSED = 3;
    private static final int FORGOTTEN = 4;
    private static final int USED = 5;
    private static final int WITNESSED = 6;
    private static final int USE_NOTED = 7;

    private static final int CHANGE = 0;
    private static final int ACCESS = 1;
    private static final int ACCESS_WITH_RECENT_USES = 2;

    private static final int MAX_REQUESTS = ApprovalLimits.MAX_REQUESTS + ApprovalLimits.MAX_ACCESS_REQUESTS;

    private static final int OPEN = 1;
    private static final int DENIED = 2;
    private static final int EXPIRED = 3;
    private static final int BEGUN = 4;
    private static final int CARRIED_OUT = 5;

    private ApprovalCodec() {}

    public static byte[] encode(ChangeRequests state) {
        byte[] bytes = SmallRecord.write(VERSION, out -> {
            out.writeByte(state.all().size());
            for (Map.Entry<String, ChangeRequest> entry : state.all().entrySet()) {
                out.writeUTF(entry.getKey());
                write(out, entry.getValue());
            }
            writeRuns(out, state.witnesses());
        });
        requireReadable(() -> decode(bytes));
        return bytes;
    }

    public static ChangeRequests decode(byte[] bytes) {
        return read(bytes, in -> {
            int count = in.readUnsignedByte();
            Check.that(count <= MAX_REQUESTS, WHAT + ": too many requests");
            PSortedMap<String, ChangeRequest> all = TreePMap.empty();
            for (int i = 0; i < count; i++) {
                String id = id(in);
                Check.that(all.isEmpty() || all.lastKey().compareTo(id) < 0, WHAT + ": ids out of order");
                all = all.plus(id, request(in));
            }
            return new ChangeRequests(all, runs(in));
        });
    }

    public static byte[] encodeEvent(ApprovalEvent event) {
        byte[] bytes = SmallRecord.write(VERSION, out -> {
            switch (event) {
                case ApprovalEvent.ApprovalRequested(String id, ChangeRequest request) -> {
                    out.writeByte(ASKED);
                    out.writeUTF(id);
                    write(out, request);
                }
                case ApprovalEvent.Approved(String id, OperatorId by, long atMillis) -> {
                    out.writeByte(APPROVED);
                    out.writeUTF(id);
                    write(out, by);
                    out.writeLong(atMillis);
                }
                case ApprovalEvent.Progressed(String id, Progress to) -> {
                    out.writeByte(PROGRESSED);
                    out.writeUTF(id);
                    write(out, to);
                }
                case ApprovalEvent.Used(String id) -> {
                    out.writeByte(USED);
                    out.writeUTF(id);
                }
                case ApprovalEvent.UseNoted(String id, RecentUses.Use use, boolean isRepeated) -> {
                    out.writeByte(USE_NOTED);
                    out.writeUTF(id);
                    AccessCodec.write(out, use);
                    out.writeBoolean(isRepeated);
                }
                case ApprovalEvent.Witnessed(List<Long> runs) -> {
                    out.writeByte(WITNESSED);
                    writeRuns(out, runs);
                }
                case ApprovalEvent.Forgotten(List<String> ids) -> {
                    out.writeByte(FORGOTTEN);
                    out.writeByte(ids.size());
                    for (String id : ids) {
                        out.writeUTF(id);
                    }
                }
            }
        });
        requireReadable(() -> decodeEvent(bytes));
        return bytes;
    }

    public static ApprovalEvent decodeEvent(byte[] bytes) {
        return read(bytes, in -> switch (in.readUnsignedByte()) {
            case ASKED -> new ApprovalEvent.ApprovalRequested(id(in), request(in));
            case APPROVED -> new ApprovalEvent.Approved(id(in), operator(in), time(in));
            case PROGRESSED -> new ApprovalEvent.Progressed(id(in), progress(in));
            case USED -> new ApprovalEvent.Used(id(in));
            case USE_NOTED -> new ApprovalEvent.UseNoted(id(in), AccessCodec.use(in), in.readBoolean());
            case WITNESSED -> new ApprovalEvent.Witnessed(runs(in));
            case FORGOTTEN -> {
                int count = in.readUnsignedByte();
                Check.that(count <= MAX_REQUESTS, WHAT + ": too many ids");
                List<String> ids = new ArrayList<>();
                for (int i = 0; i < count; i++) {
                    ids.add(id(in));
                }
                yield new ApprovalEvent.Forgotten(ids);
            }
            default -> throw new CorruptRecordException(WHAT + ": unknown event type");
        });
    }

    private static void write(DataOutputStream out, ChangeRequest request) throws IOException {
        write(out, request.requester());
        out.writeUTF(request.operation());
        out.writeUTF(request.text());
        out.writeByte(request.access()
                .map(it -> it.recent().all().isEmpty() ? ACCESS : ACCESS_WITH_RECENT_USES)
                .orElse(CHANGE));
        switch (request.subject()) {
            case ChangeRequest.Access access -> AccessCodec.write(out, access);
            case ChangeRequest.Change(PasswordVerifier whole) -> {
                out.write(whole.salt().toByteArray());
                out.writeInt(whole.iterations());
                out.write(whole.hash().toByteArray());
            }
        }
        out.writeByte(request.needed());
        out.writeLong(request.askedMillis());
        out.writeByte(request.approvals().size());
        for (Map.Entry<OperatorId, Long> approval : request.approvals().entrySet()) {
            write(out, approval.getKey());
            out.writeLong(approval.getValue());
        }
        write(out, request.progress());
    }

    private static ChangeRequest request(DataInputStream in) throws IOException {
        OperatorId requester = operator(in);
        String operation = in.readUTF();
        Check.that(OPERATION.matcher(operation).matches(), WHAT + ": invalid operation name");
        String text = in.readUTF();
        Check.that(text.length() <= ApprovalLimits.MAX_TEXT_CHARS, WHAT + ": text too long");
        long kind = Check.within(CHANGE, ACCESS_WITH_RECENT_USES, in.readUnsignedByte(), WHAT + ": kind");
        ChangeRequest.Subject subject = kind == CHANGE
                ? new ChangeRequest.Change(verifier(in))
                : AccessCodec.read(in, kind == ACCESS_WITH_RECENT_USES);
        int needed =
                (int) Check.within(1, ApprovalLimits.MAX_APPROVERS, in.readUnsignedByte(), WHAT + ": needed approvals");
        long asked = time(in);
        int count = in.readUnsignedByte();
        Check.that(count <= needed, WHAT + ": more approvals than needed");
        PSortedMap<OperatorId, Long> approvals = TreePMap.empty();
        for (int i = 0; i < count; i++) {
            OperatorId approver = operator(in);
            Check.that(
                    approvals.isEmpty() || approvals.lastKey().compareTo(approver) < 0,
                    WHAT + ": approvers out of order");
            approvals = approvals.plus(approver, time(in));
        }
        return new ChangeRequest(requester, operation, text, subject, needed, asked, approvals, progress(in));
    }

    private static void write(DataOutputStream out, Progress progress) throws IOException {
        switch (progress) {
            case Progress.Open _ -> out.writeByte(OPEN);
            case Progress.Denied(OperatorId by, long atMillis) -> {
                out.writeByte(DENIED);
                write(out, by);
                out.writeLong(atMillis);
            }
            case Progress.Expired _ -> out.writeByte(EXPIRED);
            case Progress.Begun(String run, long atMillis) -> {
                out.writeByte(BEGUN);
                out.writeUTF(run);
                out.writeLong(atMillis);
            }
            case Progress.CarriedOut(String run, long atMillis) -> {
                out.writeByte(CARRIED_OUT);
                out.writeUTF(run);
                out.writeLong(atMillis);
            }
        }
    }

    private static Progress progress(DataInputStream in) throws IOException {
        return switch (in.readUnsignedByte()) {
            case OPEN -> Progress.Open.OPEN;
            case DENIED -> new Progress.Denied(operator(in), time(in));
            case EXPIRED -> Progress.Expired.EXPIRED;
            case BEGUN -> new Progress.Begun(id(in), time(in));
            case CARRIED_OUT -> new Progress.CarriedOut(id(in), time(in));
            default -> throw new CorruptRecordException(WHAT + ": unknown status");
        };
    }

    private static void write(DataOutputStream out, OperatorId operator) throws IOException {
        out.writeUTF(operator.provider());
        out.writeUTF(operator.name());
    }

    private static OperatorId operator(DataInputStream in) throws IOException {
        return OperatorId.of(in.readUTF(), in.readUTF())
                .orElseThrow(() -> new CorruptRecordException(WHAT + ": invalid operator id"));
    }

    /** Rejects a verifier that is weaker than any that this program has ever written. */
    private static PasswordVerifier verifier(DataInputStream in) throws IOException {
        byte[] salt = new byte[PasswordVerifier.SALT_BYTES];
        in.readFully(salt);
        int iterations =
                (int) Check.within(PasswordVerifier.ITERATIONS, MAX_ITERATIONS, in.readInt(), WHAT + ": iterations");
        byte[] hash = new byte[PasswordVerifier.HASH_BYTES];
        in.readFully(hash);
        return new PasswordVerifier(Octets.wrap(salt), iterations, Octets.wrap(hash));
    }

    private static void writeRuns(DataOutputStream out, List<Long> runs) throws IOException {
        out.writeByte(runs.size());
        for (long run : runs) {
            out.writeLong(run);
        }
    }

    private static List<Long> runs(DataInputStream in) throws IOException {
        long count = Check.within(0, ApprovalLimits.MAX_WITNESSES, in.readUnsignedByte(), WHAT + ": witnesses");
        List<Long> runs = new ArrayList<>();
        while (runs.size() < count) {
            runs.add(in.readLong());
        }
        return List.copyOf(runs);
    }

    private static String id(DataInputStream in) throws IOException {
        String id = in.readUTF();
        Check.that(ID.matcher(id).matches(), WHAT + ": invalid id");
        return id;
    }

    static long time(DataInputStream in) throws IOException {
        return Check.within(0, Long.MAX_VALUE / 4, in.readLong(), WHAT + ": time");
    }

    private static void requireReadable(Runnable reading) {
        try {
            reading.run();
        } catch (CorruptRecordException e) {
            throw new IllegalArgumentException("this approval record would not be readable", e);
        }
    }

    private static <T> T read(byte[] bytes, SmallRecord.Reading<T> fields) {
        Check.that(bytes.length <= MAX_BYTES, WHAT + ": too long");
        return SmallRecord.read(WHAT, VERSION, bytes, fields);
    }
}
