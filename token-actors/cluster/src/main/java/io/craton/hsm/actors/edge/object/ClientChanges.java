package io.craton.hsm.actors.edge.object;

import io.craton.hsm.core.FieldDigest;
import io.craton.hsm.core.Octets;
import io.craton.hsm.core.hsm.Call;
import io.craton.hsm.core.hsm.ClientRequest;
import io.craton.hsm.core.key.KeyChange;
import io.craton.hsm.core.key.rules.KeyDecision;
import io.craton.hsm.core.repeat.ClientChange;
import io.craton.hsm.core.repeat.ClientChange.Position;
import io.craton.hsm.core.token.KeyCommand;
import java.util.Optional;

/** Relates a command to the request of its client. */
final class ClientChanges {
    private ClientChanges() {}

    /** Empty if the request has no ID, or if the command only counts uses. */
    static Optional<ClientChange> of(Call call, KeyCommand command) {
        return call.client()
                .filter(_ -> !onlyCounts(command))
                .map(it -> new ClientChange(
                        ClientRequest.callerOf(call),
                        it.id(call),
                        new ClientChange.Signature(it.content(), kindOf(command), it.attempt()),
                        it.isReusable(),
                        it.hasChanged() ? Position.FURTHER : Position.FIRST));
    }

    private static boolean onlyCounts(KeyCommand command) {
        return command instanceof KeyCommand.Apply it
                && (it.change() instanceof KeyChange.UseCopy || it.change() instanceof KeyChange.AllocateUses);
    }

    /**
     * Leaves out what can differ between attempts, such as times and new objects. All additions are one kind: where one
     * attempt creates a key, the next one may find it and want to add a version.
     */
    private static Octets kindOf(KeyCommand command) {
        FieldDigest kind = new FieldDigest();
        if (command instanceof KeyCommand.OfKey it && !KeyDecision.selectsNew(command)) {
            kind.add(it.getClass().getSimpleName()).add(it.target().selector().text());
            it.changes()
                    .flatMap(KeyChange::steps)
                    .forEach(step -> kind.add(step.getClass().getSimpleName()));
        }
        return kind.finish();
    }
}
