package io.craton.hsm.core.object;

import io.craton.hsm.core.secret.Secret;
import io.craton.hsm.core.secret.SecretStore;
import java.util.Collections;
import java.util.EnumMap;
import java.util.Map;

/**
 * The attributes that a caller requests for an object: public values, and possible key material, which is held as
 * secrets. Closing the template wipes the secrets. The receiver of a template closes it.
 */
public final class Template implements AutoCloseable {
    private final Attributes attributes;
    private final Map<AttributeType, Secret> keyMaterial;

    private Template(Attributes attributes, Map<AttributeType, Secret> keyMaterial) {
        this.attributes = attributes;
        this.keyMaterial = keyMaterial;
    }

    public static Template of(Attributes attributes) {
        return new Template(attributes, Map.of());
    }

    /** Takes ownership of the secrets. Each type must be {@linkplain AttributeType#isKeyMaterial key material}. */
    public static Template of(Attributes attributes, Map<AttributeType, Secret> keyMaterial) {
        if (keyMaterial.isEmpty()) {
            return of(attributes);
        }
        EnumMap<AttributeType, Secret> copy = new EnumMap<>(keyMaterial);
        if (copy.keySet().stream().anyMatch(type -> !type.isKeyMaterial())) {
            throw new IllegalArgumentException("not key material: " + copy.keySet());
        }
        return new Template(attributes, Collections.unmodifiableMap(copy));
    }

    public Attributes attributes() {
        return attributes;
    }

    public Map<AttributeType, Secret> keyMaterial() {
        return keyMaterial;
    }

    /** A template with other public values and its own copy of the key material. */
    public Template copy(Attributes values, SecretStore secrets) {
        Map<AttributeType, Secret> copies = new EnumMap<>(AttributeType.class);
        keyMaterial.forEach((type, value) -> copies.put(type, value.withBytes(bytes -> secrets.take(bytes.clone()))));
        return of(values, copies);
    }

    @Override
    public void close() {
        keyMaterial.values().forEach(Secret::close);
    }

    @Override
    public String toString() {
        return "Template[" + attributes + ", key material " + keyMaterial.keySet() + "]";
    }
}
