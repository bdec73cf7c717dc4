package io.craton.hsm.ops.console.page;

import io.craton.hsm.auth.Operator;
import io.craton.hsm.core.admin.AdminOperation;
import io.craton.hsm.ops.http.RouteCaller;

/** A request from a signed-in operator. */
public record SignedInRequest(ConsoleSession session, RouteCaller.Caller caller, Form form, TimeFormat times) {
    public SignedInRequest(ConsoleSession session, RouteCaller.Caller caller) {
        this(session, caller, new Form(), TimeFormat.UTC);
    }

    public Operator operator() {
        return caller.operator();
    }

    public boolean may(AdminOperation operation) {
        return operator().may(operation);
    }

    /** The caller for requests to the token in a slot, with its PIN if the operator has opened that token. */
    public RouteCaller.Caller callerIn(String slot) {
        return session.use(slot)
                .map(token -> caller.offering(token.credential()))
                .orElse(caller);
    }

    public SignedInRequest with(Form sent) {
        return new SignedInRequest(session, caller, sent, times);
    }

    public SignedInRequest with(TimeFormat chosen) {
        return new SignedInRequest(session, caller, form, chosen);
    }
}
