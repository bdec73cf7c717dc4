package io.craton.hsm.kubernetes;

import io.craton.hsm.core.FreePorts;
import io.craton.hsm.core.key.Key;
import io.craton.hsm.core.key.KeyProperties;
import io.craton.hsm.core.key.KeySpec;
import io.craton.hsm.core.memory.MemoryBudget;
import io.craton.hsm.core.tls.RenewableTls;
import io.craton.hsm.core.tls.TestAuthority;
import io.craton.hsm.keys.KeyService;
import io.craton.hsm.kms.KmsAdapter;
import io.craton.hsm.kms.KmsFixture;
import io.craton.hsm.kms.KmsListener;
import io.craton.hsm.listener.ListenerSettings;
import io.grpc.StatusRuntimeException;
import io.grpc.stub.StreamObserver;
import java.io.IOException;
import java.net.URI;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.function.BiConsumer;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** A token in memory behind real KMS listeners. All tests share it, and each uses its own names. */
final class ListeningToken implements AutoCloseable {
    private static final KmsFixture SHARED = new KmsFixture();

    final KmsFixture fixture;
    final TestAuthority authority;
    private final RenewableTls tls;
    private final List<AutoCloseable> opened = new ArrayList<>();
    final int port;
    final ClusterClient client;

    ListeningToken(Path directory) throws IOException {
        this(directory, SHARED);
    }

    ListeningToken(Path directory, KmsFixture fixture) throws IOException {
        this.fixture = fixture;
        authority = TestAuthority.create(directory, "ca");
        tls = TestAuthority.foreign(authority.issue("n1", "IP:127.0.0.1"));
        port = FreePorts.take();
        listen(port, fixture.adapters());
        client = client(port);
    }

    KmsListener listen(int at, List<KmsAdapter> adapters) throws IOException {
        KmsListener listener = KmsListener.start(
                new ListenerSettings("127.0.0.1", at, tls),
                KmsFixture.NODE,
                fixture.access(),
                adapters,
                new MemoryBudget(() -> 64L << 20));
        opened.add(listener);
        return listener;
    }

    ClusterClient client(int... ports) throws IOException {
        return client(
                authority.certificate(),
                null,
                IntStream.of(ports).mapToObj(it -> "127.0.0.1:" + it).toArray(String[]::new));
    }

    ClusterClient client(Path ca, NodeChannels.@Nullable Identity identity, String... nodes) throws IOException {
        NodeChannels channels = new NodeChannels(
                Stream.of(nodes).map(it -> URI.create("https://" + it)).toList(), ca, identity);
        opened.add(channels);
        return new ClusterClient(channels);
    }

    KeyService keys() {
        return fixture.keys();
    }

    Key generate(String name, String type) {
        return keys().generate(name, KeySpec.named(type), KeyProperties.DEFAULT);
    }

    /** The key as an application of the same name sees it. Calling this again changes the rights. */
    RemoteKey granted(String name, String rights) {
        String bearer = fixture.application(name, "slot=0 keys=all allow=" + rights);
        return new RemoteKey(client, () -> bearer, KmsFixture.TOKEN, name);
    }

    /** Calls a method of a service, and returns its reply or throws its error. */
    static <Q, R> R ask(BiConsumer<Q, StreamObserver<R>> method, Q request) {
        List<R> replies = new ArrayList<>();
        method.accept(request, new StreamObserver<>() {
            @Override
            public void onNext(R reply) {
                replies.add(reply);
            }

            @Override
            public void onError(Throwable error) {
                throw (StatusRuntimeException) error;
            }

            @Override
            public void onCompleted() {}
        });
        return replies.getFirst();
    }

    @Override
    public void close() throws Exception {
        for (AutoCloseable each : opened.reversed()) {
            each.close();
        }
    }
}
