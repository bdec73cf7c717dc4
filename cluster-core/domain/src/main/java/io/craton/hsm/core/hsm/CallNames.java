package io.craton.hsm.core.hsm;

import io.craton.hsm.core.audit.AuditAction;
import io.craton.hsm.core.id.Caller;
import io.craton.hsm.core.id.ObjectHandle;
import io.craton.hsm.core.key.KeyChangeResult;
import io.craton.hsm.core.key.KeyReport;
import io.craton.hsm.core.lifecycle.KeyState;
import io.craton.hsm.core.object.ObjectName;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * The names behind the IDs of one call: its caller, and the objects that the edge opened or created for it. The edge
 * has these objects at hand anyway, so knowing their names costs no request. Only one thread at a time may add names.
 */
public final class CallNames {
    /** What the answers to a read of attributes do not show. */
    public enum ValueAccess {
        OTHER,
        /** The object is a data object on the token, so its value is a secret. */
        STORED_SECRET,
        /** The caller has asked for a secret value that its grants do not let it read. */
        NOT_GRANTED
    }

    private record Named(
            ObjectHandle handle,
            ObjectName name,
            Optional<ObjectHandle> source,
            int count,
            @Nullable Named earlier) {}

    private final Caller caller;
    private volatile @Nullable Named latest;
    private volatile @Nullable KeyState keyState;
    private volatile @Nullable ValueAccess valueAccess;
    private volatile List<AuditAction.Detail> approval = List.of();
    private volatile @Nullable KeyChangeResult change;

    public CallNames(Caller caller) {
        this.caller = caller;
    }

    public Caller caller() {
        return caller;
    }

    /** Notes the name of an object. The first name counts, so a renamed object keeps its old name for this call. */
    public void note(ObjectHandle handle, ObjectName name) {
        note(handle, name, Optional.empty());
    }

    /** @param source the token key that a session object is a copy of */
    public void note(ObjectHandle handle, ObjectName name, Optional<ObjectHandle> source) {
        Named before = latest;
        int count = before == null ? 0 : before.count();
        if (count < ObjectName.MAX_PER_REQUEST && of(handle).isEmpty()) {
            latest = new Named(handle, name, source, count + 1, before);
        }
    }

    /** Notes the leader's answer to the call's change of a key, also if that is a refusal. */
    public void noteChange(KeyChangeResult answer) {
        answer.report().names().forEach(it -> note(it.object(), it.name()));
        change = answer;
    }

    /** Empty if the call changes no key, or if the leader has not answered. */
    public Optional<KeyChangeResult> change() {
        return Optional.ofNullable(change);
    }

    public KeyReport report() {
        return change().map(KeyChangeResult::report).orElse(KeyReport.NONE);
    }

    /** Notes the state of a key that the call uses. */
    public void noteState(KeyState state) {
        if (state != KeyState.ACTIVE) {
            keyState = state;
        }
    }

    /** The state of a key that the call used or tried to use, unless all were active. */
    public Optional<KeyState> keyState() {
        return Optional.ofNullable(keyState);
    }

    /** Notes that the call has used an approval or has asked for one. It then always gets a record, before its reply. */
    public void noteApproval(List<AuditAction.Detail> details) {
        approval = List.copyOf(details);
    }

    /** The details for that record; empty for all other calls. */
    public List<AuditAction.Detail> approval() {
        return approval;
    }

    public void noteValueAccess(ValueAccess access) {
        valueAccess = access;
    }

    public ValueAccess valueAccess() {
        return Objects.requireNonNullElse(valueAccess, ValueAccess.OTHER);
    }

    /** Empty if the call did not get as far as the object, or if the caller may not see it. */
    public Optional<ObjectName> of(ObjectHandle handle) {
        return named(handle).map(Named::name);
    }

    public Optional<ObjectHandle> sourceOf(ObjectHandle handle) {
        return named(handle).flatMap(Named::source);
    }

    private Optional<Named> named(ObjectHandle handle) {
        for (Named each = latest; each != null; each = each.earlier()) {
            if (each.handle().equals(handle)) {
                return Optional.of(each);
            }
        }
        return Optional.empty();
    }
}
