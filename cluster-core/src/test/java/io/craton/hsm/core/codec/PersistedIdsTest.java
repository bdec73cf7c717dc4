package io.craton.hsm.core.codec;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;

import io.craton.hsm.core.Golden;
import io.craton.hsm.core.fault.Fault;
import io.craton.hsm.core.feature.ClusterLevel;
import io.craton.hsm.core.mechanism.Mechanism;
import io.craton.hsm.core.object.AttributeType;
import io.craton.hsm.core.object.AttributeValue;
import io.craton.hsm.core.object.Attributes;
import io.craton.hsm.core.object.KeyType;
import io.craton.hsm.core.object.NamedCurve;
import io.craton.hsm.core.object.ObjectClass;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.function.Function;
import java.util.function.ToIntFunction;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;

/**
 * Ids are stored in every journal. New lines may be added to the golden file with the current build level, but no line
 * may be changed or removed.
 */
final class PersistedIdsTest {
    @Test
    void everyPersistedIdIsTheOneThatWasWrittenBefore() {
        String ids = lines("attribute", AttributeType.values(), AttributeType::id, type -> type + " " + type.kind())
                + lines("class", ObjectClass.values(), ObjectClass::id, Enum::name)
                + lines("key-type", KeyType.values(), KeyType::id, Enum::name)
                + lines("mechanism", Mechanism.values(), Mechanism::id, Enum::name)
                + lines("fault", Fault.values(), FaultIds::of, Enum::name);
        Golden.verify(Path.of("src/main/resources/io/craton/hsm/core/codec/persisted-ids.txt"), ids);
    }

    @Test
    void idsOfAttributeTypesAscendWithTheDeclarations() {
        assertThat(Arrays.stream(AttributeType.values()).mapToInt(AttributeType::id))
                .isSorted()
                .doesNotHaveDuplicates()
                .allMatch(id -> id > 0);
    }

    @Test
    void everyIdMapsBackToItsName() {
        assertThat(AttributeType.values())
                .allSatisfy(type -> assertThat(AttributeType.withId(type.id())).contains(type));
        assertThat(ObjectClass.values())
                .allSatisfy(type -> assertThat(ObjectClass.withId(type.id())).contains(type));
        assertThat(KeyType.values())
                .allSatisfy(type -> assertThat(KeyType.withId(type.id())).contains(type));
        assertThat(Mechanism.values())
                .allSatisfy(mechanism ->
                        assertThat(Mechanism.withId(mechanism.id())).contains(mechanism));
    }

    @Test
    void everyFaultHasAnIdOfItsOwnThatLeadsBackToIt() {
        assertThat(Fault.values())
                .allSatisfy(
                        fault -> assertThat(FaultIds.withId(FaultIds.of(fault))).isEqualTo(fault));
        for (int id : new int[] {-1, 0, Fault.values().length + 1}) {
            assertThatExceptionOfType(CorruptRecordException.class).isThrownBy(() -> FaultIds.withId(id));
        }
    }

    @Test
    void unknownIdsMapToNothing() {
        for (int id : new int[] {Integer.MIN_VALUE, -1, 0, 10_000, Integer.MAX_VALUE}) {
            assertThat(AttributeType.withId(id)).isEmpty();
            assertThat(ObjectClass.withId(id)).isEmpty();
            assertThat(KeyType.withId(id)).isEmpty();
            assertThat(Mechanism.withId(id)).isEmpty();
        }
    }

    @Test
    void anObjectNeedsTheLevelOfItsNewestIdInAnyPosition() {
        Attributes old = Attributes.builder().put(KeyType.AES).build();
        assertThat(PersistedIds.levelOf(old)).isEqualTo(ClusterLevel.LOWEST);
        assertThat(PersistedIds.levelOf(
                        Attributes.builder().put(KeyType.CRATON_XWING).build()))
                .isEqualTo(3);
        assertThat(PersistedIds.levelOf(Attributes.builder()
                        .put(AttributeType.ALLOWED_MECHANISMS, AttributeValue.of(List.of(Mechanism.TLS_MAC)))
                        .build()))
                .isEqualTo(3);
        assertThat(PersistedIds.levelOf(Attributes.builder()
                        .put(AttributeType.ALWAYS_AUTHENTICATE, true)
                        .build()))
                .isEqualTo(3);
        Attributes nested = Attributes.builder().put(KeyType.SHA256_HMAC).build();
        assertThat(PersistedIds.levelOf(Attributes.builder()
                        .put(AttributeType.DERIVE_TEMPLATE, new AttributeValue.Nested(nested))
                        .build()))
                .isEqualTo(3);
    }

    /** Nodes of an older build could store such a key but not use it. */
    @Test
    void aKeyOnABrainpoolCurveNeedsTheLevelThatBroughtThem() {
        for (NamedCurve curve : NamedCurve.values()) {
            Attributes key = Attributes.builder()
                    .put(AttributeType.EC_PARAMS, curve.ecParams())
                    .build();
            assertThat(PersistedIds.levelOf(key))
                    .isEqualTo(curve.family() == NamedCurve.Family.BRAINPOOL ? 4 : ClusterLevel.LOWEST);
        }
    }

    private static <T extends Enum<T>> String lines(
            String kind, T[] values, ToIntFunction<T> id, Function<T, String> name) {
        return Arrays.stream(values)
                .map(value -> kind + " " + id.applyAsInt(value) + " " + name.apply(value) + " "
                        + PersistedIds.levelOf(value) + "\n")
                .collect(Collectors.joining());
    }
}
