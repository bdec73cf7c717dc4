package io.craton.hsm.kms.rpc;

import com.google.protobuf.DescriptorProtos.DescriptorProto;
import com.google.protobuf.DescriptorProtos.EnumDescriptorProto;
import com.google.protobuf.DescriptorProtos.FileDescriptorProto;
import com.google.protobuf.DescriptorProtos.FileDescriptorSet;
import com.google.protobuf.DescriptorProtos.ServiceDescriptorProto;
import com.google.protobuf.DescriptorProtos.SourceCodeInfo.Location;
import com.google.protobuf.Descriptors.Descriptor;
import com.google.protobuf.Descriptors.EnumDescriptor;
import com.google.protobuf.Descriptors.EnumValueDescriptor;
import com.google.protobuf.Descriptors.FieldDescriptor;
import com.google.protobuf.Descriptors.GenericDescriptor;
import com.google.protobuf.Descriptors.MethodDescriptor;
import com.google.protobuf.Descriptors.ServiceDescriptor;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.stream.Stream;

/** The comments of {@code kms.proto}. The build has protoc write them into a descriptor set. */
final class ProtoComments {

    private static final Map<List<Integer>, String> BY_PATH = read();

    private ProtoComments() {}

    /** The comment before or behind a declaration, on one line; empty if it has none. */
    static String of(GenericDescriptor declaration) {
        return BY_PATH.getOrDefault(path(declaration), "");
    }

    private static Map<List<Integer>, String> read() {
        try (InputStream set = Objects.requireNonNull(
                ProtoComments.class.getResourceAsStream("kms.binpb"), "kms.binpb is missing; build with Maven")) {
            Map<List<Integer>, String> comments = new HashMap<>();
            for (Location it : FileDescriptorSet.parseFrom(set)
                    .getFile(0)
                    .getSourceCodeInfo()
                    .getLocationList()) {
                String comment = it.getLeadingComments() + it.getTrailingComments();
                comments.put(List.copyOf(it.getPathList()), comment.strip().replaceAll("\\s+", " "));
            }
            return comments;
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** See {@code SourceCodeInfo} in descriptor.proto. The file has no nested types. */
    private static List<Integer> path(GenericDescriptor declaration) {
        return switch (declaration) {
            case Descriptor it -> List.of(FileDescriptorProto.MESSAGE_TYPE_FIELD_NUMBER, it.getIndex());
            case EnumDescriptor it -> List.of(FileDescriptorProto.ENUM_TYPE_FIELD_NUMBER, it.getIndex());
            case ServiceDescriptor it -> List.of(FileDescriptorProto.SERVICE_FIELD_NUMBER, it.getIndex());
            case FieldDescriptor it -> below(it.getContainingType(), DescriptorProto.FIELD_FIELD_NUMBER, it.getIndex());
            case EnumValueDescriptor it -> below(it.getType(), EnumDescriptorProto.VALUE_FIELD_NUMBER, it.getIndex());
            case MethodDescriptor it ->
                below(it.getService(), ServiceDescriptorProto.METHOD_FIELD_NUMBER, it.getIndex());
            default -> throw new IllegalArgumentException(declaration.getFullName());
        };
    }

    private static List<Integer> below(GenericDescriptor parent, int list, int index) {
        return Stream.concat(path(parent).stream(), Stream.of(list, index)).toList();
    }
}
