package io.craton.hsm.kubernetes;

import java.net.URI;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import javax.net.ssl.SSLException;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Option;

/** The options that say where the cluster is. */
final class ClusterOptions {
    private static final int MAX_PORT = 65_535;

    @Option(
            names = "--endpoint",
            required = true,
            split = ",",
            paramLabel = "URL",
            defaultValue = "${env:CRATON_KMS_NODES}",
            description = "The KMS addresses of all nodes, as HOST:PORT (CRATON_KMS_NODES).")
    private List<String> nodes = new ArrayList<>();

    @Option(
            names = "--ca",
            required = true,
            paramLabel = "FILE",
            defaultValue = "${env:CRATON_KMS_CA}",
            description = "The certificate of the nodes' CA (CRATON_KMS_CA).")
    private Path authorities = Path.of("");

    ClusterClient client(NodeChannels.@Nullable Identity identity) throws SSLException {
        if (nodes.isEmpty()) {
            throw new IllegalArgumentException("--endpoint needs at least one address");
        }
        return new ClusterClient(new NodeChannels(
                nodes.stream().map(String::strip).map(ClusterOptions::address).toList(), authorities, identity));
    }

    private static URI address(String node) {
        String url = node.startsWith("https://") ? node : "https://" + node;
        URI address = URI.create(url);
        if (!url.equals("https://" + address.getHost() + ":" + address.getPort()) || address.getPort() > MAX_PORT) {
            throw new IllegalArgumentException("--endpoint needs HOST:PORT, not \"" + node + "\"");
        }
        return address;
    }
}
