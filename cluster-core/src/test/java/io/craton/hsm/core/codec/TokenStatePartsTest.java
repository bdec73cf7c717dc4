package io.craton.hsm.core.codec;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;

import io.craton.hsm.core.Octets;
import io.craton.hsm.core.id.ApplicationId;
import io.craton.hsm.core.id.ObjectHandle;
import io.craton.hsm.core.secret.SealedMaterial;
import io.craton.hsm.core.token.StoredObject;
import io.craton.hsm.core.token.TokenEvent;
import io.craton.hsm.core.token.TokenLimits;
import io.craton.hsm.core.token.TokenMachine;
import io.craton.hsm.core.token.TokenState;
import java.io.ByteArrayOutputStream;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;
import org.junit.jupiter.api.Test;

final class TokenStatePartsTest {
    private static final int OBJECTS = 3_000;
    private static final Octets KEY = Octets.wrap(new byte[1_200]);

    private static final TokenState LARGE = large();

    @Test
    void keepsPartsBelowTheirSizeAndReadsThemBack() {
        List<byte[]> parts = made(LARGE);
        assertThat(parts)
                .hasSizeGreaterThan(OBJECTS * KEY.length() / TokenStateParts.PART_BYTES)
                .allSatisfy(part -> assertThat(part.length).isLessThanOrEqualTo(TokenStateParts.PART_BYTES));
        assertThat(TokenStateParts.decode(given(parts))).isEqualTo(LARGE);
    }

    @Test
    void cutsManyApplicationsToo() {
        TokenState state = Samples.TOKEN_STATE;
        for (int i = 1; i <= TokenLimits.MAX_APPLICATIONS / 4; i++) {
            ApplicationId application = new ApplicationId(Octets.wrap(
                    ByteBuffer.allocate(ApplicationId.BYTES).putInt(i).array()));
            for (int node = 0; node < 8; node++) {
                state = TokenMachine.evolve(
                        state, new TokenEvent.ApplicationAttached(application, "n".repeat(200) + node));
            }
        }
        List<byte[]> parts = made(state);
        assertThat(parts)
                .as("two of applications, one of objects")
                .hasSize(3)
                .allSatisfy(part -> assertThat(part.length).isLessThanOrEqualTo(TokenStateParts.PART_BYTES));
        assertThat(TokenStateParts.decode(given(parts))).isEqualTo(state);
    }

    @Test
    void createsPartsThatTogetherAreTheWholeState() {
        ByteArrayOutputStream together = new ByteArrayOutputStream();
        made(LARGE).forEach(together::writeBytes);
        assertThat(TokenStateCodec.decode(together.toByteArray())).isEqualTo(LARGE);
    }

    @Test
    void leavesASmallStateWhole() {
        assertThat(made(Samples.TOKEN_STATE)).singleElement().isEqualTo(TokenStateCodec.encode(Samples.TOKEN_STATE));
    }

    @Test
    void refusesPartsOutOfOrderAndWithoutTheFirst() {
        List<byte[]> parts = made(LARGE);
        assertCorrupt(parts.subList(1, parts.size()));
        List<byte[]> swapped = new ArrayList<>(parts);
        Collections.swap(swapped, parts.size() - 1, parts.size() - 2);
        assertCorrupt(swapped);
        List<byte[]> doubled = new ArrayList<>(parts);
        doubled.add(parts.getLast());
        assertCorrupt(doubled);
    }

    @Test
    void writesNothingThatCouldNotBeReadBack() {
        TokenState wrong = with(LARGE, object(ObjectHandle.ofSession(Samples.SESSION, 1)));
        assertThatExceptionOfType(IllegalArgumentException.class).isThrownBy(() -> TokenStateParts.encode(wrong));
    }

    private static void assertCorrupt(List<byte[]> parts) {
        assertThatExceptionOfType(CorruptRecordException.class).isThrownBy(() -> TokenStateParts.decode(given(parts)));
    }

    private static List<byte[]> made(TokenState state) {
        return TokenStateParts.encode(state).stream().map(Supplier::get).toList();
    }

    private static List<Supplier<byte[]>> given(List<byte[]> parts) {
        return parts.stream().map(part -> (Supplier<byte[]>) () -> part).toList();
    }

    private static TokenState large() {
        TokenState state = Samples.TOKEN_STATE;
        for (int i = 7; i < OBJECTS; i++) {
            state = with(state, object(ObjectHandle.ofToken(i)));
        }
        return state;
    }

    private static StoredObject object(ObjectHandle handle) {
        return new StoredObject(
                handle, Samples.OBJECT.uid(), true, Octets.wrap(new byte[200]), Optional.of(new SealedMaterial(KEY)));
    }

    private static TokenState with(TokenState state, StoredObject object) {
        return TokenMachine.evolve(state, new TokenEvent.ObjectsCreated(Samples.CAUSE, List.of(object), Samples.BY));
    }
}
