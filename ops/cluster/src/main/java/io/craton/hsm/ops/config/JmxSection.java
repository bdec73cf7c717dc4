package io.craton.hsm.ops.config;

import io.craton.hsm.ops.config.NodeConfiguration.Jmx;
import java.util.Optional;

/** Reads the {@code jmx} section. */
final class JmxSection {
    private JmxSection() {}

    /** @param admin whether the file has an admin section, which defines the operators who can sign in */
    static Optional<Jmx> read(Section section, boolean admin) {
        String host = section.string("host", "a host name or an address", "127.0.0.1");
        int port = section.integer("port", 1, 65_535);
        if (!admin) {
            section.refuse("port", "JMX requires admin.operators, but the admin section is missing");
        }
        boolean passwords = section.flag("passwords", false);
        section.refuseUnknownKeys();
        return Optional.of(new Jmx(host, port, passwords));
    }
}
