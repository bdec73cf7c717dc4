package io.craton.hsm.ops.grpc;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.Descriptors.Descriptor;
import com.google.protobuf.Descriptors.FieldDescriptor;
import io.craton.hsm.core.admin.AdminOperation;
import io.craton.hsm.ops.config.NodeFiles;
import io.craton.hsm.ops.grpc.v1.ClusterStatus;
import io.craton.hsm.ops.grpc.v1.Entry;
import io.craton.hsm.ops.grpc.v1.ListSlotsResponse;
import io.craton.hsm.ops.grpc.v1.SearchRequest;
import io.craton.hsm.ops.grpc.v1.Tree;
import io.craton.hsm.ops.rest.Api;
import io.craton.hsm.ops.route.FakeNode;
import io.craton.hsm.ops.route.Route;
import io.craton.hsm.ops.route.audit.RecordEntry;
import java.lang.reflect.ParameterizedType;
import java.lang.reflect.RecordComponent;
import java.lang.reflect.Type;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Checks that the gRPC messages and the API's JSON have the same fields under the same names. */
class MessagesTest {
    @TempDir
    private Path directory;

    private List<Route<?, ?>> routes;

    @BeforeEach
    void declareRoutes() throws Exception {
        routes = Api.routes(
                new NodeFiles(directory).load(), FakeNode.AWAY, () -> new Route.Text("text/plain", ""), "test");
    }

    private Route<?, ?> route(AdminOperation operation) {
        return routes.stream()
                .filter(route -> route.operation() == operation)
                .findFirst()
                .orElseThrow();
    }

    private static Set<String> names(Class<?> record) {
        return Arrays.stream(record.getRecordComponents())
                .map(RecordComponent::getName)
                .collect(Collectors.toSet());
    }

    private static Set<String> names(Descriptor message) {
        return message.getFields().stream().map(FieldDescriptor::getJsonName).collect(Collectors.toSet());
    }

    private static void assertSame(Class<?> record, Descriptor message) {
        assertThat(names(message)).as(message.getFullName()).isEqualTo(names(record));
        for (RecordComponent component : record.getRecordComponents()) {
            FieldDescriptor field = message.getFields().stream()
                    .filter(each -> each.getJsonName().equals(component.getName()))
                    .findFirst()
                    .orElseThrow();
            if (element(component.getGenericType()) instanceof Class<?> inner && inner.isRecord()) {
                assertSame(inner, field.getMessageType());
            }
        }
    }

    private static Type element(Type type) {
        return type instanceof ParameterizedType list ? list.getActualTypeArguments()[0] : type;
    }

    @Test
    void answersHaveEveryFieldOfTheApi() {
        assertSame(route(AdminOperation.CLUSTER_SHOW).response(), ClusterStatus.getDescriptor());
        assertSame(route(AdminOperation.TOKEN_LIST).response(), ListSlotsResponse.getDescriptor());
        assertSame(route(AdminOperation.AUDIT_STATUS).response(), Tree.getDescriptor());
    }

    @Test
    void recordsHaveEveryFieldOfTheApi() {
        assertThat(names(Entry.getDescriptor())).isEqualTo(names(RecordEntry.class));
    }

    @Test
    void searchesLikeTheApi() {
        Set<String> expected =
                new HashSet<>(names(route(AdminOperation.AUDIT_SEARCH).request()));
        expected.removeAll(Set.of("cursor", "node"));
        expected.add("before");
        assertThat(names(SearchRequest.getDescriptor())).isEqualTo(expected);
    }
}
