package io.craton.hsm.ops.route.key;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import io.craton.hsm.core.admin.AdminOperation;
import io.craton.hsm.core.lifecycle.StateChange;
import io.craton.hsm.ops.api.key.Deletion;
import io.craton.hsm.ops.api.key.StateRequest;
import io.craton.hsm.ops.route.Fixture;
import io.craton.hsm.ops.route.GivenApprovals;
import io.craton.hsm.ops.route.KeyFixture;
import io.craton.hsm.ops.route.RouteResult;
import java.util.List;
import java.util.Map;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

class KeyStateResourceTest {
    private static final Map<String, String> REASON = Map.of("reason", "incident 42");
    private static final Map<String, String> ONE_VERSION = Map.of("reason", "incident 42", "allVersions", "false");

    private final KeyFixture keys = new KeyFixture();
    private final String key = keys.generate("ec", "signing");

    @AfterEach
    void close() {
        keys.close();
    }

    @Test
    void suspendsAPairAndShowsWhoDidItAndWhy() {
        JsonNode changed = KeyFixture.done(keys.call(AdminOperation.KEY_SUSPEND, key, REASON));

        JsonNode shown = keys.show(key);
        assertThat(changed.path("objects").asText().split(",", -1))
                .containsExactlyInAnyOrderElementsOf(shown.path("objects").findValuesAsText("object"));
        assertThat(shown.at("/key/state").asText()).isEqualTo("suspended");
        assertThat(shown.at("/stateRecord/changedBy").asText()).isEqualTo("certificate:anne");
        assertThat(shown.at("/stateRecord/reason").asText()).isEqualTo("incident 42");
        assertThat(keys.list(Map.of("state", "suspended")).path("keys")).hasSize(1);
        assertThat(KeyFixture.refusal(keys.call(AdminOperation.KEY_CSR, key, Map.of("subject", "CN=a"))))
                .contains("is suspended");

        KeyFixture.done(keys.call(AdminOperation.KEY_ACTIVATE, key, REASON));
        KeyFixture.done(keys.call(AdminOperation.KEY_CSR, key, Map.of("subject", "CN=a")));
    }

    @Test
    void namesTheVersionsThatASuspensionLeavesActive() {
        KeyFixture.done(keys.call(AdminOperation.KEY_ROTATE, key, Map.of()));

        JsonNode changed = KeyFixture.done(keys.call(AdminOperation.KEY_SUSPEND, "signing", ONE_VERSION));

        assertThat(changed.at("/warnings/0/code").asText()).isEqualTo("other-versions-active");
        assertThat(changed.path("words").asText()).contains("other active versions: 1.");
    }

    @Test
    void changesAllVersionsThatCanGetTheState() {
        Map<String, String> all = Map.of("reason", "incident 42", "allVersions", "true");
        KeyFixture.done(keys.call(AdminOperation.KEY_ROTATE, "signing", Map.of()));
        KeyFixture.done(keys.call(AdminOperation.KEY_ROTATE, "signing", Map.of()));
        KeyFixture.done(keys.call(AdminOperation.KEY_DEACTIVATE, "signing.v1", REASON));
        KeyFixture.done(keys.call(AdminOperation.KEY_SUSPEND, "signing", ONE_VERSION));

        assertThat(KeyFixture.done(keys.call(AdminOperation.KEY_SUSPEND, "signing", all))
                        .path("words")
                        .asText())
                .endsWith("in versions 2 and 3.");
        assertThat(states()).containsExactly("deactivated", "suspended", "suspended");
        KeyFixture.done(keys.call(AdminOperation.KEY_ACTIVATE, "signing", all));
        assertThat(states()).containsExactly("deactivated", "active", "active");
    }

