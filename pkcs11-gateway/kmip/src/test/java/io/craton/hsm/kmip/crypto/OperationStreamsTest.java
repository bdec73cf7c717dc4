package io.craton.hsm.kmip.crypto;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.craton.hsm.core.Octets;
import io.craton.hsm.core.fault.Refusal;
import io.craton.hsm.core.key.KeyProperties;
import io.craton.hsm.core.key.KeySpec;
import io.craton.hsm.core.lifecycle.KeyHold;
import io.craton.hsm.core.mechanism.Algorithm;
import io.craton.hsm.core.mechanism.MechanismParameters;
import io.craton.hsm.core.mechanism.Operation;
import io.craton.hsm.keys.KeyService;
import io.craton.hsm.keys.explicit.CipherChoice;
import io.craton.hsm.keys.explicit.ExplicitOperations;
import io.craton.hsm.keys.explicit.OperationStreams;
import io.craton.hsm.keys.explicit.Padding;
import io.craton.hsm.kms.KmsFixture;
import java.util.List;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.IntConsumer;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class OperationStreamsTest {
    private static final CipherChoice ECB =
            new CipherChoice(Algorithm.AES_ECB, MechanismParameters.None.NONE, Padding.NONE, Octets.EMPTY);

    private static final CipherChoice GCM = new CipherChoice(
            Algorithm.AES_GCM,
            new MechanismParameters.Gcm(Octets.wrap(new byte[12]), Octets.EMPTY, 128),
            Padding.NONE,
            Octets.EMPTY);

    private final AtomicLong nanos = new AtomicLong();
    private final OperationStreams streams = new OperationStreams(nanos::get);
    private final KeyService keys = new KmsFixture().keys();
    private final ExplicitOperations part =
            new ExplicitOperations(keys, keys.generate("key", KeySpec.named("aes"), KeyProperties.DEFAULT));

    @Test
    void limitsTheStreamsOfASessionAndReplacesAbandonedOnes() {
        List<Octets> ids = Stream.generate(this::begin)
                .limit(OperationStreams.MAX_PER_SESSION)
                .toList();
        nanos.addAndGet(OperationStreams.MAX_IDLE.toNanos());

        assertThatThrownBy(this::begin).hasMessageContaining("unfinished");
        assertThat(next(ids.getLast())).hasSize(16);
        nanos.incrementAndGet();
        assertThat(next(begin())).isEqualTo(next(ids.getLast()));
        assertThatThrownBy(() -> next(ids.getFirst())).hasMessageContaining("Start it again");
    }

    @Test
    void endsAStreamWhenItsKeyIsDisabled() {
        Octets id = begin();
        keys.states().setHold(part.key(), KeyHold.APPLICATION, true);

        assertThatThrownBy(() -> next(id)).isInstanceOf(Refusal.class);
    }

    @Test
    void holdsBackNoMorePlaintextThanAResponseCanHave() {
        Octets id = streams.begin(part, Operation.DECRYPT, GCM);
        IntConsumer send = bytes ->
                streams.next(keys, part.key().selected(), Operation.DECRYPT, id, new byte[bytes], Octets.EMPTY, false);
        send.accept(1 << 20);
        send.accept((1 << 20) + GCM.tagBytes());

        assertThatThrownBy(() -> send.accept(1)).hasMessageContaining("into one response");
    }

    private Octets begin() {
        return streams.begin(part, Operation.ENCRYPT, ECB);
    }

    private byte[] next(Octets id) {
        return streams.next(keys, part.key().selected(), Operation.ENCRYPT, id, new byte[16], Octets.EMPTY, false)
                .output();
    }
}
