package io.craton.hsm.core.codec;

import io.craton.hsm.core.fault.Fault;
import io.craton.hsm.core.feature.BuildLevel;
import io.craton.hsm.core.feature.ClusterLevel;
import io.craton.hsm.core.feature.Feature;
import io.craton.hsm.core.mechanism.Mechanism;
import io.craton.hsm.core.object.AttributeType;
import io.craton.hsm.core.object.AttributeValue;
import io.craton.hsm.core.object.Attributes;
import io.craton.hsm.core.object.KeyType;
import io.craton.hsm.core.object.NamedCurve;
import io.craton.hsm.core.object.ObjectClass;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/**
 * The feature level that introduced each id. A node of an older build cannot read an object with a newer id. The levels
 * are in a resource that a test keeps complete. Each line has a kind, an id and a name, and ends with the level.
 */
public final class PersistedIds {
    private static final String RESOURCE = "persisted-ids.txt";
    private static final Map<Enum<?>, Integer> LEVELS = read();

    private PersistedIds() {}

    /** The level that a cluster must have before the object is written. */
    public static int levelOf(Attributes object) {
        int level =
                object.flag(AttributeType.ALWAYS_AUTHENTICATE) ? Feature.LOGIN_FOR_USE.level() : ClusterLevel.LOWEST;
        level = Math.max(
                level,
                object.bytes(AttributeType.EC_PARAMS)
                        .flatMap(NamedCurve::of)
                        .map(PersistedIds::levelOf)
                        .orElse(ClusterLevel.LOWEST));
        for (Map.Entry<AttributeType, AttributeValue> entry : object.asMap().entrySet()) {
            level = Math.max(level, Math.max(levelOf(entry.getKey()), levelOf(entry.getValue())));
        }
        return level;
    }

    /** Whether the level allows an object with these attributes. An older node could not even decode a search for one. */
    public static boolean mayExist(Attributes object, ClusterLevel known) {
        return levelOf(object) <= Math.max(known.level(), ClusterLevel.LOWEST);
    }

    private static int levelOf(NamedCurve curve) {
        return switch (curve.family()) {
            case NIST, KOBLITZ -> ClusterLevel.LOWEST;
            case BRAINPOOL -> Feature.BRAINPOOL_CURVES.level();
        };
    }

    private static int levelOf(AttributeValue value) {
        return switch (value) {
            case AttributeValue.ClassName(ObjectClass name) -> levelOf(name);
            case AttributeValue.KeyTypeName(KeyType name) -> levelOf(name);
            case AttributeValue.MechanismName(Mechanism name) -> levelOf(name);
            case AttributeValue.MechanismNames(List<Mechanism> names) ->
                names.stream().mapToInt(PersistedIds::levelOf).max().orElse(ClusterLevel.LOWEST);
            case AttributeValue.Nested(Attributes template) -> levelOf(template);
            case AttributeValue.Flag _, AttributeValue.Number _, AttributeValue.Bytes _, AttributeValue.Unavailable _ ->
                ClusterLevel.LOWEST;
        };
    }

    /** An id that is missing from the table gets the level of this build. */
    static int levelOf(Enum<?> name) {
        return LEVELS.getOrDefault(name, BuildLevel.get());
    }

    private static Map<Enum<?>, Integer> read() {
        try (InputStream in = PersistedIds.class.getResourceAsStream(RESOURCE)) {
            if (in == null) {
                throw new IllegalStateException("this build has no table of persisted ids");
            }
            Map<Enum<?>, Integer> levels = new HashMap<>();
            new String(in.readAllBytes(), StandardCharsets.US_ASCII)
                    .lines()
                    .map(line -> line.split(" "))
                    .forEach(words -> levels.put(named(words[0], words[2]), Integer.valueOf(words[words.length - 1])));
            return levels;
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private static Enum<?> named(String kind, String name) {
        return switch (kind) {
            case "attribute" -> AttributeType.valueOf(name);
            case "class" -> ObjectClass.valueOf(name);
            case "key-type" -> KeyType.valueOf(name);
            case "mechanism" -> Mechanism.valueOf(name);
            case "fault" -> Fault.valueOf(name);
            default -> throw new IllegalStateException("unknown kind of id: " + kind);
        };
    }
}
