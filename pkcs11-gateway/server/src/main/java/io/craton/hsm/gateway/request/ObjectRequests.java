package io.craton.hsm.gateway.request;

import io.craton.hsm.core.fault.Fault;
import io.craton.hsm.core.fault.Outcome;
import io.craton.hsm.core.hsm.AttributeAnswer;
import io.craton.hsm.core.hsm.Call;
import io.craton.hsm.core.hsm.FoundObjects;
import io.craton.hsm.core.hsm.HsmRequest;
import io.craton.hsm.core.hsm.HsmService;
import io.craton.hsm.core.id.ObjectHandle;
import io.craton.hsm.core.id.SessionHandle;
import io.craton.hsm.core.object.AttributeValue;
import io.craton.hsm.core.object.Attributes;
import io.craton.hsm.core.object.ObjectClass;
import io.craton.hsm.core.object.Template;
import io.craton.hsm.gateway.wire.Reply;
import io.craton.hsm.gateway.wire.Request;
import io.craton.hsm.gateway.wire.Wire;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Requests about objects (PKCS#11 3.2, section 5.7). Thread-safe. */
final class ObjectRequests {
    /** The size of a CK_ATTRIBUTE, which C_GetObjectSize adds to each value. */
    private static final int BYTES_PER_ATTRIBUTE = 24;

    private final HsmService hsm;
    private final TemplateReader templates;

    ObjectRequests(HsmService hsm, TemplateReader templates) {
        this.hsm = hsm;
        this.templates = templates;
    }

    Outcome<Reply> create(Call call, Request.CreateObject request) {
        SessionHandle session = new SessionHandle(request.session());
        return templates
                .read(request.template(), null)
                .flatMap(template -> hsm.ask(call, new HsmRequest.CreateObject(session, template)))
                .map(object -> new Reply.CreateObject(object.value()));
    }

    Outcome<Reply> copy(Call call, Request.CopyObject request) {
        SessionHandle session = new SessionHandle(request.session());
        ObjectHandle source = new ObjectHandle(request.object());
        return changes(call, session, source, request.template())
                .flatMap(changes -> hsm.ask(call, new HsmRequest.CopyObject(session, source, changes)))
                .map(object -> new Reply.CopyObject(object.value()));
    }

    Outcome<Reply> set(Call call, Request.SetAttributes request) {
        SessionHandle session = new SessionHandle(request.session());
        ObjectHandle object = new ObjectHandle(request.object());
        return changes(call, session, object, request.template())
                .flatMap(changes -> hsm.ask(call, new HsmRequest.SetAttributes(session, object, changes)))
                .map(done -> new Reply.SetAttributes());
    }

    /**
     * The object's class determines whether CKA_VALUE is secret. It is fetched only if the changes include such a
     * value.
     */
    private Outcome<Template> changes(
            Call call, SessionHandle session, ObjectHandle object, List<Wire.Attribute> template) {
        if (!TemplateReader.needsClass(template)) {
            return templates.read(template, null);
        }
        return hsm.ask(call, new HsmRequest.GetPublicAttributes(session, object))
                .flatMap(facts -> {
                    @Nullable ObjectClass objectClass = facts.objectClass().orElse(null);
                    return templates.read(template, objectClass);
                });
    }

    Outcome<Reply> destroy(Call call, Request.DestroyObject request) {
        return hsm.ask(
                        call,
                        new HsmRequest.DestroyObject(
                                new SessionHandle(request.session()), new ObjectHandle(request.object())))
                .map(done -> new Reply.DestroyObject());
    }

    Outcome<Reply> size(Call call, Request.GetObjectSize request) {
        return facts(call, request.session(), request.object()).map(facts -> new Reply.GetObjectSize(bytes(facts)));
    }

    private static long bytes(Attributes attributes) {
        long bytes = 0;
        for (AttributeValue value : attributes.asMap().values()) {
            bytes += BYTES_PER_ATTRIBUTE + AttributeValues.write(value).length;
        }
        return bytes;
    }

    /**
     * A missing object or one that is not a key is an invalid key handle, because the client asks only about keys that
     * it will use.
     */
    Outcome<Reply> keyFacts(Call call, Request.KeyFacts request) {
        Outcome<Attributes> facts = facts(call, request.session(), request.object());
        return facts.replaceFault(Fault.OBJECT_HANDLE_INVALID, Fault.KEY_HANDLE_INVALID)
                .flatMap(KeyFactsWriter::write);
    }

    private Outcome<Attributes> facts(Call call, long session, long object) {
        return hsm.ask(call, new HsmRequest.GetPublicAttributes(new SessionHandle(session), new ObjectHandle(object)));
    }

    Outcome<Reply> get(Call call, Request.GetAttributes request) {
        SessionHandle session = new SessionHandle(request.session());
        ObjectHandle object = new ObjectHandle(request.object());
        Outcome<List<AttributeAnswer>> answers =
                hsm.ask(call, new HsmRequest.GetAttributes(session, object, AttributeWriter.known(request.types())));
        return answers.flatMap(known -> {
            try {
                return results(AttributeWriter.results(request.types(), known));
            } finally {
                AttributeWriter.close(known);
            }
        });
    }

    /** Many long values may not fit in one frame. */
    private static Outcome<Reply> results(List<Wire.AttributeResult> results) {
        long bytes =
                results.stream().mapToLong(result -> result.value().length()).sum();
        if (bytes > Wire.MAX_DATA_BYTES) {
            results.forEach(result -> result.value().wipe());
            return Outcome.refused(Fault.DEVICE_MEMORY);
        }
        return Outcome.done(new Reply.GetAttributes(results));
    }

    /**
     * The cursor is a position, as in {@link FoundObjects}, so any node can continue the search.
     */
    Outcome<Reply> find(Call call, Request.FindObjects request) {
        SessionHandle session = new SessionHandle(request.session());
        int limit = request.maxHandles() <= 0 ? Wire.MAX_FIND_PAGE : Math.min(request.maxHandles(), Wire.MAX_FIND_PAGE);
        return templates
                .readSearch(request.template())
                .flatMap(wanted -> wanted.isEmpty()
                        ? nothing(call, session)
                        : hsm.ask(
                                        call,
                                        new HsmRequest.FindObjects(
                                                session, wanted.get(), new ObjectHandle(request.cursor()), limit))
                                .map(ObjectRequests::page));
    }

    private static Reply page(FoundObjects found) {
        long[] handles = found.handles().stream().mapToLong(ObjectHandle::value).toArray();
        return new Reply.FindObjects(
                handles, found.isLast() ? 0 : found.reached().value());
    }

    /** Nothing can match, but an invalid session must still be rejected. */
    private Outcome<Reply> nothing(Call call, SessionHandle session) {
        return hsm.ask(call, new HsmRequest.GetSession(session)).map(_ -> new Reply.FindObjects(new long[0], 0));
    }
}
