package io.craton.hsm.kms.rpc;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.fasterxml.jackson.core.util.DefaultPrettyPrinter;
import com.fasterxml.jackson.core.util.Separators;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.google.protobuf.ByteString;
import com.google.protobuf.DescriptorProtos.FileDescriptorProto;
import com.google.protobuf.Descriptors.MethodDescriptor;
import io.craton.hsm.core.Golden;
import io.craton.hsm.core.Repository;
import io.craton.hsm.core.fault.ProblemKind;
import io.craton.hsm.core.fault.Refusal;
import io.craton.hsm.kms.Json;
import io.craton.hsm.kms.KmsAdapter;
import io.craton.hsm.kms.KmsFixture;
import io.craton.hsm.kms.KmsNode;
import io.craton.hsm.kms.KmsRequest;
import io.craton.hsm.kms.KmsResponse;
import io.craton.hsm.kms.rpc.NativeClient.Encoding;
import io.craton.hsm.kms.rpc.v1.DigestRequest;
import io.grpc.health.v1.HealthCheckResponse;
import io.grpc.reflection.v1.ServerReflectionRequest;
import io.grpc.reflection.v1.ServerReflectionResponse;
import java.io.ByteArrayOutputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** How gRPC and REST read requests, and how they describe the API. */
class NativeEncodingsTest {
    private static final Path REFERENCE = Repository.resolve("docs/reference/kms-api.openapi.json");
    private static final String DEMO = "/kms/v1/tokens/demo/";

    private static KmsFixture fixture;

    @BeforeAll
    static void start() {
        fixture = new KmsFixture();
    }

    @Test
    void servesAndDocumentsEveryMethodOfTheDefinition() throws Exception {
        String reference = Files.readString(REFERENCE);

        assertThat(RpcMethod.all())
                .map(RpcMethod::descriptor)
                .containsExactlyInAnyOrderElementsOf(RpcMethod.SERVICE.getMethods());
        assertThat(RpcMethod.all())
                .allSatisfy(method -> assertThat(reference)
                        .contains("\"operationId\": \"" + method.descriptor().getName() + "\""));
    }

    @Test
    void describesEveryMethodInOpenApiWithoutACredential() {
        KmsResponse response = fixture.send(KmsFixture.request("GET", "/kms/v1/openapi.json", Map.of(), new byte[0]));
        JsonNode document = Json.read(response.body()).orElseThrow();

        assertThat(document.findValuesAsText("operationId"))
                .containsExactlyInAnyOrderElementsOf(RpcMethod.SERVICE.getMethods().stream()
                        .map(MethodDescriptor::getName)
                        .toList());
        assertThat(document.findValuesAsText("$ref"))
                .isNotEmpty()
                .map(it -> document.at(it.substring(1)))
                .allMatch(it -> it.has("properties") || it.has("enum"));
        assertThat(document.findValuesAsText("summary")).doesNotContain("");
        assertThat(document.findValuesAsText("description")).doesNotContain("");
    }

    @Test
    void describesEveryParameterFieldAndType() {
        JsonNode document = Json.read(OpenApi.document()).orElseThrow();

        assertThat(document.findValues("parameters"))
                .allSatisfy(all -> assertThat(all).allMatch(it -> it.has("description")));
        document.at("/components/schemas").forEachEntry((type, schema) -> {
            // Its method describes a request or response.
            assertThat(schema.has("description") || type.matches(".*(Request|Response)"))
                    .as(type)
                    .isTrue();
            schema.path("properties")
                    .forEachEntry(
                            (name, field) -> assertThat(field.has("description") || type.matches("Batch(Item|Result)"))
                                    .as(type + "." + name)
                                    .isTrue());
        });
    }

