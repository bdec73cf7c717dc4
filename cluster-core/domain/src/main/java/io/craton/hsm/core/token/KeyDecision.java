package io.craton.hsm.core.token;

import io.craton.hsm.core.id.ObjectHandle;
import io.craton.hsm.core.key.Key;
import io.craton.hsm.core.key.KeyChangeResult;
import io.craton.hsm.core.key.KeyClock;
import io.craton.hsm.core.key.KeyQuestion;
import io.craton.hsm.core.key.KeyReport;
import io.craton.hsm.core.key.SecretChange;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** The decision about a {@link KeyCommand}, with what its answer needs. */
public record KeyDecision(KeyCommand command, KeyClock clock, Decision<TokenEvent> decision, KeyReport report) {
    /**
     * The answer to a command that is carried out, now or earlier.
     *
     * @param after includes this change, and no later one
     */
    public KeyChangeResult result(TokenKeys after, List<ObjectHandle> objects) {
        KeyViews views = new KeyViews(after, command.by(), clock);
        Optional<Key> key = selectsNew(command) ? created(after, views, objects) : changed(views, objects);
        return new KeyChangeResult(key, objects, report);
    }

    /** Whether the answer is about the key or version that the command adds. */
    public static boolean selectsNew(KeyCommand command) {
        return command instanceof KeyCommand.Create
                || command instanceof KeyCommand.AddVersion
                || (command instanceof KeyCommand.ChangeSecret it && it.change() instanceof SecretChange.Write);
    }

    /** A new public key or certificate may have joined an older key. */
    private static Optional<Key> created(TokenKeys after, KeyViews views, List<ObjectHandle> objects) {
        return objects.stream()
                .findFirst()
                .map(first -> objects.contains(after.mainOf(first)) ? after.mainOf(first) : first)
                .flatMap(views::key);
    }

    /** A repeated request goes by its objects, because its name may mean another key by now. */
    private Optional<Key> changed(KeyViews views, List<ObjectHandle> objects) {
        if (report.key().isEmpty() && objects.isEmpty() && command instanceof KeyCommand.OfKey it) {
            return views.answer(new KeyQuestion.Find(it.target().selector())) instanceof KeyQuestion.Found(Key key)
                    ? Optional.of(key)
                    : Optional.empty();
        }
        Stream<Key> covered =
                objects.stream().flatMap(object -> views.key(object).stream()).map(key -> key.selecting(key.current()));
        return report.key().flatMap(views::key).or(covered::findFirst);
    }
}
