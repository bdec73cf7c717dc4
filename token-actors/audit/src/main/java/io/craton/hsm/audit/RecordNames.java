package io.craton.hsm.audit;

import io.craton.hsm.core.Octets;
import io.craton.hsm.core.Printable;
import io.craton.hsm.core.audit.AuditAction;
import io.craton.hsm.core.audit.AuditAction.Detail;
import io.craton.hsm.core.audit.RequestTrace;
import io.craton.hsm.core.hsm.Call;
import io.craton.hsm.core.id.ObjectHandle;
import io.craton.hsm.core.id.SlotId;
import io.craton.hsm.core.key.KeySelector;
import io.craton.hsm.core.key.Rotation;
import io.craton.hsm.core.object.AttributeType;
import io.craton.hsm.core.object.Attributes;
import io.craton.hsm.core.object.ObjectName;
import io.craton.hsm.formats.record.AuditRecord;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;

/**
 * Adds names to the details of a record: the token's label after the slot, and each object's label and ID after its
 * handle. Thread-safe.
 *
 * @param tokens returns the label of a token; empty if it is not known
 * @param withKeyLabels whether the labels and IDs of objects may be written to the log
 */
public record RecordNames(Function<SlotId, String> tokens, boolean withKeyLabels) {
    /** Enough for the longest name in hexadecimal. */
    private static final int MAX_SELECTOR_CHARS = 2 * Rotation.MAX_LABEL_BYTES + 16;

    AuditAction add(Call call, AuditAction act) {
        List<Detail> all = new ArrayList<>(act.details().size() + 3);
        for (Detail detail : act.details()) {
            all.add(detail);
            if (detail.value() instanceof ObjectHandle handle) {
                add(all, call, detail.name(), handle);
            } else if (detail.value() instanceof AuditAction.Handles handles) {
                List<ObjectHandle> objects = handles.listed();
                for (int i = 0; i < objects.size(); i++) {
                    add(all, call, AuditRecord.prefix(detail.name(), i), objects.get(i));
                }
            } else if (detail.value() instanceof Integer slot && detail.name().equals("slot")) {
                add(all, "token", tokens.apply(new SlotId(slot)));
            }
        }
        return new AuditAction(act.name(), all, act.approved());
    }

    /**
     * Adds the token and the key that a request has named, as far as its act lacks them.
     *
     * @param key empty if there is none
     */
    AuditAction completed(AuditAction act, RequestTrace trace, String key) {
        List<Detail> more = new ArrayList<>();
        trace.slot().ifPresent(slot -> {
            if (act.value("slot").isEmpty()) {
                more.add(AuditAction.detail("slot", slot.value()));
            }
            if (act.value("token").isEmpty() && !namesOtherSlot(act, slot)) {
                add(more, "token", tokens.apply(slot));
            }
        });
        if (withKeyLabels && labelIn(act).isEmpty()) {
            add(more, AuditRecord.KEY_NAME, Printable.shortened(key));
        }
        return act.with(more);
    }

    /** An act may have its slot as a number or as text. */
    private static boolean namesOtherSlot(AuditAction act, SlotId slot) {
        Optional<String> named = act.value("slot").map(Object::toString);
        return named.isPresent() && !named.get().equals(Integer.toString(slot.value()));
    }

    /** The label of the first object that has one. */
    static Optional<String> labelIn(AuditAction act) {
        return act.details().stream()
                .filter(it -> it.name().endsWith(AuditRecord.LABEL))
                .findFirst()
                .map(it -> it.value().toString());
    }

    /** The label and ID that a change gives to an object. A label that is removed appears as an empty value. */
    List<Detail> changedBy(Attributes changes) {
        List<Detail> details = new ArrayList<>();
        ObjectName name = ObjectName.of(changes);
        if (withKeyLabels && changes.has(AttributeType.LABEL)) {
            details.add(AuditAction.detail(AuditRecord.NEW_LABEL, name.label()));
        }
        if (withKeyLabels && changes.has(AttributeType.ID)) {
            details.add(AuditAction.detail("new_id", name.id()));
        }
        return details;
    }

    /** How a request has named a key whose handle this node does not know. */
    List<Detail> selectedBy(KeySelector selector) {
        boolean isName = !(selector instanceof KeySelector.WithHandle || selector instanceof KeySelector.WithUid);
        String text = selector.text();
        return (isName && !withKeyLabels) || text.length() > MAX_SELECTOR_CHARS
                ? List.of()
                : List.of(AuditAction.detail("selector", text));
    }

    /** The names by which an adoption selects a key in a device. It may get others in the token. */
    List<Detail> original(Octets label, Octets id) {
        List<Detail> details = new ArrayList<>();
        if (withKeyLabels) {
            ObjectName name = ObjectName.of(Attributes.builder()
                    .put(AttributeType.LABEL, label)
                    .put(AttributeType.ID, id)
                    .build());
            add(details, "original" + AuditRecord.LABEL, name.label());
            add(details, "original" + AuditRecord.ID, name.id());
        }
        return details;
    }

    private void add(List<Detail> all, Call call, String prefix, ObjectHandle handle) {
        if (withKeyLabels) {
            call.names().of(handle).ifPresent(name -> {
                add(all, prefix + AuditRecord.LABEL, name.label());
                add(all, prefix + AuditRecord.ID, name.id());
            });
        }
    }

    private static void add(List<Detail> all, String name, String value) {
        if (!value.isEmpty()) {
            all.add(AuditAction.detail(name, value));
        }
    }
}
