package io.craton.hsm.ops.cluster.key;

import static org.assertj.core.api.Assertions.assertThat;

import io.craton.hsm.core.Shell;
import io.craton.hsm.kmip.KmipClient;
import io.craton.hsm.kmip.ttlv.Tag;
import io.craton.hsm.kmip.ttlv.Ttlv;
import io.craton.hsm.kmip.ttlv.value.HashingAlgorithm;
import io.craton.hsm.kmip.ttlv.value.ObjectType;
import io.craton.hsm.kmip.ttlv.value.Operation;
import io.craton.hsm.ops.cluster.AdminProgram;
import io.craton.hsm.ops.cluster.GuideServer;
import io.craton.hsm.ops.cluster.KmipApplication;
import io.craton.hsm.ops.cluster.KmsApplication;
import io.craton.hsm.ops.cluster.ProgramHost;
import io.craton.hsm.ops.cluster.ProgramLoad;
import io.craton.hsm.ops.cluster.Signer;
import io.craton.hsm.ops.cluster.Signer.RefusedException;
import io.craton.hsm.ops.cluster.TestCluster;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.http.HttpClient;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import org.awaitility.Awaitility;

/** nginx, a Transit client and a KMIP client that sign with the keys of one token until this is closed. */
@SuppressWarnings("NullAway.Init")
final class DeviceLoad implements AutoCloseable {

    static final Signer.Key ROTATED = new Signer.Key("rotated", "ec");

    private static final List<String> NODES = List.of("n1", "n2");

    private final TestCluster token;
    private final ProgramHost host;
    private final List<Signer> transit = new ArrayList<>();
    private final List<KmipApplication> kmip = new ArrayList<>();
    private String[] curl;
    private Ttlv kmipKey;

    final List<ProgramLoad> loads = new ArrayList<>();

    /** The versions of {@link #ROTATED} that have signed. */
    final Set<Integer> versions = ConcurrentHashMap.newKeySet();

    private interface Use<C> {
        void with(C client) throws IOException, InterruptedException, RefusedException;
    }

    DeviceLoad(TestCluster token, Path root) throws IOException {
        this.token = token;
        this.host = ProgramHost.prepared(token, root, token.token());
    }

    void prepare(AdminProgram admin) throws Exception {
        String name = token.token();
        int port = GuideServer.nginx(host).port();
        curl = ("curl -sSf --noproxy * --cacert " + host.root() + "/etc/nginx/www.pem --connect-to ::127.0.0.1:" + port
                        + " https://www.example.org/")
                .split(" ");
        admin.done("key generate --type ec --label " + ROTATED.name() + " --token " + name + " --pin-file "
                + token.pinFile());
        KmsApplication application = KmsApplication.create(token, name + "-kms", "use");
        for (String node : NODES) {
            transit.add(new Signer.Transit(Signer.Https.connect(application, node, HttpClient.Version.HTTP_1_1)));
            kmip.add(KmipApplication.of(token, node, application.certificate().resolve("client")));
        }
        kmipKey = kmip.getFirst()
                .call(Operation.LOCATE, Tag.ATTRIBUTES.of(KmipClient.name("nginx"), ObjectType.PRIVATE_KEY.item()))
                .get(Tag.UNIQUE_IDENTIFIER);
        Awaitility.await().atMost(ProgramHost.DEADLINE).untilAsserted(() -> Shell.run(curl));
    }

    void start() {
        Duration pause = ProgramLoad.PAUSE;
        Ttlv sha256 = Tag.CRYPTOGRAPHIC_PARAMETERS.of(HashingAlgorithm.SHA_256.item());
        loads.add(new ProgramLoad(token.token() + " nginx", 1, pause, () -> Shell.run(curl)));
        loads.add(new ProgramLoad(token.token() + " Transit", 1, pause.dividedBy(2), balanced(transit, signer -> {
            Signer.Signature signature = signer.sign(ROTATED, "message");
            assertThat(signer.verify(signature)).isTrue();
            versions.add(signature.version());
        })));
        loads.add(new ProgramLoad(
                token.token() + " KMIP",
                1,
                pause,
                balanced(
                        kmip,
                        client -> assertThat(client.call(Operation.SIGN, kmipKey, sha256, Tag.DATA.of(new byte[8]))
                                        .has(Tag.SIGNATURE_DATA))
                                .isTrue())));
    }

    /** Uses two nodes in turn, and the other one if a connection fails. A refusal is never repeated. */
    private static <C> ProgramLoad.Request balanced(List<C> clients, Use<C> use) {
        return () -> {
            Collections.reverse(clients);
            try {
                try {
                    use.with(clients.getFirst());
                } catch (IOException | UncheckedIOException e) {
                    use.with(clients.getLast());
                }
            } catch (RefusedException | InterruptedException | RuntimeException e) {
                throw new AssertionError(e);
            }
        };
    }

    @Override
    public void close() throws IOException, InterruptedException {
        loads.forEach(ProgramLoad::close);
        host.stop();
        for (Signer signer : transit) {
            signer.close();
        }
    }
}
