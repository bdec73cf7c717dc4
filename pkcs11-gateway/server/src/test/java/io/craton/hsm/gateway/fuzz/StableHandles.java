package io.craton.hsm.gateway.fuzz;

import io.craton.hsm.core.fault.Outcome;
import io.craton.hsm.core.hsm.Call;
import io.craton.hsm.core.hsm.EncapsulatedKey;
import io.craton.hsm.core.hsm.HsmRequest;
import io.craton.hsm.core.hsm.HsmService;
import io.craton.hsm.core.hsm.KeyPairHandles;
import io.craton.hsm.core.hsm.OperationSpec;
import io.craton.hsm.core.hsm.TlsKeys;
import io.craton.hsm.core.id.ObjectHandle;
import io.craton.hsm.core.id.SessionHandle;
import io.craton.hsm.gateway.InterceptedHsm;
import java.lang.reflect.RecordComponent;
import java.util.ArrayList;
import java.util.List;

/**
 * Lets a fuzz input name sessions and objects by the order in which it created them. The shared node never reuses a
 * handle, so a fixed input could not name them otherwise. Other handles pass unchanged. Not thread-safe.
 */
final class StableHandles implements InterceptedHsm.Interceptor {
    /** The bits of an object handle that hold a counter, after its lowest bit is dropped. */
    private static final long OBJECT_COUNTER = (1L << 24) - 1;

    private final List<SessionHandle> sessions = new ArrayList<>();
    private final List<ObjectHandle> objects = new ArrayList<>();

    @Override
    public Outcome<?> ask(Call call, HsmRequest<?> request, HsmService service) {
        Outcome<?> outcome = service.ask(call, (HsmRequest<?>) translateRecord(request));
        if (outcome instanceof Outcome.Done<?>(Object result)) {
            switch (result) {
                case SessionHandle session -> sessions.add(session);
                case ObjectHandle object -> objects.add(object);
                case KeyPairHandles pair -> objects.addAll(List.of(pair.publicKey(), pair.privateKey()));
                case EncapsulatedKey encapsulated -> objects.add(encapsulated.key());
                case TlsKeys derived -> objects.addAll(derived.keys());
                default -> {}
            }
        }
        return outcome;
    }

    private Object translate(Object value) {
        return switch (value) {
            case SessionHandle session -> nth(sessions, session.counter(), session);
            case ObjectHandle object
            when !object.isBuiltIn() -> nth(objects, (object.value() >>> 1) & OBJECT_COUNTER, object);
            case OperationSpec use -> translateRecord(use);
            default -> value;
        };
    }

    private static <T> T nth(List<T> created, long number, T otherwise) {
        return number >= 1 && number <= created.size() ? created.get((int) number - 1) : otherwise;
    }

    private Object translateRecord(Object original) {
        RecordComponent[] components = original.getClass().getRecordComponents();
        Class<?>[] types = new Class<?>[components.length];
        Object[] values = new Object[components.length];
        try {
            for (int i = 0; i < components.length; i++) {
                types[i] = components[i].getType();
                values[i] = translate(components[i].getAccessor().invoke(original));
            }
            return original.getClass().getConstructor(types).newInstance(values);
        } catch (ReflectiveOperationException e) {
            throw new IllegalStateException(e);
        }
    }
}
