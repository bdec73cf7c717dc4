package io.craton.hsm.auth.application;

import static org.assertj.core.api.Assertions.assertThat;

import io.craton.hsm.auth.application.ApplicationAuthenticator.Proof;
import io.craton.hsm.auth.application.ApplicationAuthenticator.SignInToken;
import io.craton.hsm.core.application.ApplicationCommand;
import io.craton.hsm.core.application.ApplicationCommand.Settings;
import io.craton.hsm.core.application.ApplicationInterface;
import io.craton.hsm.core.application.Credential;
import io.craton.hsm.core.fault.ProblemKind;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Child tokens, and the chosen tokens of development mode. */
class DelegationTest {
    private static final Duration HOUR = Duration.ofHours(1);

    private final TestRegistry registry = new TestRegistry();

    @BeforeEach
    void register() {
        registry.create("web");
    }

    private SignInToken child(String parent, Duration lifetime) {
        return registry.authenticator.delegate(
                new Proof.Bearer(parent),
                new ApplicationAuthenticator.Lifetime(lifetime, Duration.ZERO, lifetime),
                ApplicationInterface.NATIVE,
                TestRegistry.ADDRESS);
    }

    @Test
    void aChildNeverOutlivesItsParent() {
        String parent = registry.apiToken("web", HOUR.multipliedBy(3)).secret();
        SignInToken child = child(parent, HOUR);

        assertThat(child.expires()).isEqualTo(registry.now.plus(HOUR));
        assertThat(child(child.token(), HOUR.multipliedBy(2)).expires()).isEqualTo(child.expires());
        assertThat(child(parent, Duration.ofDays(1)).expires()).isEqualTo(registry.now.plus(HOUR.multipliedBy(3)));
        registry.pass(HOUR);
        registry.assertRefused(child.token(), "expired");
    }

    @Test
    void aGrandchildEndsWhenTheCredentialIsRevoked() {
        IssuedSecret parent = registry.apiToken("web", HOUR);
        String grandchild = child(child(parent.secret(), HOUR).token(), HOUR).token();
        assertThat(registry.nameOf(grandchild)).isEqualTo("web");

        registry.remove("web", parent.credential().text());

        registry.assertRefused(grandchild, "removed");
    }

    @Test
    void aChosenTokenWorksOnlyWhileItIsRegistered() {
        Credential chosen = ApiTokens.chosen("root", registry.now.plus(HOUR));
        registry.change(new ApplicationCommand.Change("web", Settings.of(List.of(chosen), List.of())));

        assertThat(registry.nameOf("root")).isEqualTo("web");
        TestRegistry.assertFails(() -> registry.nameOf("root2"), ProblemKind.NOT_SIGNED_IN);
        registry.remove("web", chosen.text());
        TestRegistry.assertFails(() -> registry.nameOf("root"), ProblemKind.NOT_SIGNED_IN);
    }
}
