package io.craton.hsm.ops.route.key;

import io.craton.hsm.core.fault.Fault;
import io.craton.hsm.core.hsm.HsmRequest;
import io.craton.hsm.core.id.ObjectHandle;
import io.craton.hsm.core.object.Attributes;
import io.craton.hsm.core.object.Template;
import io.craton.hsm.ops.route.Problem;
import io.craton.hsm.ops.route.RouteResult;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** Validates and creates imported objects. The caller keeps ownership of all templates. */
record NewObjects(TokenAccess access) {
    static final int MAX_PER_CHANGE = HsmRequest.CreateObjects.MAX_OBJECTS;

    /** The faults that are about one object, and not about the token or the session. */
    private static final Map<Fault, String> REASONS = Map.of(
            Fault.ATTRIBUTE_VALUE_INVALID, "it is invalid, or its size is not supported",
            Fault.KEY_SIZE_RANGE, "its size is not supported",
            Fault.CURVE_NOT_SUPPORTED, "its curve is not supported",
            Fault.PARAMETER_SET_NOT_SUPPORTED, "its parameter set is not supported",
            Fault.MECHANISM_INVALID, "its algorithm is not available in this cluster",
            Fault.TEMPLATE_INCOMPLETE, "it lacks a required attribute",
            Fault.TEMPLATE_INCONSISTENT, "its attributes contradict each other",
            Fault.ATTRIBUTE_TYPE_INVALID, "it has an attribute that its class cannot have",
            Fault.ATTRIBUTE_READ_ONLY, "it has an attribute that a user cannot set",
            Fault.ACTION_PROHIBITED, "objects of its kind cannot be imported");

    /** The attributes that the object would have, including those that the token computes. */
    RouteResult<Attributes> check(Template template) {
        return access.ask(session -> new HsmRequest.CheckObject(session, copy(template)));
    }

    /** Creates all objects or none. */
    RouteResult<List<ObjectHandle>> create(List<Template> templates) {
        return templates.isEmpty()
                ? RouteResult.of(List.of())
                : access.ask(session -> new HsmRequest.CreateObjects(
                        session, templates.stream().map(this::copy).toList()));
    }

    private Template copy(Template template) {
        return template.copy(template.attributes(), access.hsm().secrets());
    }

    /** Why the token has refused an object, as a clause; empty if the object is not the cause. */
    static Optional<String> reason(Problem problem) {
        return REASONS.entrySet().stream()
                .filter(it -> it.getKey().name().equals(problem.fault()))
                .map(Map.Entry::getValue)
                .findFirst();
    }
}
