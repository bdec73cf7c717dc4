package io.craton.hsm.auth.application;

import static io.craton.hsm.auth.application.TestRegistry.ADDRESS;
import static io.craton.hsm.auth.application.TestRegistry.USED;
import static io.craton.hsm.auth.application.TestRegistry.assertFails;
import static org.assertj.core.api.Assertions.assertThat;

import io.craton.hsm.auth.application.ApplicationAuthenticator.Lifetime;
import io.craton.hsm.auth.application.ApplicationAuthenticator.Proof;
import io.craton.hsm.core.application.ApplicationCodec;
import io.craton.hsm.core.application.ApplicationCommand;
import io.craton.hsm.core.application.ApplicationCommand.Settings;
import io.craton.hsm.core.application.ApplicationRegistry;
import io.craton.hsm.core.application.SignInEnds;
import io.craton.hsm.core.fault.ProblemKind;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** Tokens that renew and revoke themselves. */
class SignInEndsTest {
    private static final Duration HOUR = Duration.ofHours(1);
    private static final Duration HALF = Duration.ofMinutes(30);
    private static final Duration DAY = Duration.ofDays(1);
    private static final Duration YEAR = Duration.ofDays(365);

    private final TestRegistry registry = new TestRegistry();
    private final String secret = application("web", YEAR);

    private String application(String name, Duration lifetime) {
        registry.create(name);
        return registry.apiToken(name, lifetime).secret();
    }

    /** A millisecond passes, so that the order of the tokens is certain. */
    private String signIn(String credential) {
        registry.pass(Duration.ofMillis(1));
        return registry.signIn(new Proof.Bearer(credential));
    }

    private String child(String parent, Duration first, Duration renewal, Duration total) {
        return registry.authenticator
                .delegate(new Proof.Bearer(parent), new Lifetime(first, renewal, total), USED, ADDRESS)
                .token();
    }

    /** The time that is left afterwards. */
    private Duration renew(String token, Duration wanted) {
        Instant end = registry.authenticator
                .extend(new Proof.Bearer(token), wanted, USED, ADDRESS)
                .expires();
        return Duration.between(registry.now, end);
    }

    private void revoke(String token) {
        registry.authenticator.revoke(new Proof.Bearer(token), USED, ADDRESS);
    }

    @Test
    void aRenewalExtendsTheSameTokenForAtMostADay() {
        String token = signIn(secret);
        registry.pass(HALF);
        assertThat(renew(token, Duration.ZERO)).isEqualTo(HOUR);
        registry.pass(HALF);
        assertThat(renew(token, YEAR)).isEqualTo(DAY.minus(HOUR));
        assertThat(renew(token, HALF)).isEqualTo(DAY.minus(HOUR));

        registry.pass(DAY.minus(HOUR).minusMillis(1));
        assertThat(registry.nameOf(token)).isEqualTo("web");
        registry.pass(Duration.ofMillis(1));
        registry.assertRefused(token, "has expired");
        assertFails(() -> renew(token, HOUR), ProblemKind.NOT_SIGNED_IN);
    }

    @Test
    void writesNothingForARenewalThatAddsLittle() {
        String token = signIn(secret);
        ApplicationRegistry before = registry.current();
        registry.pass(Duration.ofMinutes(5));

        assertThat(renew(token, Duration.ZERO)).isEqualTo(Duration.ofMinutes(55));
        assertThat(registry.current()).isEqualTo(before);
    }

    @Test
    void noRenewalGoesBeyondTheParentTheCredentialOrTheLifetimeOfAChild() {
        String parent = signIn(secret);
        String child = child(parent, HALF, YEAR, YEAR);
        assertThat(renew(child, DAY)).isEqualTo(HOUR);
        renew(parent, HOUR.multipliedBy(3));
        assertThat(renew(child, DAY)).isEqualTo(HOUR.multipliedBy(3));

        assertThat(renew(child(application("brief", DAY), HOUR, YEAR, YEAR), YEAR))
                .isEqualTo(DAY);
        assertThat(renew(child(secret, HOUR, YEAR, DAY), YEAR)).isEqualTo(DAY);
        assertThat(renew(child(secret, HOUR, DAY, YEAR), YEAR)).isEqualTo(DAY);
        assertThat(renew(child(secret, HOUR, YEAR, YEAR), YEAR)).isEqualTo(SignInEnds.MAX_LIFETIME);
        assertThat(renew(child(secret, HOUR, Duration.ZERO, YEAR), DAY)).isEqualTo(HOUR);
    }

    @Test
    void anOperatorCanForbidRenewals() {
        registry.change(new ApplicationCommand.Change("web", Settings.ofSelfRenewal(false)));

        assertThat(renew(signIn(secret), DAY)).isEqualTo(HOUR);
    }

