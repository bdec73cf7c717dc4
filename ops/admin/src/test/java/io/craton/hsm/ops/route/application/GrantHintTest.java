package io.craton.hsm.ops.route.application;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import io.craton.hsm.core.Octets;
import io.craton.hsm.core.access.AccessPolicy;
import io.craton.hsm.core.access.Grant;
import io.craton.hsm.core.access.Rates;
import io.craton.hsm.core.admin.AdminOperation;
import io.craton.hsm.core.application.ApplicationInterface;
import io.craton.hsm.core.application.RegisteredApplication;
import io.craton.hsm.core.application.ResourceLimits;
import io.craton.hsm.core.hsm.HsmRequest;
import io.craton.hsm.core.id.ObjectHandle;
import io.craton.hsm.core.id.SessionHandle;
import io.craton.hsm.core.mechanism.Mechanism;
import io.craton.hsm.core.object.AttributeType;
import io.craton.hsm.core.object.Attributes;
import io.craton.hsm.core.object.Template;
import io.craton.hsm.ops.api.application.ApplicationEntry.GrantedKey;
import io.craton.hsm.ops.api.application.ApplicationEntry.GrantedKeys;
import io.craton.hsm.ops.route.ApiCall;
import io.craton.hsm.ops.route.KeyFixture;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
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
            assertThat(await().atMost(PATIENCE)
                            .until(() -> warning(ApplicationInterface.VAULT, grant), Optional::isPresent))
                    .hasValueSatisfying(it -> assertThat(it).contains("token unattended on"));
        }
        assertThat(warning(ApplicationInterface.PKCS11, "slot=all keys=all")).isEmpty();

        KeyFixture.done(keys.asSecurityOfficer(
                AdminOperation.TOKEN_SET_UNATTENDED, Map.of("unattended", true, "userPin", "1234")));

        assertThat(warning(ApplicationInterface.VAULT, "slot=0 keys=all")).isEmpty();
    }

    @Test
    void listsTheGrantedKeysAndSaysWhenThereMayBeMore() {
        IntStream.range(0, GrantedKeySearch.MAX_KEYS).forEach(i -> keys.generate("aes", "data-" + i));
        keys.generate("ec", "tls");

        await().atMost(PATIENCE).untilAsserted(() -> {
            assertThat(granted("slot=all key-type=ec"))
                    .isEqualTo(new GrantedKeys(List.of(new GrantedKey(0, "demo", "tls")), true, List.of()));
            assertThat(granted("slot=0 label=tsl").unmatchedGrants()).containsExactly("slot=0 label=tsl allow=use");
            assertThat(granted("slot=0 label=next allow=create").unmatchedGrants())
                    .isEmpty();
            GrantedKeys most = granted("slot=0 label=data-*");
            assertThat(most.found()).hasSize(GrantedKeySearch.MAX_KEYS);
            assertThat(most.complete()).isTrue();
            assertThat(granted("slot=0 keys=all")).isEqualTo(new GrantedKeys(most.found(), false, List.of()));
        });
        keys.logOut();
        assertThat(granted("slot=0 label=data-*")).isEqualTo(new GrantedKeys(List.of(), false, List.of()));
    }

    @Test
    void refusesAGrantThatMeetsTheKeyOfAnOwner() {
        KeyFixture.done(keys.asSecurityOfficer(
                AdminOperation.TOKEN_SET_UNATTENDED, Map.of("unattended", true, "userPin", "1234")));
        Attributes owned = Attributes.builder()
                .putText(AttributeType.VENDOR_OWNER, "storage")
                .build();
        assertThat(keys.ask(session -> aes(session, "orders", owned)).isDone()).isTrue();

        awaitRefusal("label=orders", "belongs to the owner \"storage\"");
        assertThat(List.of("label=orders owner=storage", "label=ord*", "label=order"))
                .allMatch(this::isAccepted);
        assertThat(keys.show("name:orders").path("owner").asText()).isEqualTo("storage");
    }

    @Test
    void refusesAGrantForANameThatAnotherApplicationHasTakenWithoutAGrantForIt() {
        keys.grant("java", "id=07 allow=use,create");
        Attributes id =
                Attributes.builder().put(AttributeType.ID, Octets.ofHex("07")).build();
        keys.as("java", 1, session -> aes(session, "orders", id));

        awaitRefusal("label=orders", "created by the application \"java\"");
        awaitRefusal("label=ord*", "created by the application \"java\"");
        assertThat(List.of("label=orders id=07", "id=07")).allMatch(this::isAccepted);
        assertThat(keys.show("name:orders").path("origin").asText()).isEqualTo("application java");
    }

    private static HsmRequest<ObjectHandle> aes(SessionHandle session, String label, Attributes more) {
        Attributes key = more.toBuilder()
                .put(AttributeType.TOKEN, true)
                .putText(AttributeType.LABEL, label)
                .put(AttributeType.VALUE_LEN, 32)
                .build();
        return new HsmRequest.GenerateKey(session, Mechanism.AES_KEY_GEN, Template.of(key));
    }

    private boolean isAccepted(String conditions) {
        Grant grant = Grant.parse("slot=0 " + conditions);
        return PlantedKeyCheck.checked(keys.node(), call(conditions), "shop", grant)
                .equals(grant);
    }

    private void awaitRefusal(String conditions, String words) {
        await().atMost(PATIENCE)
                .untilAsserted(
                        () -> assertThatThrownBy(() -> isAccepted(conditions)).hasMessageContaining(words));
    }

    private Optional<String> warning(ApplicationInterface used, String grant) {
        RegisteredApplication web = new RegisteredApplication(
                "web",
                1,
                "",
                Set.of(used),
                List.of(),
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

    @Test
    void warnsIfAGrantOnApprovalOverridesTheNewOne() {
        AccessPolicy policy =
                new AccessPolicy(List.of(Grant.parse("slot=0 label=root* allow=sign,on-approval")), Rates.UNLIMITED);

        assertThat(GrantHint.ofApproval(policy, Grant.parse("slot=0 label=r* allow=sign")))
                .isPresent();
        assertThat(GrantHint.ofApproval(policy, Grant.parse("slot=0 label=root* allow=sign")))
                .isPresent();
        assertThat(GrantHint.ofApproval(policy, Grant.parse("slot=0 label=root-test allow=sign")))
                .isEmpty();
        assertThat(GrantHint.ofApproval(policy, Grant.parse("slot=0 label=web allow=sign")))
                .isEmpty();
    }
}
