package io.craton.hsm.ops.route.key;

import io.craton.hsm.actors.view.ObjectSummary;
import io.craton.hsm.core.Octets;
import io.craton.hsm.core.id.ObjectHandle;
import io.craton.hsm.core.object.AttributeType;
import io.craton.hsm.core.object.ObjectClass;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * The objects that people think of as one key: a private key with its public key and certificates. They belong
 * together if they have the same public key. A certificate that does not state its public key belongs to the key with
 * its ID. Every other object is a group of its own.
 *
 * @param objects the main object first
 */
public record KeyGroup(List<ObjectSummary> objects) {
    /** Further public keys and certificates form groups of their own. */
    static final int MAX_OBJECTS = 16;

    private record Match(Octets publicKey, Octets id) {}

    /** Every object is in exactly one group. */
    static List<KeyGroup> of(Collection<ObjectSummary> objects) {
        List<List<ObjectSummary>> groups = new ArrayList<>();
        Map<Match, List<ObjectSummary>> keys = new HashMap<>();
        for (ObjectSummary object :
                objects.stream().sorted(Comparator.comparing(KeyGroup::rank)).toList()) {
            Octets publicKey = bytes(object, AttributeType.PUBLIC_KEY_INFO);
            Octets id = bytes(object, AttributeType.ID);
            boolean isAttached = is(object, ObjectClass.CERTIFICATE) || is(object, ObjectClass.PUBLIC_KEY);
            // If a key was copied, the ID decides.
            List<ObjectSummary> group = isAttached
                    ? keys.getOrDefault(new Match(publicKey, id), keys.get(new Match(publicKey, Octets.EMPTY)))
                    : null;
            if (group == null || group.size() == MAX_OBJECTS) {
                group = new ArrayList<>();
                groups.add(group);
                if (is(object, ObjectClass.PRIVATE_KEY) || is(object, ObjectClass.PUBLIC_KEY)) {
                    keys.putIfAbsent(new Match(publicKey, id), group);
                    keys.putIfAbsent(new Match(publicKey, Octets.EMPTY), group);
                    keys.putIfAbsent(new Match(Octets.EMPTY, id), group);
                    keys.remove(new Match(Octets.EMPTY, Octets.EMPTY));
                }
            }
            group.add(object);
        }
        return groups.stream().map(group -> new KeyGroup(List.copyOf(group))).toList();
    }

    private static int rank(ObjectSummary object) {
        return is(object, ObjectClass.PRIVATE_KEY) ? 0 : is(object, ObjectClass.PUBLIC_KEY) ? 1 : 2;
    }

    public static boolean is(ObjectSummary object, ObjectClass objectClass) {
        return object.attributes().objectClass().equals(Optional.of(objectClass));
    }

    public static Octets bytes(ObjectSummary object, AttributeType type) {
        return object.attributes().bytes(type).orElse(Octets.EMPTY);
    }

    ObjectSummary main() {
        return objects.getFirst();
    }

    List<ObjectSummary> all(ObjectClass objectClass) {
        return objects.stream().filter(object -> is(object, objectClass)).toList();
    }

    public List<ObjectHandle> handles() {
        return objects.stream().map(ObjectSummary::object).toList();
    }

    /** {@code key-pair}, or the class of the main object. */
    String kind() {
        return is(main(), ObjectClass.PRIVATE_KEY)
                        && !all(ObjectClass.PUBLIC_KEY).isEmpty()
                ? "key-pair"
                : main().attributes().objectClass().map(ObjectView::word).orElse("data");
    }
}
