package io.craton.hsm.ops.route.application;

import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.craton.hsm.core.Octets;
import io.craton.hsm.core.application.ClientProfile;
import io.craton.hsm.core.application.Credential;
import io.craton.hsm.core.application.SecretKind;
import io.craton.hsm.ops.api.Endpoint;
import io.craton.hsm.ops.api.application.ApplicationEntry;
import io.craton.hsm.ops.api.application.ClientKind;
import io.craton.hsm.ops.api.application.ClientSettings;
import io.craton.hsm.ops.api.application.Onboarding;
import java.io.IOException;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

/** What {@code OnboardingIT} cannot show without waiting for a day. */
class OnboardingTest {
    @Test
    void aRepetitionReportsAnExpiredCredential() {
        Credential expired = new Credential.Generated(SecretKind.ACCESS_KEY, "A".repeat(20), Octets.EMPTY, 1);
        ClientSettings settings = ClientSettingsReader.of(
                "", List.of(expired), ClientProfile.NONE, List.of(), List.of(), List.of(), List.of(), List.of());
        ApplicationEntry shop = new ApplicationEntry(
                "shop",
                "",
                ClientProfile.NONE.text(),
                "active",
                false,
                false,
                List.of(new ApplicationEntry.Rule(expired.text(), "")),
                List.of(),
                List.of(),
                List.of(),
                List.of(),
                new ApplicationEntry.Limits(0, 0, 0, 0, 0),
                "",
                null,
                settings,
                null);
        Onboarding.Plan plan =
                new Onboarding.Plan("shop", ClientKind.parse("aws"), null, List.of(expired.text()), null, false);

        assertThatThrownBy(() -> new Onboarding<>(new Unchangeable(shop), plan).register("shop"))
                .hasMessageContaining("has expired");
    }

    private record Unchangeable(ApplicationEntry application) implements Onboarding.Calls<IOException> {
        @Override
        public Optional<ApplicationEntry> find() {
            return Optional.of(application);
        }

        @Override
        public <Q extends Record, R extends Record> R call(Endpoint<Q, R> endpoint, Q request, Object... path)
                throws IOException {
            throw refusal("unexpected call");
        }

        @Override
        public void setPin(int slot) throws IOException {
            throw refusal("unexpected PIN");
        }

        @Override
        public IOException refusal(String reason) {
            return new IOException(reason);
        }
    }
}
