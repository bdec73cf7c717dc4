package io.craton.hsm.kms.fuzz;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.Descriptors.MethodDescriptor;
import io.craton.hsm.core.fault.Refusal;
import io.craton.hsm.kms.KmsAdapter;
import io.craton.hsm.kms.KmsFixture;
import io.craton.hsm.kms.KmsRequest;
import io.craton.hsm.kms.KmsResponse;
import io.craton.hsm.kms.rpc.GrpcAdapter;
import io.craton.hsm.kms.rpc.v1.KmsProto;
import java.nio.ByteBuffer;
import java.util.Arrays;
import java.util.List;
import java.util.Map;

/**
 * Fuzzes the frames and messages of gRPC. The first byte selects a method, health or reflection. If its highest bit is
 * set, the rest is the body; otherwise it is a message, and gets a valid frame.
 */
public final class GrpcFuzz {
    private static final List<MethodDescriptor> METHODS =
            KmsProto.getDescriptor().findServiceByName("Kms").getMethods();
    private static final int HEALTH = 126;
    private static final int REFLECTION = 127;
    private static final Map<String, String> HEADERS = Map.of("content-type", "application/grpc");
    private static final GrpcAdapter ADAPTER = new GrpcAdapter(FuzzedToken.FIXTURE.access(), KmsFixture.NODE);

    private GrpcFuzz() {}

    public static void fuzzerInitialize() {
        FuzzedToken.prepare();
    }

    public static void fuzzerTestOneInput(byte[] input) {
        if (input.length == 0) {
            return;
        }
        int choice = input[0] & 0x7f;
        byte[] rest = Arrays.copyOfRange(input, 1, input.length);
        byte[] body = input[0] < 0
                ? rest
                : ByteBuffer.allocate(5 + rest.length)
                        .putInt(1, rest.length)
                        .put(5, rest)
                        .array();
        if (choice == REFLECTION) {
            reflect(body);
            return;
        }
        String path = choice == HEALTH
                ? "/grpc.health.v1.Health/Check"
                : "/craton.kms.v1.Kms/" + METHODS.get(choice % METHODS.size()).getName();
        KmsResponse response = FuzzedToken.send("POST", path, HEADERS, body);
        assertThat(response.trailers().get("grpc-status"))
                .as("%s", response.trailers())
                .isNotIn("13", "14");
        assertThat(response.trailers().values()).allMatch(it -> it.chars().allMatch(c -> c >= ' ' && c <= '~'));
    }

    private static void reflect(byte[] body) {
        KmsRequest request = KmsFixture.request(
                "POST", "/grpc.reflection.v1.ServerReflection/ServerReflectionInfo", HEADERS, new byte[0]);
        KmsAdapter.Conversation stream = ADAPTER.conversation(request).orElseThrow();
        try {
            stream.received(body);
        } catch (Refusal refusal) {
            assertThat(refusal.kind().httpStatus()).isLessThan(500);
        }
    }
}
