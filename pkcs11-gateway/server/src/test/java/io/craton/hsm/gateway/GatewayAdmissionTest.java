package io.craton.hsm.gateway;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import ch.qos.logback.classic.Level;
import ch.qos.logback.classic.Logger;
import ch.qos.logback.classic.spi.ILoggingEvent;
import ch.qos.logback.core.AppenderBase;
import io.craton.hsm.auth.application.AdmissionControl;
import io.craton.hsm.auth.application.AllowList;
import io.craton.hsm.core.Octets;
import io.craton.hsm.core.application.ApplicationCommand;
import io.craton.hsm.core.application.ApplicationInterface;
import io.craton.hsm.core.id.ApplicationId;
import io.craton.hsm.gateway.GatewayClient.Identity;
import io.craton.hsm.gateway.wire.Ckr;
import io.craton.hsm.gateway.wire.Reply;
import io.craton.hsm.gateway.wire.ReplyHeader;
import io.craton.hsm.gateway.wire.Request;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.attribute.PosixFilePermission;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicBoolean;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.slf4j.LoggerFactory;

/** A running gateway follows the changes of its list. */
@Timeout(120)
class GatewayAdmissionTest {
    private static final Registered WEB = Registered.NOBODY.create("web", Registered.ME);
    private static final Registered GRANTED = WEB.grant("web", "slot=0 keys=all");
    private static final Request OPEN = new Request.OpenSession(0, false);

    private final AtomicBoolean needsNoConfirmation = new AtomicBoolean(true);
    private final List<String> refused = Collections.synchronizedList(new ArrayList<>());
    private final AdmissionControl admission =
            new AdmissionControl(GRANTED.list(), needsNoConfirmation::get, () -> {}, refused::add);
    private RunningGateway gateway;

    @BeforeEach
    void start() throws IOException, GatewayStartException {
        Duration patience = Duration.ofMinutes(2);
        gateway = RunningGateway.start(
                settings -> settings.withAdmission(admission).withTimeouts(patience, patience, patience));
    }

    @AfterEach
    void stop() throws IOException {
        gateway.close();
    }

    private long handshake(Identity identity) throws IOException {
        try (GatewayClient client = GatewayClient.connect(gateway.socket)) {
            return client.greet(identity).header().code();
        }
    }

    private int sessions(Identity identity) {
        return gateway.hsm.sessions(
                Set.of(new ApplicationId(Octets.wrap(identity.application().copy()))), Set.of());
    }

    @Test
    void countsRefusedClientsOfNoApplicationUnderOneName() throws IOException {
        admission.replace(Registered.NOBODY.list());

        assertThat(handshake(Identity.NONE)).isEqualTo(Ckr.ACTION_PROHIBITED);
        assertThat(refused).containsExactly(AllowList.UNKNOWN_APPLICATION);
    }

    @Test
    void givesTheCredentialOfARejectedClientToTheAuditLog() throws IOException {
        List<String> reasons = new CopyOnWriteArrayList<>();
        admission.recordRejectionsWith(client -> reasons.add(client.credential() + ": " + client.reason()));
        admission.replace(Registered.NOBODY.list());

        assertThat(handshake(Identity.NONE)).isEqualTo(Ckr.ACTION_PROHIBITED);
        assertThat(reasons).singleElement().asString().startsWith("user:").contains("no registered application");
    }

    @Test
    void logsConnectionsAndFailedRequestsAtDebugLevel() throws IOException {
        admission.replace(WEB.list());
        Logger log = (Logger) LoggerFactory.getLogger(ConnectionLog.class);
        List<String> lines = new CopyOnWriteArrayList<>();
        AppenderBase<ILoggingEvent> appender = new AppenderBase<>() {
            @Override
            protected void append(ILoggingEvent event) {
                lines.add(event.getFormattedMessage());
            }
        };
        appender.start();
        log.addAppender(appender);
        log.setLevel(Level.DEBUG);
        try {
            try (GatewayClient client = gateway.client()) {
                assertThat(client.code(OPEN)).isEqualTo(Ckr.SLOT_ID_INVALID);
            }
            String web = "web (a process on this machine)";
            await().atMost(Duration.ofMinutes(1))
                    .untilAsserted(() -> assertThat(lines)
                            .contains(
                                    "admitted a connection of " + web,
                                    "OpenSession of " + web + " failed: CKR_SLOT_ID_INVALID",
                                    "closed a connection of " + web));
        } finally {
            log.setLevel(null);
            log.detachAppender(appender);
        }
    }

