package io.craton.hsm.ops.route.key;

import static org.assertj.core.api.Assertions.assertThat;

import io.craton.hsm.core.admin.AdminOperation;
import io.craton.hsm.core.fault.Refusal;
import io.craton.hsm.core.hsm.HsmRequest;
import io.craton.hsm.core.mechanism.KeyType;
import io.craton.hsm.core.object.AttributeType;
import io.craton.hsm.core.object.Attributes;
import io.craton.hsm.core.object.ObjectClass;
import io.craton.hsm.core.object.Template;
import io.craton.hsm.keys.token.KeyWording;
import io.craton.hsm.ops.route.Fixture;
import io.craton.hsm.ops.route.KeyFixture;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** A secret key is imported under several names. */
class SameValueTest {
    private final KeyFixture keys = new KeyFixture();

    @AfterEach
    void close() {
        keys.close();
    }

    private String imported(String label, KeyType type, boolean isPrivate, String value) {
        Attributes key = Attributes.builder()
                .put(ObjectClass.SECRET_KEY)
                .put(type)
                .put(AttributeType.TOKEN, true)
                .put(AttributeType.PRIVATE, isPrivate)
                .putText(AttributeType.LABEL, label)
                .build();
        Template template = Template.of(
                key,
                Map.of(
                        AttributeType.VALUE,
                        Fixture.pin(value).into(keys.node().hsm.secrets())));
        return KeyWording.handle(Refusal.valueOf(keys.ask(session -> new HsmRequest.CreateObject(session, template))));
    }

    private String state(String key) {
        return KeyFixture.done(keys.call(AdminOperation.KEY_SHOW_STATE, key, Map.of()))
                .path("state")
                .asText();
    }

    @Test
    void onlyACompromiseCoversEveryKeyWithTheValue() {
        imported("first", KeyType.AES, true, "0123456789abcdef");
        String again = imported("again", KeyType.GENERIC_SECRET, false, "0123456789abcdef");
        imported("other", KeyType.AES, true, "0123456789abcdeg");

        KeyFixture.done(keys.call(AdminOperation.KEY_SUSPEND, "first", Map.of("reason", "perhaps leaked")));
        assertThat(state("again")).isEqualTo("active");

        assertThat(KeyFixture.done(keys.call(AdminOperation.KEY_COMPROMISE, "first", Map.of("reason", "leaked")))
                        .path("words")
                        .asText())
                .contains("other keys with its value", again);
        assertThat(Stream.of("first", "again", "other").map(this::state))
                .containsExactly("compromised", "compromised", "active");
    }
}
