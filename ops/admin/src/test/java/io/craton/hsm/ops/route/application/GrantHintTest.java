package io.craton.hsm.ops.route.application;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.craton.hsm.core.access.AccessPolicy;
import io.craton.hsm.core.access.Grant;
import io.craton.hsm.core.admin.AdminOperation;
import io.craton.hsm.core.application.Credential;
import io.craton.hsm.core.application.RegisteredApplication;
import io.craton.hsm.core.application.ResourceLimits;
import io.craton.hsm.ops.api.application.ApplicationEntry.GrantedKey;
import io.craton.hsm.ops.api.application.ApplicationEntry.GrantedKeys;
import io.craton.hsm.ops.route.ApiCall;
import io.craton.hsm.ops.route.KeyFixture;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

class GrantHintTest {
    private static final Duration PATIENCE = Duration.ofSeconds(60);

    private final KeyFixture keys = new KeyFixture().withAllSlots();

    @AfterEach
    void close() {
        keys.close();
    }

    @Test
    void checksSecretKeysOnlyIfTheTokenCanReadThem() {
        keys.generate("aes", "data");
        keys.logOut();
        assertThat(awaitedHint("slot=0 label=data")).contains("keys of token \"demo\" were not checked");

        KeyFixture.done(keys.asSecurityOfficer(
                AdminOperation.TOKEN_SET_UNATTENDED, Map.of("unattended", true, "userPin", "1234")));

        assertThat(awaitedHint("slot=0 label=date")).startsWith("No key matches this grant");
        assertThat(hint("slot=0 label=data")).isEmpty();
        assertThat(hint("slot=all key-type=aes")).isEmpty();
    }

    @Test
    void warnsAnApplicationWithoutAPinOfAnAttendedToken() {
        for (String grant : List.of("slot=0 keys=all", "slot=all keys=all")) {
            assertThat(await().atMost(PATIENCE).until(() -> warning("jwt:ci,sub=web", grant), Optional::isPresent))
                    .hasValueSatisfying(it -> assertThat(it).contains("token unattended on --slot 0"));
        }
        assertThat(warning("cn:web", "slot=all keys=all")).isEmpty();

        KeyFixture.done(keys.asSecurityOfficer(
                AdminOperation.TOKEN_SET_UNATTENDED, Map.of("unattended", true, "userPin", "1234")));

        assertThat(warning("jwt:ci,sub=web", "slot=0 keys=all")).isEmpty();
    }

    @Test
    void listsTheGrantedKeysAndSaysWhenThereMayBeMore() {
        IntStream.range(0, GrantedKeySearch.MAX_KEYS).forEach(i -> keys.generate("aes", "data-" + i));
        keys.generate("ec", "tls");

        await().atMost(PATIENCE).untilAsserted(() -> {
            assertThat(granted("slot=all key-type=ec"))
                    .isEqualTo(new GrantedKeys(List.of(new GrantedKey(0, "demo", "tls")), true));
            GrantedKeys most = granted("slot=0 label=data-*");
            assertThat(most.found()).hasSize(GrantedKeySearch.MAX_KEYS);
            assertThat(most.complete()).isTrue();
            assertThat(granted("slot=0 keys=all")).isEqualTo(new GrantedKeys(most.found(), false));
        });
        keys.logOut();
        assertThat(granted("slot=0 label=data-*")).isEqualTo(new GrantedKeys(List.of(), false));
    }

    private Optional<String> warning(String credential, String grant) {
        RegisteredApplication web = new RegisteredApplication(
                "web",
                1,
                "",
                List.of(Credential.parse(credential)),
                List.of(),
                AccessPolicy.NONE,
                ResourceLimits.DEFAULT,
                false,
                new RegisteredApplication.Author("anne", 0));
        return GrantHint.ofAttendedToken(keys.node(), web, Grant.parse(grant));
    }

    /** A busy machine may miss the time for a hint. */
    private String awaitedHint(String grant) {
        return await().atMost(PATIENCE)
                .until(() -> hint(grant), Optional::isPresent)
                .orElseThrow();
    }

    private Optional<String> hint(String grant) {
        return GrantHint.of(keys.node(), call(grant), Grant.parse(grant));
    }

    private GrantedKeys granted(String grant) {
        return GrantedKeySearch.of(
                keys.node(), call(grant), new AccessPolicy(List.of(Grant.parse(grant)), AccessPolicy.NONE.rates()));
    }

    private ApiCall<String> call(String grant) {
        return new ApiCall<>(
                "1",
                "192.0.2.1",
                List.of(),
                Optional.of(keys.caller.operator()),
                Map.of(),
                grant,
                System.nanoTime() + PATIENCE.toNanos());
    }
}
