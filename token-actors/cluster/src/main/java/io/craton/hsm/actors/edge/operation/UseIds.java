package io.craton.hsm.actors.edge.operation;

import io.craton.hsm.core.FieldDigest;
import io.craton.hsm.core.Octets;
import io.craton.hsm.core.Slice;
import io.craton.hsm.core.access.UseId;
import io.craton.hsm.core.hsm.Call;
import java.lang.reflect.RecordComponent;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.ThreadLocalRandom;
import org.jspecify.annotations.Nullable;

/**
 * Makes the {@link UseId} of one use on approval.
 *
 * @param request identifies the request. It is never stored, and keys the digest of the input, which can be a secret.
 */
record UseIds(Octets request, Octets call, long attempt) {
    /** A use in one part is repeated with the ID that its client gave it, or else with its number. */
    static UseIds ofWhole(DataPlane.Use use) {
        Call call = use.call();
        Octets request = call.client()
                .map(it -> new FieldDigest().add(it.id(call)).add(it.content()).add(it.nextApprovedUse()))
                .orElseGet(
                        () -> new FieldDigest().add(call.application().value()).add(call.sequence()))
                .finish();
        return of(use, request, ThreadLocalRandom.current().nextLong());
    }

    /** The client library sends the parts again with new numbers, after it has moved to another node. */
    static UseIds ofParts(DataPlane.Use use) {
        Call call = use.call();
        return of(use, new FieldDigest().add(call.application().value()).finish(), call.moves());
    }

    private static UseIds of(DataPlane.Use use, Octets request, long attempt) {
        FieldDigest call = new FieldDigest()
                .add(request)
                .add(use.spec().key().value())
                .add(use.operation().name())
                .add(use.spec().mechanism().id());
        add(call, use.spec().parameters());
        return new UseIds(request, call.finish(), attempt);
    }

    UseId withoutInput() {
        return new UseId(call, Optional.empty(), attempt);
    }

    UseId with(List<Slice> input) {
        FieldDigest digest = new FieldDigest().add(request);
        input.forEach(digest::add);
        return new UseId(call, Optional.of(digest.finish()), attempt);
    }

    /** Goes by the components, so that no kind of parameters can be forgotten. */
    private static void add(FieldDigest digest, @Nullable Object value) {
        switch (value) {
            case null -> digest.add(-1);
            case Octets it -> digest.add(it);
            case Enum<?> it -> digest.add(it.name());
            case Number it -> digest.add(it.longValue());
            case Boolean it -> digest.add(it ? 1 : 0);
            case List<?> it -> {
                digest.add(it.size());
                it.forEach(element -> add(digest, element));
            }
            case Record it -> {
                digest.add(it.getClass().getSimpleName());
                for (RecordComponent component : it.getClass().getRecordComponents()) {
                    add(digest, valueOf(component, it));
                }
            }
            default -> throw new IllegalArgumentException("a parameter of the type " + value.getClass());
        }
    }

    private static @Nullable Object valueOf(RecordComponent component, Record parameters) {
        try {
            return component.getAccessor().invoke(parameters);
        } catch (ReflectiveOperationException e) {
            throw new IllegalStateException("the parameters of mechanisms are public", e);
        }
    }
}
