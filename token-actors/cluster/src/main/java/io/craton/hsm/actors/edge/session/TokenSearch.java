package io.craton.hsm.actors.edge.session;

import io.craton.hsm.actors.protocol.TokenMessage;
import io.craton.hsm.actors.protocol.TokenReply;
import io.craton.hsm.actors.token.TokenClient;
import io.craton.hsm.core.Octets;
import io.craton.hsm.core.access.Owner;
import io.craton.hsm.core.codec.AttributesCodec;
import io.craton.hsm.core.fault.Outcome;
import io.craton.hsm.core.hsm.Call;
import io.craton.hsm.core.hsm.FoundObjects;
import io.craton.hsm.core.hsm.Principal;
import io.craton.hsm.core.id.ObjectHandle;
import io.craton.hsm.core.id.SlotId;
import io.craton.hsm.core.lease.LeaseDurations;
import io.craton.hsm.core.lease.SearchCache;
import io.craton.hsm.core.lease.SearchGrant;
import io.craton.hsm.core.object.Attributes;
import io.craton.hsm.core.token.Requester;
import java.util.List;
import java.util.Optional;
import java.util.TreeSet;
import java.util.stream.Stream;

/** Searches token objects, in this node's {@link SearchCache} if possible and otherwise at the leader. Thread-safe. */
public final class TokenSearch {
    /** Asks for one step of a search: at most {@code limit} matches after a position. */
    public interface Steps {
        Outcome<TokenReply.Matches> take(ObjectHandle after, int limit);
    }

    private final TokenClient tokens;
    private final String self;

    public TokenSearch(TokenClient tokens, String self) {
        this.tokens = tokens;
        this.self = self;
    }

    /** The positions of at most {@code limit} shared matches after {@code after}; see {@link FoundObjects}. */
    Outcome<List<ObjectHandle>> find(Call call, EdgeSession session, Attributes wanted, ObjectHandle after, int limit) {
        return inSteps(after, limit, (last, size) -> page(call, session, wanted, last, size));
    }

    /** Operators also find the certificates of deactivated versions, which cached results lack. */
    private static boolean findsRetired(Call call) {
        return call.principal() instanceof Principal.Operator;
    }

    /** Like {@link #find}, for the objects that the caller's grants show. Always asks the leader. */
    Outcome<List<ObjectHandle>> findGranted(
            Call call, EdgeSession session, Attributes wanted, ObjectHandle after, int limit) {
        SlotId slot = session.handle().slot();
        // An operator searches for what an import can skip. No object of an owner may count as that.
        boolean omitsOwners = call.principal() instanceof Principal.Operator && Owner.isShared(wanted);
        List<String> grants = Requester.grantsOf(omitsOwners ? call.policy().withoutOwners() : call.policy(), slot);
        return inSteps(
                after,
                limit,
                (last, size) -> tokens.ask(call, slot, replyTo -> {
                    var search = new TokenMessage.FindObjects(
                            call.application(), session.handle(), wanted, last, size, replyTo);
                    return new TokenMessage.FindGranted(search, grants, findsRetired(call));
                }));
    }

    /**
     * Looks at each object once, so that a rotation between two steps neither hides nor repeats one. The page on which
     * the current versions end must therefore go back for the other versions that earlier pages have passed.
     */
    public static Outcome<List<ObjectHandle>> inSteps(ObjectHandle after, int limit, Steps steps) {
        Outcome<List<ObjectHandle>> page = pass(after, limit, steps);
        if (!(page instanceof Outcome.Done<List<ObjectHandle>>(List<ObjectHandle> found))
                || after.equals(FoundObjects.START)
                || FoundObjects.isOfOtherVersion(after)
                || (found.size() == limit && !FoundObjects.isOfOtherVersion(found.getLast()))) {
            return page;
        }
        return pass(FoundObjects.ofOtherVersion(FoundObjects.START), limit, steps)
                .map(others -> {
                    Stream<ObjectHandle> passed = others.stream()
                            .filter(it -> FoundObjects.handleAt(it).compareTo(after) <= 0);
                    return Stream.concat(found.stream(), passed)
                            .sorted()
                            .limit(limit)
                            .toList();
                });
    }

