package io.craton.hsm.ops.route.application;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.craton.hsm.core.Octets;
import io.craton.hsm.core.access.Grant;
import io.craton.hsm.core.application.ApplicationInterface;
import io.craton.hsm.core.application.ClientProfile;
import io.craton.hsm.core.application.Credential;
import io.craton.hsm.core.application.SecretKind;
import io.craton.hsm.ops.api.Endpoint;
import io.craton.hsm.ops.api.application.ApplicationApi;
import io.craton.hsm.ops.api.application.ApplicationEntry;
import io.craton.hsm.ops.api.application.ClientKind;
import io.craton.hsm.ops.api.application.ClientSettings;
import io.craton.hsm.ops.api.application.Onboarding;
import java.io.IOException;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** A repetition of {@code onboard} fails, before it changes anything, unless the application is as it asks. */
class OnboardingTest {
    private static final String GRANT = "slot=0 label=odrers allow=use";
    private static final String ID = "A".repeat(20);

    /** Onboards an application that exists for AWS with {@link #GRANT}. */
    private static Onboarding.Registered repeat(String clients, String description, String grant, long expiresMillis)
            throws IOException {
        return repeat(ApplicationEntry.State.ACTIVE, List.of("aws"), clients, description, grant, expiresMillis);
    }

    private static Onboarding.Registered repeat(
            ApplicationEntry.State state,
            List<String> interfaces,
            String clients,
            String description,
            String grant,
            long expiresMillis)
            throws IOException {
        Credential key = new Credential.Generated(SecretKind.ACCESS_KEY, ID, Octets.EMPTY, expiresMillis);
        ClientSettings settings = ClientSettingsReader.of(
                "",
                ClientSettingsTest.application(
                        Set.of(ApplicationInterface.AWS, ApplicationInterface.VAULT), List.of(key), ClientProfile.NONE),
                List.of(),
                List.of(),
                List.of(),
                List.of(),
                List.of());
        ApplicationEntry shop = new ApplicationEntry(
                "shop",
                "Shop",
                ClientProfile.NONE.text(),
                state,
                interfaces,
                List.of(new ApplicationEntry.Rule(key.text(), "")),
                List.of(),
                List.of(),
                List.of(),
                List.of(new ApplicationEntry.Rule(GRANT, "")),
                new ApplicationEntry.Limits(0, 0, 0, 0, 0),
                true,
                "",
                Instant.EPOCH,
                settings,
                null);
        Onboarding.Plan plan = new Onboarding.Plan(
                "shop",
                ClientKind.parseAll(List.of(clients.split(",", -1))),
                description,
                List.of(key.text()),
                Grant.parse(grant),
                false);
        return new Onboarding<>(new Unchangeable(shop), plan).register("shop");
    }

    @Test
    void namesAnInterfaceThatTheCredentialDoesNotServe() throws IOException {
        List<String> interfaces = ClientKind.interfacesOf(ClientKind.parseAll(List.of("aws", "vault")));

        assertThat(repeat(ApplicationEntry.State.ACTIVE, interfaces, "aws,vault", "Shop", GRANT, Long.MAX_VALUE)
                        .hints())
                .filteredOn(it -> it.contains("does not work yet"))
                .singleElement()
                .asString()
                .startsWith("Vault")
                .contains("credential create");
    }

    @Test
    void theSameRequestChangesNothing() throws IOException {
        assertThat(repeat("aws", "Shop", GRANT, Long.MAX_VALUE).settings()).contains("AWS_REGION");
    }

    @Test
    void aRepetitionReportsAnExpiredCredential() {
        assertThatThrownBy(() -> repeat("aws", "Shop", GRANT, 1)).hasMessageContaining("has expired");
    }

    @Test
    void aRevokedApplicationCannotBeOnboardedAgain() {
        assertThatThrownBy(() ->
                        repeat(ApplicationEntry.State.REVOKED, List.of("aws"), "aws", "Shop", GRANT, Long.MAX_VALUE))
                .hasMessageContaining("is revoked");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
        aws         | Shop  | slot=0 label=orders allow=use        | another grant
        aws         | Shop  | slot=0 label=odrers allow=use,create | another grant
        aws         | Shop  | slot=0 label=odrers allow=sign       | another grant
        aws-xks     | Shop  | slot=0 label=odrers allow=use        | another interface
        aws,aws-xks | Shop  | slot=0 label=odrers allow=use        | another interface
        aws         | Store | slot=0 label=odrers allow=use        | another description
        """)
    void aDifferentRequestFails(String clients, String description, String grant, String reason) {
        assertThatThrownBy(() -> repeat(clients, description, grant, Long.MAX_VALUE))
                .hasMessageContaining(reason);
    }

    @Test
    void refusesToCreateACertificateThatCouldNotWork() {
        List<ClientKind> clients = ClientKind.parseAll(List.of("pykmip", "pkcs11"));

        assertThatThrownBy(() -> new Onboarding.Plan("shop", clients, null, List.of(), null, false))
                .hasMessageContaining("work nowhere else");
    }

    private record Unchangeable(ApplicationEntry application) implements Onboarding.Calls<IOException> {
        @Override
        public Optional<ApplicationEntry> find() {
            return Optional.of(application);
        }

        @Override
        public <Q extends Record, R extends Record> R call(Endpoint<Q, R> endpoint, Q request, Object... path)
                throws IOException {
            if (!endpoint.equals(ApplicationApi.SHOW)) {
                throw refusal("unexpected change");
            }
            return endpoint.response().cast(application);
        }

        @Override
        public boolean hasPin() {
            return false;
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
