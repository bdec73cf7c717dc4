package io.craton.hsm.actors.edge.session;

import static org.assertj.core.api.Assertions.assertThat;

import io.craton.hsm.core.Octets;
import io.craton.hsm.core.id.ObjectHandle;
import io.craton.hsm.core.object.AttributeType;
import io.craton.hsm.core.object.Attributes;
import io.craton.hsm.core.token.StoredObject;
import java.lang.ref.WeakReference;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class SessionIndexTest {
    private static final ObjectHandle FIRST = ObjectHandle.ofToken(1);

    private final Map<ObjectHandle, StoredObject> objects = new HashMap<>();
    private final SessionIndex index = new SessionIndex(() -> objects, object -> labelled(object.attributes()));

    private static Attributes labelled(Octets label) {
        return Attributes.builder().put(AttributeType.LABEL, label).build();
    }

    private void put(ObjectHandle handle, String label) {
        StoredObject object = new StoredObject(handle, Octets.EMPTY, false, Octets.ofHex(label), Optional.empty());
        index.change(List.of(object), () -> objects.put(handle, object));
    }

    private void fillAndSearch() {
        put(FIRST, "01");
        for (int i = 2; i <= SessionIndex.MIN_OBJECTS; i++) {
            put(ObjectHandle.ofToken(i), "00");
        }
        assertThat(index.candidates(labelled(Octets.ofHex("01")))).containsExactly(FIRST);
    }

    @Test
    void followsAChangedLabel() {
        fillAndSearch();

        put(FIRST, "02");

        assertThat(index.candidates(labelled(Octets.ofHex("01")))).isEmpty();
        assertThat(index.candidates(labelled(Octets.ofHex("02")))).containsExactly(FIRST);
    }

    @Test
    void keepsNothingOfDestroyedObjectsWithoutAnotherSearch() {
        fillAndSearch();
        WeakReference<Octets> attributes = new WeakReference<>(
                objects.values().stream().findAny().orElseThrow().attributes());

        index.change(List.copyOf(objects.values()), objects::clear);
        System.gc();

        assertThat(attributes.refersTo(null)).isTrue();
    }
}
