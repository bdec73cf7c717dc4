package io.craton.hsm.core.codec;

import com.google.protobuf.ByteString;
import io.craton.hsm.core.codec.proto.MemberKeyProto;
import io.craton.hsm.core.codec.proto.MemberKeysProto;
import io.craton.hsm.core.tls.MemberKeys;
import java.util.HexFormat;

/**
 * The persisted form of {@link MemberKeys} ({@code member_keys.proto}). Invalid input throws {@link
 * CorruptRecordException}. Stateless.
 */
public final class MemberKeysCodec {
    /** More than {@link MemberKeys#MAX_KEYS} keys with the longest names need. */
    public static final int MAX_BYTES = 128 * 1024;

    private static final int VERSION = 1;
    private static final int FINGERPRINT_BYTES = 32;
    private static final String WHAT = "node keys";

    private MemberKeysCodec() {}

    public static byte[] encode(MemberKeys keys) {
        return MemberKeysProto.newBuilder()
                .setVersion(VERSION)
                .addAllKeys(keys.keys().stream().map(MemberKeysCodec::toProto).toList())
                .build()
                .toByteArray();
    }

    private static MemberKeyProto toProto(MemberKeys.Key key) {
        return MemberKeyProto.newBuilder()
                .setNode(key.node())
                .setFingerprint(ByteString.copyFrom(HexFormat.of().parseHex(key.fingerprint())))
                .setIssuedSeconds(key.issuedSeconds())
                .setRevoked(key.revoked())
                .build();
    }

    public static MemberKeys decode(byte[] bytes) {
        MemberKeysProto proto = Check.parse(MemberKeysProto.parser(), bytes, MAX_BYTES, WHAT);
        Check.version(proto.getVersion(), VERSION, WHAT);
        Check.known(proto);
        Check.that(proto.getKeysCount() <= MemberKeys.MAX_KEYS, WHAT + ": too many keys");
        return new MemberKeys(
                proto.getKeysList().stream().map(MemberKeysCodec::fromProto).toList());
    }

    private static MemberKeys.Key fromProto(MemberKeyProto proto) {
        Check.known(proto);
        Check.that(proto.getFingerprint().size() == FINGERPRINT_BYTES, WHAT + ": invalid fingerprint");
        return new MemberKeys.Key(
                SharedRecords.node(proto.getNode()),
                HexFormat.of().formatHex(proto.getFingerprint().toByteArray()),
                proto.getIssuedSeconds(),
                proto.getRevoked());
    }
}
