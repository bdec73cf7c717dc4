package io.craton.hsm.core.simulation;

import io.craton.hsm.core.Octets;
import io.craton.hsm.core.id.ApplicationId;
import io.craton.hsm.core.id.ObjectHandle;
import io.craton.hsm.core.id.Role;
import io.craton.hsm.core.object.AttributeType;
import io.craton.hsm.core.object.Attributes;
import io.craton.hsm.core.token.StoredObject;
import io.craton.hsm.core.token.TokenState;
import java.util.List;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.TreeMap;

/**
 * Checks that searches are linearizable. A leader may show any state that it knows, so a search must return the result
 * of a state that is at least as recent as every state that a leader knew when the search began.
 */
final class SearchModel {
    /** Objects share a few labels. The next number stands for a search without a label. */
    static final int LABELS = 5;

    /** By the number of their last event. */
    private final NavigableMap<Long, TokenState> known = new TreeMap<>();

    private long cachedAnswers;
    private long unconfirmedAnswers;
    private long heldChanges;

    static Attributes template(int label) {
        return label == LABELS
                ? Attributes.NONE
                : Attributes.builder()
                        .put(AttributeType.LABEL, Octets.wrap(new byte[] {(byte) label}))
                        .build();
    }

    /** The label follows from the stored attributes, which are unique, so most changes alter it. */
    static Attributes attributes(StoredObject object) {
        return template(Math.floorMod(object.attributes().hashCode(), LABELS));
    }

    static List<ObjectHandle> result(TokenState state, ApplicationId application, int label) {
        boolean isUser = state.login(application).equals(Optional.of(Role.USER));
        Attributes wanted = template(label);
        return state.objects().values().stream()
                .filter(object ->
                        (isUser || !object.isPrivate()) && attributes(object).matches(wanted))
                .map(StoredObject::handle)
                .toList();
    }

    /** A leader knows the state after event {@code head}. */
    void known(long head, TokenState state) {
        known.put(head, state);
    }

    /** The earliest state that a search may show if it begins now. */
    long earliest() {
        return known.isEmpty() ? 0 : known.lastKey();
    }

    void returned(long earliest, ApplicationId application, int label, List<ObjectHandle> objects) {
        Invariants.require(
                known.tailMap(earliest, true).values().stream()
                        .anyMatch(state -> result(state, application, label).equals(objects)),
                "a search returned a result that was outdated when it began");
    }

    void countCachedAnswer() {
        cachedAnswers++;
    }

    void countUnconfirmedAnswer() {
        unconfirmedAnswers++;
    }

    void countHeldChange() {
        heldChanges++;
    }

    long cachedAnswers() {
        return cachedAnswers;
    }

    long unconfirmedAnswers() {
        return unconfirmedAnswers;
    }

    long heldChanges() {
        return heldChanges;
    }
}
