package io.craton.hsm.ops.cluster.upgrade;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.craton.hsm.ops.cluster.KmsApplication;
import io.craton.hsm.ops.cluster.Signer;
import io.craton.hsm.ops.cluster.TestCluster;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Callable;
import java.util.stream.Stream;

/**
 * A signature of each algorithm through each interface, all of which every interface must verify. PKCS#11 is a remote
 * program with the client library of 1.0.0, a certificate and a PIN of its own.
 */
final class SignatureContent implements Content {
    private static final String REMOTE = "remote";
    private static final List<Signer.Key> KEYS = Stream.of("ec-p-256", "rsa-2048", "ed25519", "ml-dsa-65")
            .map(type -> new Signer.Key("signs-" + type, type))
            .toList();

    private final OldCluster cluster;
    private final OldAdmin admin;
    private final Shop shop;
    private final List<Signer.Signature> signatures = new ArrayList<>();

    private interface Work {
        void with(Signer signer) throws Exception;
    }

    SignatureContent(OldCluster cluster, OldAdmin admin, Shop shop) {
        this.cluster = cluster;
        this.admin = admin;
        this.shop = shop;
    }

    @Override
    public void create(String node) throws Exception {
        admin.done("application onboard " + REMOTE + " --for pkcs11 --all-keys --allow use --own-pin --out "
                + cluster.file(REMOTE) + cluster.inToken());
        for (Signer.Key key : KEYS) {
            shop.at(node).post("/kms/v1/tokens/TOKEN/keys", Map.of("name", key.name(), "type", key.type()));
        }
        withEachSigner(node, signer -> {
            for (Signer.Key key : KEYS.stream().filter(signer::supports).toList()) {
                signatures.add(signer.sign(key, "earlier"));
            }
        });
    }

    @Override
    public void check(String node) throws Exception {
        withEachSigner(node, signer -> {
            for (Signer.Signature signature :
                    signatures.stream().filter(it -> signer.supports(it.key())).toList()) {
                assertThat(signer.verify(signature))
                        .as("%s verifies %s", signer.getClass().getSimpleName(), signature.key())
                        .isTrue();
            }
            for (Signer.Key key : KEYS.stream().filter(signer::supports).toList()) {
                assertThat(signer.verify(signer.sign(key, "later"))).isTrue();
            }
        });
    }

    private void withEachSigner(String node, Work work) throws Exception {
        List<Callable<Signer>> interfaces = List.of(
                this::startRemoteProgram,
                () -> Signer.Rpc.connect(shop.application(), node),
                () -> new Signer.Rest(shop.https(node)),
                () -> new Signer.Transit(shop.https(node)),
                () -> new Signer.Aws(shop.https(node), shop.accessKey()),
                () -> new Signer.Azure(shop.https(node)));
        for (Callable<Signer> connect : interfaces) {
            try (Signer signer = connect.call()) {
                work.with(signer);
            }
        }
    }

    private Signer startRemoteProgram() throws IOException {
        TestCluster nodes = cluster.nodes();
        Path files = cluster.file(REMOTE);
        ProcessBuilder program = new ProcessBuilder(
                nodes.compile("p11_signer").toString(),
                cluster.release().module().toString(),
                String.valueOf(nodes.slot()),
                files.resolve("user.pin").toString());
        program.environment()
                .put("CRATON_HSM_CONFIG", files.resolve("client.conf").toString());
        Process process = program.redirectError(ProcessBuilder.Redirect.INHERIT).start();
        assertThat(process.inputReader(UTF_8).readLine()).isEqualTo("ready");
        return new Signer.Pkcs11(new KmsApplication(nodes, REMOTE, ""), process);
    }
}
