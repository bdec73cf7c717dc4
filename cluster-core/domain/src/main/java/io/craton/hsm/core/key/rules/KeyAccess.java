package io.craton.hsm.core.key.rules;

import io.craton.hsm.core.access.AccessPolicy;
import io.craton.hsm.core.access.Owner;
import io.craton.hsm.core.access.PartGrants;
import io.craton.hsm.core.access.Right;
import io.craton.hsm.core.fault.Fault;
import io.craton.hsm.core.id.ObjectHandle;
import io.craton.hsm.core.id.Role;
import io.craton.hsm.core.key.Key;
import io.craton.hsm.core.key.KeyGroup;
import io.craton.hsm.core.key.KeyRefusal;
import io.craton.hsm.core.object.AttributeType;
import io.craton.hsm.core.object.Attributes;
import io.craton.hsm.core.token.Decision;
import io.craton.hsm.core.token.Requester;
import io.craton.hsm.core.token.TokenEvent;
import io.craton.hsm.core.token.TokenState;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** What one requester may see and change among the keys of a token. */
record KeyAccess(TokenKeys keys, Requester by, AccessPolicy policy) {
    KeyAccess(TokenKeys keys, Requester by) {
        this(keys, by, Requester.policyOf(by.grants()));
    }

    private TokenState state() {
        return keys.state();
    }

    /** Why the session of the requester has ended, or why it would need one. */
    Optional<Fault> loginFault() {
        if (by.session().isPresent()) {
            Requester.InSession session = by.session().get();
            return state().hasSession(session.application(), session.handle())
                    ? Optional.empty()
                    : Optional.of(Fault.SESSION_HANDLE_INVALID);
        }
        return by.unattended().flatMap(it -> unattendedFault(it.serial()));
    }

    /** A node learns of a token's device only with a session. */
    private Optional<Fault> unattendedFault(String serial) {
        if (state().identity().filter(it -> it.serial().equals(serial)).isEmpty()) {
            return Optional.of(Fault.SESSION_HANDLE_INVALID);
        }
        return by.user().isOperator()
                        && state().unattended().isPresent()
                        && state().device().isEmpty()
                ? Optional.empty()
                : Optional.of(Fault.USER_NOT_LOGGED_IN);
    }

    /** For a requester without a {@link #loginFault}. */
    Optional<Role> login() {
        return by.unattended().isPresent()
                ? Optional.of(Role.USER)
                : by.session().flatMap(it -> state().login(it.application()));
    }

    /** A session needs the user's login for private objects. Without a session, only the grants decide. */
    boolean isShownByLogin(ObjectHandle object) {
        return state().outline(object)
                .filter(stored -> !stored.isPrivate() || showsPrivateObjects())
                .isPresent();
    }

    private boolean showsPrivateObjects() {
        return by.session()
                .map(it -> state().login(it.application()).equals(Optional.of(Role.USER)))
                .orElse(true);
    }

    boolean seesAllSharedObjects() {
        return showsPrivateObjects() && policy.seesAllSharedObjects(state().slot());
    }

    /** Whether the object exists for the requester. */
    boolean sees(ObjectHandle object) {
        return isShownByLogin(object)
                && (policy.seesAllObjects(state().slot())
                        || keys.part(object)
                                .map(it -> PartGrants.isVisible(
                                        policy, state().slot(), it.attributes(), () -> holdersOf(object)))
                                .orElseGet(() -> policy.seesAllSharedObjects(state().slot())));
    }

    /** The same for an object that has been read. */
    boolean sees(Key.Part object) {
        return (!object.attributes().flag(AttributeType.PRIVATE) || showsPrivateObjects())
                && PartGrants.isVisible(policy, state().slot(), object.attributes(), () -> holdersOf(object.handle()));
    }

    /** Whether the requester finds this key by its name or ID, and in lists. */
    boolean isOffered(Key key) {
        return by.user().isOperator() || !key.isVacant();
    }

    /** The search terms of a list, or those of the grants if these name every key that the requester sees. */
    List<Long> narrowed(List<Long> terms) {
        List<Long> granted = KeyGroup.selectedBy(policy.grants()).terms();
        return granted.isEmpty() ? terms : granted;
    }

    private List<Attributes> holdersOf(ObjectHandle object) {
        return keys.holdersOf(object).stream()
                .filter(this::isShownByLogin)
                .flatMap(key -> keys.part(key).stream())
                .map(Key.Part::attributes)
                .toList();
    }

    /** An object that is unreadable or destroyed needs a grant on all keys. */
    boolean permits(Right right, ObjectHandle object) {
        return policy.permitsAll(right, state().slot())
                || keys.part(object)
                        .map(it -> policy.permits(right, state().slot(), it.attributes()))
                        .orElseGet(() -> policy.permitsAllShared(right, state().slot()));
    }

    /**
     * Why the requester may add no version, schedule or certificate to a key, although it has the right. An application
     * has a right on the key of an owner only through a grant that names the owner, but an operator may have meant
     * another key with that name.
     */
    Optional<Decision<TokenEvent>> ownerRefusal(ObjectHandle main) {
        return keys.part(main)
                .filter(_ -> by.user().isOperator())
                .flatMap(it -> Owner.of(it.attributes()))
                .map(Decision::<TokenEvent>refused);
    }

    /**
     * Why the requester may not change these versions, if so.
     *
     * @param mains their main parts
     */
    Optional<Decision<TokenEvent>> refusal(List<ObjectHandle> mains, Right... rights) {
        if (!mains.stream().flatMap(main -> keys.partsOf(main).stream()).allMatch(this::isShownByLogin)) {
            return Optional.of(Decision.refused(Fault.USER_NOT_LOGGED_IN));
        }
        return Stream.of(rights).allMatch(right -> mains.stream().allMatch(main -> permits(right, main)))
                ? Optional.empty()
                : Optional.of(Decision.refused(KeyRefusal.NOT_GRANTED));
    }
}