    @Test
    void aGrantAppliesToAnOpenConnection() throws IOException {
        admission.replace(WEB.list());
        try (GatewayClient client = gateway.client()) {
            assertThat(client.code(OPEN)).isEqualTo(Ckr.SLOT_ID_INVALID);
            admission.replace(GRANTED.list());
            assertThat(client.code(OPEN)).isEqualTo(Ckr.OK);
            admission.replace(WEB.list());
            assertThat(client.code(OPEN)).isEqualTo(Ckr.SLOT_ID_INVALID);
        }
    }

    @Test
    void aRevocationEndsConnectionsSessionsAndTickets() throws IOException {
        admission.replace(GRANTED.list());
        Identity away;
        try (GatewayClient client = gateway.client()) {
            client.get(OPEN, Reply.OpenSession.class);
            away = client.identity();
        }
        try (GatewayClient client = gateway.client()) {
            client.get(OPEN, Reply.OpenSession.class);
            assertThat(sessions(away) + sessions(client.identity())).isEqualTo(2);

            admission.replace(GRANTED.revoke("web").list());

            assertThat(client.isClosedByGateway()).isTrue();
            await().until(() -> sessions(away) + sessions(client.identity()) == 0);
        }
        assertThat(List.of(handshake(away), handshake(Identity.NONE))).containsOnly(Ckr.ACTION_PROHIBITED);
        assertThat(refused).containsExactly("web", "web");

        admission.replace(GRANTED.revoke("web").create("web", Registered.ME).list());
        assertThat(handshake(away)).isEqualTo(Ckr.SESSION_CLOSED);
        assertThat(handshake(Identity.NONE)).isEqualTo(Ckr.OK);
    }

    @Test
    void aProcessKeepsItsSessionsUntilItsApplicationLosesTheInterface() throws IOException {
        try (GatewayClient client = gateway.client()) {
            long session = client.get(OPEN, Reply.OpenSession.class).session();
            admission.replace(
                    GRANTED.create("other", "user:nobody-of-this-name").list());
            assertThat(Files.getPosixFilePermissions(gateway.socket)).contains(PosixFilePermission.OTHERS_WRITE);
            assertThat(client.code(new Request.SessionInfo(session))).isEqualTo(Ckr.OK);
            assertThat(handshake(client.identity())).isEqualTo(Ckr.OK);

            admission.replace(GRANTED.after(new ApplicationCommand.Change(
                            "web", ApplicationCommand.Settings.of(Set.of(ApplicationInterface.NATIVE), List.of())))
                    .list());
            assertThat(client.isClosedByGateway()).isTrue();
            assertThat(handshake(Identity.NONE)).isEqualTo(Ckr.ACTION_PROHIBITED);
        }
    }

    @Test
    void anOutdatedListSendsClientsToAnotherNode() throws IOException {
        try (GatewayClient client = gateway.client();
                GatewayClient late = GatewayClient.connect(gateway.socket)) {
            needsNoConfirmation.set(false);
            admission.confirm(System.nanoTime() - AdmissionControl.VALIDITY.toNanos());
            assertThat(client.ask(OPEN).header().flags() & ReplyHeader.RETRY).isNotZero();
            assertThat(late.greet(Identity.NONE).header().flags() & ReplyHeader.RETRY)
                    .isNotZero();
            assertThat(sessions(client.identity())).isZero();

            admission.confirm(System.nanoTime() + Duration.ofMinutes(2).toNanos());
            assertThat(client.code(OPEN)).isEqualTo(Ckr.OK);
        }
    }
}
