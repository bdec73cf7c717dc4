package io.craton.hsm.kmip.object;

import io.craton.hsm.core.Printable;
import io.craton.hsm.core.Wording;
import io.craton.hsm.core.key.KeyChange;
import io.craton.hsm.keys.managed.ManagedObjects;
import io.craton.hsm.kmip.KmipCall;
import io.craton.hsm.kmip.ttlv.ResultReason;
import io.craton.hsm.kmip.ttlv.Tag;
import io.craton.hsm.kmip.ttlv.Ttlv;
import java.util.List;
import java.util.function.Consumer;

/**
 * Makes the conditions with which the token keeps names and identifiers unique among the objects that an application
 * sees. The token cannot tell a name from a group with the same text. So a first attempt claims that no object has the
 * text at all, and the next one looks at those that do.
 *
 * @param searches whether to look at them
 */
public record NameClaims(KmipCall call, boolean searches) {
    /**
     * One condition for each name among these attributes.
     *
     * @param replacedId the object that may have the same name; empty for none
     */
    public List<KeyChange.RequireUnused> ofNames(List<Ttlv> attributes, String replacedId) {
        return attributes.stream()
                .filter(it -> it.is(Tag.NAME))
                .flatMap(it -> AttributeTable.term(it).stream())
                .distinct()
                .map(name -> ofName(name, replacedId))
                .toList();
    }

    private KeyChange.RequireUnused ofName(String name, String replacedId) {
        String quoted = Wording.quote(Printable.shortened(name));
        if (!call.keys().mayGiveName(name)) {
            throw ResultReason.PERMISSION_DENIED.because(
                    "The application has no grant to create keys named " + quoted + ".");
        }
        return claim(name, other -> {
            if (other.hasName(name) && (replacedId.isEmpty() || !other.hasId(replacedId))) {
                throw ResultReason.NON_UNIQUE_NAME_ATTRIBUTE.because("An object already has the name " + quoted + ".");
            }
        });
    }

    /** @param holder gets each object that is found to have the identifier */
    KeyChange.RequireUnused ofIdentifier(String id, Consumer<KmipObject> holder) {
        return claim(id, other -> {
            if (other.hasId(id)) {
                holder.accept(other);
            }
        });
    }

    private KeyChange.RequireUnused claim(String text, Consumer<KmipObject> check) {
        return searches
                ? new ManagedObjects(call.keys()).unusedName(text, it -> check.accept(new KmipObject(call, it)))
                : ManagedObjects.unusedName(text);
    }
}
