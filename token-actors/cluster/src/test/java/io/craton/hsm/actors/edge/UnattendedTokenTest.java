package io.craton.hsm.actors.edge;

import static io.craton.hsm.actors.edge.TestApplication.USER_PIN;
import static io.craton.hsm.actors.edge.TestApplication.assertRefused;
import static io.craton.hsm.actors.edge.TestApplication.done;
import static org.assertj.core.api.Assertions.assertThat;

import io.craton.hsm.actors.admin.TokenManager;
import io.craton.hsm.core.Octets;
import io.craton.hsm.core.access.AccessPolicy;
import io.craton.hsm.core.access.Grant;
import io.craton.hsm.core.access.Rates;
import io.craton.hsm.core.fault.Fault;
import io.craton.hsm.core.fault.Outcome;
import io.craton.hsm.core.hsm.HsmRequest;
import io.craton.hsm.core.hsm.Peer;
import io.craton.hsm.core.hsm.TokenView;
import io.craton.hsm.core.id.ObjectHandle;
import io.craton.hsm.core.id.Role;
import io.craton.hsm.core.id.SessionHandle;
import io.craton.hsm.core.id.SlotId;
import io.craton.hsm.core.mechanism.Mechanism;
import io.craton.hsm.core.mechanism.NamedCurve;
import io.craton.hsm.core.object.AttributeType;
import io.craton.hsm.core.object.Attributes;
import io.craton.hsm.core.object.Template;
import io.craton.hsm.core.secret.Secret;
import io.craton.hsm.core.token.TokenState;
import io.craton.hsm.core.token.UnattendedChange;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

/** A token whose data key the cluster keeps, with the applications web and mail. */
@ExtendWith(FakeCluster.Shared.class)
class UnattendedTokenTest {
    private static final byte[] DATA = new byte[32];
    private static final Peer WEB = new Peer.Named("web", "", 7);
    private static final Peer MAIL = new Peer.Named("mail", "", 8);
    private static final String WEB_PIN = "web-pin-1";

    private final FakeCluster cluster;
    private final SlotId slot;
    private final TestApplication operator;
    private final TokenManager tokens;
    private final ObjectHandle key;

    /** A process with a session. */
    private final class Client {
        final TestApplication process;
        final SessionHandle session;

        Client(Peer owner, String node) {
            process = new TestApplication(cluster, node, owner);
            session = process.open(slot);
        }

        <R> Outcome<R> ask(HsmRequest<R> request) {
            return process.at().ask(process.call(), request);
        }

        Outcome<Outcome.Unit> logIn(String pin) {
            return process.login(session, Role.USER, pin);
        }

        Outcome<Outcome.Unit> logInWithoutPin() {
            return ask(new HsmRequest.LoginWithoutPin(session));
        }

        Outcome<Outcome.Unit> changePin(String from, String to) {
            return ask(new HsmRequest.SetPin(session, process.pin(from), process.pin(to)));
        }

        Outcome<byte[]> sign() {
            return process.sign(session, Mechanism.SHA256_HMAC, key, DATA);
        }
    }

    UnattendedTokenTest(FakeCluster cluster) {
        this.cluster = cluster;
        cluster.consensus().lead("n1");
        slot = cluster.freshSlot();
        TestApplication.initialize(cluster, slot);
        operator = new TestApplication(cluster, "n2", new Peer.Operator("anne"));
        tokens = cluster.admin("n2").tokenManager();
        SessionHandle session = operator.openLoggedIn(slot);
        key = operator.hmacKey(session, true);
        operator.close(session);
        done(setUnattended(true, USER_PIN));
    }

    @AfterEach
    void leadAsBefore() {
        cluster.consensus().lead("n1");
    }

    @Test
    void logsInWithoutPinUnderANewClusterKeyAndLeader() throws IOException {
        Client web = new Client(WEB, "n3");
        assertThat(web.process.find(web.session)).doesNotContain(key);
        assertThat(web.sign().isDone()).isFalse();

        Octets before = dataKey();
        cluster.replaceKey();
        assertThat(cluster.sealing("n1").tokens(1, List.of())).hasValue(0);
        assertThat(dataKey()).isNotEqualTo(before);
        cluster.consensus().lead("n2");

        done(web.logInWithoutPin());
        done(web.sign());
    }

    @Test
    void needsTheUserPinForEveryChangeThatGivesAccess() {
        assertRefused(setUnattended(false, "wrong-pin"), Fault.PIN_INCORRECT);
        assertRefused(setPin(WEB, "wrong-pin", WEB_PIN), Fault.PIN_INCORRECT);
        done(setUnattended(false, USER_PIN));

        assertRefused(setPin(WEB, USER_PIN, WEB_PIN), Fault.ACTION_PROHIBITED);
        assertRefused(setUnattended(true, "wrong-pin"), Fault.PIN_INCORRECT);
        assertRefused(new Client(WEB, "n1").logInWithoutPin(), Fault.USER_NOT_LOGGED_IN);
    }

    @Test
    void acceptsThePinOfAnApplicationFromNoOtherAndNoOtherPinFromIt() {
        done(setPin(WEB, USER_PIN, WEB_PIN));
        Client mail = signing(MAIL, "n1", USER_PIN);
        var _ = signing(WEB, "n3", WEB_PIN);

        assertRefused(new Client(WEB, "n3").logIn(USER_PIN), Fault.PIN_INCORRECT);
        assertThat(done(tokens.inspect(slot, deadline())).description().userPinFailures())
                .isZero();
        assertRefused(new Client(MAIL, "n1").logIn(WEB_PIN), Fault.PIN_INCORRECT);
        assertRefused(new Client(new Peer.Named("web", "", 9), "n1").logIn(WEB_PIN), Fault.PIN_INCORRECT);
        done(mail.sign());
    }

