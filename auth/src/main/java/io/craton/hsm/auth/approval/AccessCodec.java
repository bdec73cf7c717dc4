package io.craton.hsm.auth.approval;

import io.craton.hsm.core.FieldDigest;
import io.craton.hsm.core.Octets;
import io.craton.hsm.core.access.AccessRequest;
import io.craton.hsm.core.access.AccessTerms;
import io.craton.hsm.core.access.Right;
import io.craton.hsm.core.access.UseId;
import io.craton.hsm.core.codec.Check;
import io.craton.hsm.core.codec.CorruptRecordException;
import io.craton.hsm.core.fault.Refusal;
import io.craton.hsm.core.id.ObjectHandle;
import io.craton.hsm.core.id.SlotId;
import io.craton.hsm.core.mechanism.Mechanism;
import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;

/** The part of the {@link ApprovalCodec} for the use of a key. Lists are texts whose elements are separated by commas. */
final class AccessCodec {
    /** The longest text. The name of a key and of its token can take this much if they need escapes. */
    static final int MAX_CHARS = 1_100;

    private AccessCodec() {}

    static void write(DataOutputStream out, ChangeRequest.Access access) throws IOException {
        AccessRequest request = access.request();
        AccessTerms terms = request.terms();
        AccessRequest.Origin origin = request.origin();
        out.writeUTF(request.application());
        out.writeInt(request.slot().value());
        out.writeLong(request.key().value());
        out.writeUTF(request.keyName());
        out.writeUTF(String.join(",", Right.words(terms.rights())));
        out.writeInt(terms.uses());
        out.writeLong(terms.periodMillis());
        out.writeUTF(String.join(",", terms.digests()));
        out.writeInt(terms.mechanism().map(Mechanism::id).orElse(-1));
        out.writeUTF(terms.reason());
        out.writeUTF(origin.operator());
        out.writeUTF(origin.interfaceName());
        out.writeUTF(origin.credential());
        out.writeUTF(origin.source());
        out.writeInt(access.used());
        if (!access.recent().all().isEmpty()) {
            out.writeByte(access.recent().all().size());
            for (RecentUses.Use use : access.recent().all()) {
                write(out, use);
            }
        }
    }

    static void write(DataOutputStream out, RecentUses.Use use) throws IOException {
        out.write(use.id().call().toByteArray());
        out.write(use.id().input().orElseThrow().toByteArray());
        out.writeLong(use.id().attempt());
        out.writeLong(use.atMillis());
    }

    static RecentUses.Use use(DataInputStream in) throws IOException {
        return new RecentUses.Use(
                new UseId(digest(in), Optional.of(digest(in)), in.readLong()), ApprovalCodec.time(in));
    }

    private static Octets digest(DataInputStream in) throws IOException {
        byte[] digest = new byte[FieldDigest.BYTES];
        in.readFully(digest);
        return Octets.wrap(digest);
    }

    private static RecentUses uses(DataInputStream in) throws IOException {
        long count = Check.within(1, ApprovalLimits.MAX_RECENT_USES, in.readUnsignedByte(), "approvals: recent uses");
        List<RecentUses.Use> uses = new ArrayList<>();
        while (uses.size() < count) {
            uses.add(use(in));
        }
        return new RecentUses(List.copyOf(uses));
    }

    static ChangeRequest.Access read(DataInputStream in, boolean hasRecentUses) throws IOException {
        try {
            AccessRequest request = new AccessRequest(
                    text(in),
                    new SlotId(in.readInt()),
                    new ObjectHandle(in.readLong()),
                    text(in),
                    new AccessTerms(
                            Right.parse(text(in)),
                            in.readInt(),
                            in.readLong(),
                            Pattern.compile(",")
                                    .splitAsStream(text(in))
                                    .filter(it -> !it.isEmpty())
                                    .toList(),
                            mechanism(in.readInt()),
                            text(in)),
                    new AccessRequest.Origin(text(in), text(in), text(in), text(in)));
            return new ChangeRequest.Access(
                    request,
                    (int) Check.within(0, request.terms().uses(), in.readInt(), "approvals: uses"),
                    hasRecentUses ? uses(in) : RecentUses.NONE);
        } catch (Refusal | IllegalArgumentException e) {
            throw new CorruptRecordException("approvals: invalid request for access: " + e.getMessage());
        }
    }

    /** An unknown mechanism must not turn into "any mechanism". */
    private static Optional<Mechanism> mechanism(int id) {
        Optional<Mechanism> found = id == -1 ? Optional.empty() : Mechanism.withId(id);
        Check.that(id == -1 || found.isPresent(), "approvals: unknown mechanism");
        return found;
    }

    private static String text(DataInputStream in) throws IOException {
        String text = in.readUTF();
        Check.that(text.length() <= MAX_CHARS, "approvals: text too long");
        return text;
    }
}