    @Test
    void stopsAndResumesAllVersionsUnlessOneIsNamed() {
        rotateTwice();

        KeyFixture.done(keys.call(AdminOperation.KEY_SUSPEND, "signing", REASON));
        assertThat(states()).containsOnly("suspended");
        KeyFixture.done(keys.call(AdminOperation.KEY_ACTIVATE, "signing.v2", REASON));
        assertThat(states()).containsExactly("suspended", "active", "suspended");
        KeyFixture.done(keys.call(AdminOperation.KEY_ACTIVATE, "signing", REASON));
        assertThat(states()).containsOnly("active");

        KeyFixture.done(keys.call(AdminOperation.KEY_COMPROMISE, "signing.v2", REASON));
        assertThat(states()).containsExactly("active", "compromised", "active");
        KeyFixture.done(keys.call(AdminOperation.KEY_DEACTIVATE, "signing", REASON));
        assertThat(states()).containsExactly("deactivated", "compromised", "deactivated");
        assertThat(KeyFixture.refusal(keys.call(AdminOperation.KEY_ACTIVATE, "signing", REASON)))
                .contains("only if it is");
        KeyFixture.done(keys.call(AdminOperation.KEY_COMPROMISE, "signing", REASON));
        assertThat(states()).containsOnly("compromised");
    }

    @Test
    void stopsTheWholeKeyByAHandleFromBeforeItsRotationsWithoutAPin() {
        rotateTwice();
        KeyFixture.done(keys.call(AdminOperation.KEY_ROTATE, "signing", Map.of("stage", true)));

        keys.logOut();
        KeyFixture.done(keys.call(AdminOperation.KEY_SUSPEND, key, REASON));
        KeyFixture.done(keys.call(AdminOperation.KEY_COMPROMISE, key, ONE_VERSION));
        keys.logIn();

        assertThat(states()).containsExactly("compromised", "suspended", "suspended");
        assertThat(keys.show("signing.v4").at("/key/state").asText()).isEqualTo("suspended");
    }

    @Test
    void anApprovedStopCoversTheVersionsThatWereAddedSince() {
        var approved = keys.approve(AdminOperation.KEY_COMPROMISE, key, new StateRequest("leaked", null));
        rotateTwice();

        Fixture.value(approved.get(), Object.class);

        assertThat(states()).containsOnly("compromised");
    }

    @Test
    void doesNotEndALaterSuspensionOfAnyVersionWithAnEarlierApproval() {
        rotateTwice();
        KeyFixture.done(keys.call(AdminOperation.KEY_SUSPEND, "signing", ONE_VERSION));
        var approved = keys.approve(AdminOperation.KEY_ACTIVATE, "signing", new StateRequest("resolved", null));
        KeyFixture.done(keys.call(AdminOperation.KEY_SUSPEND, "signing.v1", REASON));

        assertThat(Fixture.reason(approved.get())).isEqualTo(GivenApprovals.OVERTAKEN);
    }

    @Test
    void showsAKeyAsPartlyStoppedWhileAnotherVersionWorks() {
        rotateTwice();
        KeyFixture.done(keys.call(AdminOperation.KEY_DEACTIVATE, "signing.v2", REASON));
        KeyFixture.done(keys.call(AdminOperation.KEY_COMPROMISE, "signing", ONE_VERSION));

        assertThat(keys.show("signing").at("/key/availability/workingVersions")).hasToString("[1]");
        assertThat(keys.list(Map.of("perKey", "true")).at("/keys/0/availability/workingVersions"))
                .hasToString("[1]");

        KeyFixture.done(keys.call(AdminOperation.KEY_SUSPEND, "signing", REASON));
        assertThat(states()).containsExactly("suspended", "deactivated", "compromised");
        assertThat(keys.show("signing").at("/key/availability/workingVersions")).isEmpty();
    }

    private void rotateTwice() {
        KeyFixture.done(keys.call(AdminOperation.KEY_ROTATE, "signing", Map.of()));
        KeyFixture.done(keys.call(AdminOperation.KEY_ROTATE, "signing", Map.of()));
    }

    @Test
    void disablesAllVersionsAndKeepsTheirOtherStates() {
        KeyFixture.done(keys.call(AdminOperation.KEY_ROTATE, "signing", Map.of()));
        KeyFixture.done(keys.call(AdminOperation.KEY_ROTATE, "signing", Map.of()));
        KeyFixture.done(keys.call(AdminOperation.KEY_DEACTIVATE, "signing.v1", REASON));

        keys.logOut();
        KeyFixture.done(keys.call(AdminOperation.KEY_DISABLE, key, REASON));
        keys.logIn();
        KeyFixture.done(
                keys.call(AdminOperation.KEY_SUSPEND, "signing", Map.of("reason", "too", "allVersions", "true")));
        assertThat(states()).containsOnly("disabled");
        assertThat(keys.show("signing").at("/stateRecord/holds/0").asText()).isEqualTo("operator");
        assertThat(keys.list(Map.of("state", "disabled")).path("keys")).isNotEmpty();

        KeyFixture.done(keys.call(AdminOperation.KEY_ENABLE, "signing", REASON));
        assertThat(states()).containsExactly("deactivated", "suspended", "suspended");
    }

