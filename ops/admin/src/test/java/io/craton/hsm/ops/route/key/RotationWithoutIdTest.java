package io.craton.hsm.ops.route.key;

import static io.craton.hsm.ops.route.KeyFixture.done;
import static io.craton.hsm.ops.route.KeyFixture.refusal;
import static org.assertj.core.api.Assertions.assertThat;

import io.craton.hsm.core.Octets;
import io.craton.hsm.core.admin.AdminOperation;
import io.craton.hsm.core.fault.Refusal;
import io.craton.hsm.core.hsm.FoundObjects;
import io.craton.hsm.core.hsm.HsmRequest;
import io.craton.hsm.core.id.ObjectHandle;
import io.craton.hsm.core.mechanism.Mechanism;
import io.craton.hsm.core.object.AttributeType;
import io.craton.hsm.core.object.Attributes;
import io.craton.hsm.core.object.ObjectClass;
import io.craton.hsm.core.object.Template;
import io.craton.hsm.ops.route.KeyFixture;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** Rotates keys that PKCS#11 programs have made, and can find only by their labels. */
class RotationWithoutIdTest {
    private static final Octets ID = Octets.ofHex("01");

    private final KeyFixture keys = new KeyFixture();

    @AfterEach
    void close() {
        keys.close();
    }

    @Test
    void aPairWithoutAnIdKeepsItsLabelUntilTheRotationIsForced() {
        Attributes.Builder pub =
                named("data").put(AttributeType.MODULUS_BITS, 2048L).put(AttributeType.ENCRYPT, true);
        Attributes.Builder secret = named("data").put(AttributeType.DECRYPT, true);
        ObjectHandle first = Refusal.valueOf(keys.ask(session -> new HsmRequest.GenerateKeyPair(
                        session,
                        Mechanism.RSA_PKCS_KEY_PAIR_GEN,
                        Template.of(pub.build()),
                        Template.of(secret.build()))))
                .privateKey();

        assertThat(rotate("data")).isEqualTo("staged");
        assertThat(refusal(keys.call(AdminOperation.KEY_ROTATION_COMPLETE, "data", Map.of())))
                .contains("no ID");
        assertThat(find(named("data").put(ObjectClass.PRIVATE_KEY))).containsExactly(first);

        done(keys.call(AdminOperation.KEY_ROTATION_COMPLETE, "data", Map.of("force", true)));
        assertThat(find(named("data").put(ObjectClass.PRIVATE_KEY))).hasSize(1).doesNotContain(first);
        assertThat(find(named("data").put(ObjectClass.PRIVATE_KEY).put(AttributeType.ID, Octets.EMPTY)))
                .containsExactly(first);
    }

    @Test
    void aSecretKeyWithAnEmptyIdIsRotatedOnceItHasOne() {
        ObjectHandle first = aes("data", Octets.EMPTY);
        assertThat(rotate("data")).isEqualTo("staged");

        keys.set(Long.toString(first.value()), AttributeType.ID, "own");

        done(keys.call(AdminOperation.KEY_ROTATION_COMPLETE, "data", Map.of()));
    }

    @Test
    void anIdThatAnotherKeyHasIsNotEnoughButOneThatACopyHasIs() {
        aes("one", ID);
        aes("other", ID);
        ObjectHandle original = aes("copied", Octets.ofHex("02"));
        Refusal.valueOf(keys.ask(session -> new HsmRequest.CopyObject(
                session, original, Template.of(named("copy").build()))));

        assertThat(rotate("one")).isEqualTo("staged");
        assertThat(rotate("copied")).isEqualTo("current");
    }

    private static Attributes.Builder named(String label) {
        return Attributes.builder().put(AttributeType.TOKEN, true).putText(AttributeType.LABEL, label);
    }

    private ObjectHandle aes(String label, Octets id) {
        Attributes key = named(label)
                .put(AttributeType.ID, id)
                .put(AttributeType.VALUE_LEN, 32L)
                .put(AttributeType.ENCRYPT, true)
                .put(AttributeType.DECRYPT, true)
                .build();
        return Refusal.valueOf(
                keys.ask(session -> new HsmRequest.GenerateKey(session, Mechanism.AES_KEY_GEN, Template.of(key))));
    }

    private String rotate(String name) {
        return done(keys.call(AdminOperation.KEY_ROTATE, name, Map.of()))
                .path("newestStage")
                .asText();
    }

    private List<ObjectHandle> find(Attributes.Builder wanted) {
        return Refusal.valueOf(keys.ask(session ->
                        new HsmRequest.FindObjects(session, Template.of(wanted.build()), FoundObjects.START, 8)))
                .handles();
    }
}
