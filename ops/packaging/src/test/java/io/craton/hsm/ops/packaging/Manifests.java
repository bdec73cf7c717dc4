package io.craton.hsm.ops.packaging;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import com.google.gson.JsonElement;
import com.google.gson.JsonObject;
import com.google.gson.JsonParser;
import com.marcnuri.helm.Helm;
import io.craton.hsm.core.Repository;
import io.kubernetes.client.openapi.models.V1ConfigMap;
import io.kubernetes.client.openapi.models.V1DaemonSet;
import io.kubernetes.client.openapi.models.V1Job;
import io.kubernetes.client.openapi.models.V1NetworkPolicy;
import io.kubernetes.client.openapi.models.V1Pod;
import io.kubernetes.client.openapi.models.V1PodDisruptionBudget;
import io.kubernetes.client.openapi.models.V1Role;
import io.kubernetes.client.openapi.models.V1RoleBinding;
import io.kubernetes.client.openapi.models.V1Secret;
import io.kubernetes.client.openapi.models.V1Service;
import io.kubernetes.client.openapi.models.V1ServiceAccount;
import io.kubernetes.client.openapi.models.V1StatefulSet;
import java.io.IOException;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** Kubernetes objects, as the chart renders them or as a file has them. */
record Manifests(List<JsonObject> objects) {
    static final Path CHART = Repository.resolve("ops/packaging/helm/craton-hsm");
    static final Path CLIENT_CHART = Repository.resolve("ops/packaging/helm/craton-hsm-client");

    /** The name of both the release and its namespace, as in the installation guide. */
    static final String RELEASE = "hsm";

    /** Renders the chart with the given YAML values. */
    static Manifests render(Path scratch, String values) throws IOException {
        return render(scratch, CHART, values);
    }

    static Manifests render(Path scratch, Path chart, String values) throws IOException {
        return parse(scratch, template(scratch, chart, values));
    }

    static String template(Path scratch, Path chart, String values) throws IOException {
        return new Helm(chart)
                .template()
                .withName(RELEASE)
                .withNamespace(RELEASE)
                .withKubeVersion("1.30.0")
                .withValuesFile(Files.writeString(Files.createTempFile(scratch, "values", ".yaml"), values))
                .call();
    }

    /** Reads YAML with Helm's parser, which is also that of Kubernetes. */
    static Manifests parse(Path scratch, String yaml) throws IOException {
        Path chart = chart(scratch, """
            {{- $objects := list }}
            {{- range regexSplit "(?m)^---$" (.Files.Get "input") -1 }}
            {{- with fromYaml . }}{{ $objects = append $objects . }}{{ end }}
            {{- end }}
            {{ toJson (dict "objects" $objects) }}
            """);
        Files.writeString(chart.resolve("input"), yaml);
        String json = template(scratch, chart, "");
        return new Manifests(
                JsonParser.parseString(json.substring(json.indexOf('{')))
                        .getAsJsonObject()
                        .getAsJsonArray("objects")
                        .asList()
                        .stream()
                        .map(JsonElement::getAsJsonObject)
                        .toList());
    }

    /** Creates a chart with one template. */
    static Path chart(Path scratch, String template) throws IOException {
        Path chart = Files.createTempDirectory(scratch, "chart");
        Files.writeString(chart.resolve("Chart.yaml"), "apiVersion: v2\nname: test\nversion: 1.0.0\n");
        Files.writeString(Files.createDirectory(chart.resolve("templates")).resolve("test.yaml"), template);
        return chart;
    }

    /** The first example of the installation guide that contains {@code text}. */
    static String example(String text) throws IOException {
        return Pattern.compile("(?s)```(?:yaml|sh)\n(.*?)```")
                .matcher(Files.readString(Repository.resolve("docs/install/kubernetes.md")))
                .results()
                .map(block -> block.group(1))
                .filter(block -> block.contains(text))
                .findFirst()
                .orElseThrow();
    }

