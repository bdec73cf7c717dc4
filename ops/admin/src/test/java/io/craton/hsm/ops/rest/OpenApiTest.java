package io.craton.hsm.ops.rest;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import io.craton.hsm.core.Golden;
import io.craton.hsm.core.Repository;
import io.craton.hsm.core.admin.AdminOperation;
import io.craton.hsm.ops.config.NodeFiles;
import io.craton.hsm.ops.route.FakeNode;
import io.craton.hsm.ops.route.Route;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Keeps the committed OpenAPI document of the administration API current. */
class OpenApiTest {
    private static final List<String> SOURCES =
            List.of("ops/api/src/main/java", "cluster-core/formats/src/main/java", "cluster-core/domain/src/main/java");

    @Test
    void theCommittedDocumentDescribesTheRoutes(@TempDir Path directory) throws Exception {
        List<Route<?, ?>> routes = Api.routes(
                new NodeFiles(directory).load(), new FakeNode(), () -> new Route.Text("text/plain", ""), "test");
        var javadoc = new SourceDocumentation(
                SOURCES.stream().map(Repository::resolve).toList());

        JsonNode document = new OpenApi(javadoc).document(routes);

        assertThat(document.findValuesAsText("operationId"))
                .hasSameSizeAs(AdminOperation.values())
                .doesNotHaveDuplicates();
        assertThat(document.findValuesAsText("$ref"))
                .allMatch(it -> document.at(it.substring(1)).isObject());
        assertThat(document.findValuesAsText("description"))
                .as("Javadoc that was not converted")
                .noneMatch(it -> it.contains("{@"));
        assertThat(document.at("/components/schemas/TokenInitRequest/properties/soPin/format")
                        .asText())
                .isEqualTo("password");
        Golden.verify(Repository.resolve("docs/reference/admin-api.openapi.json"), document.toPrettyString() + "\n");
    }
}
