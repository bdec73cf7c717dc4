package io.craton.hsm.actors.seal;

import static org.assertj.core.api.Assertions.assertThat;

import io.craton.hsm.core.Octets;
import io.craton.hsm.core.id.ObjectHandle;
import io.craton.hsm.core.id.SlotId;
import io.craton.hsm.core.key.KeyLifecycles;
import io.craton.hsm.core.secret.SealedMaterial;
import io.craton.hsm.core.token.Decision;
import io.craton.hsm.core.token.Result;
import io.craton.hsm.core.token.StoredObject;
import io.craton.hsm.core.token.TokenEvent;
import io.craton.hsm.core.token.TokenLimits;
import io.craton.hsm.core.token.TokenMachine;
import io.craton.hsm.core.token.TokenState;
import io.craton.hsm.core.usage.UsageLedger;
import io.craton.hsm.crypto.seal.ClusterKey;
import io.craton.hsm.crypto.seal.ClusterKey.SealedKey;
import io.craton.hsm.crypto.seal.Purpose;
import io.craton.hsm.crypto.seal.Sealer;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.pcollections.TreePMap;

/** A token's state after the cluster got a new key. */
class ResealerTest {
    private static final SlotId SLOT = new SlotId(3);
    private static final int OBJECTS = 2 * TokenLimits.MAX_OBJECTS_AT_ONCE + 1;

    private static byte[] key(int seed) {
        byte[] key = new byte[ClusterKey.BYTES];
        Arrays.fill(key, (byte) seed);
        return key;
    }

    private static Octets uid(int number) {
        return Octets.wrap(ByteBuffer.allocate(16).putInt(number).array());
    }

    private static StoredObject publicKey(int number, Sealer sealer) {
        Octets material = sealer.seal(new byte[] {(byte) number}, SealContext.of(SLOT, uid(number), true));
        return new StoredObject(
                ObjectHandle.ofToken(number),
                uid(number),
                false,
                Octets.EMPTY,
                Optional.of(new SealedMaterial(material)));
    }

    private static TokenState state(ClusterKey key, StoredObject... more) {
        TokenState blank = TokenState.blank(SLOT);
        TreePMap<ObjectHandle, StoredObject> objects = TreePMap.empty();
        for (int i = 1; i <= OBJECTS; i++) {
            objects = objects.plus(ObjectHandle.ofToken(i), publicKey(i, key.sealer(Purpose.OBJECT)));
        }
        for (StoredObject object : more) {
            objects = objects.plus(object.handle(), object);
        }
        return TokenState.withoutObjects(
                        SLOT,
                        blank.identity(),
                        blank.applications(),
                        Optional.of(key.sealer(Purpose.LOGIN).seal(key(7), SealContext.ofLoginKey(SLOT))),
                        1,
                        0,
                        OBJECTS,
                        Optional.empty(),
                        blank.encryptions(),
                        UsageLedger.EMPTY,
                        KeyLifecycles.EMPTY)
                .withObjects(objects.values());
    }

    private static void replace(ClusterKey key) throws IOException {
        SealedKey next = key.seal(key(2));
        assertThat(key.add(next) && key.activate(next.id())).isTrue();
    }

    private static TokenState after(TokenState state, Decision<TokenEvent> step) {
        TokenState after = state;
        if (step instanceof Decision.Accepted<TokenEvent>(List<TokenEvent> events, Result _)) {
            for (TokenEvent event : events) {
                after = TokenMachine.evolve(after, event);
            }
        }
        return after;
    }

    @Test
    void isSealedUnderTheActiveKeyPartByPart() throws IOException {
        try (ClusterKey key = ClusterKey.of(key(1));
                ClusterKey onlyNew = ClusterKey.of(key(2))) {
            Resealer seals = new Resealer(key);
            TokenState state = state(key);
            assertThat(seals.count(state)).isZero();
            replace(key);
            assertThat(seals.count(state)).isEqualTo(OBJECTS + 1);
            int steps = 0;
            for (Decision<TokenEvent> step = seals.next(state, false);
                    Resealer.hasSealed(step);
                    step = seals.next(state, false)) {
                state = after(state, step);
                steps++;
            }
            assertThat(steps).isEqualTo(3);
            assertThat(seals.count(state)).isZero();
            Sealer reader = onlyNew.sealer(Purpose.OBJECT);
            TokenState sealed = state;
            assertThat(IntStream.rangeClosed(1, OBJECTS))
                    .allSatisfy(i -> assertThat(reader.open(
                                    sealed.object(ObjectHandle.ofToken(i))
                                            .flatMap(StoredObject::material)
                                            .orElseThrow()
                                            .blob(),
                                    SealContext.of(SLOT, uid(i), true)))
                            .hasValue(new byte[] {i.byteValue()}));
            assertThat(onlyNew.sealer(Purpose.LOGIN).open(state.loginKey().orElseThrow(), SealContext.ofLoginKey(SLOT)))
                    .hasValue(key(7));
        }
    }

    @Test
    void asksForASnapshotOnceThereIsNothingToSeal() throws IOException {
        try (ClusterKey key = ClusterKey.of(key(1))) {
            Resealer seals = new Resealer(key);
            TokenState state = state(key);
            assertThat(seals.next(state, false)).isEqualTo(new Decision.Accepted<>(List.of(), Result.NOTHING));
            TokenEvent snapshot = new TokenEvent.SealedAgain(List.of(), Optional.empty(), Optional.empty());
            assertThat(seals.next(state, true)).isEqualTo(new Decision.Accepted<>(List.of(snapshot), Result.NOTHING));
            replace(key);
            assertThat(Resealer.hasSealed(seals.next(state, true))).isTrue();
        }
    }

    @Test
    void passesOverWhatDoesNotOpenAndWhatIsUnderTheTokensOwnKey() throws IOException {
        try (ClusterKey key = ClusterKey.of(key(1));
                ClusterKey foreign = ClusterKey.of(key(9))) {
            StoredObject strange = publicKey(OBJECTS + 1, foreign.sealer(Purpose.OBJECT));
            Octets ofToken = Octets.wrap(
                    ByteBuffer.allocate(80).put((byte) 1).put((byte) 0x40).array());
            StoredObject own = new StoredObject(
                    ObjectHandle.ofToken(OBJECTS + 2),
                    uid(OBJECTS + 2),
                    true,
                    ofToken,
                    Optional.of(new SealedMaterial(ofToken)));
            TokenState state = state(key, strange, own);
            Resealer seals = new Resealer(key);
            assertThat(seals.count(state)).isEqualTo(1);
            assertThat(Resealer.hasSealed(seals.next(state, false))).isFalse();
        }
    }
}
