package io.craton.hsm.ops.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.ByteString;
import io.craton.hsm.kms.rpc.v1.SignRequest;
import io.craton.hsm.ops.cluster.ProgramLoad.Request;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.util.LinkedHashMap;
import java.util.Map;

/**
 * Series of requests from curl, which repeats none. The programs of the guides spend most of their time on starting,
 * and some hide a failure by repeating the request. These keep requests in flight at the moment when a node fails.
 */
public final class KmsStreams {
    /** Requests for each run of curl. */
    private static final int READS = 20;

    private static final int WRITES = 4;

    /** Of P-256, without an encoding. */
    private static final int SIGNATURE_BYTES = 64;

    private final ProgramHost host;

    /** @param host has the files of {@code docs/integrate/apis.md} */
    KmsStreams(ProgramHost host) {
        this.host = host;
    }

    /** Creates the keys, and returns the series by their names. */
    public Map<String, Request> series() throws IOException {
        String token = TestCluster.TOKEN;
        host.operate("application grant www --token " + token + " --key stream-* --allow use,create,lifecycle");
        host.operate("key generate --token " + token + " --type aes --label stream-aes");
        String keys = "/kms/v1/tokens/" + token + "/keys";
        curl(1, keys, "--json '{\"name\": \"stream-ec\", \"type\": \"ec-p-256\"}'");
        Files.write(host.root().resolve("sign.grpc"), signFrame());
        Map<String, Request> series = new LinkedHashMap<>();
        series.put("gRPC", this::signOverGrpc);
        series.put("REST", json(READS, keys + "/stream-ec/sign", "{'message': 'aGk='}", "signature"));
        series.put("Transit", json(READS, "/v1/transit/encrypt/stream-aes", "{'plaintext': 'aGk='}", "ciphertext"));
        series.put("KV writes", json(WRITES, "/v1/secret/data/stream-$RANDOM", "{'data': {'a': 'b'}}", "version"));
        return series;
    }

    private Request json(int requests, String path, String body, String member) {
        String options = "-w '\\n' --json '" + body.replace('\'', '"') + "'";
        return () -> assertThat(curl(requests, path, options).lines().filter(line -> !line.isEmpty()))
                .hasSize(requests)
                .allSatisfy(response -> assertThat(response).contains('"' + member + '"'));
    }

    /**
     * A proxy cannot see that a gRPC call has failed, so the node itself must wait for the new leader. curl does not
     * show the trailers, but the response of a failed call has no body.
     */
    private void signOverGrpc() {
        String options = "-H 'Content-Type: application/grpc' --data-binary @sign.grpc"
                + " -w '%{stderr}%{size_download}\\n' >/dev/null";
        assertThat(curl(READS, "/craton.kms.v1.Kms/Sign", options).lines().map(Integer::valueOf))
                .hasSize(READS)
                .allSatisfy(bytes -> assertThat(bytes).isGreaterThan(SIGNATURE_BYTES));
    }

    private static byte[] signFrame() {
        byte[] message = SignRequest.newBuilder()
                .setToken(TestCluster.TOKEN)
                .setName("stream-ec")
                .setMessage(ByteString.copyFromUtf8("hi"))
                .build()
                .toByteArray();
        return ByteBuffer.allocate(1 + Integer.BYTES + message.length)
                .put((byte) 0)
                .putInt(message.length)
                .put(message)
                .array();
    }

    private String curl(int requests, String path, String options) {
        return host.run("""
                . etc/craton-hsm/kms.env
                curl -sS --fail-early --fail-with-body --cacert "$VAULT_CACERT" -H "Authorization: Bearer $VAULT_TOKEN" \\
                    $(yes "$VAULT_ADDR%s" | head -n %d) %s
                """.formatted(path, requests, options));
    }
}
