package io.craton.hsm.core.key;

import io.craton.hsm.core.Octets;
import io.craton.hsm.core.catalog.HandleIndex;
import io.craton.hsm.core.fault.Fault;
import io.craton.hsm.core.fault.Reason;
import io.craton.hsm.core.id.ObjectHandle;
import io.craton.hsm.core.lifecycle.KeyStatus;
import io.craton.hsm.core.object.NameKind;
import java.util.Optional;

/** A question about the keys of a token. */
public sealed interface KeyQuestion {
    record Find(KeySelector selector) implements KeyQuestion {}

    /** @param labelPart text that a label must contain, ignoring case, or a whole ID in hexadecimal; empty for all keys */
    record ListPage(KeyGroup group, String labelPart, ObjectHandle after, int limit) implements KeyQuestion {}

    /** @param folder of secrets; empty for the root and for keys, and otherwise with a slash at its end */
    record ListNames(NameKind kind, String folder, HandleIndex.Entry after) implements KeyQuestion {}

    record ListObjects(ObjectQuery query) implements KeyQuestion {}

    record Search(Octets term, ObjectHandle after) implements KeyQuestion {}

    /** Also answered for a destroyed key. */
    record ReadState(ObjectHandle key) implements KeyQuestion {}

    /**
     * Asks how to make the next version. Refused if that could not be added. The answer needs no leadership check and can
     * be out of date, because the command that adds the version checks everything again.
     *
     * @param options empty for the scheduled rotation
     * @param id the CKA_ID of the successor
     * @param isSupplied whether the requester has the value, instead of generating it
     */
    record PlanSuccessor(KeyTarget target, Optional<VersionOptions> options, Octets id, boolean isSupplied)
            implements KeyQuestion {}

    /** Only for operators. */
    record ListDeleted(Optional<String> name, ObjectHandle after) implements KeyQuestion {}

    /** Those that apply to the requester. */
    record ReadSettings() implements KeyQuestion {}

    record ListDue(HandleIndex.Entry after) implements KeyQuestion {}

    /** One kind of answer for each question, and two for refusals. */
    sealed interface Answer {}

    record Found(Key key) implements Answer {}

    record Listed(KeyPage page) implements Answer {}

    record NamesListed(NamePage page) implements Answer {}

    record ObjectsListed(ObjectPage page) implements Answer {}

    record Searched(SearchPage page) implements Answer {}

    record StateRead(KeyStatus status) implements Answer {}

    /** @param plan empty for what no mechanism generates, such as a secret */
    record Planned(Key.Version current, Optional<Successor> plan) implements Answer {}

    record DeletedListed(DeletedPage page) implements Answer {}

    record SettingsRead(KeySettings settings) implements Answer {}

    record DueListed(DueKeys due) implements Answer {}

    record Refused(Fault fault, Optional<Reason> reason) implements Answer {
        public Refused(KeyRefusal reason) {
            this(reason.fault(), Optional.of(reason));
        }
    }
}
