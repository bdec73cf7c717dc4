package io.craton.hsm.ops.cluster.upgrade;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.craton.hsm.ops.cluster.Signer;
import io.craton.hsm.ops.cluster.TestCluster;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HexFormat;
import java.util.List;
import java.util.stream.Stream;

/** What a local program stores with the client library of 1.0.0. That library and today's must both find it. */
final class Pkcs11Content implements Content {
    private static final String TEXT = "sixteen bytes...";
    private static final String CIPHER = " --mechanism AES-CBC --iv " + "01".repeat(16);

    private final OldCluster cluster;
    private String signature = "";

    Pkcs11Content(OldCluster cluster) {
        this.cluster = cluster;
    }

    @Override
    public void create(String node) throws IOException {
        Path old = cluster.release().module();
        Path text = Files.writeString(cluster.file("p11.text"), TEXT);
        tool(old, node, "--keygen --key-type AES:32 --label p11-aes --id a1 --sensitive --usage-decrypt");
        tool(
                old,
                node,
                "--encrypt --id a1" + CIPHER + " --input-file " + text + " --output-file "
                        + cluster.file("p11.encrypted"));
        tool(old, node, "--keypairgen --key-type rsa:2048 --label p11-rsa --id a2 --usage-sign");
        signature = sign(old, node);
        tool(old, node, "--write-object " + text + " --type data --label p11-data --private");
        TestCluster nodes = cluster.nodes();
        cluster.client(
                node,
                Signer.DEADLINE,
                List.of(
                        nodes.compile("p11_copy").toString(),
                        old.toString(),
                        String.valueOf(nodes.slot()),
                        "p11-aes",
                        "p11-copy"));
    }

    @Override
    public void check(String node) throws IOException {
        String idOfCopy = HexFormat.of().formatHex("p11-copy".getBytes(UTF_8));
        for (Path module : List.of(cluster.release().module(), cluster.nodes().module())) {
            for (String id : List.of("a1", idOfCopy)) {
                assertThat(output(
                                module,
                                node,
                                "--decrypt --id " + id + CIPHER + " --input-file " + cluster.file("p11.encrypted")))
                        .asString(UTF_8)
                        .isEqualTo(TEXT);
            }
            assertThat(sign(module, node)).isEqualTo(signature);
            assertThat(output(module, node, "--read-object --type data --label p11-data"))
                    .asString(UTF_8)
                    .isEqualTo(TEXT);
        }
    }

    private String sign(Path module, String node) throws IOException {
        return HexFormat.of()
                .formatHex(output(
                        module,
                        node,
                        "--sign --id a2 --mechanism SHA256-RSA-PKCS --input-file " + cluster.file("p11.text")));
    }

    private byte[] output(Path module, String node, String options) throws IOException {
        Path file = Files.createTempFile(cluster.nodes().home(), "p11", ".out");
        tool(module, node, options + " --output-file " + file);
        return Files.readAllBytes(file);
    }

    private void tool(Path module, String node, String options) throws IOException {
        String command = "pkcs11-tool --token-label " + cluster.nodes().token() + " --login --pin env:PIN " + options
                + " --module";
        cluster.client(
                node,
                Signer.DEADLINE,
                Stream.concat(Stream.of(command.split(" ")), Stream.of(module.toString()))
                        .toList());
    }
}
