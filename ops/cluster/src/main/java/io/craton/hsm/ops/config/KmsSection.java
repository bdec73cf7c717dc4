package io.craton.hsm.ops.config;

import io.craton.hsm.ops.config.NodeConfiguration.Gateway;
import io.craton.hsm.ops.config.NodeConfiguration.Kms;
import io.craton.hsm.ops.config.NodeConfiguration.Network;
import java.util.Optional;

/** Reads the {@code kms} section. */
final class KmsSection {
    private KmsSection() {}

    static Optional<Kms> read(Section section, Gateway gateway) {
        String host = section.has("host")
                ? section.string("host", "a host name or an address")
                : gateway.network().map(Network::host).orElse("");
        int port = section.integer("port", 1, 65_535);
        if (gateway.network().isEmpty()) {
            section.refuse("port", "the KMS listener uses the certificates of gateway.tls; add that section");
        }
        section.refuseUnknownKeys();
        return Optional.of(new Kms(host, port));
    }
}
