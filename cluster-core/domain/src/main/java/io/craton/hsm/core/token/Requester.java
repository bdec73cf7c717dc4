package io.craton.hsm.core.token;

import io.craton.hsm.core.FieldDigest;
import io.craton.hsm.core.FifoCache;
import io.craton.hsm.core.Octets;
import io.craton.hsm.core.access.AccessPolicy;
import io.craton.hsm.core.access.Grant;
import io.craton.hsm.core.access.Rates;
import io.craton.hsm.core.id.ApplicationId;
import io.craton.hsm.core.id.RequestId;
import io.craton.hsm.core.id.SessionHandle;
import io.craton.hsm.core.id.SlotId;
import io.craton.hsm.core.repeat.ClientChange;
import io.craton.hsm.core.usage.KeyUser;
import java.util.List;
import java.util.Optional;

/**
 * Who sends a request about keys to a token. The token checks the grants, in the state in which it decides.
 *
 * @param grants the text of each grant that covers the token
 * @param session empty for an operator or a node that has none
 * @param unattended present for an operator who acts as the user without a session
 */
public record Requester(
        KeyUser user, List<String> grants, Optional<InSession> session, Optional<Unattended> unattended) {
    /** With more sets of grants in use, a request only takes a few microseconds longer. */
    static final int MAX_PARSED = 32;

    /** An application sends the same grants with every request. They are the key, so no entry is ever out of date. */
    private static final FifoCache<List<String>, AccessPolicy> PARSED = new FifoCache<>(MAX_PARSED);

    public Requester(KeyUser user, List<String> grants, Optional<InSession> session) {
        this(user, grants, session, Optional.empty());
    }

    /** @param cause makes a change happen once, however often it is sent */
    public record InSession(SessionHandle handle, TokenEvent.Cause cause) {
        public ApplicationId application() {
            return cause.request().application();
        }
    }

    /**
     * @param serial of the token that is meant, because another one can take its slot
     * @param request makes a change happen once, however often it is sent
     */
    public record Unattended(String serial, RequestId request) {
        /** No session keeps the result, so the token remembers it like that of a client's request with an ID. */
        public ClientChange asChange() {
            Octets caller =
                    new FieldDigest().add(request.application().owner().value()).finish();
            Octets id = new FieldDigest()
                    .add(request.application().value())
                    .add(request.sequence())
                    .finish();
            return new ClientChange(
                    caller, id, new ClientChange.Signature(id, id, 0), false, ClientChange.Position.FIRST);
        }
    }

    /** See {@code KeyScope.canBeUser}. */
    public boolean canBeUser() {
        return session.isPresent() || unattended.isPresent();
    }

    /** Empty without a session. */
    public Optional<TokenEvent.Cause> cause() {
        return session.map(InSession::cause);
    }

    /** The grants of a policy that cover a slot, in the form that travels. */
    public static List<String> grantsOf(AccessPolicy policy, SlotId slot) {
        return policy.grants().stream()
                .filter(grant -> grant.covers(slot))
                .map(Grant::text)
                .toList();
    }

    /** The policy with these grants. It permits nothing if one is malformed. */
    public static AccessPolicy policyOf(List<String> grants) {
        AccessPolicy policy = PARSED.get(grants);
        if (policy == null) {
            policy = parse(grants);
            PARSED.put(List.copyOf(grants), policy);
        }
        return policy;
    }

    private static AccessPolicy parse(List<String> grants) {
        try {
            return new AccessPolicy(grants.stream().map(Grant::parse).toList(), Rates.UNLIMITED);
        } catch (IllegalArgumentException e) {
            return AccessPolicy.NONE;
        }
    }
}
