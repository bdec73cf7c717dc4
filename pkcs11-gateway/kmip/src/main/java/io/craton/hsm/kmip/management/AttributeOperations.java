package io.craton.hsm.kmip.management;

import io.craton.hsm.kmip.AttributeName;
import io.craton.hsm.kmip.KmipAttributes;
import io.craton.hsm.kmip.KmipCall;
import io.craton.hsm.kmip.object.AttributeTable;
import io.craton.hsm.kmip.object.KmipObject;
import io.craton.hsm.kmip.object.ObjectUpdate;
import io.craton.hsm.kmip.object.UsageLimit;
import io.craton.hsm.kmip.ttlv.ItemType;
import io.craton.hsm.kmip.ttlv.ProtocolVersion;
import io.craton.hsm.kmip.ttlv.ResultReason;
import io.craton.hsm.kmip.ttlv.Tag;
import io.craton.hsm.kmip.ttlv.Ttlv;
import io.craton.hsm.kmip.ttlv.value.AdjustmentType;
import io.craton.hsm.kmip.ttlv.value.State;
import java.util.List;
import java.util.Optional;
import java.util.function.BiFunction;
import java.util.function.Function;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** Reads and changes attributes. An instance is named by its index in 1.x, and by its value in 2.x. */
public final class AttributeOperations {
    private AttributeOperations() {}

    public static List<Ttlv> get(KmipCall call, Ttlv payload, RecentObjectCache recent) {
        String id = call.identifier(payload);
        List<AttributeName> names = AttributeName.readAll(payload);
        boolean showsFresh = names.isEmpty() || names.contains(AttributeName.of(Tag.FRESH));
        Optional<KmipObject> object = KmipObject.lookUp(call, id).map(it -> showsFresh ? it.withExactFresh() : it);
        List<Ttlv> all = attributes(call, id, object, recent);
        Stream<Ttlv> wanted = names.isEmpty()
                ? all.stream()
                : names.stream().distinct().flatMap(name -> all.stream().filter(name::names));
        List<Ttlv> shown = wanted.map(it -> it.is(Tag.DIGEST)
                        ? object.flatMap(one -> recent.digest(call, one)).orElse(it)
                        : it)
                // Before 1.1, a digest must have a value.
                .filter(it -> !it.is(Tag.DIGEST) || it.has(Tag.DIGEST_VALUE) || call.version() != ProtocolVersion.V1_0)
                .filter(it -> !names.isEmpty() || PyKmipQuirks.isReadable(call, it))
                .toList();
        BiFunction<AttributeName, Integer, Integer> index = object.isPresent() ? object.get()::index : (_, at) -> at;
        return answer(id, KmipAttributes.write(call.version(), shown, index).stream());
    }

    public static List<Ttlv> list(KmipCall call, Ttlv payload, RecentObjectCache recent) {
        String id = call.identifier(payload);
        return answer(
                id,
                attributes(call, id, KmipObject.lookUp(call, id), recent).stream()
                        .map(AttributeName::of)
                        .distinct()
                        .map(it -> it.write(call.version())));
    }

    private static List<Ttlv> attributes(
            KmipCall call, String id, Optional<KmipObject> object, RecentObjectCache recent) {
        return object.map(KmipObject::attributes)
                .or(() -> recent.destroyed(call, id))
                .orElseThrow(KmipObject::notFound);
    }

    private static List<Ttlv> answer(String id, Stream<Ttlv> items) {
        return Stream.concat(Stream.of(Tag.UNIQUE_IDENTIFIER.of(id)), items).toList();
    }

    /** Only 1.x repeats the attribute. Usage Limits then have their count. */
    private static List<Ttlv> answer(KmipCall call, ObjectUpdate made, Ttlv attribute, int index) {
        Ttlv id = made.before().identifier();
        if (call.version().is2()) {
            return List.of(id);
        }
        Ttlv shown = attribute.is(Tag.USAGE_LIMITS)
                ? made.usageLimit().map(UsageLimit::item).orElse(attribute)
                : attribute;
        return List.of(id, KmipAttributes.named(shown, index));
    }

