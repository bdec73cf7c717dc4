package io.craton.hsm.keys.session;

import static io.craton.hsm.keys.UnattendedToken.assertRefused;
import static io.craton.hsm.keys.UnattendedToken.deadline;
import static io.craton.hsm.keys.UnattendedToken.utf8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.craton.hsm.actors.edge.FakeCluster;
import io.craton.hsm.actors.edge.TestApplication;
import io.craton.hsm.core.Octets;
import io.craton.hsm.core.access.AccessPolicy;
import io.craton.hsm.core.fault.Fault;
import io.craton.hsm.core.fault.NodeRefusal;
import io.craton.hsm.core.fault.Outcome;
import io.craton.hsm.core.fault.ProblemKind;
import io.craton.hsm.core.fault.Refusal;
import io.craton.hsm.core.hsm.Call;
import io.craton.hsm.core.hsm.ForwardingHsm;
import io.craton.hsm.core.hsm.HsmRequest;
import io.craton.hsm.core.hsm.HsmService;
import io.craton.hsm.core.hsm.KeyRequest;
import io.craton.hsm.core.id.SessionHandle;
import io.craton.hsm.core.key.Key;
import io.craton.hsm.core.key.KeyProperties;
import io.craton.hsm.core.key.KeySelector;
import io.craton.hsm.core.key.KeySpec;
import io.craton.hsm.core.key.Overlap;
import io.craton.hsm.core.key.Staging;
import io.craton.hsm.core.lifecycle.KeyState;
import io.craton.hsm.core.limit.LimitChange;
import io.craton.hsm.core.limit.LimitedOperation;
import io.craton.hsm.core.mechanism.Mechanism;
import io.craton.hsm.core.object.AttributeType;
import io.craton.hsm.core.object.Attributes;
import io.craton.hsm.core.object.Template;
import io.craton.hsm.core.token.UnattendedChange;
import io.craton.hsm.core.usage.UseTally;
import io.craton.hsm.keys.KeyService;
import io.craton.hsm.keys.UnattendedToken;
import io.craton.hsm.keys.token.KeyCaller;
import io.craton.hsm.keys.token.TokenObject;
import io.craton.hsm.keys.use.KeyOperations;
import io.craton.hsm.keys.use.KeyOperations.Result;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.Supplier;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

/** Applications on n2 and n3 use cached names, while n1 changes the keys and the token. */
@ExtendWith(FakeCluster.Shared.class)
class ResidentSessionsTest {
    private static final byte[] DATA = utf8("a message");
    private static final List<String> FOLLOWERS = List.of("n2", "n3");
    private static final String USE = "keys=all allow=use";

    private final FakeCluster cluster;
    private final UnattendedToken token;
    private final Key key;

    ResidentSessionsTest(FakeCluster cluster) {
        this.cluster = cluster;
        token = new UnattendedToken(cluster);
        key = token.generate("web", "ec");
    }

    @AfterEach
    void closeSessions() {
        cluster.heal("n3");
        token.close();
    }

    private Result sign(String node) {
        return token.at(node, "shop", USE).operations().sign("web", DATA);
    }

    private Optional<String> defaultToken(String node) {
        return token.sessions(node).defaultToken(UnattendedToken.peer("shop"), token.policy(USE), deadline());
    }

    /** Returns when a signature by name is the only request on both followers. */
    private void warmUp() {
        await().atMost(Duration.ofMinutes(1)).pollInSameThread().untilAsserted(() -> {
            token.requests.clear();
            for (String node : FOLLOWERS) {
                assertThat(defaultToken(node)).contains("demo");
                sign(node);
            }
            assertThat(token.requests).containsExactly("Sign", "Sign");
        });
    }

    @Test
    void usesTheNewVersionOnEveryNodeOnceARotationIsAcknowledged() {
        Key current = key;
        for (int version = 2; version <= 4; version++) {
            warmUp();
            // With an overlap, the previous version would still sign.
            current = token.at("n1").rotation().rotate(current, Overlap.of(Duration.ofHours(1)), Staging.NEVER);
            current = current.selecting(current.current());
            for (String node : FOLLOWERS) {
                assertThat(sign(node).version()).isEqualTo(version);
            }
        }
    }