    @Test
    void servesTheCommittedOpenApiDocument() throws Exception {
        String served = new ObjectMapper()
                .writer(new DefaultPrettyPrinter(
                        Separators.createDefaultInstance().withObjectFieldValueSpacing(Separators.Spacing.AFTER)))
                .writeValueAsString(Json.read(OpenApi.document()).orElseThrow());

        Golden.verify(Repository.resolve("docs/reference/kms-api.openapi.json"), served + "\n");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '`', textBlock = """
            POST | digest          | {'mesage':''}                 | 400 | no field mesage
            POST | digest          | {'hash':'MD5'}                | 400 | no value MD5
            POST | digest          | {'message':'s3cret!'}         | 400 | message must be a string in Base64
            POST | digest          | {'message':s3cret}            | 400 | not valid JSON
            POST | digest          | {'token':'other'}             | 400 | the same as in the path
            POST | digest?hash=2   | {}                            | 400 | takes no query
            POST | digest          | {'message':'-_\\/+','hash':2} | 200 | digest
            POST | random          | {'length':2147483648}         | 400 | length must be a number
            POST | random          | {'length':-1}                 | 400 | length must be a number
            POST | keys/k/sign     | {'message':'','digest':''}    | 400 | only one of the fields message, digest
            POST | keys/k/rotate   | {'current_version':1,'currentVersion':1} | 400 | must not be repeated
            POST | keys            | {'name':'\\ud800'}            | 400 | valid Unicode
            POST | keys            | {'options':{'exportable':true}} | 400 | no field exportable
            GET  | keys?limit=1    | ``                            | 400 | no field limit
            GET  | keys?search&search | ``                         | 400 | must not be repeated
            GET  | keys            | {}                            | 400 | takes no body
            GET  | keys/%ff        | ``                            | 400 | percent-encoded
            GET  | digest          | ``                            | 405 | takes POST
            GET  | nothing         | ``                            | 404 | openapi.json
            """)
    void explainsWhatIsWrongWithARestRequest(String method, String path, String body, int status, String text) {
        KmsResponse response = rest(method, path, "application/json", body);

        assertThat(new String(response.body(), UTF_8)).contains(text).doesNotContain("s3cret");
        assertThat(response.status()).isEqualTo(status);
    }

    @Test
    void doesNotRepeatACredentialThatWasSentAsTheLabel() {
        KmsResponse response = fixture.send(KmsFixture.request(
                "GET",
                "/kms/v1/tokens/" + "s3cret".repeat(10) + "/keys",
                Map.of("authorization", "Bearer " + KmsFixture.OWNER),
                new byte[0]));

        assertThat(new String(response.body(), UTF_8)).contains("Authorization").doesNotContain("s3cret");
    }

    @Test
    void refusesBodiesThatAWebPageCanSend() {
        assertThat(rest("POST", "digest", "text/plain", "{}").status()).isEqualTo(415);
    }

