package io.craton.hsm.ops.config;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.net.InetAddress;
import java.nio.file.Path;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class AddressCheckTest {
    private static final Map<String, String> NAMES = Map.of(
            "localhost", "127.0.0.1",
            "ip6-localhost", "::1",
            "debian", "127.0.1.1",
            "one.example", "192.0.2.1",
            "two.example", "192.0.2.2");

    /** A machine with the address 192.0.2.1. */
    private static final Hosts HOSTS = new Hosts(
            host -> host.startsWith("unknown")
                    ? Optional.empty()
                    : Optional.of(InetAddress.ofLiteral(NAMES.getOrDefault(host, host))),
            address -> address.isLoopbackAddress()
                    || address.isAnyLocalAddress()
                    || address.getHostAddress().equals("192.0.2.1"));

    @TempDir
    Path directory;

    private NodeFiles nodes(String self, String peer) {
        return new NodeFiles(directory)
                .with(
                        "cluster.nodes",
                        "[{name = n1, host = \"" + self + "\", raft-port = 7101, actor-port = 7102},"
                                + " {name = n2, host = \"" + peer + "\", raft-port = 7201, actor-port = 7202}]");
    }

    private static AddressCheck check(NodeFiles files) throws ConfigurationException {
        AddressCheck check = new AddressCheck(files.load(), HOSTS);
        check.requireUsable();
        return check;
    }

    @ParameterizedTest
    @CsvSource({
        "debian, 0.0.0.0",
        "one.example, one.example",
        "unknown, unknown",
        "localhost, localhost",
        "ip6-localhost, ip6-localhost",
        "127.0.1.1, 127.0.1.1",
        "::1, ::1"
    })
    void listensOnAllInterfacesOnlyForAHostNameOnLoopback(String host, String address) {
        assertThat(HOSTS.listenAddress(host)).isEqualTo(address);
    }

    @ParameterizedTest
    @CsvSource({"debian, two.example", "one.example, two.example", "127.0.0.1, 127.0.0.1", "debian, debian"})
    void hasNothingToSayAboutAddressesThatWork(String self, String peer) throws ConfigurationException {
        assertThat(check(nodes(self, peer)).warnings()).isEmpty();
    }

    @ParameterizedTest
    @CsvSource({
        "127.0.0.1, two.example, 'n1 has the loopback address 127.0.0.1, which n2 on two.example cannot reach'",
        "localhost, two.example, n1 has the loopback address localhost",
        "0.0.0.0, two.example, other nodes cannot connect to n1 at 0.0.0.0"
    })
    void refusesAHostThatOtherNodesCannotReach(String self, String peer, String problem) {
        assertThatThrownBy(() -> check(nodes(self, peer)))
                .isInstanceOf(ConfigurationException.class)
                .hasMessageContaining(problem);
    }

    @ParameterizedTest
    @CsvSource({
        "one.example, unknown, host unknown of n2 does not resolve; the node keeps trying",
        "unknown, two.example, unknown does not resolve; the node cannot start until it does",
        "192.0.2.9, two.example, 192.0.2.9 is not an address of this machine",
        "one.example, localhost, host localhost of n2 is a loopback address here"
    })
    void warnsOfAddressesThatDoNotWorkHereAndNow(String self, String peer, String warning)
            throws ConfigurationException {
        assertThat(check(nodes(self, peer)).warnings())
                .singleElement()
                .asString()
                .contains(warning);
    }

    @Test
    void needsNoAddressForItsOwnHostIfItHasOneToListenOn() throws ConfigurationException {
        NodeFiles files = nodes("unknown", "two.example");
        assertThat(check(files).unresolvedListener()).contains("unknown");

        files.with("node.listen-address", "\"0.0.0.0\"");

        assertThat(check(files).unresolvedListener()).isEmpty();
        assertThat(check(files).warnings()).isEmpty();
        assertThat(files.load().peerHost()).isEqualTo("0.0.0.0");
        assertThat(files.load().advertisedHost("0.0.0.0")).isEqualTo("unknown");
    }

    @Test
    void refusesAPortThatAnotherListenerHasOnAllInterfaces() throws ConfigurationException {
        NodeFiles files = nodes("one.example", "two.example")
                .write("applications.pem", "-----BEGIN CERTIFICATE-----\n")
                .with("gateway.tls", "{host = 127.0.0.1, port = 7101, authorities = applications.pem}");
        assertThat(check(files).warnings()).isEmpty();

        assertThatThrownBy(() -> check(files.with("node.listen-address", "\"::\"")))
                .hasMessageContaining("gateway.tls.host: port 7101 is already used on :: (node.listen-address)");
    }
}
