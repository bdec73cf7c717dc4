package io.craton.hsm.actors.wire;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.craton.hsm.actors.message.ClusterMessage;
import io.craton.hsm.actors.wire.MessageRegistry.Entry;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

/** Two releases exchange a record that has gained components, in the middle of a message. */
class RecordShapeTest {
    record Letter(List<Object> items, String end) implements ClusterMessage {}

    record Released(int number, Optional<String> name) {}

    record Extended(int number, Optional<String> name, Optional<Long> count, Optional<String> note) {}

    record WithRequired(int number, Optional<String> name, long count) {}

    @Test
    void bothReleasesReadEachOtherWhileTheNewComponentsAreEmpty() throws MalformedMessageException {
        for (Optional<String> name : List.of(Optional.of("web"), Optional.<String>empty())) {
            Released released = new Released(7, name);
            Extended extended = new Extended(7, name, Optional.empty(), Optional.empty());

            assertThat(send(released, Extended.class)).isEqualTo(letter(extended));
            assertThat(send(extended, Released.class)).isEqualTo(letter(released));
        }
    }

    @Test
    void carriesEachNewComponentBetweenNodesThatKnowIt() throws MalformedMessageException {
        for (Extended sent : List.of(
                new Extended(7, Optional.empty(), Optional.of(3L), Optional.empty()),
                new Extended(7, Optional.empty(), Optional.empty(), Optional.of("note")))) {
            assertThat(send(sent, Extended.class)).isEqualTo(letter(sent));
        }
    }

    @Test
    void refusesAValueThatTheReceiverWouldLose() {
        Extended early = new Extended(7, Optional.empty(), Optional.of(3L), Optional.empty());

        assertThatThrownBy(() -> send(early, Released.class))
                .isInstanceOf(MalformedMessageException.class)
                .hasMessageContaining("has 3 components");
    }

    @Test
    void refusesARecordWithoutARequiredComponent() {
        assertThatThrownBy(() -> send(new Released(7, Optional.of("web")), WithRequired.class))
                .isInstanceOf(MalformedMessageException.class)
                .hasMessageContaining("has 2 components");
    }

    private static ClusterMessage send(Record item, Class<?> receivedAs) throws MalformedMessageException {
        return releaseWith(receivedAs).decode(releaseWith(item.getClass()).encode(letter(item)));
    }

    private static Letter letter(Record item) {
        return new Letter(List.of(item, item), "end");
    }

    private static MessageCodec releaseWith(Class<?> item) {
        return new MessageCodec(
                MessageRegistry.standard().plus(new Entry(9000, Letter.class), new Entry(9001, item)),
                new PlainReferences());
    }
}
