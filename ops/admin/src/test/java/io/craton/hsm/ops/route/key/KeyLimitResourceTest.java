package io.craton.hsm.ops.route.key;

import static io.craton.hsm.ops.route.KeyFixture.done;
import static io.craton.hsm.ops.route.KeyFixture.refusal;
import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import io.craton.hsm.core.Octets;
import io.craton.hsm.core.admin.AdminOperation;
import io.craton.hsm.core.fault.Refusal;
import io.craton.hsm.core.hsm.HsmRequest;
import io.craton.hsm.core.id.ObjectHandle;
import io.craton.hsm.core.mechanism.Mechanism;
import io.craton.hsm.core.object.AttributeType;
import io.craton.hsm.core.object.Attributes;
import io.craton.hsm.core.object.Template;
import io.craton.hsm.keys.token.KeyWording;
import io.craton.hsm.ops.api.key.LimitRequest;
import io.craton.hsm.ops.http.JsonCaller.Reply;
import io.craton.hsm.ops.route.KeyFixture;
import java.util.Map;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

class KeyLimitResourceTest {
    private final KeyFixture keys = new KeyFixture();
    private final String key = done(keys.call(
                    AdminOperation.KEY_GENERATE, "", Map.of("type", "rsa", "label", "tls", "usage", "sign,encrypt")))
            .path("key")
            .asText();

    @AfterEach
    void close() {
        keys.close();
    }

    private Reply set(String json) {
        return keys.post(AdminOperation.KEY_LIMIT_SET, key, json.replace('\'', '"'));
    }

    private JsonNode show() {
        return done(keys.call(AdminOperation.KEY_LIMIT_SHOW, key, Map.of()));
    }

    @Test
    void showsTheCountsOfEachLimitAndTheUnlimitedOperations() {
        done(set("{'operation':'sign','total':3,'perDay':5000000000}"));
        keys.sign("web", key, Mechanism.SHA256_RSA_PKCS, 5);

        assertThat(show().at("/limits/0").toString().replace('"', '\''))
                .isEqualTo(
                        "{'operation':'sign','period':'total','max':3,'used':3,'reserved':0,'left':0,'blocked':false}");
        assertThat(show().path("unlimited")).extracting(JsonNode::asText).containsExactly("decrypt");
        assertThat(refusal(set("{'operation':'sign','used':2}"))).contains("already 3");

        done(keys.call(AdminOperation.KEY_LIMIT_REMOVE, key, Map.of("operation", "sign", "period", "total")));
        assertThat(show().path("limits"))
                .singleElement()
                .matches(limit -> limit.path("max").asLong() == 5_000_000_000L);
    }

    @Test
    void aLimitOnACopyIsTheLimitOfItsOriginal() {
        ObjectHandle original = new ObjectHandle(Long.parseLong(keys.generate("generic-secret", "mac")));
        Template label = Template.of(Attributes.builder()
                .put(AttributeType.LABEL, Octets.utf8("copy"))
                .build());
        String copy = KeyWording.handle(
                Refusal.valueOf(keys.ask(session -> new HsmRequest.CopyObject(session, original, label))));
        LimitRequest limit = new LimitRequest("sign", 3L, null, null, null);

        keys.approve(AdminOperation.KEY_LIMIT_SET, copy, limit).get();

        assertThat(done(keys.call(AdminOperation.KEY_LIMIT_SHOW, "mac", Map.of()))
                        .at("/limits/0/max")
                        .asLong())
                .isEqualTo(3);
    }

    @Test
    void explainsWhatIsWrongWithARequest() {
        assertThat(refusal(set("{'operation':'digest','total':1}"))).contains("one of sign, verify");
        assertThat(refusal(set("{'operation':'sign'}"))).contains("Give a total limit");
        assertThat(refusal(set("{'operation':'sign','total':-1}"))).contains("between 0 and");
        assertThat(refusal(set("{'operation':'sign','used':1}"))).contains("no limit for sign");
        assertThat(refusal(set("{'operation':'derive','total':1}"))).contains("cannot derive");
        assertThat(refusal(set("{'operation':'verify','total':1}"))).contains("other key of the pair");
        assertThat(refusal(keys.call(AdminOperation.KEY_LIMIT_REMOVE, key, Map.of("operation", "sign"))))
                .contains("no such limit");
        assertThat(refusal(
                        keys.call(AdminOperation.KEY_LIMIT_REMOVE, key, Map.of("operation", "sign", "period", "week"))))
                .contains("total or day");
    }
}
