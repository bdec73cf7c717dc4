package io.craton.hsm.actors.seal;

import static org.assertj.core.api.Assertions.assertThat;

import io.craton.hsm.actors.edge.FakeConsensus;
import io.craton.hsm.actors.journal.SealedRecords;
import io.craton.hsm.actors.token.TokenResealing;
import io.craton.hsm.core.Octets;
import io.craton.hsm.core.id.ApplicationId;
import io.craton.hsm.core.id.ObjectHandle;
import io.craton.hsm.core.id.RequestId;
import io.craton.hsm.core.id.SlotId;
import io.craton.hsm.core.key.KeyLifecycles;
import io.craton.hsm.core.object.rules.TokenPolicy;
import io.craton.hsm.core.secret.SealedMaterial;
import io.craton.hsm.core.secret.WrappedSecret;
import io.craton.hsm.core.token.PinRecord;
import io.craton.hsm.core.token.StoredObject;
import io.craton.hsm.core.token.TokenDeletion;
import io.craton.hsm.core.token.TokenEvent;
import io.craton.hsm.core.token.TokenLimits;
import io.craton.hsm.core.token.TokenMachine;
import io.craton.hsm.core.token.TokenState;
import io.craton.hsm.core.token.UnattendedState;
import io.craton.hsm.core.usage.KeyUser;
import io.craton.hsm.core.usage.UsageLedger;
import io.craton.hsm.core.usage.UserAndTime;
import io.craton.hsm.crypto.seal.ClusterKey;
import io.craton.hsm.crypto.seal.ClusterKey.SealedKey;
import io.craton.hsm.crypto.seal.Purpose;
import io.craton.hsm.crypto.seal.Sealer;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Deque;
import java.util.List;
import java.util.Map;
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

    /** Plays the token actor. */
    private static final class Token {
        private final Deque<Runnable> mailbox = new ArrayDeque<>();
        private final List<TokenEvent> written = new ArrayList<>();
        private final TokenResealing resealing;
        private TokenState state;

        Token(ClusterKey key, TokenState initial) {
            state = initial;
            resealing = new TokenResealing(
                    key,
                    new SealedRecords(FakeConsensus.idle()::records, key, "token", Map.of()),
                    (events, then) -> mailbox.add(() -> {
                        events.apply(state).forEach(this::apply);
                        then.accept(state);
                    }));
        }

        void apply(TokenEvent event) {
            written.add(event);
            state = TokenMachine.evolve(state, event);
        }

        /** The one answer to a request. */
        long reseal(boolean withRecords) {
            List<Long> answers = new ArrayList<>();
            resealing.request(state, withRecords, (_, left) -> answers.add(left));
            while (!mailbox.isEmpty()) {
                mailbox.remove().run();
            }
            assertThat(answers).hasSize(1);
            return answers.getFirst();
        }
    }

    @Test
    void answersForALargeTokenBeforeItIsDoneAndWalksAgainOnlyForALateObject() throws IOException {
        try (ClusterKey key = ClusterKey.of(key(1))) {
            StoredObject[] many = IntStream.range(1, 1_000)
                    .mapToObj(i -> publicKey(i, key.sealer(Purpose.OBJECT)))
                    .toArray(StoredObject[]::new);
            Token token = new Token(key, state(key, many));
            replace(key);
            assertThat(token.reseal(false)).isPositive();
            assertThat(token.reseal(false)).isZero();

            token.apply(new TokenEvent.Resealed(List.of(many[0]), Optional.empty(), Optional.empty()));
            token.resealing.written(List.of(many[0]));
            assertThat(token.reseal(false)).isZero();
            assertThat(token.state.objects().values()).noneMatch(new Resealer(key)::isFormer);
        }
    }

    @Test
    void aDeletedTokenGetsItsDataKeyResealedSoThatItCanComeBack() throws IOException {
        try (ClusterKey key = ClusterKey.of(key(1));
                ClusterKey onlyNew = ClusterKey.of(key(2))) {
            byte[] context = SealContext.ofUnattendedKey(SLOT);
            RequestId request = new RequestId(new ApplicationId(uid(1)), 1);
            Token token = new Token(key, unattended(key.sealer(Purpose.LOGIN).seal(key(7), context)));
            token.apply(new TokenEvent.TokenDeleted(new TokenDeletion(
                    request, new UserAndTime(new KeyUser("anne", true), 1), 2, List.of(), List.of())));
            replace(key);

            assertThat(token.reseal(false)).isZero();

            token.apply(new TokenEvent.TokenUndeleted(request));
            Octets sealed = token.state.unattended().orElseThrow().dataKey();
            assertThat(onlyNew.sealer(Purpose.LOGIN).open(sealed, context)).hasValue(key(7));
        }
    }

    private static TokenState unattended(Octets dataKey) {
        TokenState blank = TokenState.blank(SLOT);
        PinRecord pin = PinRecord.fresh(new WrappedSecret(uid(1), 1, uid(2)));
        var identity = new TokenState.Identity(
                "web",
                "01",
                pin,
                Optional.of(pin),
                0,
                TokenPolicy.DEFAULT,
                Optional.of(new UnattendedState(dataKey, TreePMap.empty())),
                Optional.empty());
        return TokenState.withoutObjects(
                SLOT,
                Optional.of(identity),
                blank.applications(),
                Optional.empty(),
                1,
                0,
                0,
                Optional.empty(),
                blank.encryptions(),
                UsageLedger.EMPTY,
                KeyLifecycles.EMPTY);
    }

    @Test
    void isSealedUnderTheActiveKeyPartByPart() throws IOException {
        try (ClusterKey key = ClusterKey.of(key(1));
                ClusterKey onlyNew = ClusterKey.of(key(2))) {
            Token token = new Token(key, state(key));
            assertThat(token.reseal(false)).isZero();
            replace(key);
            assertThat(token.reseal(false)).isZero();
            assertThat(token.written).hasSize(3);
            Sealer reader = onlyNew.sealer(Purpose.OBJECT);
            TokenState sealed = token.state;
            assertThat(IntStream.rangeClosed(1, OBJECTS))
                    .allSatisfy(i -> assertThat(reader.open(
                                    sealed.object(ObjectHandle.ofToken(i))
                                            .flatMap(StoredObject::material)
                                            .orElseThrow()
                                            .blob(),
                                    SealContext.of(SLOT, uid(i), true)))
                            .hasValue(new byte[] {i.byteValue()}));
            assertThat(onlyNew.sealer(Purpose.LOGIN)
                            .open(sealed.loginKey().orElseThrow(), SealContext.ofLoginKey(SLOT)))
                    .hasValue(key(7));
        }
    }

    @Test
    void asksForASnapshotOnceThereIsNothingToSeal() throws IOException {
        try (ClusterKey key = ClusterKey.of(key(1))) {
            Token token = new Token(key, state(key));
            assertThat(token.reseal(true)).isZero();
            assertThat(token.written)
                    .containsExactly(new TokenEvent.Resealed(List.of(), Optional.empty(), Optional.empty()));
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
            Token token = new Token(key, state(key, strange, own));
            assertThat(token.reseal(false)).isEqualTo(1);
            assertThat(token.written).isEmpty();
        }
    }
}
