package io.craton.hsm.core.tls;

import static org.assertj.core.api.Assertions.assertThat;

import io.craton.hsm.core.tls.NodeNames.Node;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.Test;

class NodeNamesTest {
    private static final List<Node> APART = List.of(new Node("n1", "192.0.2.1"), new Node("n2", "192.0.2.2"));
    private static final List<Node> TOGETHER = List.of(new Node("n1", "127.0.0.1"), new Node("n2", "127.0.0.1"));

    private static NodeNames names(String... names) {
        return new NodeNames(Set.of(names));
    }

    @Test
    void belongToTheNodeThatTheyName() {
        assertThat(names("n1", "127.0.0.1").belongTo("n1", TOGETHER)).isTrue();
        assertThat(names("n1", "127.0.0.1").belongTo("n2", TOGETHER)).isFalse();
    }

    @Test
    void belongToTheNodeWithTheirHostIfThatHostIsUnique() {
        assertThat(names("192.0.2.1").belongTo("n1", APART)).isTrue();
        assertThat(names("192.0.2.1").belongTo("n2", APART)).isFalse();
        assertThat(names("127.0.0.1").belongTo("n1", TOGETHER)).isFalse();
    }

    @Test
    void ofOneNodeAreNotThoseOfAnotherWithItsHost() {
        assertThat(names("n1", "192.0.2.1", "192.0.2.2").belongTo("n2", APART)).isFalse();
    }

    @Test
    void ofARemovedNodeBelongToNobody() {
        assertThat(names("n3", "192.0.2.3").belongTo("n1", APART)).isFalse();
        assertThat(names("n3", "127.0.0.1").belongTo("n1", TOGETHER)).isFalse();
        assertThat(names("n3", "127.0.0.1").belongTo("n3", TOGETHER)).isFalse();
    }
}
