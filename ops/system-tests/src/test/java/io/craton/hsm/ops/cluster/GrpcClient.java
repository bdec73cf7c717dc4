package io.craton.hsm.ops.cluster;

import io.craton.hsm.ops.grpc.v1.AuditGrpc;
import io.craton.hsm.ops.grpc.v1.Entry;
import io.craton.hsm.ops.grpc.v1.SearchRequest;
import io.grpc.ChannelCredentials;
import io.grpc.Grpc;
import io.grpc.ManagedChannel;
import io.grpc.TlsChannelCredentials;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** A gRPC client for one node. Uses the files that {@code bin/craton up} created. */
final class GrpcClient {
    private static final int DEADLINE_SECONDS = 60;

    private GrpcClient() {}

    /** The newest records of an operation, as the auditor sees them. */
    static List<Entry> search(Path home, String node, String operation, int limit) throws IOException {
        ManagedChannel channel = channel(home, node, "auditor");
        try {
            List<Entry> found = new ArrayList<>();
            AuditGrpc.newBlockingStub(channel)
                    .withDeadlineAfter(DEADLINE_SECONDS, TimeUnit.SECONDS)
                    .search(SearchRequest.newBuilder()
                            .setOperation(operation)
                            .setLimit(limit)
                            .build())
                    .forEachRemaining(found::add);
            return found;
        } finally {
            channel.shutdownNow();
        }
    }

    /** A channel that presents the certificate of {@code operator}. The caller shuts it down. */
    static ManagedChannel channel(Path home, String node, String operator) throws IOException {
        ChannelCredentials credentials = TlsChannelCredentials.newBuilder()
                .trustManager(home.resolve("ca/ca.pem").toFile())
                .keyManager(
                        home.resolve("operators/" + operator + ".pem").toFile(),
                        home.resolve("operators/" + operator + ".key").toFile())
                .build();
        return Grpc.newChannelBuilderForAddress("127.0.0.1", port(home, node), credentials)
                .build();
    }

    private static int port(Path home, String node) throws IOException {
        Matcher port = Pattern.compile("grpc \\{ port = (\\d+)")
                .matcher(Files.readString(home.resolve(node).resolve("node.conf")));
        if (!port.find()) {
            throw new AssertionError("no port of gRPC for " + node);
        }
        return Integer.parseInt(port.group(1));
    }
}
