package io.craton.hsm.kmip.server;

import io.craton.hsm.kmip.KmipCall;
import io.craton.hsm.kmip.ttlv.ItemType;
import io.craton.hsm.kmip.ttlv.ResultReason;
import io.craton.hsm.kmip.ttlv.Tag;
import io.craton.hsm.kmip.ttlv.Ttlv;
import io.craton.hsm.kmip.ttlv.value.Operation;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * Lets an operation refer to the object of an earlier one in its batch: by the ID placeholder, and in 2.x by the kind or
 * the position of that operation. After a failure, such a reference never means an older object. Not thread-safe.
 */
final class EarlierResults {
    private static final Set<Operation> SET_PLACEHOLDER = EnumSet.of(
            Operation.CREATE,
            Operation.CREATE_KEY_PAIR,
            Operation.REGISTER,
            Operation.IMPORT,
            Operation.DERIVE_KEY,
            Operation.REKEY,
            Operation.REKEY_KEY_PAIR,
            Operation.LOCATE,
            Operation.CHECK,
            Operation.RECOVER,
            Operation.EXPORT);
    private static final Set<Tag> IDENTIFIERS =
            EnumSet.of(Tag.UNIQUE_IDENTIFIER, Tag.PRIVATE_KEY_UNIQUE_IDENTIFIER, Tag.LINKED_OBJECT_IDENTIFIER);
    private static final Ttlv NOTHING = Tag.RESPONSE_PAYLOAD.of();

    private final KmipCall call;
    private final List<Ttlv> byPosition = new ArrayList<>();
    private final Map<String, Ttlv> byOperation = new HashMap<>();
    private @Nullable String placeholder;

    EarlierResults(KmipCall call) {
        this.call = call;
    }

    /** For operations that may be run again. The call gets the ID placeholder of these results back. */
    EarlierResults copy() {
        EarlierResults copy = new EarlierResults(call);
        copy.byPosition.addAll(byPosition);
        copy.byOperation.putAll(byOperation);
        copy.placeholder = placeholder;
        call.setPlaceholder(placeholder);
        return copy;
    }

    void failed(Ttlv operation) {
        succeeded(operation, NOTHING);
    }

    void succeeded(Ttlv operation, Ttlv result) {
        byPosition.add(result);
        byOperation.put(operation.valueName(), result);
        if (SET_PLACEHOLDER.stream().anyMatch(operation::is)) {
            placeholder = onlyObject(result).orElse(null);
            call.setPlaceholder(placeholder);
        }
    }

    private static Optional<String> onlyObject(Ttlv result) {
        List<Ttlv> found = result.items().stream()
                .filter(it -> IDENTIFIERS.contains(it.tag()))
                .toList();
        return found.size() == 1 ? Optional.of(found.getFirst().text()) : Optional.empty();
    }

    /** The item with identifiers in place of references. */
    Ttlv resolved(Ttlv item) {
        if (!call.version().is2() || item.is(Tag.ATTRIBUTE)) {
            return item;
        }
        if (item.type() == ItemType.STRUCTURE) {
            return item.withItems(item.items().stream().map(this::resolved).toList());
        }
        if (!IDENTIFIERS.contains(item.tag()) || item.type() == ItemType.TEXT_STRING) {
            return item;
        }
        Optional<String> object = item.type() == ItemType.INTEGER
                ? at(item.integer())
                : of(item.under(Tag.UNIQUE_IDENTIFIER).valueName());
        return item.tag()
                .of(object.orElseThrow(() -> ResultReason.INVALID_FIELD.because(
                        item + " refers to an operation that has not given exactly one object.")));
    }

    /** A negative position counts back from the current operation. */
    private Optional<String> at(int position) {
        int index = position < 0 ? byPosition.size() + position : position;
        return index >= 0 && index < byPosition.size() ? onlyObject(byPosition.get(index)) : Optional.empty();
    }

    /** @param reference the name of an operation, perhaps followed by the half of a key pair */
    private Optional<String> of(String reference) {
        if (reference.equals("ID_PLACEHOLDER")) {
            return Optional.of(call.identifier(NOTHING));
        }
        Ttlv result = byOperation.getOrDefault(reference.replaceFirst("_(PRIVATE|PUBLIC)_KEY$", ""), NOTHING);
        return reference.endsWith("_PUBLIC_KEY")
                ? result.find(Tag.PUBLIC_KEY_UNIQUE_IDENTIFIER).map(Ttlv::text)
                : onlyObject(result);
    }
}