    @Test
    void boundsTheValuesAndTextsOfARequest() {
        String purposes =
                "{'options':{'purposes':[" + String.join(",", Collections.nCopies(Fields.MAX_VALUES - 1, "1"));
        String search = "keys?search=" + "x".repeat(Fields.MAX_TEXT_BYTES);

        assertThat(rest("POST", "keys", "application/json", purposes + "]}}").status())
                .isEqualTo(400);
        assertThat(rest("POST", "keys", "application/json", purposes + ",1]}}").status())
                .isEqualTo(413);
        assertThat(rest("GET", search, "", "").status()).isEqualTo(200);
        assertThat(rest("GET", search + "x", "", "").status()).isEqualTo(400);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            Digest         | 0000000002 1863         | 3  | hash has no value 99
            Digest         | 0000000002 1001         | 3  | message must be encoded as in kms.proto
            Digest         | 0000000003 0a01ff       | 3  | not a valid DigestRequest
            Digest         | 0000000000              | 3  | token is required
            Digest         | 0100000000              | 12 | Compression
            Digest         | 00ffffffff              | 3  | exactly one gRPC message
            Sign           | 0000000004 1a002200     | 3  | only one of the fields message, digest
            CreateKey      | 0000000004 22024801     | 3  | KeyOptions has no field 9
            GenerateRandom | 0000000006 10ffffffff0f | 3  | length must be a number
            """)
    void explainsWhatIsWrongWithAGrpcRequest(String method, String body, String status, String text) {
        NativeClient.Result result = NativeClient.owner(fixture, Encoding.GRPC)
                .send(method, HexFormat.of().parseHex(body.replace(" ", "")));

        assertThat(result.detail()).contains(text);
        assertThat(result.response().trailers()).containsEntry("grpc-status", status);
    }

    @ParameterizedTest
    @CsvSource({"Digest,99999999H,0", "Digest,0n,14", "Digest,soon,3", "Missing,9S,12"})
    void obeysTheTimeoutOfAGrpcClient(String method, String timeout, String status) {
        byte[] body = GrpcFrames.of(DigestRequest.newBuilder().setToken("demo").build());
        Map<String, String> headers = Map.of("authorization", "bearer " + KmsFixture.OWNER, "grpc-timeout", timeout);

        assertThat(fixture.send(grpc("/craton.kms.v1.Kms/" + method, headers, body))
                        .trailers())
                .containsEntry("grpc-status", status);
    }

    @ParameterizedTest
    @CsvSource({"true,SERVING", "false,NOT_SERVING"})
    void reportsTheHealthOfTheNode(boolean isServing, HealthCheckResponse.ServingStatus expected) throws Exception {
        KmsResponse response = new GrpcAdapter(fixture.access(), new KmsNode("c", "n", "1", () -> isServing))
                .handle(grpc("/grpc.health.v1.Health/Check", Map.of(), new byte[5]));

        assertThat(HealthCheckResponse.parseFrom(GrpcFrames.single(response.body()))
                        .getStatus())
                .isEqualTo(expected);
    }

    @Test
    void reflectsTheDefinitionWithAllItsImports() throws Exception {
        KmsAdapter.Conversation stream = reflection();
        assertThat(ask(stream, ServerReflectionRequest.newBuilder().setListServices(""))
                        .getListServicesResponse()
                        .getServiceList())
                .anyMatch(it -> it.getName().equals("craton.kms.v1.Kms"));

        List<FileDescriptorProto> files = new ArrayList<>();
        for (ByteString file : ask(
                        stream, ServerReflectionRequest.newBuilder().setFileContainingSymbol("craton.kms.v1.Kms.Sign"))
                .getFileDescriptorResponse()
                .getFileDescriptorProtoList()) {
            files.add(FileDescriptorProto.parseFrom(file));
        }

        assertThat(files.getFirst().getService(0).getName()).isEqualTo("Kms");
        assertThat(files)
                .map(FileDescriptorProto::getName)
                .containsAll(files.stream()
                        .flatMap(it -> it.getDependencyList().stream())
                        .toList());
        assertThat(ask(stream, ServerReflectionRequest.newBuilder().setFileByFilename("x"))
                        .hasErrorResponse())
                .isTrue();
    }

    @Test
    void boundsAReflectionStream() {
        byte[] request = GrpcFrames.of(ServerReflectionRequest.newBuilder()
                .setFileContainingSymbol("craton.kms.v1.Kms")
                .build());
        ByteArrayOutputStream requests = new ByteArrayOutputStream();
        Collections.nCopies(1_000, request).forEach(requests::writeBytes);

        assertThat(List.of(requests.toByteArray(), new byte[] {0, 0, 0, 4, 1}))
                .allSatisfy(bytes -> assertThatThrownBy(() -> reflection().received(bytes))
                        .isInstanceOfSatisfying(
                                Refusal.class, it -> assertThat(it.kind()).isEqualTo(ProblemKind.TOO_LARGE)));
    }

    private static KmsAdapter.Conversation reflection() {
        return new GrpcAdapter(fixture.access(), KmsFixture.NODE)
                .conversation(grpc("/grpc.reflection.v1.ServerReflection/ServerReflectionInfo", Map.of(), new byte[0]))
                .orElseThrow();
    }

    /** Sends one byte at a time. */
    private static ServerReflectionResponse ask(KmsAdapter.Conversation stream, ServerReflectionRequest.Builder request)
            throws Exception {
        ByteArrayOutputStream reply = new ByteArrayOutputStream();
        for (byte next : GrpcFrames.of(request.build())) {
            reply.writeBytes(stream.received(new byte[] {next}));
        }
        return ServerReflectionResponse.parseFrom(GrpcFrames.single(reply.toByteArray()));
    }

    private static KmsRequest grpc(String path, Map<String, String> further, byte[] body) {
        Map<String, String> headers = new HashMap<>(further);
        headers.put("content-type", "application/grpc");
        return KmsFixture.request("POST", path, headers, body);
    }

    private static KmsResponse rest(String method, String path, String contentType, String body) {
        return fixture.send(KmsFixture.request(
                method,
                DEMO + path,
                Map.of("authorization", "Bearer " + KmsFixture.OWNER, "content-type", contentType),
                body.replace('\'', '"').getBytes(UTF_8)));
    }
}