    @Test
    void destroysADisabledKeyWithoutEnablingIt() {
        KeyFixture.done(keys.call(AdminOperation.KEY_DISABLE, key, REASON));
        KeyFixture.done(keys.call(AdminOperation.KEY_DESTROY, key, Map.of()));

        assertThat(KeyFixture.done(keys.call(AdminOperation.KEY_SHOW_STATE, key, Map.of()))
                        .path("state")
                        .asText())
                .isEqualTo("destroyed");
    }

    @Test
    void doesNotLiftALaterHoldWithAnEarlierApproval() {
        KeyFixture.done(keys.call(AdminOperation.KEY_DISABLE, key, REASON));
        var approved = keys.approve(AdminOperation.KEY_ENABLE, key, new StateRequest("resolved", null));
        KeyFixture.done(keys.call(AdminOperation.KEY_DISABLE, key, REASON));

        assertThat(Fixture.reason(approved.get())).isEqualTo(GivenApprovals.OVERTAKEN);
        assertThat(keys.show(key).at("/key/state").asText()).isEqualTo("disabled");
    }

    private List<String> states() {
        return Stream.of("signing.v1", "signing.v2", "signing")
                .map(name -> keys.show(name).at("/key/state").asText())
                .toList();
    }

    @Test
    void doesNotExecuteAnApprovalOnAnotherKeyOfTheSameName() {
        Supplier<RouteResult<?>> compromise =
                keys.approve(AdminOperation.KEY_COMPROMISE, "signing", new StateRequest("leaked", null));
        Supplier<RouteResult<?>> destroy =
                keys.approve(AdminOperation.KEY_DESTROY, "signing", new Deletion.Destroy(false));
        Fixture.value(destroy.get(), Object.class);
        String other = keys.generate("ec", "signing");

        assertThat(List.of(compromise, destroy))
                .allSatisfy(
                        approved -> assertThat(Fixture.reason(approved.get())).isEqualTo(GivenApprovals.OVERTAKEN));
        assertThat(keys.show(other).at("/key/state").asText()).isEqualTo("active");
    }

    @Test
    void explainsWhyAChangeIsRefused() {
        KeyFixture.done(keys.call(AdminOperation.KEY_DEACTIVATE, key, REASON));

        assertThat(KeyFixture.refusal(keys.call(AdminOperation.KEY_ACTIVATE, key, REASON)))
                .contains("only if it is pre-active or suspended");
        assertThat(KeyFixture.refusal(keys.call(AdminOperation.KEY_SUSPEND, "2000000000", REASON)))
                .contains("no such key");
    }

    @Test
    void requiresAReasonOfOneLine() {
        String longest = "x".repeat(StateChange.MAX_REASON_BYTES);
        for (String reason : List.of(" ", "two\nlines", longest + "x")) {
            assertThat(KeyFixture.refusal(keys.call(AdminOperation.KEY_SUSPEND, key, Map.of("reason", reason))))
                    .contains("one line");
        }
        KeyFixture.done(keys.call(AdminOperation.KEY_SUSPEND, key, Map.of("reason", longest)));
    }

    @Test
    void remembersThatADestroyedKeyWasCompromised() {
        KeyFixture.done(keys.call(AdminOperation.KEY_COMPROMISE, key, REASON));
        KeyFixture.done(keys.call(AdminOperation.OBJECT_DESTROY, key, Map.of()));

        JsonNode state = KeyFixture.done(keys.call(AdminOperation.KEY_SHOW_STATE, key, Map.of()));

        assertThat(state.path("state").asText()).isEqualTo("destroyed");
        assertThat(state.path("changedTo").asText()).isEqualTo("compromised");
        assertThat(KeyFixture.refusal(keys.call(AdminOperation.KEY_ACTIVATE, key, REASON)))
                .contains("destroyed");
    }
}