    @Test
    void letsAnApplicationChangeItsOwnPinButNotTheUserPinWithoutTheOfficersRight() {
        done(setPin(WEB, USER_PIN, WEB_PIN));
        AccessPolicy policy =
                new AccessPolicy(List.of(Grant.parse("slot=" + slot.value() + " keys=all allow=use")), Rates.UNLIMITED);
        Client web = new Client(WEB, "n3");
        Client mail = new Client(MAIL, "n3");
        web.process.restrict("web", policy);
        mail.process.restrict("mail", policy);

        done(web.changePin(WEB_PIN, "web-pin-2"));
        assertRefused(mail.changePin(USER_PIN, "mail-pin-2"), Fault.ACTION_PROHIBITED);

        assertRefused(web.logIn(WEB_PIN), Fault.PIN_INCORRECT);
        done(web.logIn("web-pin-2"));
        done(mail.logIn(USER_PIN));
    }

    @Test
    void endsTheLoginsOfARevokedPinOnAllNodesAndDoesNotFallBackToTheUserPin() {
        done(setPin(WEB, USER_PIN, WEB_PIN));
        List<Client> webs = FakeCluster.NODES.stream()
                .map(node -> signing(WEB, node, WEB_PIN))
                .toList();
        Client mail = signing(MAIL, "n3", USER_PIN);

        done(restrict(new UnattendedChange.PinRevoked(WEB.owner(), "web")));

        assertThat(webs).noneMatch(web -> web.sign().isDone());
        done(mail.sign());
        Client again = new Client(WEB, "n2");
        assertRefused(again.logIn(WEB_PIN), Fault.PIN_LOCKED);
        assertRefused(again.logIn(USER_PIN), Fault.PIN_LOCKED);
        assertRefused(again.logInWithoutPin(), Fault.PIN_LOCKED);
        done(new Client(MAIL, "n2").logInWithoutPin());
        assertThat(done(again.ask(new HsmRequest.GetToken(slot))).userPin()).isEqualTo(TokenView.PinStanding.LOCKED);

        done(restrict(new UnattendedChange.PinRemoved(WEB.owner())));
        done(again.logIn(USER_PIN));
    }

    @Test
    void keepsOnlyTheLoginsWithTheUserPinWhenItIsAttendedAgain() {
        done(setPin(WEB, USER_PIN, WEB_PIN));
        Client web = signing(WEB, "n3", WEB_PIN);
        Client mail = signing(MAIL, "n3", USER_PIN);
        Client service = new Client(MAIL, "n2");
        done(service.logInWithoutPin());
        done(service.sign());

        done(setUnattended(false, USER_PIN));

        assertThat(List.of(web, service)).noneMatch(client -> client.sign().isDone());
        done(mail.sign());
        mail.process.logout(mail.session);
        assertThat(state().hasDataKey()).isFalse();
    }

    @Test
    void asksForTheApplicationsOwnPinAtEachUseOfAKeyThatNeedsIt() {
        done(setPin(WEB, USER_PIN, WEB_PIN));
        Client web = new Client(WEB, "n3");
        done(web.logInWithoutPin());
        Attributes publicKey = Attributes.builder()
                .put(AttributeType.EC_PARAMS, NamedCurve.P_256.ecParams())
                .build();
        Attributes privateKey = Attributes.builder()
                .put(AttributeType.TOKEN, true)
                .put(AttributeType.SIGN, true)
                .put(AttributeType.ALWAYS_AUTHENTICATE, true)
                .build();
        ObjectHandle guarded = done(web.ask(new HsmRequest.GenerateKeyPair(
                        web.session, Mechanism.EC_KEY_PAIR_GEN, Template.of(publicKey), Template.of(privateKey))))
                .privateKey();

        assertRefused(web.process.sign(web.session, Mechanism.ECDSA, guarded, DATA), Fault.USER_NOT_LOGGED_IN);
        assertRefused(
                web.ask(new HsmRequest.LoginForUse(web.session, guarded, 1, web.process.pin(USER_PIN))),
                Fault.PIN_INCORRECT);
        done(web.ask(new HsmRequest.LoginForUse(web.session, guarded, 2, web.process.pin(WEB_PIN))));
    }

    private Client signing(Peer owner, String node, String pin) {
        Client client = new Client(owner, node);
        done(client.logIn(pin));
        done(client.sign());
        return client;
    }

    private Outcome<Outcome.Unit> setUnattended(boolean isUnattended, String userPin) {
        try (Secret pin = operator.pin(userPin)) {
            return tokens.setUnattended(slot, proof(pin), isUnattended, deadline());
        }
    }

    private Outcome<Outcome.Unit> setPin(Peer application, String userPin, String newPin) {
        try (Secret pin = operator.pin(userPin);
                Secret own = operator.pin(newPin)) {
            return tokens.setApplicationPin(slot, proof(pin), application.owner(), "web", own, deadline());
        }
    }

    private Outcome<Outcome.Unit> restrict(UnattendedChange.Restriction change) {
        return tokens.restrict(slot, change, operator.call().request(), deadline());
    }

    private TokenManager.UserPinProof proof(Secret pin) {
        return new TokenManager.UserPinProof(
                operator.call().request(), state().identity().orElseThrow().serial(), pin);
    }

    private TokenState state() {
        return cluster.wholeTokens("n1").pin(slot).state();
    }

    private Octets dataKey() {
        return state().unattended().orElseThrow().dataKey();
    }

    private static long deadline() {
        return System.nanoTime() + Duration.ofMinutes(1).toNanos();
    }
}
