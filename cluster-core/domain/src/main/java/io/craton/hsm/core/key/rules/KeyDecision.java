package io.craton.hsm.core.key.rules;

import io.craton.hsm.core.Octets;
import io.craton.hsm.core.id.ObjectHandle;
import io.craton.hsm.core.key.Key;
import io.craton.hsm.core.key.KeyChangeResult;
import io.craton.hsm.core.key.KeyClock;
import io.craton.hsm.core.key.KeyCreation;
import io.craton.hsm.core.key.KeyQuestion;
import io.craton.hsm.core.key.KeyRefusal;
import io.craton.hsm.core.key.KeyReport;
import io.craton.hsm.core.key.KeySelector;
import io.craton.hsm.core.key.SecretChange;
import io.craton.hsm.core.object.AttributeType;
import io.craton.hsm.core.object.ObjectClass;
import io.craton.hsm.core.repeat.RememberedRequest;
import io.craton.hsm.core.token.Decision;
import io.craton.hsm.core.token.KeyCommand;
import io.craton.hsm.core.token.TokenEvent;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * The decision about a {@link KeyCommand}, with what its answer needs.
 *
 * @param first the client's request that the command repeats
 */
public record KeyDecision(
        KeyCommand command,
        KeyClock clock,
        Decision<TokenEvent> decision,
        KeyReport report,
        Optional<RememberedRequest> first) {
    /** What an answer may spend on the public keys of older versions. It is enough for 230 of RSA-4096. */
    private static final int MAX_PUBLIC_KEY_BYTES = 128 * 1024;

    /** An answer has no longer certificate, so that those of two versions fit into a message. */
    private static final int MAX_CERTIFICATE_BYTES = 4_096;

    /**
     * The answer to a command that is carried out, now or earlier.
     *
     * @param after includes this change, and no later one
     */
    public KeyChangeResult result(TokenKeys after, List<ObjectHandle> objects) {
        KeyViews views = new KeyViews(after, command.by(), clock);
        if (first.isPresent()) {
            Optional<Key> left = first.get().key().flatMap(it -> Repetitions.asLeft(it, views));
            return new KeyChangeResult(left.map(it -> withPublicKeys(after, it)), objects, report);
        }
        Optional<Key> key = selectsNew(command)
                ? created(after, objects).flatMap(isBrief() ? views::brief : views::key)
                : changed(views, objects);
        return new KeyChangeResult(key.map(it -> withCertificates(after, withPublicKeys(after, it))), objects, report);
    }

    /** Whether the answer is about the key or version that the command adds. */
    public static boolean selectsNew(KeyCommand command) {
        return command instanceof KeyCommand.Create
                || command instanceof KeyCommand.AddVersion
                || (command instanceof KeyCommand.ChangeSecret it && it.change() instanceof SecretChange.Write);
    }

    /** The answer to a refused command. If the name of a new key is taken, it has the key that the requester finds by it. */
    public KeyChangeResult refusal(TokenKeys keys) {
        Optional<Key> holder =
                command instanceof KeyCommand.Create it && decision.equals(Decision.refused(KeyRefusal.NAME_TAKEN))
                        ? keys.read(keys.numbered(it.objects())).stream()
                                .findFirst()
                                .flatMap(part -> namesake(keys, part, it.creation()))
                        : Optional.empty();
        return new KeyChangeResult(holder.map(it -> withPublicKeys(keys, it)), List.of(), report);
    }

    private Optional<Key> namesake(TokenKeys keys, Key.Part part, KeyCreation creation) {
        KeySelector.Named name = new KeySelector.Named(
                new String(part.label().toByteArray(), StandardCharsets.UTF_8), part.kind(), creation.ignoresCase());
        return new KeyViews(keys, command.by(), clock).answer(new KeyQuestion.Find(name))
                        instanceof KeyQuestion.Found(Key key)
                ? Optional.of(key).filter(name::isNameOf)
                : Optional.empty();
    }

    /** Key Vault's answers show the certificate of the selected version, and the policy that follows from the current one. */
    private static Key withCertificates(TokenKeys keys, Key key) {
        ObjectHandle selected = key.selectedVersion().handle();
        List<Key.Version> versions = key.versions().stream()
                .map(it -> it.stage() == Key.Stage.CURRENT || it.handle().equals(selected)
                        ? it.with(it.parts().stream()
                                .map(part -> withValueOfCertificate(keys, part))
                                .toList())
                        : it)
                .toList();
        return new Key(key.id(), versions, key.selected(), key.schedule(), key.deletion());
    }

    private static Key.Part withValueOfCertificate(TokenKeys keys, Key.Part part) {
        return Optional.of(part)
                .filter(it -> it.is(ObjectClass.CERTIFICATE))
                .flatMap(it -> keys.part(it.handle()))
                .flatMap(it -> it.attributes().bytes(AttributeType.VALUE))
                .filter(value -> value.length() <= MAX_CERTIFICATE_BYTES)
                .map(value -> part.with(part.attributes().toBuilder()
                        .put(AttributeType.VALUE, value)
                        .build()))
                .orElse(part);
    }

    /** Transit's answers list the public key of every version, which a view has only for two. Newer ones come first. */
    private static Key withPublicKeys(TokenKeys keys, Key key) {
        List<Key.Version> versions = new ArrayList<>(key.versions());
        int bytes = 0;
        for (int i = versions.size() - 1; i >= 0 && bytes < MAX_PUBLIC_KEY_BYTES; i--) {
            Key.Version version = versions.get(i);
            Key.Part main = version.main();
            if (main.is(ObjectClass.PRIVATE_KEY)
                    && main.bytes(AttributeType.PUBLIC_KEY_INFO).isEmpty()) {
                Octets info = keys.part(main.handle()).orElse(main).bytes(AttributeType.PUBLIC_KEY_INFO);
                List<Key.Part> parts = new ArrayList<>(version.parts());
                parts.set(
                        0,
                        main.with(main.attributes().toBuilder()
                                .put(AttributeType.PUBLIC_KEY_INFO, info)
                                .build()));
                versions.set(i, version.with(List.copyOf(parts)));
                bytes += info.length();
            }
        }
        return new Key(key.id(), List.copyOf(versions), key.selected(), key.schedule(), key.deletion());
    }

    /** A new public key or certificate may have joined an older key. */
    private static Optional<ObjectHandle> created(TokenKeys after, List<ObjectHandle> objects) {
        return objects.stream()
                .findFirst()
                .filter(after.state().objects()::containsKey)
                .map(it -> objects.contains(after.mainOf(it)) ? after.mainOf(it) : it);
    }

    private boolean isBrief() {
        return command instanceof KeyCommand.ChangeSecret it
                && it.change() instanceof SecretChange.Write write
                && write.isBrief();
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
