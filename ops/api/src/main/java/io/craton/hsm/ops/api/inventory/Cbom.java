package io.craton.hsm.ops.api.inventory;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.craton.hsm.core.key.Availability;
import io.craton.hsm.core.key.Obstacle;
import io.craton.hsm.ops.api.inventory.InventoryPage.InventoryKey;
import io.craton.hsm.ops.api.key.AvailabilityView;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.function.Consumer;
import java.util.stream.LongStream;
import org.jspecify.annotations.Nullable;

/**
 * Writes a key inventory as a cryptographic bill of materials in CycloneDX 1.6 (ECMA-424). Each key is a component, and
 * depends on the component of its algorithm. What the standard has no field for is in properties named {@code craton:}.
 * An instance writes one document page by page, and keeps only the handle of each key. Not thread-safe.
 */
public final class Cbom {
    public static final String CONTENT_TYPE = "application/vnd.cyclonedx+json; version=1.6";

    private record Group(int slot, String algorithm) {}

    private final Set<String> algorithms = new HashSet<>();
    private final Map<Group, LongStream.Builder> handles = new LinkedHashMap<>();

    /** The whole document for an inventory that is in memory. */
    public static JsonNode of(InventoryPage report) {
        Cbom writer = new Cbom();
        ObjectNode bom = head();
        bom.putArray("components").addAll(writer.components(report));
        writer.dependencies(bom.putArray("dependencies")::add);
        return bom.setAll(tail(report, InventorySummary.of(report).gaps()));
    }

    /** The fields before the components. */
    public static ObjectNode head() {
        return JsonNodeFactory.instance
                .objectNode()
                .put("bomFormat", "CycloneDX")
                .put("specVersion", "1.6")
                .put("serialNumber", "urn:uuid:" + UUID.randomUUID())
                .put("version", 1);
    }

    /** The keys of the next page, and the algorithms that no earlier page had. */
    public List<JsonNode> components(InventoryPage page) {
        List<JsonNode> components = new ArrayList<>();
        for (InventoryKey key : page.keys()) {
            if (key.keyType() != null) {
                if (algorithms.add(algorithmRef(key))) {
                    components.add(algorithm(key));
                }
                handles.computeIfAbsent(new Group(key.slot(), algorithmRef(key)), _ -> LongStream.builder())
                        .add(Long.parseLong(key.key()));
            }
            components.add(key(key));
        }
        return components;
    }

    /** Call once, after the last page. */
    public void dependencies(Consumer<JsonNode> each) {
        handles.forEach((group, keys) -> keys.build().forEach(key -> {
            ObjectNode dependency =
                    JsonNodeFactory.instance.objectNode().put("ref", keyRef(group.slot(), Long.toString(key)));
            dependency.putArray("dependsOn").add(group.algorithm());
            each.accept(dependency);
        }));
    }

    /** The fields after the dependencies. */
    public static ObjectNode tail(InventoryPage report, List<String> gaps) {
        ObjectNode bom = JsonNodeFactory.instance.objectNode();
        ObjectNode metadata =
                bom.putObject("metadata").put("timestamp", report.checkedAt().toString());
        metadata.putObject("component")
                .put("type", "platform")
                .put("bom-ref", "cluster")
                .put("name", report.cluster());
        gaps.forEach(gap -> property(metadata, "gap", gap));
        bom.putArray("compositions")
                .addObject()
                .put("aggregate", gaps.isEmpty() ? "complete" : "incomplete")
                .putArray("assemblies")
                .add("cluster");
        return bom;
    }

    private static ObjectNode asset(String reference, String name, String type) {
        ObjectNode component = JsonNodeFactory.instance
                .objectNode()
                .put("type", "cryptographic-asset")
                .put("bom-ref", reference)
                .put("name", name);
        component.putObject("cryptoProperties").put("assetType", type);
        return component;
    }