    @Test
    void seesARotationThatItMissedWhileItWasCutOff() {
        warmUp();
        cluster.cut("n3");
        token.at("n1").rotation().rotate(key, Overlap.of(Duration.ofHours(1)), Staging.NEVER);

        assertThat(token.isLeased("n3")).isFalse();
        cluster.heal("n3");
        await().atMost(Duration.ofMinutes(1)).until(() -> token.isLeased("n3"));
        assertThat(sign("n3").version()).isEqualTo(2);
    }

    @Test
    void seesASuspensionARenamingAndADestructionAtOnce() {
        warmUp();
        token.at("n1").states().set(key, KeyState.SUSPENDED, "test");
        FOLLOWERS.forEach(node -> assertRefused(() -> sign(node), ProblemKind.CONFLICT, "is suspended"));
        token.at("n1").states().set(token.at("n1").find(KeySelector.name("web")), KeyState.ACTIVE, "test");

        warmUp();
        Attributes renamed = Attributes.builder()
                .put(AttributeType.LABEL, Octets.utf8("old"))
                .build();
        key.handles()
                .forEach(part -> token.at("n1")
                        .token()
                        .inSession(session -> new HsmRequest.SetAttributes(session, part, Template.of(renamed))));
        FOLLOWERS.forEach(node -> assertRefused(() -> sign(node), ProblemKind.NOT_FOUND, "no key named"));

        Key second = token.generate("web", "ed25519");
        warmUp();
        token.at("n1").destroy(second, true);
        token.generate("web", "ec-p-384");
        FOLLOWERS.forEach(node -> assertThat(sign(node).mechanism()).isEqualTo(Mechanism.ECDSA_SHA384));
    }

    @Test
    void hidesACachedKeyLikeAMissingOneOnceItsGrantIsGone() {
        warmUp();
        KeyOperations narrowed = token.at("n2", "shop", "label=other allow=use").operations();

        for (String name : List.of("web", "missing")) {
            assertRefused(
                    () -> narrowed.key(name),
                    ProblemKind.NOT_FOUND,
                    "has no key named \"" + name + "\", or the application has no grant for it.");
        }
        assertRefused(
                () -> token.sessions("n2").caller(UnattendedToken.peer("shop"), AccessPolicy.NONE, "demo", deadline()),
                ProblemKind.NOT_FOUND,
                "no token");
    }

    @Test
    void refusesAnApplicationAtOnceWhenItsPinIsRevoked() {
        warmUp();
        UnattendedChange.PinRevoked revoked =
                new UnattendedChange.PinRevoked(UnattendedToken.peer("shop").owner(), "shop");
        Refusal.valueOf(token.manager().restrict(token.slot, revoked, token.request(), deadline()));

        FOLLOWERS.forEach(node -> assertRefused(() -> sign(node), ProblemKind.PIN_LOCKED, "was revoked"));
        assertThat(token.sessions("n2").count()).isZero();
    }

    @Test
    void stopsServingTheOldLabelOfAToken() {
        warmUp();
        token.relabel("other");

        for (String node : FOLLOWERS) {
            assertThat(defaultToken(node)).contains("other");
            assertRefused(() -> sign(node), ProblemKind.NOT_FOUND, "no token \"demo\"");
        }
    }

    @Test
    void acknowledgesARepeatedChangeOnlyWhenTheFirstHasTakenEffect() {
        warmUp();
        cluster.cut("n3");
        CompletableFuture<Void> first = CompletableFuture.runAsync(() -> token.relabel("other"));
        await().atMost(Duration.ofMinutes(1)).until(() -> defaultToken("n2").equals(Optional.of("other")));

        token.relabel("other");

        assertThat(token.isLeased("n3")).isFalse();
        assertThat(first).succeedsWithin(Duration.ofMinutes(1));
    }

    @Test
    void letsATokenBeDeletedUnlessAProcessHasASession() {
        warmUp();
        TestApplication process = new TestApplication(cluster, "n2");
        SessionHandle session = process.open(token.slot);
        Supplier<Outcome<Outcome.Unit>> deletion =
                () -> cluster.admin("n1").blankToken(token.slot, token.serial(), token.request(), deadline());

        TestApplication.assertRefused(deletion.get(), Fault.SESSION_EXISTS);
        process.close(session);
        Refusal.valueOf(deletion.get());

        for (String node : FOLLOWERS) {
            assertThat(defaultToken(node)).isEmpty();
            assertRefused(() -> sign(node), ProblemKind.NOT_FOUND, "no token");
        }
    }