    @Test
    void aRevocationEndsATokenAndItsDescendantsForGood() {
        String parent = signIn(secret);
        String child = child(parent, DAY, DAY, DAY);
        String grandchild = child(child, DAY, DAY, DAY);
        String sibling = child(parent, DAY, DAY, DAY);
        renew(parent, HOUR.multipliedBy(5));

        revoke(child);
        Stream.of(child, grandchild).forEach(it -> registry.assertRefused(it, "was revoked"));
        assertThat(Stream.of(secret, parent, sibling).map(registry::nameOf)).containsOnly("web");

        revoke(parent);
        registry.pass(HOUR.multipliedBy(6));
        revoke(signIn(secret));
        assertThat(registry.current().signIns().byApplication().values())
                .singleElement()
                .satisfies(it -> assertThat(it).hasSize(2));
        Stream.of(parent, sibling).forEach(it -> registry.assertRefused(it, "has expired"));
    }

    @Test
    void aRevocationThatOvertakesARenewalWins() {
        String token = signIn(secret);
        registry.beforeRenewal = () -> revoke(token);

        assertFails(() -> renew(token, DAY), ProblemKind.NOT_SIGNED_IN);
        registry.assertRefused(token, "was revoked");
    }

    @Test
    void anApiTokenRevokesItselfAndItsTokensButNoOtherCredential() {
        String other = registry.apiToken("web", DAY).secret();
        String token = signIn(secret);

        revoke(secret);

        registry.assertRefused(secret, "unknown or revoked");
        registry.assertRefused(token, "removed");
        assertThat(registry.nameOf(other)).isEqualTo("web");
    }

    @Test
    void aTokenHasAtMostSevenAncestors() {
        String youngest = Stream.iterate(secret, it -> child(it, HOUR, HOUR, HOUR))
                .skip(SignInTokens.MAX_LINKS)
                .findFirst()
                .orElseThrow();

        assertThat(registry.nameOf(youngest)).isEqualTo("web");
        assertFails(() -> child(youngest, HOUR, HOUR, HOUR), ProblemKind.MALFORMED_REQUEST);
    }

    @Test
    void renewsNoMoreTokensThanTheBoundOfTheApplication() {
        IntStream.range(0, SignInEnds.MAX_OF_APPLICATION)
                .forEach(_ -> assertThat(renew(signIn(secret), DAY)).isEqualTo(DAY));

        assertThat(renew(signIn(secret), DAY)).isEqualTo(HOUR);
        assertThat(renew(signIn(application("other", YEAR)), DAY)).isEqualTo(DAY);
    }

    @Test
    void atTheBoundARevocationEndsTheOldestTokensOfItsOwnApplication() {
        String foreign = signIn(application("other", YEAR));
        String oldest = child(secret, YEAR, YEAR, YEAR);
        List<String> revoked = Stream.generate(() -> signIn(secret))
                .limit(SignInEnds.MAX_OF_APPLICATION + 1)
                .toList();
        String newest = signIn(secret);
        revoked.stream().skip(1).forEach(this::revoke);
        assertThat(registry.nameOf(oldest)).isEqualTo("web");

        revoke(revoked.getFirst());

        for (String token : revoked) {
            registry.assertRefused(token, "was revoked");
            registry.pass(Duration.ofSeconds(2));
        }
        assertThat(Stream.of(foreign, newest).map(registry::nameOf)).containsExactly("other", "web");
        registry.pass(SignInEnds.MAX_LIFETIME.minus(HOUR));
        revoke(signIn(secret));
        registry.assertRefused(oldest, "was revoked");
    }

    @Test
    void aFullTableCostsOnlyTheApplicationsThatHaveFilledIt() {
        String bystander = signIn(secret);
        renew(bystander, DAY);
        assertThat(usage()).isEqualTo(new SignInEnds.Usage(1, 0, false));
        for (int i = 0; i < SignInEnds.MAX_OF_CLUSTER / SignInEnds.MAX_OF_APPLICATION; i++) {
            String busy = application("busy" + i, YEAR);
            IntStream.range(0, SignInEnds.MAX_OF_APPLICATION).forEach(_ -> revoke(signIn(busy)));
            assertThat(usage()).isEqualTo(new SignInEnds.Usage(1, (i + 1) * SignInEnds.MAX_OF_APPLICATION, true));
        }
        String token = signIn(secret);

        revoke(token);

        registry.assertRefused(token, "was revoked");
        assertThat(registry.nameOf(bystander)).isEqualTo("web");
        assertThat(ApplicationCodec.encode(registry.current())).hasSizeLessThan(13 << 10);
        registry.pass(SignInEnds.MAX_LIFETIME.plus(HOUR));
        assertThat(usage()).isEqualTo(new SignInEnds.Usage(0, 0, false));
    }

    private SignInEnds.Usage usage() {
        return registry.current().signIns().usageAt(registry.now.toEpochMilli());
    }
}
