package io.craton.hsm.kms.rpc;

import com.google.protobuf.Descriptors.FileDescriptor;
import com.google.protobuf.Descriptors.GenericDescriptor;
import com.google.protobuf.InvalidProtocolBufferException;
import io.craton.hsm.core.fault.ProblemKind;
import io.craton.hsm.core.fault.Refusal;
import io.craton.hsm.kms.KmsAdapter;
import io.craton.hsm.kms.KmsRequest;
import io.craton.hsm.kms.KmsResponse;
import io.grpc.Status;
import io.grpc.health.v1.HealthProto;
import io.grpc.reflection.v1.ErrorResponse;
import io.grpc.reflection.v1.ExtensionNumberResponse;
import io.grpc.reflection.v1.FileDescriptorResponse;
import io.grpc.reflection.v1.ListServiceResponse;
import io.grpc.reflection.v1.ServerReflectionProto;
import io.grpc.reflection.v1.ServerReflectionRequest;
import io.grpc.reflection.v1.ServerReflectionResponse;
import java.io.ByteArrayOutputStream;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Stream;

/**
 * One stream of gRPC server reflection. The versions v1 and v1alpha have the same encoding. It needs no credential,
 * because the definition is public.
 */
final class Reflection implements KmsAdapter.Conversation {
    static final Set<String> PATHS = Set.of(
            "/grpc.reflection.v1.ServerReflection/ServerReflectionInfo",
            "/grpc.reflection.v1alpha.ServerReflection/ServerReflectionInfo");

    /** A request has two names. */
    static final int MAX_REQUEST_BYTES = 1_024;

    /** For a whole stream, in which a short request can ask for a long file again and again. */
    static final int MAX_RESPONSE_BYTES = 2 << 20;

    private static final List<FileDescriptor> FILES = Stream.of(
                    RpcMethod.SERVICE.getFile(), HealthProto.getDescriptor(), ServerReflectionProto.getDescriptor())
            .flatMap(Reflection::withImports)
            .distinct()
            .toList();

    private final KmsResponse opening;
    private final byte[] frame = new byte[GrpcFrames.PREFIX_BYTES + MAX_REQUEST_BYTES];
    private final Set<FileDescriptor> sentFiles = new HashSet<>();
    private int filled;
    private int sentBytes;

    Reflection(KmsResponse opening) {
        this.opening = opening;
    }

    @Override
    public KmsResponse opening() {
        return opening;
    }

    @Override
    public byte[] received(byte[] bytes) {
        ByteArrayOutputStream replies = new ByteArrayOutputStream();
        for (byte next : bytes) {
            frame[filled++] = next;
            if (isFrameComplete()) {
                byte[] reply = GrpcFrames.of(answer(takeRequest()));
                sentBytes += reply.length;
                if (sentBytes > MAX_RESPONSE_BYTES) {
                    throw new Refusal(ProblemKind.TOO_LARGE, "This stream has asked for too much. Open another one.");
                }
                KmsRequest.reserveResult(replies.size() + reply.length);
                replies.writeBytes(reply);
            }
        }
        return replies.toByteArray();
    }

    private boolean isFrameComplete() {
        if (filled < GrpcFrames.PREFIX_BYTES) {
            return false;
        }
        long length = GrpcFrames.length(frame);
        if (length > MAX_REQUEST_BYTES) {
            throw new Refusal(
                    ProblemKind.TOO_LARGE, "A reflection request must not exceed " + MAX_REQUEST_BYTES + " bytes.");
        }
        return filled == GrpcFrames.PREFIX_BYTES + length;
    }

    private ServerReflectionRequest takeRequest() {
        int length = filled - GrpcFrames.PREFIX_BYTES;
        filled = 0;
        try {
            return ServerReflectionRequest.parser().parseFrom(frame, GrpcFrames.PREFIX_BYTES, length);
        } catch (InvalidProtocolBufferException e) {
            throw Refusal.malformed("The message is not a valid ServerReflectionRequest.");
        }
    }

    private ServerReflectionResponse answer(ServerReflectionRequest request) {
        ServerReflectionResponse response = switch (request.getMessageRequestCase()) {
            case LIST_SERVICES -> services();
            case FILE_BY_FILENAME -> file(it -> it.getName().equals(request.getFileByFilename()));
            case FILE_CONTAINING_SYMBOL -> file(it -> defines(it, request.getFileContainingSymbol()));
            // Only the options in descriptors are extended, and no request or response.
            case ALL_EXTENSION_NUMBERS_OF_TYPE ->
                ServerReflectionResponse.newBuilder()
                        .setAllExtensionNumbersResponse(ExtensionNumberResponse.newBuilder()
                                .setBaseTypeName(request.getAllExtensionNumbersOfType()))
                        .build();
            case FILE_CONTAINING_EXTENSION, MESSAGEREQUEST_NOT_SET -> notFound();
        };
        return response.toBuilder()
                .setValidHost(request.getHost())
                .setOriginalRequest(request)
                .build();
    }

    private static ServerReflectionResponse services() {
        ListServiceResponse.Builder services = ListServiceResponse.newBuilder();
        FILES.stream()
                .flatMap(file -> file.getServices().stream())
                .forEach(it -> services.addServiceBuilder().setName(it.getFullName()));
        return ServerReflectionResponse.newBuilder()
                .setListServicesResponse(services)
                .build();
    }

    /** The file, and those of its imports that this stream has not sent yet. */
    private ServerReflectionResponse file(Predicate<FileDescriptor> isWanted) {
        Optional<FileDescriptor> wanted = FILES.stream().filter(isWanted).findFirst();
        if (wanted.isEmpty()) {
            return notFound();
        }
        sentFiles.remove(wanted.get());
        FileDescriptorResponse.Builder files = FileDescriptorResponse.newBuilder();
        withImports(wanted.get())
                .filter(sentFiles::add)
                .forEach(it -> files.addFileDescriptorProto(it.toProto().toByteString()));
        return ServerReflectionResponse.newBuilder()
                .setFileDescriptorResponse(files)
                .build();
    }

    private static Stream<FileDescriptor> withImports(FileDescriptor file) {
        return Stream.concat(Stream.of(file), file.getDependencies().stream().flatMap(Reflection::withImports));
    }

    /** Methods, fields and nested types are found through the name that encloses them. */
    private static boolean defines(FileDescriptor file, String symbol) {
        return Stream.<List<? extends GenericDescriptor>>of(
                        file.getServices(), file.getMessageTypes(), file.getEnumTypes(), file.getExtensions())
                .flatMap(List::stream)
                .anyMatch(it -> (symbol + ".").startsWith(it.getFullName() + "."));
    }

    private static ServerReflectionResponse notFound() {
        return ServerReflectionResponse.newBuilder()
                .setErrorResponse(ErrorResponse.newBuilder()
                        .setErrorCode(Status.Code.NOT_FOUND.value())
                        .setErrorMessage("There is no such file or symbol."))
                .build();
    }
}
