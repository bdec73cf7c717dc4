package io.craton.hsm.raft.workaround;

import java.io.ObjectInputFilter;
import org.apache.ratis.grpc.GrpcUtil;

/**
 * Keeps Ratis from deserializing objects from other nodes. An error on the Raft port carries a serialized exception,
 * which Ratis reads without a filter ({@code GrpcUtil.tryUnwrapThrowable}, 3.3.1). Whoever has the key of one node could
 * use that to attack the others. Ratis falls back on the exception's type and message. Thread-safe.
 */
public final class PeerExceptions {
    private PeerExceptions() {}

    /** Sets the filter of the process, unless {@code jdk.serialFilter} has done so. It affects only Ratis. */
    public static synchronized void refuseSerializedObjects() {
        if (ObjectInputFilter.Config.getSerialFilter() == null) {
            ObjectInputFilter.Config.setSerialFilter(
                    _ -> isReadByRatis() ? ObjectInputFilter.Status.REJECTED : ObjectInputFilter.Status.UNDECIDED);
        }
    }

    private static boolean isReadByRatis() {
        String reader = GrpcUtil.class.getName();
        return StackWalker.getInstance()
                .walk(frames -> frames.anyMatch(frame -> frame.getClassName().equals(reader)));
    }
}