    private static ObjectNode algorithm(InventoryKey key) {
        String name = key.algorithm();
        ObjectNode component = asset(algorithmRef(key), name, "algorithm");
        ObjectNode properties = component
                .withObjectProperty("cryptoProperties")
                .putObject("algorithmProperties")
                .put("primitive", primitive(Objects.toString(key.keyType(), "")))
                .put("parameterSetIdentifier", Objects.toString(key.size(), name))
                .put("executionEnvironment", key.device() == null ? "software-plain-ram" : "other")
                .put("classicalSecurityLevel", Objects.requireNonNullElse(key.securityBits(), 0))
                .put("nistQuantumSecurityLevel", Objects.requireNonNullElse(key.quantumCategory(), 0));
        if (name.startsWith("EC ")) {
            properties.put("curve", name.substring("EC ".length()));
        }
        return component;
    }

    /** An RSA, EC or generic key does not determine one primitive. */
    private static String primitive(String keyType) {
        return switch (keyType) {
            case "aes" -> "block-cipher";
            case "chacha20" -> "ae";
            case "ec-edwards", "ml-dsa", "slh-dsa", "hss", "xmss", "xmssmt" -> "signature";
            case "ec-montgomery" -> "key-agree";
            case "ml-kem", "craton-xwing" -> "kem";
            case "hkdf" -> "kdf";
            default -> keyType.endsWith("-hmac") ? "mac" : "other";
        };
    }

    private static ObjectNode key(InventoryKey key) {
        ObjectNode component = asset(keyRef(key.slot(), key.key()), key.title(), "related-crypto-material");
        ObjectNode material = component
                .withObjectProperty("cryptoProperties")
                .putObject("relatedCryptoMaterialProperties")
                .put(
                        "type",
                        switch (key.kind()) {
                            case "key-pair", "private-key" -> "private-key";
                            case "public-key" -> "public-key";
                            case "secret-key" -> "secret-key";
                            default -> "key";
                        })
                .put("id", key.slot() + "/" + key.key());
        state(key.availability()).ifPresent(state -> material.put("state", state));
        Optional.ofNullable(key.keyType()).ifPresent(_ -> material.put("algorithmRef", algorithmRef(key)));
        Optional.ofNullable(key.createdAt()).ifPresent(time -> material.put("creationDate", time.toString()));
        Optional.ofNullable(key.size()).ifPresent(bits -> material.put("size", bits));
        material.putObject("securedBy").put("mechanism", key.device() == null ? "Software HSM" : "PKCS#11 device");
        property(component, "slot", key.slot());
        property(component, "token", key.token());
        property(component, "device", key.device());
        property(component, "key", key.key());
        property(component, "kind", key.kind());
        property(component, "version", key.version());
        property(component, "availability", key.availability().level());
        key.availability().reasons().forEach(reason -> property(component, "reason", reason));
        property(component, "lastUsedAt", key.lastUsedAt());
        property(component, "extractable", key.extractable());
        property(component, "uses", key.uses());
        property(component, "nextRotationAt", key.nextRotationAt());
        key.usages().forEach(usage -> property(component, "usage", usage));
        key.findings().forEach(rule -> property(component, "finding", rule));
        return component;
    }

    /** CycloneDX has only the states of SP 800-57, so a key that any other reason stops is suspended. */
    private static Optional<String> state(AvailabilityView key) {
        if (key.level().equals(AvailabilityView.UNKNOWN)) {
            return Optional.empty();
        }
        if (key.matches(Availability.Level.ENABLED.word())) {
            return Optional.of("active");
        }
        if (key.has(Obstacle.COMPROMISED)) {
            return Optional.of("compromised");
        }
        if (key.has(Obstacle.DEACTIVATED) || key.has(Obstacle.EXPIRED)) {
            return Optional.of("deactivated");
        }
        return Optional.of(key.has(Obstacle.PRE_ACTIVE) ? "pre-activation" : "suspended");
    }

    private static void property(ObjectNode owner, String name, @Nullable Object value) {
        if (value != null) {
            owner.withArrayProperty("properties")
                    .addObject()
                    .put("name", "craton:" + name)
                    .put("value", value.toString());
        }
    }

    private static String keyRef(int slot, String handle) {
        return "key/" + slot + "/" + handle;
    }

    private static String algorithmRef(InventoryKey key) {
        return "algorithm/" + key.algorithm().replace(' ', '-') + (key.device() == null ? "" : "/" + key.device());
    }
}
