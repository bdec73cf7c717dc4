package io.craton.hsm.formats.inventory;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;

/**
 * Writes a key inventory as a cryptographic bill of materials in CycloneDX 1.6 (ECMA-424). Each key is a component, and
 * depends on the component of its algorithm. What the standard has no field for is in properties named {@code craton:}.
 */
public final class Cbom {
    public static final String CONTENT_TYPE = "application/vnd.cyclonedx+json; version=1.6";

    private static final Map<String, String> STATES = Map.of(
            "pre-active",
            "pre-activation",
            "active",
            "active",
            "suspended",
            "suspended",
            "deactivated",
            "deactivated",
            "compromised",
            "compromised");

    private static final List<String> PROPERTIES =
            List.of("slot", "token", "key", "kind", "version", "lastUsedAt", "uses", "nextRotationAt");

    private Cbom() {}

    public static JsonNode of(InventoryReport report) {
        ObjectNode bom = JsonNodeFactory.instance
                .objectNode()
                .put("bomFormat", "CycloneDX")
                .put("specVersion", "1.6")
                .put("serialNumber", "urn:uuid:" + UUID.randomUUID())
                .put("version", 1);
        ObjectNode metadata = bom.putObject("metadata")
                .put("timestamp", report.document().path("checkedAt").asText());
        metadata.putObject("component")
                .put("type", "platform")
                .put("bom-ref", "cluster")
                .put("name", report.document().path("cluster").asText());
        List<String> gaps = report.gaps();
        gaps.forEach(gap -> property(metadata, "gap", gap));
        ArrayNode components = bom.putArray("components");
        ArrayNode dependencies = bom.putArray("dependencies");
        Set<String> algorithms = new HashSet<>();
        for (JsonNode key : report.keys()) {
            if (key.has("keyType")) {
                if (algorithms.add(algorithmRef(key))) {
                    components.add(algorithm(key));
                }
                dependencies
                        .addObject()
                        .put("ref", keyRef(key))
                        .putArray("dependsOn")
                        .add(algorithmRef(key));
            }
            components.add(key(key));
        }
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

    private static ObjectNode algorithm(JsonNode key) {
        String name = key.path("algorithm").asText();
        ObjectNode component = asset(algorithmRef(key), name, "algorithm");
        ObjectNode properties = component
                .withObjectProperty("cryptoProperties")
                .putObject("algorithmProperties")
                .put("primitive", primitive(key.path("keyType").asText()))
                .put("parameterSetIdentifier", key.path("size").asText(name))
                .put("executionEnvironment", "software-plain-ram")
                .put("classicalSecurityLevel", key.path("securityBits").asInt())
                .put("nistQuantumSecurityLevel", key.path("quantumCategory").asInt());
        if (name.startsWith("EC ")) {
            properties.put("curve", name.substring("EC ".length()));
        }
        return component;
    }

    /** An RSA, EC or generic key does not determine one primitive. */
    private static String primitive(String keyType) {
        return switch (keyType) {
            case "aes" -> "block-cipher";
            case "ec-edwards", "ml-dsa", "slh-dsa", "hss", "xmss", "xmssmt" -> "signature";
            case "ec-montgomery" -> "key-agree";
            case "ml-kem", "craton-xwing" -> "kem";
            case "hkdf" -> "kdf";
            default -> keyType.endsWith("-hmac") ? "mac" : "other";
        };
    }

    private static ObjectNode key(JsonNode key) {
        String label = key.path("label").asText();
        ObjectNode component = asset(
                keyRef(key), label.isEmpty() ? "key " + key.path("key").asText() : label, "related-crypto-material");
        ObjectNode material = component
                .withObjectProperty("cryptoProperties")
                .putObject("relatedCryptoMaterialProperties")
                .put(
                        "type",
                        switch (key.path("kind").asText()) {
                            case "key-pair", "private-key" -> "private-key";
                            case "public-key" -> "public-key";
                            case "secret-key" -> "secret-key";
                            default -> "key";
                        })
                .put("id", key.path("slot").asText() + "/" + key.path("key").asText());
        Optional.ofNullable(STATES.get(key.path("state").asText())).ifPresent(state -> material.put("state", state));
        Optional.ofNullable(key.get("keyType")).ifPresent(_ -> material.put("algorithmRef", algorithmRef(key)));
        Optional.ofNullable(key.get("createdAt")).ifPresent(time -> material.set("creationDate", time));
        Optional.ofNullable(key.get("size")).ifPresent(bits -> material.set("size", bits));
        material.putObject("securedBy").put("mechanism", "Software HSM");
        PROPERTIES.stream()
                .filter(key::has)
                .forEach(name -> property(component, name, key.path(name).asText()));
        key.path("usages").forEach(usage -> property(component, "usage", usage.asText()));
        key.path("findings").forEach(rule -> property(component, "finding", rule.asText()));
        return component;
    }

    private static void property(ObjectNode owner, String name, String value) {
        owner.withArrayProperty("properties")
                .addObject()
                .put("name", "craton:" + name)
                .put("value", value);
    }

    private static String keyRef(JsonNode key) {
        return "key/" + key.path("slot").asText() + "/" + key.path("key").asText();
    }

    private static String algorithmRef(JsonNode key) {
        return "algorithm/" + key.path("algorithm").asText().replace(' ', '-');
    }
}