    private static Outcome<List<ObjectHandle>> pass(ObjectHandle after, int limit, Steps steps) {
        boolean onlyOthers = FoundObjects.isOfOtherVersion(after);
        TreeSet<ObjectHandle> found = new TreeSet<>();
        int missing = limit;
        Outcome<TokenReply.Matches> step = steps.take(after, missing);
        while (step instanceof Outcome.Done<TokenReply.Matches>(TokenReply.FoundSoFar(var more, var reached))) {
            for (ObjectHandle position : more) {
                missing -= FoundObjects.isOfOtherVersion(position) == onlyOthers ? 1 : 0;
                found.add(position);
                if (found.size() > limit) {
                    found.pollLast();
                }
            }
            step = steps.take(onlyOthers ? FoundObjects.ofOtherVersion(reached) : reached, missing);
        }
        return step.map(last -> {
            found.addAll(last.objects());
            return FoundObjects.page(List.copyOf(found), limit);
        });
    }

    private Outcome<TokenReply.Matches> page(
            Call call, EdgeSession session, Attributes wanted, ObjectHandle after, int limit) {
        if (after.equals(FoundObjects.START)) {
            return new FirstPage(session, wanted, limit).read(call.deadlineNanos());
        }
        return tokens.ask(
                call,
                session.handle().slot(),
                replyTo -> new TokenMessage.FindObjects(
                        call.application(), session.handle(), wanted, after, limit, replyTo));
    }

    /** The first page of one search, which is the only one that can be cached. */
    private final class FirstPage {
        private final EdgeSession session;
        private final Attributes wanted;
        private final int limit;
        private final SearchCache cache;
        private final SearchCache.Search search;

        FirstPage(EdgeSession session, Attributes wanted, int limit) {
            this.session = session;
            this.wanted = wanted;
            this.limit = limit;
            this.cache = session.token().searches();
            this.search = new SearchCache.Search(session.application(), Octets.wrap(AttributesCodec.encode(wanted)));
        }

        Outcome<TokenReply.Matches> read(long deadlineNanos) {
            long now = System.nanoTime();
            Optional<List<ObjectHandle>> cached = cache.result(search, now);
            boolean needsLease = cache.needsLease(now);
            if (cached.isPresent()) {
                if (needsLease) {
                    renewInBackground();
                }
                return Outcome.done(new TokenReply.Found(FoundObjects.page(cached.get(), limit)));
            }
            boolean wantsToCache = cache.missed(search);
            return ask(needsLease, wantsToCache, deadlineNanos)
                    // No lease covers the first step of a long search, so it needs the leadership check.
                    .filter(reply -> needsLease || !(reply instanceof Outcome.Done<?>(TokenReply.FoundSoFar _)))
                    .or(() -> ask(true, wantsToCache, deadlineNanos))
                    .orElseThrow(() -> new IllegalStateException("the leader did not confirm its leadership"));
        }

        /** If the renewal fails, the lease expires and the next search asks the leader. */
        private void renewInBackground() {
            long asked = System.nanoTime();
            var _ = tokens.askLater(
                            session.handle().slot(),
                            asked + LeaseDurations.SEARCH_DURATION.toNanos(),
                            request(true, true))
                    .thenApply(reply -> accept(reply, asked));
        }

        private Optional<Outcome<TokenReply.Matches>> ask(
                boolean needsLease, boolean wantsToCache, long deadlineNanos) {
            long asked = System.nanoTime();
            return accept(tokens.ask(session.handle().slot(), deadlineNanos, request(needsLease, wantsToCache)), asked);
        }

        private TokenMessage.Factory<TokenReply.SearchReply> request(boolean needsLease, boolean wantsToCache) {
            return replyTo -> new TokenMessage.LeaseSearch(
                    session.application(), session.handle(), wanted, limit, self, needsLease, wantsToCache, replyTo);
        }

        /** Empty if the reply came without a leadership check, and this node's lease does not cover it. */
        private Optional<Outcome<TokenReply.Matches>> accept(Outcome<TokenReply.SearchReply> reply, long askedNanos) {
            if (!(reply instanceof Outcome.Done<TokenReply.SearchReply>(var answer))) {
                return Optional.of(reply.asRefusal());
            }
            return switch (answer) {
                case TokenReply.Matches matches -> Optional.of(Outcome.done(matches));
                case TokenReply.LeasedSearch(List<ObjectHandle> objects, SearchGrant grant) ->
                    cache.answered(search, objects, grant, askedNanos)
                            ? Optional.of(Outcome.done(new TokenReply.Found(objects)))
                            : Optional.empty();
            };
        }
    }
}
