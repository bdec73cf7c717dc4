package io.craton.hsm.ops.console.page;

import io.craton.hsm.ops.http.RouteCaller;
import io.craton.hsm.ops.route.TokenCredential;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicReference;

/** The console's state for one sign-in on this node: the next notice, the open token and the inventory totals. Thread-safe. */
public final class ConsoleSession {
    /** The PIN of an attended token is wiped after this time without use. */
    static final Duration TOKEN_IDLE = Duration.ofMinutes(10);

    static final Duration TOKEN_LONGEST = Duration.ofHours(8);

    private final RouteCaller.Caller owner;
    private final String formToken;
    private final AtomicReference<Optional<Frame.Notice>> notice = new AtomicReference<>(Optional.empty());

    private volatile Optional<InventoryTotals> inventory = Optional.empty();

    /** The attended token that is open. Guarded by this, as are the next two fields. */
    private Optional<OpenToken> token = Optional.empty();

    private long openedNanos;
    private long usedNanos;

    /** A token as the operator has opened it: with its PIN, with their role alone, or for its public objects. */
    public record OpenToken(String slot, TokenCredential credential) {
        public boolean loggedIn() {
            return credential != TokenCredential.WithoutPin.PUBLIC_ONLY;
        }
    }

    public ConsoleSession(RouteCaller.Caller owner, String formToken) {
        this.owner = owner;
        this.formToken = formToken;
    }

    public RouteCaller.Caller owner() {
        return owner;
    }

    /** The CSRF token that every form of this sign-in carries. */
    public String formToken() {
        return formToken;
    }

    /** Sets a notice that is shown once, on the next page. */
    public void setNotice(Frame.Notice message) {
        notice.set(Optional.of(message));
    }

    Optional<Frame.Notice> takeNotice() {
        return notice.getAndSet(Optional.empty());
    }

    /** The attended token that is open. Closes it if its time is up, or if the token has rejected its PIN. */
    public synchronized Optional<OpenToken> token(long nowNanos) {
        if (nowNanos - usedNanos > TOKEN_IDLE.toNanos()
                || nowNanos - openedNanos > TOKEN_LONGEST.toNanos()
                || token.filter(it -> it.credential() instanceof TokenCredential.UserPin pin && pin.isWiped())
                        .isPresent()) {
            closeToken();
        }
        return token;
    }

    /** The open token if it is in this slot. This counts as a use. */
    public synchronized Optional<OpenToken> use(String slot) {
        long nowNanos = System.nanoTime();
        Optional<OpenToken> found = token(nowNanos).filter(it -> it.slot().equals(slot));
        found.ifPresent(_ -> usedNanos = nowNanos);
        return found;
    }

    /** Replaces the open token, and takes ownership of its PIN. */
    public synchronized void open(OpenToken opened) {
        closeToken();
        token = Optional.of(opened);
        openedNanos = System.nanoTime();
        usedNanos = openedNanos;
    }

    public synchronized void closeToken() {
        token.ifPresent(it -> it.credential().close());
        token = Optional.empty();
    }

    /** The latest check of a large inventory. */
    public Optional<InventoryTotals> inventory() {
        return inventory;
    }

    public void setInventory(InventoryTotals totals) {
        inventory = Optional.of(totals);
    }
}
