package io.craton.hsm.ops.route.key;

import static org.assertj.core.api.Assertions.assertThat;

import io.craton.hsm.actors.view.PreviousVersionUse;
import io.craton.hsm.core.Slice;
import io.craton.hsm.core.admin.AdminOperation;
import io.craton.hsm.core.fault.Outcome;
import io.craton.hsm.core.fault.Refusal;
import io.craton.hsm.core.hsm.HsmRequest;
import io.craton.hsm.core.hsm.OperationSpec;
import io.craton.hsm.core.id.ObjectHandle;
import io.craton.hsm.core.id.SlotId;
import io.craton.hsm.core.mechanism.Mechanism;
import io.craton.hsm.core.mechanism.MechanismParameters;
import io.craton.hsm.core.object.AttributeType;
import io.craton.hsm.core.object.Attributes;
import io.craton.hsm.core.object.Template;
import io.craton.hsm.core.object.rules.KeyRule;
import io.craton.hsm.ops.route.KeyFixture;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A program goes on using the previous version of a rotated key. */
class OverlapTest {
    private final KeyFixture keys = new KeyFixture();
    private final ObjectHandle first = new ObjectHandle(Long.parseLong(keys.generate("generic-secret", "web")));

    @AfterEach
    void close() {
        keys.close();
    }

    private static OperationSpec mac(ObjectHandle key) {
        return new OperationSpec(Mechanism.SHA256_HMAC, MechanismParameters.None.NONE, key);
    }

    private Outcome<byte[]> signOnDay(int day, ObjectHandle key) {
        keys.token().clockOffset(Duration.ofDays(day));
        Outcome<byte[]> result = keys.ask(session -> new HsmRequest.Sign(session, mac(key), Slice.of(new byte[1])));
        report();
        return result;
    }

    private void report() {
        keys.token().keyUses().report().orTimeout(1, TimeUnit.MINUTES).join();
    }

    private List<PreviousVersionUse> warnings() {
        long deadline = System.nanoTime() + TimeUnit.MINUTES.toNanos(1);
        return Refusal.valueOf(keys.node().admin.tokenManager().inspect(new SlotId(0), deadline))
                .previousVersions();
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void anOverlapThatNobodyChoseEndsAWeekAfterTheLastSignature(boolean throughSessionCopy) {
        Template inSession =
                Template.of(Attributes.builder().put(AttributeType.TOKEN, false).build());
        ObjectHandle used = throughSessionCopy
                ? Refusal.valueOf(keys.ask(session -> new HsmRequest.CopyObject(session, first, inSession)))
                : first;
        assertThat(KeyFixture.done(keys.call(AdminOperation.KEY_ROTATE, "web", Map.of()))
                        .path("words")
                        .asText())
                .contains("or longer");

        assertThat(Stream.of(6, 12, 18).map(day -> signOnDay(day, used).isDone()))
                .containsOnly(true);
        assertThat(warnings())
                .singleElement()
                .matches(it -> it.isPostponable() && it.key().label().equals("web.v1"));

        assertThat(signOnDay(27, used)).isEqualTo(Outcome.refused(KeyRule.KEY_DEACTIVATED));
        assertThat(warnings()).isEmpty();
    }

    @Test
    void anOverlapThatSomebodyChoseEndsOnTimeAfterAWarning() {
        KeyFixture.done(keys.call(AdminOperation.KEY_ROTATE, "web", Map.of("overlap", "7d")));

        assertThat(signOnDay(6, first).isDone()).isTrue();
        assertThat(warnings()).singleElement().matches(it -> !it.isPostponable());
        assertThat(signOnDay(8, first)).isEqualTo(Outcome.refused(KeyRule.KEY_DEACTIVATED));
    }

    @Test
    void verifyingDoesNotProlongAnOverlap() {
        byte[] tag = Refusal.valueOf(signOnDay(0, first));
        KeyFixture.done(keys.call(AdminOperation.KEY_ROTATE, "web", Map.of()));

        keys.token().clockOffset(Duration.ofDays(6));
        Refusal.valueOf(keys.ask(session -> new HsmRequest.Verify(session, mac(first), Slice.of(new byte[1]), tag)));
        report();

        assertThat(warnings()).isEmpty();
        assertThat(signOnDay(8, first)).isEqualTo(Outcome.refused(KeyRule.KEY_DEACTIVATED));
    }
}
