package io.craton.hsm.actors.wire;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.craton.hsm.actors.protocol.TokenMessage;
import io.craton.hsm.actors.protocol.TokenReply;
import io.craton.hsm.actors.wire.MessageRegistry.Entry;
import io.craton.hsm.core.key.KeyEdit;
import java.io.IOException;
import java.lang.reflect.ParameterizedType;
import java.lang.reflect.RecordComponent;
import java.lang.reflect.Type;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.apache.pekko.actor.typed.ActorRef;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class MessageRegistryTest {
    private static final Path RELEASED = Path.of("src/test/resources/io/craton/hsm/actors/wire/message-numbers.txt");
    private static final Set<Class<?>> PRIMITIVES = Set.of(int.class, long.class, boolean.class, byte.class);
    private static final Set<Class<?>> BOXED = Set.of(Integer.class, Long.class, Boolean.class, Byte.class);

    /**
     * The file has the forms of the last release that this build can run beside, and is empty if there is none. A release
     * writes it again.
     */
    @Test
    void keepsTheNumberAndTheFormOfEveryReleasedClass() throws IOException {
        List<String> present = MessageRegistry.standard().entries().stream()
                .flatMap(entry -> form(entry.type())
                        .map(form -> entry.number() + " " + entry.type().getTypeName() + form))
                .toList();
        if (Boolean.getBoolean("craton.golden.update")) {
            Files.write(RELEASED, present);
        }

        List<String> released = Files.readAllLines(RELEASED);
        assertThat(released)
                .as("lines of %s", RELEASED)
                .allMatch(line -> present.stream().anyMatch(now -> isCompatible(line, now)));
        if (!Files.readString(Path.of("pom.xml")).contains("-SNAPSHOT</version>")) {
            assertThat(released).as("a release records its forms").isEqualTo(present);
        }
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            7 Key(int id)  | 7 Key(int id)                                         | true
            7 Key(int id)  | 7 Key(int id, Optional<Long> n, Optional<List<A>> as) | true
            7 Key()        | 7 Key(Optional<Long> n)                               | true
            7 Key(int id)  | 7 Key(int id, Optional<Long> n, long more)            | false
            7 Key(int id)  | 7 Key(Optional<Long> n, int id)                       | false
            7 Key(int id)  | 7 Key(long id)                                        | false
            7 Key(int id)  | 8 Key(int id)                                         | false
            7 Role USER    | 7 Role USERS                                          | false
            """)
    void letsAReleasedRecordGainOnlyOptionalComponentsAtItsEnd(String released, String now, boolean isAllowed) {
        assertThat(isCompatible(released, now)).isEqualTo(isAllowed);
    }

    private static boolean isCompatible(String released, String now) {
        String kept = released.substring(0, released.length() - 1);
        return now.equals(released)
                || (released.endsWith(")")
                        && now.startsWith(kept)
                        && now.substring(kept.length()).matches("((, )?Optional<[^ ]+> \\w+)+\\)"));
    }

    /** Components travel by position, and constants by name. An enum has a line for each, because it may get more. */
    private static Stream<String> form(Class<?> type) {
        if (type.isEnum()) {
            return Stream.of(type.getEnumConstants()).map(it -> " " + ((Enum<?>) it).name());
        }
        return Stream.of(
                type.isRecord()
                        ? Stream.of(type.getRecordComponents())
                                .map(it -> it.getGenericType().getTypeName().replaceAll("\\b[a-z0-9]+\\.", "") + " "
                                        + it.getName())
                                .collect(Collectors.joining(", ", "(", ")"))
                        : "");
    }

    @ParameterizedTest
    @ValueSource(classes = {TokenMessage.class, TokenReply.class, KeyEdit.class})
    void hasANumberForEveryCaseOf(Class<?> sealed) {
        Set<Class<?>> cases = Cases.of(sealed);
        cases.remove(TokenMessage.Internal.class);

        assertThat(registered()).containsAll(cases);
    }

    private static List<Class<?>> registered() {
        return MessageRegistry.standard().entries().stream()
                .<Class<?>>map(Entry::type)
                .toList();
    }

    @Test
    void hasAFormForEveryComponentOfEveryRecord() {
        List<Class<?>> registered = registered();
        for (Class<?> type : registered) {
            if (type.isRecord()) {
                for (RecordComponent component : type.getRecordComponents()) {
                    assertThat(travels(component.getGenericType(), registered))
                            .as("%s of %s", component.getName(), type)
                            .isTrue();
                }
            }
        }
    }

    @Test
    void refusesANumberOrAClassTwice() {
        MessageRegistry standard = MessageRegistry.standard();
        Entry first = standard.entries().getFirst();
        assertThatThrownBy(() -> standard.plus(new Entry(first.number(), TestMessages.Pong.class)))
                .isInstanceOf(IllegalArgumentException.class);
        assertThatThrownBy(() -> standard.plus(new Entry(9999, first.type())))
                .isInstanceOf(IllegalArgumentException.class);
        assertThatThrownBy(() -> standard.plus(new Entry(1, TestMessages.Pong.class)))
                .isInstanceOf(IllegalArgumentException.class);
    }

    private static boolean travels(Type type, List<Class<?>> registered) {
        if (type instanceof ParameterizedType it) {
            boolean hasElements = it.getRawType() == List.class || it.getRawType() == Optional.class;
            return travels(it.getRawType(), registered)
                    && (!hasElements || travels(it.getActualTypeArguments()[0], registered));
        }
        return !(type instanceof Class<?> plain) || hasAForm(plain, registered);
    }

    private static boolean hasAForm(Class<?> component, List<Class<?>> registered) {
        if (component.isPrimitive()) {
            return PRIMITIVES.contains(component);
        }
        boolean open = component.isInterface()
                && !Map.class.isAssignableFrom(component)
                && !Set.class.isAssignableFrom(component);
        return open
                || component == Object.class
                || component == ActorRef.class
                || component == Optional.class
                || BOXED.contains(component)
                || registered.contains(component);
    }
}
