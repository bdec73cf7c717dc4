package io.craton.hsm.core.leader;

import io.craton.hsm.core.id.ObjectHandle;
import io.craton.hsm.core.key.PartRecord;
import io.craton.hsm.core.key.VersionRecord;
import io.craton.hsm.core.key.rules.TokenKeys;
import io.craton.hsm.core.object.SearchDigests;
import io.craton.hsm.core.token.Decision;
import io.craton.hsm.core.token.StoredObject;
import io.craton.hsm.core.token.TokenEvent;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;

/**
 * Finds the changes that revoke no object, and yet alter what a lookup of an existing key answers: a namesake, another
 * part, a schedule. Nodes cache such answers, so they must be told. Pure.
 */
public final class OutdatedKeys {
    private static final ObjectHandle START = new ObjectHandle(0);

    private final TokenKeys before;

    /** The parts of a key pair have the same terms, and the index is asked once for each. */
    private final Set<Long> checkedTerms = new HashSet<>();

    private OutdatedKeys(TokenKeys before) {
        this.before = before;
    }

    /** Adds {@link TokenEvent.KeysOutdated} to a decision that needs it. */
    public static Decision<TokenEvent> completed(TokenKeys before, Decision<TokenEvent> decision) {
        if (!(decision instanceof Decision.Accepted<TokenEvent> accepted)) {
            return decision;
        }
        OutdatedKeys outdated = new OutdatedKeys(before);
        List<ObjectHandle> objects =
                accepted.events().stream().flatMap(outdated::by).distinct().toList();
        return objects.isEmpty() ? decision : decision.followedBy(Stream.of(new TokenEvent.KeysOutdated(objects)));
    }

    private Stream<ObjectHandle> by(TokenEvent event) {
        return switch (event) {
            case TokenEvent.ObjectsCreated it ->
                it.objects().stream().filter(this::hasNamesake).map(StoredObject::handle);
            case TokenEvent.PartsRecorded it ->
                it.parts().stream().map(PartRecord::main).filter(this::isOlder);
            case TokenEvent.KeyRotated it
            when it.objects().isEmpty() ->
                it.versions().stream().map(VersionRecord::series).filter(this::isOlder);

            case TokenEvent _ -> Stream.empty();
        };
    }

    /** Also true for the destroyed first version by which a key is known. */
    private boolean isOlder(ObjectHandle object) {
        return object.compareTo(ObjectHandle.ofToken(before.state().objectCounter() + 1)) < 0;
    }

    private boolean hasNamesake(StoredObject object) {
        return before.reader().read(object).stream()
                .flatMap(SearchDigests::ofNamesakes)
                .filter(checkedTerms::add)
                .anyMatch(this::mayBeCached);
    }

    /** A program that gives all its keys the same label therefore waits for other nodes only at first. */
    private boolean mayBeCached(long term) {
        long objects = before.reader()
                .candidates(List.of(term), START)
                .limit(ReadSet.MAX_CACHED_CANDIDATES + 1)
                .count();
        return objects > 0 && objects <= ReadSet.MAX_CACHED_CANDIDATES;
    }
}