    public static List<Ttlv> add(KmipCall call, Ttlv payload) {
        Ttlv added = given(payload);
        AttributeName name = AttributeName.of(added);
        boolean isMultiple = AttributeTable.is(added.tag(), AttributeTable.Trait.MULTIPLE);
        ObjectUpdate made = ObjectUpdate.make(call, payload, (present, update) -> {
            // Products that send this retired attribute send it again after the creation.
            if (!isMultiple && !instances(present, name).isEmpty() && !added.is(Tag.OPERATION_POLICY_NAME)) {
                throw ResultReason.ATTRIBUTE_SINGLE_VALUED.because(
                        "The object already has " + name + ". Modify it instead.");
            }
            checkState(call, present, added.tag());
            update.check(added, false);
            update.attributes(next -> next.put(added));
        });
        KmipObject before = made.before();
        return answer(
                call,
                made,
                added,
                isMultiple ? before.index(name, instances(before, name).size()) : 0);
    }

    public static List<Ttlv> modify(KmipCall call, Ttlv payload) {
        Ttlv after = given(payload);
        AttributeName name = AttributeName.of(after);
        int[] index = {0};
        ObjectUpdate made = ObjectUpdate.make(call, payload, (present, update) -> {
            checkState(call, present, after.tag());
            update.check(after, true);
            int at = only(selected(call, payload, present, name)).orElseThrow();
            index[0] = present.index(name, at);
            update.attributes(next -> next.replace(instances(present, name).get(at), at, after));
        });
        return answer(call, made, after, index[0]);
    }

    public static List<Ttlv> set(KmipCall call, Ttlv payload) {
        Ttlv after = given(payload);
        return set(call, payload, AttributeName.of(after), _ -> after);
    }

    public static List<Ttlv> adjust(KmipCall call, Ttlv payload) {
        AttributeName name = AttributeName.read(payload.get(Tag.ATTRIBUTE_REFERENCE));
        require(name, AttributeTable.Trait.CHANGEABLE);
        return set(call, payload, name, before -> {
            Ttlv value = before.map(it -> name.isCustom() ? it.get(Tag.ATTRIBUTE_VALUE) : it)
                    .orElseGet(() -> Tag.ATTRIBUTE_VALUE.of(0));
            return KmipAttributes.readOne(name.with(adjusted(value, payload)));
        });
    }

    private static Ttlv adjusted(Ttlv value, Ttlv payload) {
        AdjustmentType how = payload.get(AdjustmentType.class);
        if (how == AdjustmentType.NEGATE && value.type() == ItemType.BOOLEAN) {
            return value.tag().of(!value.bool());
        }
        long step = payload.find(Tag.ADJUSTMENT_VALUE)
                .map(AttributeOperations::number)
                .orElse(1L);
        try {
            long result = switch (how) {
                case INCREMENT -> Math.addExact(number(value), step);
                case DECREMENT -> Math.subtractExact(number(value), step);
                case NEGATE -> Math.negateExact(number(value));
            };
            return value.type() == ItemType.INTEGER
                    ? value.tag().of(Math.toIntExact(result))
                    : value.tag().longInteger(result);
        } catch (ArithmeticException _) {
            throw ResultReason.NUMERIC_RANGE.because("The result does not fit the attribute.");
        }
    }

    private static long number(Ttlv item) {
        return item.type() == ItemType.INTEGER ? item.integer() : item.longInteger();
    }

    private static List<Ttlv> set(
            KmipCall call, Ttlv payload, AttributeName name, Function<Optional<Ttlv>, Ttlv> value) {
        ObjectUpdate made = ObjectUpdate.make(call, payload, (present, update) -> {
            Optional<Ttlv> before = only(instances(present, name));
            Ttlv after = value.apply(before);
            checkState(call, present, after.tag());
            update.check(after, true);
            update.attributes(next -> before.ifPresentOrElse(it -> next.replace(it, 0, after), () -> next.put(after)));
        });
        return List.of(made.before().identifier());
    }

