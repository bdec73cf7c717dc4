package io.craton.hsm.ops.http;

import static org.assertj.core.api.Assertions.assertThat;

import io.craton.hsm.ops.config.NodeFiles;
import io.craton.hsm.ops.rest.Api;
import io.craton.hsm.ops.route.FakeNode;
import io.craton.hsm.ops.route.Route;
import java.lang.reflect.ParameterizedType;
import java.lang.reflect.RecordComponent;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Programs read the fields of a response, and never its sentences. */
class ResponseFactsTest {
    private List<Class<?>> responses;

    @BeforeEach
    void declareRoutes(@TempDir Path directory) throws Exception {
        responses = Api.routes(
                        new NodeFiles(directory).load(), new FakeNode(), () -> new Route.Text("text/plain", ""), "test")
                .stream()
                .<Class<?>>map(Route::response)
                .filter(Class::isRecord)
                .toList();
    }

    @Test
    void noResponseHasOnlyWords() {
        assertThat(responses).hasSizeGreaterThan(100).noneMatch(it -> fields(it).equals(List.of("words")));
    }

    @Test
    void everyWarningHasACode() {
        assertThat(responses.stream().flatMap(it -> Stream.of(it.getRecordComponents())))
                .filteredOn(it -> it.getName().matches(".*[wW]arnings?"))
                .isNotEmpty()
                .allSatisfy(it ->
                        assertThat(fields(elementType(it))).as(it.toString()).contains("code"));
    }

    private static Class<?> elementType(RecordComponent field) {
        return field.getGenericType() instanceof ParameterizedType list
                ? (Class<?>) list.getActualTypeArguments()[0]
                : field.getType();
    }

    private static List<String> fields(Class<?> type) {
        return type.isRecord()
                ? Stream.of(type.getRecordComponents())
                        .map(RecordComponent::getName)
                        .toList()
                : List.of();
    }
}
