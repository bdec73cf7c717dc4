package io.craton.hsm.ops.console.page;

import io.craton.hsm.core.admin.AdminOperation;
import io.craton.hsm.ops.http.RouteCaller;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicReference;

/** This node's state for one sign-in: the notice for the next page, the open token and an inventory. Thread-safe. */
public final class ConsoleSession {
    private final RouteCaller.Caller owner;
    private final String formToken;
    private final AtomicReference<Optional<Frame.Notice>> notice = new AtomicReference<>(Optional.empty());
    private final AtomicReference<Optional<OpenToken>> token = new AtomicReference<>(Optional.empty());
    private volatile Optional<InventoryTotals> inventory = Optional.empty();

    /** The operator's token session, with the ID that the API assigned. */
    public record OpenToken(String slot, String tokenSession, boolean loggedIn) {
        /** Closes an abandoned token session. Failures are ignored, since the session may have ended already. */
        public void close(RouteCaller api, RouteCaller.Caller caller) {
            var _ = api.ask(
                    caller,
                    AdminOperation.TOKEN_SESSION_CLOSE,
                    Map.of(AdminOperation.TOKEN_SESSION, tokenSession),
                    Map.of(),
                    new byte[0]);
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

    public Optional<OpenToken> token() {
        return token.get();
    }

    /** Replaces the open token and returns the previous one. */
    public Optional<OpenToken> use(Optional<OpenToken> opened) {
        return token.getAndSet(opened);
    }

    /** The latest check of a large inventory. */
    public Optional<InventoryTotals> inventory() {
        return inventory;
    }

    public void setInventory(InventoryTotals totals) {
        inventory = Optional.of(totals);
    }
}
