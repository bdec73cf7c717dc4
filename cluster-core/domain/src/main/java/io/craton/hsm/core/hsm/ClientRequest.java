package io.craton.hsm.core.hsm;

import io.craton.hsm.core.FieldDigest;
import io.craton.hsm.core.Octets;
import io.craton.hsm.core.id.Caller;
import java.util.concurrent.ThreadLocalRandom;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * One attempt of a request to which its client has given an ID. All {@link Call}s of that attempt share this object. The
 * token remembers the request's change of a key, and gives a repetition the same result, through any node. Nothing is
 * computed for a request that changes nothing. Not thread-safe.
 */
public final class ClientRequest {
    private final String id;
    private final boolean isReusable;
    private final Consumer<FieldDigest> fields;
    private final long attempt = ThreadLocalRandom.current().nextLong();
    private @Nullable Octets content;
    private boolean hasChanged;
    private int approvedUses;

    private ClientRequest(String id, boolean isReusable, Consumer<FieldDigest> fields) {
        this.id = id;
        this.isReusable = isReusable;
        this.fields = fields;
    }

    /**
     * The same key with other content is refused.
     *
     * @param content adds all that the request asks for, but no credential and no PIN; called at most once, when the
     *     request makes a change
     */
    public static ClientRequest withIdempotencyKey(String key, Consumer<FieldDigest> content) {
        return new ClientRequest(key, false, content);
    }

    /** For an ID that a program may also send with other requests. Only its latest change can be repeated. */
    public static ClientRequest withTracingId(String id, Consumer<FieldDigest> content) {
        return new ClientRequest(id, true, content);
    }

    /** The service for this attempt, which adds it to every call. */
    public HsmService through(HsmService hsm) {
        return ClientRequestHsm.inFrontOf(hsm, this);
    }

    /** Differs between callers, also between two applications that had the same name at different times. */
    public static Octets callerOf(Call call) {
        Caller caller = call.principal().caller();
        boolean isApplication = caller.kind() == Caller.Kind.APPLICATION;
        return new FieldDigest()
                .add(caller.kind().name())
                .add(caller.name())
                .add(isApplication ? call.application().owner().value() : Octets.EMPTY)
                .finish();
    }

    /** The same for all attempts of one caller. */
    public Octets id(Call call) {
        return new FieldDigest().add(callerOf(call)).add(id).finish();
    }

    /**
     * Keyed with the client's ID, of which only a digest is stored. A key of the cluster would protect nothing, because
     * all that is stored is sealed under it anyway.
     */
    public Octets content() {
        if (content == null) {
            FieldDigest digest = new FieldDigest().add("content").add(id);
            fields.accept(digest);
            content = digest.finish();
        }
        return content;
    }

    public boolean isReusable() {
        return isReusable;
    }

    /** Tells this attempt from the others. */
    public long attempt() {
        return attempt;
    }

    /** Whether a token has confirmed a change of this attempt, made now or earlier. */
    public boolean hasChanged() {
        return hasChanged;
    }

    public void noteChange() {
        hasChanged = true;
    }

    /** Numbers the uses on approval, so that equal items of a batch count separately. */
    public int nextApprovedUse() {
        return approvedUses++;
    }

    @Override
    public String toString() {
        return "ClientRequest";
    }
}
