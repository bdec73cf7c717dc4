package io.craton.hsm.core.codec;

import io.craton.hsm.core.codec.proto.NodeHeapProto;
import io.craton.hsm.core.codec.proto.NodeHeapsProto;
import io.craton.hsm.core.memory.NodeHeaps;
import org.pcollections.PSortedMap;
import org.pcollections.TreePMap;

/** The persisted form of {@link NodeHeaps}. Decoding throws {@link CorruptRecordException}. Stateless. */
public final class NodeHeapsCodec {
    private static final int VERSION = 1;
    private static final int MAX_BYTES = 64 * 1024;
    private static final String WHAT = "node heaps";

    private NodeHeapsCodec() {}

    public static byte[] encode(NodeHeaps heaps) {
        NodeHeapsProto.Builder proto = NodeHeapsProto.newBuilder().setVersion(VERSION);
        heaps.bytes()
                .forEach((node, size) -> proto.addNodes(NodeHeapProto.newBuilder()
                        .setNode(node)
                        .setBytes(size.heapBytes())
                        .setDiskBytes(size.diskBytes())));
        return Check.readable(proto.build(), NodeHeapsCodec::read, MAX_BYTES, WHAT);
    }

    public static NodeHeaps decode(byte[] bytes) {
        return read(Check.parse(NodeHeapsProto.parser(), bytes, MAX_BYTES, WHAT));
    }

    private static NodeHeaps read(NodeHeapsProto proto) {
        Check.version(proto.getVersion(), VERSION, WHAT);
        Check.known(proto);
        PSortedMap<String, NodeHeaps.Size> heaps = TreePMap.empty();
        for (NodeHeapProto node : proto.getNodesList()) {
            Check.known(node);
            heaps = heaps.plus(
                    SharedRecords.node(node.getNode()),
                    new NodeHeaps.Size(
                            Check.within(1, Long.MAX_VALUE, node.getBytes(), "heap"),
                            Check.within(1, Long.MAX_VALUE, node.getDiskBytes(), "disk")));
        }
        return new NodeHeaps(heaps);
    }
}
