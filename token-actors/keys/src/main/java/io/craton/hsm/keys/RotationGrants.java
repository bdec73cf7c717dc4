package io.craton.hsm.keys;

import io.craton.hsm.core.key.Key;
import io.craton.hsm.core.object.AttributeType;
import io.craton.hsm.core.object.Attributes;
import java.util.List;
import java.util.function.Function;

/**
 * Finds the applications that a rotation would lock out, because a grant names the key by something that every version
 * changes, such as its ID.
 *
 * @param permitted the names of the applications whose grants cover a key with these attributes
 */
public record RotationGrants(KeyService keys, Function<Attributes, List<String>> permitted) {
    /** The attributes in which every new version differs. */
    private static final List<AttributeType> UNIQUE = List.of(
            AttributeType.ID,
            AttributeType.UNIQUE_ID,
            AttributeType.PUBLIC_KEY_INFO,
            AttributeType.MODULUS,
            AttributeType.CHECK_VALUE,
            AttributeType.VENDOR_KEY_VERSION);

    /** Those that may use the selected version, but not a new one. */
    public List<String> losingNextVersion(Key key) {
        Attributes selected = attributes(key.selectedVersion());
        Attributes.Builder successor = selected.toBuilder();
        UNIQUE.forEach(successor::remove);
        return losing(selected, successor.build());
    }

    /** Those that may use the current version, but not the staged one. */
    public List<String> losingStagedVersion(Key key) {
        Attributes staged = attributes(KeyService.staged(key));
        return key.inStage(Key.Stage.CURRENT)
                .map(current -> losing(attributes(current), staged))
                .orElse(List.of());
    }

    private Attributes attributes(Key.Version version) {
        return keys.object(version.handle()).attributes();
    }

    private List<String> losing(Attributes before, Attributes after) {
        List<String> keeping = permitted.apply(after);
        return permitted.apply(before).stream()
                .filter(name -> !keeping.contains(name))
                .toList();
    }
}
