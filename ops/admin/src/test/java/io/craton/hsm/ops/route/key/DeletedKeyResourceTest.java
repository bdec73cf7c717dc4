package io.craton.hsm.ops.route.key;

import static org.assertj.core.api.Assertions.assertThat;

import io.craton.hsm.core.Slice;
import io.craton.hsm.core.admin.AdminOperation;
import io.craton.hsm.core.fault.Outcome;
import io.craton.hsm.core.fault.Refusal;
import io.craton.hsm.core.hsm.HsmRequest;
import io.craton.hsm.core.hsm.KeyRequest;
import io.craton.hsm.core.hsm.KeyScope;
import io.craton.hsm.core.hsm.OperationSpec;
import io.craton.hsm.core.id.ObjectHandle;
import io.craton.hsm.core.key.KeySelector;
import io.craton.hsm.core.key.KeyTarget;
import io.craton.hsm.core.key.SecretChange;
import io.craton.hsm.core.mechanism.Mechanism;
import io.craton.hsm.core.mechanism.MechanismParameters;
import io.craton.hsm.core.object.AttributeType;
import io.craton.hsm.core.object.Attributes;
import io.craton.hsm.core.object.NameKind;
import io.craton.hsm.core.object.ObjectClass;
import io.craton.hsm.ops.route.KeyFixture;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** Operators list deleted keys, bring them back and erase them. */
class DeletedKeyResourceTest {
    private final KeyFixture keys = new KeyFixture();
    private final String web = keys.generate("generic-secret", "web");

    @AfterEach
    void close() {
        keys.close();
    }

    private Outcome<byte[]> mac() {
        OperationSpec use = new OperationSpec(
                Mechanism.SHA256_HMAC, MechanismParameters.None.NONE, new ObjectHandle(Long.parseLong(web)));
        return keys.ask(session -> new HsmRequest.Sign(session, use, Slice.of(new byte[1])));
    }

    private String destroy() {
        return KeyFixture.done(keys.call(AdminOperation.KEY_DESTROY, "web", Map.of()))
                .path("words")
                .asText();
    }

    private List<String> deleted() {
        return KeyFixture.done(keys.call(AdminOperation.KEY_LIST_DELETED, "", Map.of()))
                .findValuesAsText("name");
    }

    @Test
    void aKeyThatAProgramDestroyedStopsAtOnceAndComesBack() {
        byte[] before = Refusal.valueOf(mac());
        Refusal.valueOf(
                keys.ask(session -> new HsmRequest.DestroyObject(session, new ObjectHandle(Long.parseLong(web)))));
        assertThat(mac().isDone()).isFalse();
        assertThat(deleted()).containsExactly("web");

        KeyFixture.done(keys.call(AdminOperation.KEY_UNDELETE, "web", Map.of()));

        assertThat(Refusal.valueOf(mac())).isEqualTo(before);
        assertThat(deleted()).isEmpty();
    }

    @Test
    void aNameThatWasUsedAgainNeedsAHandleAndANewName() {
        assertThat(destroy()).contains("undelete it for 7 days");
        keys.generate("aes", "web");
        destroy();
        keys.generate("ec", "web");

        assertThat(KeyFixture.refusal(keys.call(AdminOperation.KEY_UNDELETE, "web", Map.of())))
                .contains("2 deleted keys", web);
        assertThat(KeyFixture.refusal(keys.call(AdminOperation.KEY_UNDELETE, web, Map.of())))
                .contains("new name");
        KeyFixture.done(keys.call(AdminOperation.KEY_UNDELETE, web, Map.of("label", "old-web")));

        assertThat(keys.labelled("old-web")).isEqualTo(web);
    }

    @Test
    void theDestroyedLatestVersionOfASecretHasItsNumberInItsName() {
        KeyFixture.done(
                keys.call(AdminOperation.KEY_IMPORT, "", Map.of("secret", true, "label", "db", "file", "AAAA")));
        KeyFixture.done(keys.call(
                AdminOperation.KEY_IMPORT,
                "",
                Map.of("secret", true, "key", keys.labelled("db"), "newVersion", true, "file", "BBBB")));
        Attributes standIn = Attributes.builder()
                .put(ObjectClass.DATA)
                .put(AttributeType.TOKEN, true)
                .put(AttributeType.PRIVATE, true)
                .putText(AttributeType.LABEL, "db")
                .build();
        KeyTarget secret = KeyTarget.of(new KeySelector.Named("db", NameKind.SECRET, false));
        Refusal.valueOf(keys.ask(session -> new KeyRequest.ChangeSecret(
                KeyScope.of(session), secret, new SecretChange.Destroy(List.of(2)), standIn)));

        assertThat(deleted()).containsExactly("db.v2");
        KeyFixture.done(keys.call(AdminOperation.KEY_UNDELETE, "db.v2", Map.of()));
        assertThat(deleted()).isEmpty();
    }

    @Test
    void neitherAPurgedNorAnExpiredKeyComesBack() {
        destroy();
        KeyFixture.done(keys.call(AdminOperation.KEY_PURGE, "web", Map.of()));
        assertThat(KeyFixture.refusal(keys.call(AdminOperation.KEY_UNDELETE, web, Map.of())))
                .contains("no such deleted key");

        keys.generate("aes", "web");
        destroy();
        keys.token().clockOffset(Duration.ofDays(8));
        assertThat(deleted()).isEmpty();
    }

    @Test
    void aTokenCanEraseAtOnce() {
        KeyFixture.done(keys.asSecurityOfficer(AdminOperation.TOKEN_SET_RETENTION, Map.of("days", 0)));

        assertThat(destroy()).contains("cannot be undone");
        assertThat(deleted()).isEmpty();
    }
}
