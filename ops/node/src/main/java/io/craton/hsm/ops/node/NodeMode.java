package io.craton.hsm.ops.node;

import java.util.concurrent.CompletableFuture;

/**
 * Whether a node is part of a cluster, or the one node of {@code craton-hsm dev}. No configuration file can choose the
 * latter. In development mode, Raft opens no port, and the slow self-tests wait until their algorithm is needed.
 *
 * @param acceptsPlainHttp whether the KMS listener also serves clients without TLS
 * @param prepared completes when the node has the tokens and applications that its clients expect. Until then, the KMS
 *     listener is closed, and the status socket does not report the node as serving
 */
public record NodeMode(boolean isDevelopment, boolean acceptsPlainHttp, CompletableFuture<?> prepared) {
    public static final NodeMode CLUSTER = new NodeMode(false, false, CompletableFuture.completedFuture(true));

    /** @param prepared the caller completes it */
    public static NodeMode development(boolean acceptsPlainHttp, CompletableFuture<?> prepared) {
        return new NodeMode(true, acceptsPlainHttp, prepared);
    }
}
