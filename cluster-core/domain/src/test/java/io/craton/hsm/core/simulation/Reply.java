package io.craton.hsm.core.simulation;

import io.craton.hsm.core.fault.Fault;
import io.craton.hsm.core.fault.Outcome;
import io.craton.hsm.core.id.ObjectHandle;
import io.craton.hsm.core.token.Result;
import java.util.List;

/** The reply to a client. */
sealed interface Reply {
    record Done(Result result) implements Reply {}

    record Found(List<ObjectHandle> objects) implements Reply {}

    record Refused(Fault fault) implements Reply {}

    static Reply of(Outcome<Result> outcome) {
        return switch (outcome) {
            case Outcome.Done<Result>(Result result) -> new Done(result);
            case Outcome.Refused<Result>(Fault fault, var _) -> new Refused(fault);
        };
    }
}
