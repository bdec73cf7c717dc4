package io.craton.hsm.audit;

import io.craton.hsm.core.Octets;
import io.craton.hsm.core.fault.Outcome;
import io.craton.hsm.core.hsm.ApplicationTicket;
import io.craton.hsm.core.hsm.Call;
import io.craton.hsm.core.hsm.ForwardingHsm;
import io.craton.hsm.core.hsm.HsmRequest;
import io.craton.hsm.core.hsm.HsmService;
import io.craton.hsm.core.hsm.Peer;
import io.craton.hsm.core.hsm.Principal;
import io.craton.hsm.core.hsm.TokenView;
import io.craton.hsm.core.id.ApplicationId;
import io.craton.hsm.core.id.SlotId;
import io.craton.hsm.formats.query.ProcessNames;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.atomic.AtomicReferenceArray;
import org.jspecify.annotations.Nullable;

/**
 * Caches the names of processes and the labels of tokens for the audit log, from the calls that pass through it. A
 * label is read again at each login, and in the background while the token is in use. Thread-safe.
 */
public final class NameCachingHsm extends ForwardingHsm {
    /** A label that is older than this is still used, and is read again in the background. */
    static final Duration MAX_AGE = Duration.ofSeconds(2);

    /** A missing label must not delay an application for long. */
    private static final Duration READ_TIMEOUT = Duration.ofMillis(500);

    static final ApplicationId NO_APPLICATION = new ApplicationId(Octets.wrap(new byte[ApplicationId.BYTES]));

    /** @param checkedNanos when the last attempt to read the label began */
    private record Label(String text, long checkedNanos) {}

    private final ProcessNames processes;
    private final AtomicReferenceArray<@Nullable Label> labels = new AtomicReferenceArray<>(SlotId.MAX_SLOTS);

    public NameCachingHsm(HsmService next, ProcessNames processes) {
        super(next);
        this.processes = processes;
    }

    @Override
    public <R> Outcome<R> ask(Call call, HsmRequest<R> request) {
        Outcome<R> outcome = next.ask(call, request);
        if (outcome instanceof Outcome.Done<R>(R result)) {
            if (result instanceof TokenView token) {
                learn(token.slot(), token.label());
            } else if (request instanceof HsmRequest.ListTokens && result instanceof List<?> tokens) {
                tokens.stream().map(TokenView.class::cast).forEach(token -> learn(token.slot(), token.label()));
            } else if (request instanceof HsmRequest.InitToken init) {
                learn(init.slot(), init.label());
            } else if (request instanceof HsmRequest.Login login) {
                read(login.session().slot());
            }
        }
        return outcome;
    }

    /** The label of a token; empty if it is not known. Only the first call for a token waits for the cluster. */
    public String token(SlotId slot) {
        Label known = labels.get(slot.value());
        long now = System.nanoTime();
        if (known == null) {
            read(slot);
            labels.compareAndSet(slot.value(), null, new Label("", now));
            return token(slot);
        }
        if (now - known.checkedNanos() > MAX_AGE.toNanos()
                && labels.compareAndSet(slot.value(), known, new Label(known.text(), now))) {
            Thread.ofVirtual().name("craton-token-label").start(() -> read(slot));
        }
        return known.text();
    }

    /** The same, but reads the label first. Blocks briefly. */
    public String currentToken(SlotId slot) {
        read(slot);
        Label known = labels.get(slot.value());
        return known == null ? "" : known.text();
    }

    private void read(SlotId slot) {
        Call call = new Call(Principal.NODE, NO_APPLICATION, 1, 0, System.nanoTime() + READ_TIMEOUT.toNanos(), 0);
        var _ = ask(call, new HsmRequest.GetToken(slot));
    }

    private void learn(SlotId slot, String label) {
        labels.set(slot.value(), new Label(label, System.nanoTime()));
    }

    @Override
    public ApplicationTicket admit(Peer peer) {
        ApplicationTicket ticket = next.admit(peer);
        processes.connected(ticket.application(), peer.caller());
        return ticket;
    }

    @Override
    public boolean isGenuine(ApplicationTicket ticket, Peer peer) {
        boolean genuine = next.isGenuine(ticket, peer);
        if (genuine) {
            processes.connected(ticket.application(), peer.caller());
        }
        return genuine;
    }

    @Override
    public void applicationEnded(ApplicationId application) {
        next.applicationEnded(application);
        processes.ended(application);
    }
}
