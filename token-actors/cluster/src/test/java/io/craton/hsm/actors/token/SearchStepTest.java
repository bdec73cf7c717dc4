package io.craton.hsm.actors.token;

import static org.assertj.core.api.Assertions.assertThat;

import io.craton.hsm.actors.edge.TestApplication;
import io.craton.hsm.actors.edge.session.TokenSearch;
import io.craton.hsm.actors.protocol.TokenReply;
import io.craton.hsm.actors.seal.LoginKeys;
import io.craton.hsm.core.Octets;
import io.craton.hsm.core.fault.Outcome;
import io.craton.hsm.core.hsm.FoundObjects;
import io.craton.hsm.core.id.ObjectHandle;
import io.craton.hsm.core.id.SlotId;
import io.craton.hsm.core.key.Key;
import io.craton.hsm.core.key.VersionRecord;
import io.craton.hsm.core.object.AttributeType;
import io.craton.hsm.core.object.Attributes;
import io.craton.hsm.core.object.ObjectClass;
import io.craton.hsm.core.object.VersionLabels;
import io.craton.hsm.core.token.StoredObject;
import io.craton.hsm.core.token.TokenEvent;
import io.craton.hsm.core.token.TokenMachine;
import io.craton.hsm.core.token.TokenState;
import io.craton.hsm.crypto.seal.ClusterKey;
import io.craton.hsm.crypto.seal.LoginSecrets;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Searches of a token that is too large for one step. All objects have the same ID, and labels of their own. */
final class SearchStepTest {
    private static final SlotId SLOT = new SlotId(3);
    private static final int OBJECTS = 2 * SearchStep.MAX_OBJECTS + 1;

    private final ClusterKey key = ClusterKey.of(new byte[ClusterKey.BYTES]);
    private final ObjectVault vault =
            new ObjectVault(SLOT, key, new LoginKeys(SLOT, key, LoginSecrets.inMemory(), _ -> {}));
    private TokenState state = TokenState.blank(SLOT);
    private Runnable afterStep = () -> {};
    private int steps;

    SearchStepTest() {
        state = state.withObjects(IntStream.rangeClosed(1, OBJECTS)
                .mapToObj(number -> vault.withAttributes(
                        new StoredObject(
                                ObjectHandle.ofToken(number), Octets.EMPTY, false, Octets.EMPTY, Optional.empty()),
                        attributes(number),
                        state))
                .toList());
    }

    @AfterEach
    void close() {
        vault.close();
        key.close();
    }

    @Test
    void readsOnlyTheObjectsOfTheMostSelectiveTerm() {
        assertThat(vault.keys(state).candidates(attributes(OBJECTS), FoundObjects.START, false))
                .containsExactly(ObjectHandle.ofToken(OBJECTS));
    }

    @Test
    void findsAVersionByTheNameOfItsKeyAndACommonIdInOneStep() {
        ObjectHandle last = ObjectHandle.ofToken(OBJECTS);
        Octets name = attributes(OBJECTS).bytes(AttributeType.LABEL).orElseThrow();
        Attributes renamed = attributes(OBJECTS).toBuilder()
                .put(AttributeType.LABEL, VersionLabels.labelOf(name, OBJECTS))
                .build();
        state = state.withObjects(
                List.of(vault.withAttributes(state.object(last).orElseThrow(), renamed, state)));
        enter(OBJECTS, Key.Stage.PREVIOUS);

        assertThat(find(attributes(OBJECTS), 10)).containsExactly(last);
        assertThat(steps).isEqualTo(1);
    }

    @Test
    void takesStepsEvenIfNothingMatches() {
        assertThat(find(Attributes.builder().put(AttributeType.SIGN, true).build(), 10))
                .isEmpty();
        assertThat(steps).isEqualTo(3);
    }

    @ParameterizedTest
    @ValueSource(ints = {1, 7, 300, OBJECTS - 3, OBJECTS - 2, OBJECTS, 1_000})
    void findsOtherVersionsLastWithAnySizeOfPages(int limit) {
        List<Integer> others = List.of(2, 400, OBJECTS);
        others.forEach(number -> enter(number, Key.Stage.PREVIOUS));

        assertThat(find(Attributes.NONE, limit))
                .isEqualTo(Stream.concat(
                                IntStream.rangeClosed(1, OBJECTS).boxed().filter(it -> !others.contains(it)),
                                others.stream())
                        .map(ObjectHandle::ofToken)
                        .toList());
    }

    @Test
    void findsEachVersionOnceIfAKeyIsRotatedBetweenSteps() {
        enter(2, Key.Stage.STAGED);
        afterStep = () -> {
            enter(1, Key.Stage.PREVIOUS);
            enter(2, Key.Stage.CURRENT);
        };

        assertThat(find(Attributes.NONE, 1_000)).hasSize(OBJECTS).doesNotHaveDuplicates();
    }

    private void enter(int number, Key.Stage stage) {
        VersionRecord version = new VersionRecord(
                ObjectHandle.ofToken(number),
                ObjectHandle.ofToken(1),
                number,
                stage,
                Key.Content.VALUE,
                0,
                Optional.empty(),
                number);
        state = TokenMachine.evolve(state, new TokenEvent.KeyRotated(List.of(), List.of(version), Optional.empty()));
    }

    private List<ObjectHandle> find(Attributes wanted, int limit) {
        List<ObjectHandle> found = new ArrayList<>();
        List<ObjectHandle> page;
        do {
            page = TestApplication.done(TokenSearch.inSteps(
                    found.isEmpty() ? FoundObjects.START : found.getLast(),
                    limit,
                    (after, size) -> step(wanted, after, size)));
            found.addAll(page);
        } while (page.size() == limit);
        return FoundObjects.at(found, true).handles();
    }

    private Outcome<TokenReply.Matches> step(Attributes wanted, ObjectHandle after, int limit) {
        TokenReply.Matches reply = SearchStep.take(vault.keys(state), wanted, after, limit, (_, _) -> true);
        steps++;
        afterStep.run();
        return Outcome.done(reply);
    }

    private static Attributes attributes(int number) {
        return Attributes.builder()
                .put(ObjectClass.PUBLIC_KEY)
                .put(AttributeType.ID, Octets.ofHex("01"))
                .put(AttributeType.LABEL, Octets.ofHex("%04x".formatted(number)))
                .build();
    }
}
