package io.craton.hsm.gateway;

import io.craton.hsm.gateway.wire.Reply;
import io.craton.hsm.gateway.wire.Wire;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.util.List;
import java.util.function.Supplier;

/**
 * The cluster's gateway addresses, as advertised to remote clients. The list's version is a hash of its content, so it
 * is the same on all nodes and a client fetches the list only when it has changed. Thread-safe.
 */
final class GatewayDirectory {
    private static final Reply.Gateways NOTHING = new Reply.Gateways(0, List.of());

    private final Supplier<List<String>> source;
    private List<String> latest = List.of();
    private volatile Reply.Gateways known = NOTHING;

    /** @param source supplies addresses as {@code tls://host:port} without blocking; empty while none is known */
    GatewayDirectory(Supplier<List<String>> source) {
        this.source = source;
        refresh();
    }

    /** Rereads the source. Called periodically by one thread. */
    void refresh() {
        List<String> found = source.get().stream()
                .filter(address -> address.getBytes(StandardCharsets.UTF_8).length <= Wire.MAX_GATEWAY_BYTES)
                .limit(Wire.MAX_GATEWAYS)
                .toList();
        if (!found.equals(latest)) {
            latest = found;
            known = found.isEmpty()
                    ? NOTHING
                    : new Reply.Gateways(
                            version(found),
                            found.stream().map(Wire.Gateway::new).toList());
        }
    }

    /** Whether a client with this list version (0 for none) should fetch the current list. */
    boolean hasChangedSince(long version) {
        long current = known.version();
        return current != 0 && current != version;
    }

    Reply.Gateways known() {
        return known;
    }

    private static long version(List<String> addresses) {
        try {
            byte[] digest = MessageDigest.getInstance("SHA-256")
                    .digest(String.join("\n", addresses).getBytes(StandardCharsets.UTF_8));
            return Math.max(1, ByteBuffer.wrap(digest).getLong() >>> 1);
        } catch (NoSuchAlgorithmException e) {
            throw new IllegalStateException("every Java platform has SHA-256", e);
        }
    }
}
