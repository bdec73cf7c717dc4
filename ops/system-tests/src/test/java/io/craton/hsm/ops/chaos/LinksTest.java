package io.craton.hsm.ops.chaos;

import static org.assertj.core.api.Assertions.assertThat;

import io.craton.hsm.ops.chaos.Links.Socket;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Test;

class LinksTest {
    private static final String WORKING = """
            ESTAB 0 0 [::ffff:10.213.9.1]:7101 [::ffff:10.213.9.2]:40001 timer:(keepalive,800ms,0) rto:204 data_segs_in:90 lastrcv:20
            ESTAB 0 0 [::ffff:10.213.9.1]:7102 [::ffff:10.213.9.2]:40002 timer:(keepalive,800ms,0) rto:204 data_segs_in:70
            ESTAB 0 9 [::ffff:10.213.9.1]:50001 [::ffff:10.213.9.2]:7101 timer:(on,200ms,0) rto:204
            ESTAB 0 0 10.213.9.1:50002 10.213.9.2:7101 rto:204
            ESTAB 0 0 10.213.9.1:50003 10.213.9.2:7101 rto:204
            ESTAB 0 0 10.213.9.1:50004 10.213.9.2:7101 rto:204
            FIN-WAIT-1 0 9 10.213.9.1:50005 10.213.9.2:7101 timer:(on,6.1sec,5) rto:6528
            """;

    @Test
    void acceptsWorkingConnectionsBesideClosedOnes() {
        assertThat(problems(WORKING)).isEmpty();
    }

    @Test
    void reportsAPortThatGetsNothing() {
        assertThat(problems(WORKING.replace("lastrcv:20", "lastrcv:900")))
                .containsExactly("gets nothing on port 7101 from");
    }

    @Test
    void doesNotTakeAHandshakeForAMessage() {
        assertThat(problems(WORKING.replace("data_segs_in:70", "data_segs_in:1")))
                .containsExactly("gets nothing on port 7102 from");
    }

    @Test
    void reportsAConnectionThatRetransmits() {
        assertThat(problems(WORKING.replace("(on,200ms,0)", "(on,3.1sec,4)")))
                .containsExactly("has a stalled connection of port 7101 with");
    }

    @Test
    void reportsAnIdleConnectionThatIsNotOpen() {
        assertThat(problems(WORKING.replace("ESTAB 0 0 10.213.9.1:50004", "SYN-SENT 0 1 10.213.9.1:50004")))
                .containsExactly(
                        "has a stalled connection of port 7101 with", "has only 3 connections to the Raft port of");
    }

    private static List<String> problems(String table) {
        List<Socket> sockets =
                table.lines().map(line -> Socket.parse(line).orElseThrow()).toList();
        return Links.problems(sockets, Duration.ofMillis(500));
    }
}
