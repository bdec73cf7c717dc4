package io.craton.hsm.kms.rpc;

import com.google.api.AnnotationsProto;
import com.google.api.HttpRule;
import com.google.protobuf.Descriptors.FieldDescriptor;
import com.google.protobuf.Message;
import io.craton.hsm.core.fault.Refusal;
import io.craton.hsm.kms.KmsRequest;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * The {@code google.api.http} rule of a method. The path gives some fields of the request, and either the body or the
 * query gives the others.
 *
 * @param template with variables such as {@code {name}}, or {@code {name=**}} for the rest of the path
 * @param variables in the order of the groups of {@code path}
 */
record RestRoute(
        RpcMethod method, String verb, String template, Pattern path, List<String> variables, boolean hasBody) {
    private static final Pattern VARIABLE = Pattern.compile("\\{(\\w+)(=\\*\\*)?}");

    static RestRoute of(RpcMethod method) {
        HttpRule rule = method.descriptor().getOptions().getExtension(AnnotationsProto.http);
        String template = (String) rule.getField(
                HttpRule.getDescriptor().findFieldByNumber(rule.getPatternCase().getNumber()));
        return new RestRoute(
                method,
                rule.getPatternCase().name(),
                template,
                Pattern.compile(VARIABLE.matcher(template).replaceAll(it -> it.group(2) == null ? "([^/]+)" : "(.+)")),
                VARIABLE.matcher(template).results().map(it -> it.group(1)).toList(),
                !rule.getBody().isEmpty());
    }

    /** @param matched the match of {@link #path} */
    Message decode(KmsRequest http, Matcher matched, SecretArrays arrays) {
        Message.Builder request = method.prototype().newBuilderForType();
        if (hasBody) {
            readBody(http, request, arrays);
        } else {
            readQuery(http, request);
        }
        for (int i = 0; i < variables.size(); i++) {
            FieldDescriptor field = request.getDescriptorForType().findFieldByName(variables.get(i));
            Object value = JsonRequest.scalar(field, KmsRequest.decodePath(matched.group(i + 1)));
            if (request.hasField(field) && !request.getField(field).equals(value)) {
                throw Fields.invalid(field, "left out, or the same as in the path");
            }
            request.setField(field, value);
        }
        return request.build();
    }

    private static void readBody(KmsRequest http, Message.Builder request, SecretArrays arrays) {
        http.requireJson();
        if (!http.query().isEmpty()) {
            throw Refusal.malformed("This method takes no query. Give its fields in the body.");
        }
        JsonRequest.read(http.body(), request, arrays);
    }

    private static void readQuery(KmsRequest http, Message.Builder request) {
        if (http.body().length > 0) {
            throw Refusal.malformed("This method takes no body. Give its fields in the query.");
        }
        Set<FieldDescriptor> given = new HashSet<>();
        http.parameters().forEach((name, value) -> {
            FieldDescriptor field = JsonRequest.field(request.getDescriptorForType(), name);
            if (!given.add(field)) {
                throw Fields.repeated(field);
            }
            request.setField(field, JsonRequest.scalar(field, value));
        });
    }
}
