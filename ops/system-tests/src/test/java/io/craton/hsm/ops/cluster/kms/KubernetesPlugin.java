package io.craton.hsm.ops.cluster.kms;

import com.google.protobuf.ByteString;
import io.craton.hsm.core.Repository;
import io.craton.hsm.kubernetes.wire.KeyManagementServiceGrpc;
import io.craton.hsm.kubernetes.wire.PluginMessages.Seed;
import io.craton.hsm.ops.cluster.KmsApplication;
import io.craton.hsm.ops.cluster.Signer;
import io.craton.hsm.ops.cluster.TestCluster;
import io.grpc.Grpc;
import io.grpc.InsecureChannelCredentials;
import io.grpc.ManagedChannel;
import io.grpc.StatusRuntimeException;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.concurrent.TimeUnit;

/** A running KMS plugin, called as the API server would. It knows one node, so it never sends a request twice. */
record KubernetesPlugin(Process process, ManagedChannel channel) implements AutoCloseable {
    static KubernetesPlugin start(KmsApplication application, String node, String key, Path directory)
            throws IOException {

        Path apiToken = Files.writeString(Files.createTempFile(directory, "api", ".token"), application.apiToken());
        return start(application.cluster(), node, key, apiToken, Map.of());
    }

    static KubernetesPlugin start(
            TestCluster cluster, String node, String key, Path apiToken, Map<String, String> environment)
            throws IOException {
        Path socket = apiToken.resolveSibling(key + ".sock");
        ProcessBuilder builder = new ProcessBuilder(
                        Repository.resolve("bin/craton-kubernetes").toString(),
                        "kms-plugin",
                        "--endpoint=" + cluster.kmsUrl(node),
                        "--ca=" + cluster.caFile(),
                        "--token=" + cluster.token(),
                        "--api-token-file=" + apiToken,
                        "--key=" + key,
                        "--socket=" + socket)
                .redirectOutput(ProcessBuilder.Redirect.DISCARD)
                .redirectError(ProcessBuilder.Redirect.INHERIT);
        builder.environment().putAll(environment);
        return new KubernetesPlugin(
                builder.start(),
                Grpc.newChannelBuilder("unix://" + socket, InsecureChannelCredentials.create())
                        .overrideAuthority("localhost")
                        .build());
    }

    ByteString encrypt() throws Signer.RefusedException {
        try {
            return KeyManagementServiceGrpc.newBlockingStub(channel)
                    .withWaitForReady()
                    .withDeadlineAfter(1, TimeUnit.MINUTES)
                    .encrypt(Seed.newBuilder()
                            .setPlaintext(ByteString.copyFrom(new byte[32]))
                            .build())
                    .getCiphertext();
        } catch (StatusRuntimeException e) {
            throw new Signer.RefusedException(String.valueOf(e.getMessage()));
        }
    }

    @Override
    public void close() {
        channel.shutdownNow();
        process.destroyForcibly();
    }
}
