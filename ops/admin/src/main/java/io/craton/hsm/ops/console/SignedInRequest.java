package io.craton.hsm.ops.console;

import io.craton.hsm.auth.Operator;
import io.craton.hsm.core.admin.AdminOperation;
import io.craton.hsm.ops.http.RouteCaller;

/** A request from a signed-in operator. */
record SignedInRequest(ConsoleSession session, RouteCaller.Caller caller, Form form, Times times) {
    SignedInRequest(ConsoleSession session, RouteCaller.Caller caller) {
        this(session, caller, new Form(), Times.UTC);
    }

    Operator operator() {
        return caller.operator();
    }

    boolean may(AdminOperation operation) {
        return operation.permission().map(operator()::may).orElse(true);
    }

    SignedInRequest with(Form sent) {
        return new SignedInRequest(session, caller, sent, times);
    }

    SignedInRequest with(Times chosen) {
        return new SignedInRequest(session, caller, form, chosen);
    }
}
