package io.craton.hsm.ops.route.key;

import static io.craton.hsm.ops.route.KeyFixture.done;
import static io.craton.hsm.ops.route.KeyFixture.refusal;
import static org.assertj.core.api.Assertions.assertThat;

import io.craton.hsm.core.admin.AdminOperation;
import io.craton.hsm.core.hsm.KeyRequest;
import io.craton.hsm.core.hsm.KeyScope;
import io.craton.hsm.core.id.ObjectHandle;
import io.craton.hsm.core.key.KeyChange;
import io.craton.hsm.core.key.KeyEdit;
import io.craton.hsm.core.mechanism.Operation;
import io.craton.hsm.ops.api.key.ConstraintRemoval;
import io.craton.hsm.ops.http.JsonCaller.Reply;
import io.craton.hsm.ops.route.Fixture;
import io.craton.hsm.ops.route.GivenApprovals;
import io.craton.hsm.ops.route.KeyFixture;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

class KeyConstraintResourceTest {
    private final KeyFixture keys = new KeyFixture();
    private final String key = keys.generate("aes", "orders");

    @AfterEach
    void close() {
        keys.close();
    }

    private void constrain(KeyEdit... edits) {
        keys.as(
                "shop",
                1,
                session -> new KeyRequest.Change(
                        KeyScope.of(session),
                        new ObjectHandle(Long.parseLong(key)),
                        new KeyChange.Edit(List.of(edits), false)));
    }

    private List<String> kinds() {
        return keys.show(key).path("constraints").findValuesAsText("kind");
    }

    private Reply remove(String kind) {
        return keys.call(AdminOperation.KEY_CONSTRAINT_REMOVE, key, Map.of("kind", kind));
    }

    @Test
    void namesTheConstraintThatProtectsAKey() {
        constrain(new KeyEdit.DeletionProtection(true));
        assertThat(refusal(keys.call(AdminOperation.KEY_DESTROY, key, Map.of())))
                .contains("removing the constraint deletion-protection");

        done(remove("deletion-protection"));

        assertThat(refusal(remove("deletion-protection"))).contains("has no constraint deletion-protection");
        assertThat(refusal(remove("other"))).contains("must be one of: approval, deletion-protection, ");
        done(keys.call(AdminOperation.KEY_DESTROY, key, Map.of()));
    }

    @Test
    void showsEveryKindAndRemovesOneAtATime() {
        done(keys.call(AdminOperation.KEY_ROTATE, key, Map.of()));
        constrain(
                new KeyEdit.DeletionProtection(true),
                new KeyEdit.MinDecryptionVersion(2),
                new KeyEdit.MinEncryptionVersion(2),
                new KeyEdit.ImportOnly(true),
                new KeyEdit.VersionLifetime(86_400_000),
                new KeyEdit.KeptVersions(5),
                new KeyEdit.CheckAndSet(true),
                new KeyEdit.NotBefore(1_000),
                new KeyEdit.Expires(2_000),
                new KeyEdit.ProcessStart(1_000),
                new KeyEdit.PermittedOperations(List.of(Operation.DECRYPT)),
                new KeyEdit.SoftDeletion(true));
        List<String> left = new ArrayList<>(Stream.of(ConstraintKind.values())
                .filter(it -> it != ConstraintKind.APPROVAL)
                .map(ConstraintKind::word)
                .toList());
        assertThat(keys.show(key).at("/key/availability/level").asText()).isEqualTo("disabled");

        while (!left.isEmpty()) {
            assertThat(kinds()).isEqualTo(left);
            done(remove(left.removeFirst()));
        }

        assertThat(kinds()).isEmpty();
        assertThat(keys.show(key).at("/key/availability/level").asText()).isEqualTo("enabled");
    }

    @Test
    void appliesAnApprovalOnlyToTheValueThatWasApproved() {
        constrain(new KeyEdit.Expires(2_000));
        var approved = keys.approve(AdminOperation.KEY_CONSTRAINT_REMOVE, key, new ConstraintRemoval("expiry"));
        constrain(new KeyEdit.Expires(1_000));

        assertThat(Fixture.reason(approved.get())).isEqualTo(GivenApprovals.OVERTAKEN);
        assertThat(kinds()).containsExactly("expiry");
    }
}