    @Test
    void letsATokenBeInitialisedAgain() {
        warmUp();
        TestApplication.initialize(cluster, token.slot);
        token.relabel("demo");

        FOLLOWERS.forEach(node -> assertRefused(() -> sign(node), ProblemKind.CONFLICT, "only unattended tokens"));
    }

    @Test
    void stopsAllNodesAndProcessesTogetherAtALimitAndCountsEachUseOnce() {
        Optional<Long> none = Optional.empty();
        token.at("n1")
                .limits()
                .apply(
                        TokenObject.of(key.main()),
                        new LimitChange.SetLimits(LimitedOperation.SIGN, Optional.of(100L), none, none, none));
        TestApplication process = new TestApplication(cluster, "n1");
        SessionHandle session = process.openLoggedIn(token.slot);
        Supplier<Outcome<byte[]>> throughPkcs11 =
                () -> process.sign(session, Mechanism.ECDSA_SHA256, key.selected(), DATA);

        Refusal.valueOf(throughPkcs11.get());
        sign("n3");
        IntStream.range(0, 98).forEach(_ -> sign("n2"));

        FOLLOWERS.forEach(node -> assertRefused(() -> sign(node), ProblemKind.CONFLICT, "usage limit"));
        TestApplication.assertRefused(throughPkcs11.get(), Fault.KEY_EXHAUSTED);
        cluster.reportKeyUses();
        UseTally used = token.at("n1")
                .find(KeySelector.name("web"))
                .current()
                .totals()
                .used()
                .orElseThrow();
        assertThat(used.uses()).isEqualTo(100);
        assertThat(used.last().user().name()).isEqualTo("shop");
        process.close(session);
    }

    @Test
    void namesTheMissingRightOfEveryChangeWhetherTheNameExistsOrNot() {
        token.generate("hidden", "aes");
        KeyService user = token.at("n2", "shop", "label=web allow=sign");
        KeyService rotator = token.at("n2", "shop", "label=web allow=lifecycle");

        for (String name : List.of("web", "hidden", "free")) {
            assertLacks("create", () -> user.generate(name, KeySpec.named("aes"), KeyProperties.DEFAULT));
        }
        assertLacks("lifecycle", () -> user.rotation().rotate(key, Overlap.of(Duration.ZERO), Staging.NEVER));
        assertLacks("lifecycle", () -> user.states().set(key, KeyState.SUSPENDED, "test"));
        assertLacks("destroy", () -> user.destroy(key, true));
        assertLacks("lifecycle,destroy", () -> rotator.scheduleDeletion(key, Duration.ofDays(7)));
        assertLacks("verify", () -> user.operations().verify("web", 1, DATA, DATA));
    }

    private static void assertLacks(String rights, Runnable request) {
        assertRefused(request, ProblemKind.NOT_ALLOWED, "needs " + rights + ")");
    }

    @Test
    void refusesOperationsBeyondTheQueueAsTooManyRequests() {
        HsmService busy = new ForwardingHsm(cluster.service("n2")) {
            @Override
            public <R> Outcome<R> ask(Call call, HsmRequest<R> request) {
                return request instanceof KeyRequest.Find
                        ? next.ask(call, request)
                        : Outcome.refused(NodeRefusal.QUEUE_FULL);
            }
        };
        KeyCaller caller =
                token.sessions("n2").caller(UnattendedToken.peer("shop"), token.policy(USE), "demo", deadline());
        KeyService keys = new KeyService(busy, cluster.admin("n2").time(), caller);

        assertRefused(() -> keys.operations().sign("web", DATA), ProblemKind.TOO_MANY_REQUESTS, "waiting");
        assertRefused(
                () -> keys.generate("slow", KeySpec.named("rsa"), KeyProperties.DEFAULT),
                ProblemKind.TOO_MANY_REQUESTS,
                "waiting");
    }
}
