package io.craton.hsm.actors.edge.session;

import static org.assertj.core.api.Assertions.assertThat;

import io.craton.hsm.core.Octets;
import io.craton.hsm.core.fault.Outcome;
import io.craton.hsm.core.id.SlotId;
import io.craton.hsm.core.mechanism.KeyType;
import io.craton.hsm.core.object.Attributes;
import io.craton.hsm.core.object.ObjectClass;
import io.craton.hsm.crypto.custody.KeyCustodian;
import io.craton.hsm.crypto.custody.OpenKey;
import io.craton.hsm.crypto.seal.ClusterKey;
import io.craton.hsm.crypto.seal.Purpose;
import java.lang.reflect.Proxy;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Supplier;
import org.junit.jupiter.api.Test;

class EdgeObjectTest {
    private final AtomicInteger closed = new AtomicInteger();
    private final OpenKey key = answering(OpenKey.class, closed::incrementAndGet);
    private final EdgeObject object = publicKey();

    @Test
    void closesItsKeyOnce() {
        object.key(answering(KeyCustodian.class, () -> Outcome.done(key)));
        assertThat(closed).hasValue(0);

        object.close();
        object.close();

        assertThat(closed).hasValue(1);
    }

    @Test
    void doesNotWaitForAKeyThatIsBeingOpened() {
        object.key(answering(KeyCustodian.class, () -> {
            assertThat(CompletableFuture.runAsync(object::close)).succeedsWithin(Duration.ofSeconds(30));
            return Outcome.done(key);
        }));

        assertThat(object.isLive()).isFalse();
        assertThat(closed).hasValue(1);
    }

    private static EdgeObject publicKey() {
        Attributes attributes =
                Attributes.builder().put(ObjectClass.PUBLIC_KEY).put(KeyType.EC).build();
        try (ClusterKey key = ClusterKey.of(new byte[ClusterKey.BYTES])) {
            return new EdgeObject(
                    new SlotId(0), Octets.wrap(new byte[16]), attributes, Optional.empty(), key.sealer(Purpose.LEASE));
        }
    }

    /** An instance whose methods all give this answer. */
    private static <T> T answering(Class<T> type, Supplier<Object> answer) {
        return type.cast(
                Proxy.newProxyInstance(type.getClassLoader(), new Class<?>[] {type}, (_, _, _) -> answer.get()));
    }
}
