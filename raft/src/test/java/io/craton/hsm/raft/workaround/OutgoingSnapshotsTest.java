package io.craton.hsm.raft.workaround;

import static io.craton.hsm.raft.workaround.OutgoingSnapshots.WINDOW;
import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.List;
import java.util.function.IntFunction;
import java.util.stream.IntStream;
import org.apache.ratis.proto.RaftProtos.InstallSnapshotRequestProto;
import org.apache.ratis.thirdparty.com.google.protobuf.ByteString;
import org.junit.jupiter.api.Test;

class OutgoingSnapshotsTest {
    private final OutgoingSnapshots snapshots = new OutgoingSnapshots();
    private final List<InstallSnapshotRequestProto> sent = new ArrayList<>();

    @Test
    void keepsEveryChunkIntactThatMayBeUnanswered() {
        List<InstallSnapshotRequestProto> read = requests(100, i -> (i + ",").repeat(i * 37 % 50));

        snapshots.transfer(read.iterator()).forEachRemaining(request -> {
            int oldest = Math.max(0, sent.size() - WINDOW);
            sent.add(request);
            assertThat(sent.subList(oldest, sent.size())).isEqualTo(read.subList(oldest, sent.size()));
        });

        assertThat(sent).hasSameSizeAs(read);
    }

    @Test
    void allChunksOfAllTransfersShareTheBuffersOfOneWindow() {
        snapshots.transfer(requests(100, "a%03d"::formatted).iterator()).forEachRemaining(sent::add);
        snapshots.transfer(requests(100, "b%03d"::formatted).iterator()).forEachRemaining(sent::add);

        assertThat(sent.stream()
                        .map(it ->
                                it.getSnapshotChunk().getFileChunks(0).getData().toStringUtf8())
                        .distinct())
                .hasSize(WINDOW + 1);
    }

    private static List<InstallSnapshotRequestProto> requests(int count, IntFunction<String> data) {
        return IntStream.range(0, count)
                .mapToObj(i -> {
                    var request = InstallSnapshotRequestProto.newBuilder();
                    request.getSnapshotChunkBuilder()
                            .setRequestIndex(i)
                            .addFileChunksBuilder()
                            .setData(ByteString.copyFromUtf8(data.apply(i)));
                    return request.build();
                })
                .toList();
    }
}
