package io.craton.hsm.gateway;

import static org.assertj.core.api.Assertions.assertThat;

import io.craton.hsm.gateway.request.WireResult;
import io.craton.hsm.gateway.wire.Ckr;
import io.craton.hsm.gateway.wire.Reply;
import io.craton.hsm.gateway.wire.ReplyHeader;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;

class GatewayServiceTest {
    private static final long STAMP = 7;
    private static final WireResult UNDONE = new WireResult(Ckr.DEVICE_ERROR, STAMP, null);
    private static final WireResult ELSEWHERE =
            new WireResult(Ckr.DEVICE_ERROR, ReplyHeader.RETRY | ReplyHeader.NO_MAJORITY, STAMP, null);

    private final InterceptedHsm hsm = InterceptedHsm.withDemoToken();
    private final GatewayService service =
            new GatewayService(hsm, Registered.openGateway(Path.of("unused")), new GatewayDirectory(List::of));

    @Test
    void passesOnTheErrorOfAHealthyNode() {
        assertThat(service.forClient(UNDONE)).isEqualTo(UNDONE);
    }

    @Test
    void makesTheClientRetryAfterANodeFailure() {
        hsm.operational = false;
        assertThat(service.forClient(UNDONE).flags()).isEqualTo(ReplyHeader.RETRY);
    }

    @Test
    void makesTheClientRetryWhenTheNodeStops() {
        service.beginClosing();
        assertThat(service.forClient(UNDONE).flags()).isEqualTo(ReplyHeader.RETRY);
    }

    @Test
    void keepsCompletedAndRefusedResultsOfAFailedNode() {
        hsm.operational = false;
        List.of(
                        new WireResult(Ckr.OK, STAMP, new Reply.Logout()),
                        new WireResult(Ckr.PIN_INCORRECT, STAMP, null),
                        ELSEWHERE)
                .forEach(answer -> assertThat(service.forClient(answer)).isEqualTo(answer));
    }
}