    /** Like {@code kubectl create secret generic NAME --from-file DIRECTORY}. */
    static Manifests secret(String name, Path directory) throws IOException {
        JsonObject secret = JsonParser.parseString("{kind: Secret, metadata: {name: '" + name + "'}, data: {}}")
                .getAsJsonObject();
        try (DirectoryStream<Path> files = Files.newDirectoryStream(directory, Files::isRegularFile)) {
            for (Path file : files) {
                String content = Base64.getEncoder().encodeToString(Files.readAllBytes(file));
                secret.getAsJsonObject("data").addProperty(file.getFileName().toString(), content);
            }
        }
        return new Manifests(List.of(secret));
    }

    Manifests and(Manifests more) {
        return new Manifests(
                Stream.concat(objects.stream(), more.objects.stream()).toList());
    }

    List<JsonObject> all(String kind) {
        return objects.stream()
                .filter(object -> object.get("kind").getAsString().equals(kind))
                .toList();
    }

    JsonObject get(String kind, String name) {
        List<JsonObject> found = all(kind).stream()
                .filter(object -> at(object, "metadata.name").getAsString().equals(name))
                .toList();
        assertThat(found).as("%s %s", kind, name).hasSize(1);
        return found.getFirst();
    }

    /** The pod of the StatefulSet. */
    JsonObject pod() {
        return at(get("StatefulSet", RELEASE), "spec.template.spec").getAsJsonObject();
    }

    /** Follows a path of field names and array indexes, such as {@code containers.0.args}. */
    static JsonElement at(JsonElement root, String path) {
        JsonElement element = root;
        for (String step : path.split("\\.", -1)) {
            element = element.isJsonArray()
                    ? element.getAsJsonArray().get(Integer.parseInt(step))
                    : element.getAsJsonObject().get(step);
            assertThat(element).as("%s in %s", path, root).isNotNull();
        }
        return element;
    }

    /** The elements of an optional array. */
    static List<JsonElement> list(JsonElement object, String field) {
        JsonElement array = object.getAsJsonObject().get(field);
        return array == null ? List.of() : array.getAsJsonArray().asList();
    }

    /** Fails for unknown or missing fields and for values of the wrong type. */
    void validate() throws IOException {
        for (JsonObject object : objects) {
            assertThat(object.has("kind")).as("%s", object).isTrue();
            String json = object.toString();
            switch (object.get("kind").getAsString()) {
                case "ConfigMap" -> V1ConfigMap.fromJson(json);
                case "DaemonSet" -> V1DaemonSet.fromJson(json);
                case "Job" -> V1Job.fromJson(json);
                case "NetworkPolicy" -> V1NetworkPolicy.fromJson(json);
                case "Pod" -> V1Pod.fromJson(json);
                case "PodDisruptionBudget" -> V1PodDisruptionBudget.fromJson(json);
                case "Role" -> V1Role.fromJson(json);
                case "RoleBinding" -> V1RoleBinding.fromJson(json);
                case "ServiceAccount" -> V1ServiceAccount.fromJson(json);
                case "Secret" -> V1Secret.fromJson(json);
                case "Service" -> V1Service.fromJson(json);
                case "StatefulSet" -> V1StatefulSet.fromJson(json);
                // Custom resources have no models here.
                case "Certificate", "Issuer", "PrometheusRule", "ServiceMonitor" -> {}
                default -> throw new AssertionError("unexpected object " + json);
            }
        }
    }

    /** The entries of a ConfigMap or a Secret; none if it does not exist. */
    Map<String, byte[]> entries(String kind, String name) {
        Map<String, byte[]> entries = new TreeMap<>();
        all(kind).stream()
                .filter(object -> at(object, "metadata.name").getAsString().equals(name))
                .flatMap(object -> object.getAsJsonObject("data").entrySet().stream())
                .forEach(entry -> {
                    String text = entry.getValue().getAsString();
                    entries.put(
                            entry.getKey(),
                            kind.equals("Secret") ? Base64.getDecoder().decode(text) : text.getBytes(UTF_8));
                });
        return entries;
    }
}