    public static List<Ttlv> delete(KmipCall call, Ttlv payload) {
        AttributeName name = AttributeName.readAll(payload).stream()
                .findFirst()
                .orElseGet(() -> AttributeName.of(KmipAttributes.readOne(payload.get(Tag.CURRENT_ATTRIBUTE))));
        ObjectUpdate made = ObjectUpdate.make(call, payload, (present, update) -> {
            List<Integer> positions = selected(call, payload, present, name);
            require(name, AttributeTable.Trait.DELETABLE);
            checkState(call, present, name.tag());
            List<Ttlv> instances = instances(present, name);
            update.attributes(next -> positions.reversed().forEach(at -> next.remove(instances.get(at), at)));
        });
        KmipObject before = made.before();
        int first = selected(call, payload, before, name).getFirst();
        return answer(call, made, instances(before, name).get(first), before.index(name, first));
    }

    private static Ttlv given(Ttlv payload) {
        Ttlv attribute =
                KmipAttributes.readOne(payload.find(Tag.NEW_ATTRIBUTE).orElseGet(() -> payload.get(Tag.ATTRIBUTE)));
        require(AttributeName.of(attribute), AttributeTable.Trait.CHANGEABLE);
        return attribute;
    }

    static void require(AttributeName name, AttributeTable.Trait trait) {
        if (!AttributeTable.is(name.tag(), trait)) {
            throw ResultReason.ATTRIBUTE_READ_ONLY.because("A client cannot "
                    + (trait == AttributeTable.Trait.DELETABLE ? "delete " : "change ") + name + ".");
        }
    }

    private static List<Ttlv> instances(KmipObject object, AttributeName name) {
        return object.attributes(name.tag()).stream().filter(name::names).toList();
    }

    /** The positions of the instances that the request means; never none. Without an index, 1.x means the first. */
    private static List<Integer> selected(KmipCall call, Ttlv payload, KmipObject object, AttributeName name) {
        List<Ttlv> instances = instances(object, name);
        if (instances.isEmpty()) {
            throw ResultReason.ATTRIBUTE_NOT_FOUND.because("The object does not have this attribute.");
        }
        Optional<Ttlv> current = payload.find(Tag.CURRENT_ATTRIBUTE).map(KmipAttributes::readOne);
        List<Integer> all = IntStream.range(0, instances.size()).boxed().toList();
        if (current.isEmpty() && call.version().is2()) {
            return all;
        }
        List<Integer> indexes = all.stream().map(it -> object.index(name, it)).toList();
        Optional<Ttlv> index = payload.find(Tag.ATTRIBUTE).orElse(payload).find(Tag.ATTRIBUTE_INDEX);
        int at = current.map(instances::indexOf)
                .orElseGet(() -> index.map(it -> indexes.indexOf(it.integer())).orElse(0));
        if (at < 0) {
            throw ResultReason.ATTRIBUTE_INSTANCE_NOT_FOUND.because("The attribute has no such instance.");
        }
        return List.of(at);
    }

    private static <T> Optional<T> only(List<T> instances) {
        if (instances.size() > 1) {
            throw ResultReason.MULTI_VALUED_ATTRIBUTE.because(
                    "The attribute has several instances. Use ModifyAttribute with a Current Attribute.");
        }
        return instances.stream().findFirst();
    }

    /** A restriction that has taken effect stays. */
    private static void checkState(KmipCall call, KmipObject object, Tag tag) {
        object.requireOnline();
        boolean isFixed = switch (tag) {
            case ACTIVATION_DATE -> object.state() != State.PRE_ACTIVE;
            case DEACTIVATION_DATE, PROCESS_START_DATE, PROTECT_STOP_DATE ->
                object.state() == State.COMPROMISED
                        || object.state() == State.DEACTIVATED
                        || object.attribute(tag)
                                .filter(it ->
                                        it.time().isBefore(call.keys().time().instant()))
                                .isPresent();

            default -> false;
        };
        if (isFixed) {
            throw ResultReason.WRONG_KEY_LIFECYCLE_STATE.because(AttributeName.of(tag) + " can no longer be changed.");
        }
    }
}
