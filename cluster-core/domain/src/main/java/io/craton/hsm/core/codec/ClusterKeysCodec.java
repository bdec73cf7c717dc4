package io.craton.hsm.core.codec;

import com.google.protobuf.ByteString;
import io.craton.hsm.core.Octets;
import io.craton.hsm.core.codec.proto.ClusterKeyActivatedProto;
import io.craton.hsm.core.codec.proto.ClusterKeyBegunProto;
import io.craton.hsm.core.codec.proto.ClusterKeyEventProto;
import io.craton.hsm.core.codec.proto.ClusterKeyProto;
import io.craton.hsm.core.codec.proto.ClusterKeyStoredProto;
import io.craton.hsm.core.codec.proto.ClusterKeyUsedProto;
import io.craton.hsm.core.codec.proto.ClusterKeysFinishedProto;
import io.craton.hsm.core.codec.proto.ClusterKeysProto;
import io.craton.hsm.core.keyring.ClusterKeyEvent;
import io.craton.hsm.core.keyring.ClusterKeys;
import io.craton.hsm.core.keyring.ClusterKeys.Added;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.TreeSet;

/**
 * The persisted format of {@link ClusterKeys} and its events, version {@value #VERSION}. Both encoding and decoding
 * validate everything. Stateless.
 */
public final class ClusterKeysCodec {
    static final int VERSION = 1;
    private static final String STATE = "cluster keys";
    private static final String EVENT = "cluster key event";
    private static final int MAX_BYTES = 16 * 1024;
    private static final int ID_BYTES = 8;
    private static final int MAX_SEALED_BYTES = 256;
    private static final int MAX_NODES = 64;

    private ClusterKeysCodec() {}

    public static byte[] encode(ClusterKeys keys) {
        ClusterKeysProto.Builder proto =
                ClusterKeysProto.newBuilder().setVersion(VERSION).setActivated(keys.activated());
        keys.kept().ifPresent(id -> proto.setKept(id.toByteString()));
        for (Added key : keys.added()) {
            proto.addAdded(ClusterKeyProto.newBuilder()
                    .setId(key.id().toByteString())
                    .setSealed(key.sealed().toByteString())
                    .addAllStoredBy(key.storedBy())
                    .addAllUsedBy(key.usedBy()));
        }
        return Check.readable(proto.build(), ClusterKeysCodec::fromProto, MAX_BYTES, STATE);
    }

    public static ClusterKeys decode(byte[] bytes) {
        return fromProto(Check.parse(ClusterKeysProto.parser(), bytes, MAX_BYTES, STATE));
    }

    private static ClusterKeys fromProto(ClusterKeysProto proto) {
        Check.version(proto.getVersion(), VERSION, STATE);
        Check.known(proto);
        int count = proto.getAddedCount();
        Check.that(count <= ClusterKeys.MAX_ADDED, STATE, "keys", count);
        int activated = (int) Check.within(Math.max(0, count - 1), count, proto.getActivated(), "activated keys");
        return new ClusterKeys(
                proto.hasKept() ? Optional.of(id(proto.getKept())) : Optional.empty(),
                proto.getAddedList().stream().map(ClusterKeysCodec::added).toList(),
                activated);
    }

    private static Added added(ClusterKeyProto proto) {
        Check.known(proto);
        return new Added(
                id(proto.getId()),
                sealed(proto.getSealed()),
                nodes(proto.getStoredByList()),
                nodes(proto.getUsedByList()));
    }

    private static TreeSet<String> nodes(List<String> names) {
        Check.that(names.size() <= MAX_NODES, STATE, "nodes", names.size());
        TreeSet<String> nodes = new TreeSet<>();
        for (String node : names) {
            nodes.add(Check.after(
                    nodes.isEmpty() ? null : nodes.last(),
                    SharedRecords.node(node),
                    Comparator.naturalOrder(),
                    "nodes of a key"));
        }
        return nodes;
    }

    private static Octets id(ByteString found) {
        return Check.octets(found, ID_BYTES, ID_BYTES, "key id");
    }

    private static Octets sealed(ByteString found) {
        return Check.octets(found, 1, MAX_SEALED_BYTES, "sealed key");
    }

    public static byte[] encodeEvent(ClusterKeyEvent event) {
        ClusterKeyEventProto.Builder proto = ClusterKeyEventProto.newBuilder().setVersion(VERSION);
        switch (event) {
            case ClusterKeyEvent.Begun(Octets id, Octets sealed) ->
                proto.setBegun(ClusterKeyBegunProto.newBuilder()
                        .setId(id.toByteString())
                        .setSealed(sealed.toByteString()));
            case ClusterKeyEvent.Stored(Octets id, String node) ->
                proto.setStored(ClusterKeyStoredProto.newBuilder()
                        .setId(id.toByteString())
                        .setNode(node));
            case ClusterKeyEvent.Activated(Octets id) ->
                proto.setActivated(ClusterKeyActivatedProto.newBuilder().setId(id.toByteString()));
            case ClusterKeyEvent.Used(Octets id, String node) ->
                proto.setUsed(ClusterKeyUsedProto.newBuilder()
                        .setId(id.toByteString())
                        .setNode(node));
            case ClusterKeyEvent.Finished(Octets id) ->
                proto.setFinished(ClusterKeysFinishedProto.newBuilder().setId(id.toByteString()));
        }
        return Check.readable(proto.build(), ClusterKeysCodec::event, MAX_BYTES, EVENT);
    }

    public static ClusterKeyEvent decodeEvent(byte[] bytes) {
        return event(Check.parse(ClusterKeyEventProto.parser(), bytes, MAX_BYTES, EVENT));
    }

    private static ClusterKeyEvent event(ClusterKeyEventProto proto) {
        Check.version(proto.getVersion(), VERSION, EVENT);
        Check.known(proto);
        return switch (proto.getEventCase()) {
            case BEGUN -> {
                Check.known(proto.getBegun());
                yield new ClusterKeyEvent.Begun(
                        id(proto.getBegun().getId()), sealed(proto.getBegun().getSealed()));
            }
            case STORED -> {
                Check.known(proto.getStored());
                yield new ClusterKeyEvent.Stored(
                        id(proto.getStored().getId()),
                        SharedRecords.node(proto.getStored().getNode()));
            }
            case ACTIVATED -> {
                Check.known(proto.getActivated());
                yield new ClusterKeyEvent.Activated(id(proto.getActivated().getId()));
            }
            case USED -> {
                Check.known(proto.getUsed());
                yield new ClusterKeyEvent.Used(
                        id(proto.getUsed().getId()),
                        SharedRecords.node(proto.getUsed().getNode()));
            }
            case FINISHED -> {
                Check.known(proto.getFinished());
                yield new ClusterKeyEvent.Finished(id(proto.getFinished().getId()));
            }
            case EVENT_NOT_SET -> throw new CorruptRecordException(EVENT + " without an event");
        };
    }
}
