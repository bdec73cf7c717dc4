package io.craton.hsm.core.lease;

import io.craton.hsm.core.Octets;
import io.craton.hsm.core.id.ApplicationId;
import io.craton.hsm.core.id.ObjectHandle;
import io.craton.hsm.core.key.PartRecord;
import io.craton.hsm.core.object.AttributeType;
import io.craton.hsm.core.object.Attributes;
import io.craton.hsm.core.token.ApplicationState;
import io.craton.hsm.core.token.StoredObject;
import io.craton.hsm.core.token.TokenEvent;
import io.craton.hsm.core.token.TokenState;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Stream;
import java.util.zip.CRC32C;

/**
 * Relates searches to the changes that can affect them. A topic is a number that stands for a label, an identifier, a
 * class or an application. If a change alters the result of a search, the two have a topic in common. Two values with
 * the same number only cause a needless invalidation. Only leaders compute topics, so the numbers may differ between
 * versions.
 */
public final class SearchTopics {
    /** A change with this topic affects every search. */
    static final long EVERYTHING = 0;

    /** The topic of all objects, and of searches that name no label, identifier or class. */
    private static final long ANY_OBJECT = 1;

    private enum Kind {
        ID,
        LABEL,
        CLASS,
        APPLICATION;

        long topic(long hash) {
            return (ordinal() + 1L) << Integer.SIZE | hash;
        }

        long topic(Octets value) {
            CRC32C hash = new CRC32C();
            hash.update(value.toByteArray());
            return topic(hash.getValue());
        }
    }

    private SearchTopics() {}

    /** The topics of a search: one that all matching objects have, and the application, whose login matters. */
    public static List<Long> ofSearch(ApplicationId application, Attributes wanted) {
        return List.of(ofObject(wanted).getFirst(), Kind.APPLICATION.topic(application.value()));
    }

    /**
     * The topics of an event that leads from {@code before} to {@code after}; empty if it affects no search.
     *
     * @param attributes reads the attributes of an object; empty if they are unreadable
     */
    public static Set<Long> ofChange(
            TokenState before,
            TokenEvent event,
            TokenState after,
            Function<StoredObject, Optional<Attributes>> attributes) {
        return switch (event) {
            case TokenEvent.TokenInitialized _,
                    TokenEvent.TokenBlanked _,
                    TokenEvent.TokenDeleted _,
                    TokenEvent.TokenUndeleted _,
                    TokenEvent.Restoring _ -> Set.of(EVERYTHING);
            case TokenEvent.ObjectsCreated it -> ofObjects(it.objects(), attributes);
            case TokenEvent.KeyEvent it -> ofObjects(withCertificates(it.revoked(), before, after), attributes);
            case TokenEvent.ObjectChanged it -> ofObjects(versions(it.object().handle(), before, after), attributes);
            case TokenEvent.ObjectDestroyed it ->
                ofObjects(withCertificates(List.of(it.object()), before, after), attributes);
            // Every event that changes a login or evicts a session increases the stamp.
            case TokenEvent _ -> before.stamp() == after.stamp() ? Set.of() : ofApplications(before, after);
        };
    }

    /** Whether the two have a topic in common. */
    static boolean overlap(Set<Long> some, Collection<Long> others) {
        return !some.isEmpty()
                && !others.isEmpty()
                && (some.contains(EVERYTHING) || others.contains(EVERYTHING) || !Collections.disjoint(some, others));
    }

    /** The state and the stage of a key decide whether a search finds its certificates. */
    private static List<StoredObject> withCertificates(List<ObjectHandle> keys, TokenState before, TokenState after) {
        return keys.stream()
                .flatMap(key -> Stream.concat(
                        Stream.of(key),
                        before.lifecycles().parts().companionsOf(key).stream()
                                .filter(PartRecord::isCertificate)
                                .map(PartRecord::part)))
                .distinct()
                .flatMap(handle -> versions(handle, before, after).stream())
                .toList();
    }

    private static List<StoredObject> versions(ObjectHandle handle, TokenState before, TokenState after) {
        List<StoredObject> versions = new ArrayList<>();
        before.outline(handle).ifPresent(versions::add);
        after.outline(handle).ifPresent(versions::add);
        return versions;
    }

    private static Set<Long> ofObjects(
            List<StoredObject> objects, Function<StoredObject, Optional<Attributes>> attributes) {
        Set<Long> topics = new HashSet<>();
        for (StoredObject object : objects) {
            topics.addAll(attributes.apply(object).map(SearchTopics::ofObject).orElse(List.of(EVERYTHING)));
        }
        return topics;
    }

    /** The most selective topic comes first. */
    private static List<Long> ofObject(Attributes attributes) {
        List<Long> topics = new ArrayList<>();
        attributes.bytes(AttributeType.ID).ifPresent(id -> topics.add(Kind.ID.topic(id)));
        attributes.bytes(AttributeType.LABEL).ifPresent(label -> topics.add(Kind.LABEL.topic(label)));
        attributes.objectClass().ifPresent(objectClass -> topics.add(Kind.CLASS.topic(objectClass.ordinal())));
        topics.add(ANY_OBJECT);
        return topics;
    }

    private static Set<Long> ofApplications(TokenState before, TokenState after) {
        Set<Long> topics = new HashSet<>();
        before.applications().forEach((id, was) -> {
            if (after.application(id).filter(is -> seesSameObjects(was, is)).isEmpty()) {
                topics.add(Kind.APPLICATION.topic(id.value()));
            }
        });
        return topics;
    }

    private static boolean seesSameObjects(ApplicationState was, ApplicationState is) {
        return was.login().equals(is.login())
                && was.sessions().size() == is.sessions().size();
    }
}
