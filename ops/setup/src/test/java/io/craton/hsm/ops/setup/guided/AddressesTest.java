package io.craton.hsm.ops.setup.guided;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.net.InetAddress;
import java.util.Optional;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class AddressesTest {
    private static Addresses machine(String... addresses) {
        return new Addresses(Stream.of(addresses).map(InetAddress::ofLiteral).toList());
    }

    private static Optional<InetAddress> route(String source) {
        return Optional.of(InetAddress.ofLiteral(source));
    }

    @Test
    void prefersTheAddressOfTheRouteButNeverLoopback() {
        assertThat(machine("172.17.0.1", "192.0.2.11").choose(route("192.0.2.11")))
                .isEqualTo("192.0.2.11");
        assertThat(machine("192.0.2.11").choose(route("127.0.1.1"))).isEqualTo("192.0.2.11");
        assertThat(machine("192.0.2.11").choose(Optional.empty())).isEqualTo("192.0.2.11");
        assertThat(Addresses.ofThisMachine().routable()).noneMatch(InetAddress::isLoopbackAddress);
    }

    @Test
    void saysWhatToDoIfThereIsNoAddressOrNoObviousOne() {
        assertThatThrownBy(() -> machine().choose(Optional.empty())).hasMessageContaining("--host 127.0.0.1");
        assertThatThrownBy(() -> machine("172.17.0.1", "192.0.2.11").choose(Optional.empty()))
                .hasMessageContainingAll("172.17.0.1, 192.0.2.11", "--host");
    }

    @Test
    void acceptsOnlyHostsOfThisMachine() {
        Addresses machine = machine("192.0.2.11");

        assertThat(machine.check("192.0.2.11")).isEqualTo("192.0.2.11");
        assertThat(machine.check("127.0.0.1")).isEqualTo("127.0.0.1");
        assertThatThrownBy(() -> machine.check("127.0.1.1")).hasMessageContaining("cannot reach");
        assertThatThrownBy(() -> machine.check("192.0.2.12")).hasMessageContaining("not an address of this machine");
    }
}
