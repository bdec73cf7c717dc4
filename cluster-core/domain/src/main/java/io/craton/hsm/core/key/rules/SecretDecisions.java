package io.craton.hsm.core.key.rules;

import io.craton.hsm.core.access.Owner;
import io.craton.hsm.core.access.Right;
import io.craton.hsm.core.fault.Outcome;
import io.craton.hsm.core.id.ObjectHandle;
import io.craton.hsm.core.key.Key;
import io.craton.hsm.core.key.KeyChange;
import io.craton.hsm.core.key.KeyCreation;
import io.craton.hsm.core.key.KeyEdit;
import io.craton.hsm.core.key.KeyEdits;
import io.craton.hsm.core.key.KeyRefusal;
import io.craton.hsm.core.key.KeyReport;
import io.craton.hsm.core.key.KeySelector;
import io.craton.hsm.core.key.SecretChange;
import io.craton.hsm.core.key.Staging;
import io.craton.hsm.core.key.VersionOptions;
import io.craton.hsm.core.key.VersionRecord;
import io.craton.hsm.core.lifecycle.KeyConstraints;
import io.craton.hsm.core.object.Attributes;
import io.craton.hsm.core.object.KeyTags;
import io.craton.hsm.core.token.KeyCommand;
import io.craton.hsm.core.token.Result;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** Decides a {@link SecretChange} under the settings of the secret and of its token. */
record SecretDecisions(KeyTransaction transaction, KeyCommand.ChangeSecret command) {
    Outcome<Result> decide() {
        Outcome<ObjectHandle> found = transaction.findTarget(command.target());
        if (found instanceof Outcome.Done<ObjectHandle>(ObjectHandle secret)) {
            return switch (command.change()) {
                case SecretChange.Write it -> writeNext(secret, it);
                case SecretChange.Configure it -> configure(secret, it);
                case SecretChange.Destroy it ->
                    // The current version needs more rights, so it goes first.
                    KeyTransaction.each(
                            transaction.versions(secret, it.numbers()).reversed(), this::destroy);
            };
        }
        if (!found.isRefused(KeyRefusal.NO_SUCH_KEY)
                || !(command.target().selector() instanceof KeySelector.Named name)) {
            return found.asRefusal();
        }
        return switch (command.change()) {
            case SecretChange.Write it -> writeFirst(name, it);
            case SecretChange.Configure it ->
                it.creates()
                        ? create(name, it.ofNewSecret(), it.edits())
                                .flatMap(created -> transaction.withoutValue(created, Key.Content.AWAITED))
                        : found.asRefusal();
            case SecretChange.Destroy _ -> found.asRefusal();
        };
    }

    private Outcome<Result> configure(ObjectHandle secret, SecretChange.Configure change) {
        KeyConstraints settings = settingsOf(secret);
        Attributes texts = keys().part(secret).map(Key.Part::attributes).orElse(Attributes.NONE);
        Stream<KeyEdit> resets = change.resets().stream()
                .filter(it -> !KeyEdits.applied(List.of(it), settings).equals(settings)
                        || !KeyTags.of(KeyEdits.applied(List.of(it), texts)).equals(KeyTags.of(texts)));
        return transaction.apply(
                secret,
                new KeyChange.Edit(
                        Stream.concat(change.edits().stream(), resets).toList(), false));
    }

    private Outcome<Result> writeFirst(KeySelector.Named name, SecretChange.Write write) {
        KeyConstraints defaults = defaults();
        return checkVersion(write, 0, defaults.needsCheckAndSet())
                .flatMap(_ -> create(name, write.ofNewSecret(), editsOf(write, defaults)))
                .flatMap(created -> transaction.followedBy(created, write.then()));
    }

    /** A node gives the object an owner only if the requester may create no shared one, and so only adds versions. */
    private Outcome<Result> create(KeySelector.Named name, List<KeyEdit> ofNewSecret, List<KeyEdit> others) {
        TokenKeys keys = keys();
        if (keys.read(keys.numbered(command.objects())).stream().noneMatch(it -> Owner.isShared(it.attributes()))) {
            return Outcome.refused(KeyRefusal.CREATION_NOT_GRANTED);
        }
        KeyCreation creation = KeyCreation.DEFAULT
                .with(Stream.concat(ofNewSecret.stream(), others.stream()).toList())
                .ignoringCase(name.ignoresCase());
        return transaction.create(command.objects(), creation).map(created -> {
            transaction.report(new KeyReport.Created(creation.edits(), KeyTransaction.objectsOf(created)));
            return created;
        });
    }

    private Outcome<Result> writeNext(ObjectHandle current, SecretChange.Write write) {
        VersionRecord version = keys().versionOf(current);
        if (version.stage() != Key.Stage.CURRENT) {
            return Outcome.refused(KeyRefusal.NOT_CURRENT);
        }
        boolean isUnwritten = version.content() == Key.Content.AWAITED;
        KeyConstraints defaults = defaults();
        KeyConstraints own = settingsOf(current);
        return checkVersion(
                        write,
                        isUnwritten ? 0 : version.number(),
                        defaults.needsCheckAndSet() || own.needsCheckAndSet())
                .flatMap(_ -> add(current, isUnwritten ? Staging.REPLACE : Staging.NEVER, editsOf(write, defaults)))
                .flatMap(added -> transaction.followedBy(added, write.then()))
                .map(added -> {
                    trim(KeyTransaction.objectsOf(added).getFirst(), SecretChange.kept(own, defaults));
                    return added;
                });
    }

    private static Outcome<Outcome.Unit> checkVersion(SecretChange.Write write, int current, boolean isRequired) {
        if (write.ifVersion().isEmpty()) {
            return isRequired ? Outcome.refused(KeyRefusal.VERSION_MISSING) : Outcome.OK;
        }
        return write.ifVersion().get() == current ? Outcome.OK : Outcome.refused(KeyRefusal.VERSION_OUTDATED);
    }

    private List<KeyEdit> editsOf(SecretChange.Write write, KeyConstraints defaults) {
        List<KeyEdit> edits = new ArrayList<>(write.edits());
        if (defaults.versionLifetimeMillis() > 0) {
            edits.add(new KeyEdit.SoftDeletionAt(transaction.clock().millis() + defaults.versionLifetimeMillis()));
        }
        return List.copyOf(edits);
    }

    private Outcome<Result> add(ObjectHandle current, Staging staging, List<KeyEdit> edits) {
        VersionOptions options = new VersionOptions(keys().versionOf(current).number(), 0, staging, edits);
        return store(current, options).map(added -> {
            List<ObjectHandle> objects = KeyTransaction.objectsOf(added);
            int number = keys().versionOf(objects.getFirst()).number();
            transaction.report(new KeyReport.Added(current, options, number, objects));
            return added;
        });
    }

    private Outcome<Result> store(ObjectHandle current, VersionOptions options) {
        if (command.objects().isEmpty() || !transaction.access().permits(Right.CREATE, current)) {
            return Outcome.refused(KeyRefusal.CREATION_NOT_GRANTED);
        }
        KeyCommand.AddVersion addition = new KeyCommand.AddVersion(
                command.by(), current, Optional.of(options), Optional.empty(), command.objects());
        Outcome<Result> outcome = transaction.addVersion(current, addition);
        return options.staging() == Staging.REPLACE && outcome.isRefused(KeyRefusal.NOT_GRANTED)
                ? Outcome.refused(KeyRefusal.REPLACEMENT_NOT_GRANTED)
                : outcome;
    }

    /**
     * The write counts even if this is refused, and the next one tries again. The new version records where the secret
     * now begins, so that a higher limit does not show the destroyed numbers again.
     */
    private void trim(ObjectHandle newest, int kept) {
        int oldest = keys().versionOf(newest).number() - kept + 1;
        List<ObjectHandle> surplus = keys().seriesOf(newest).stream()
                .filter(it -> it.number() < oldest)
                .map(VersionRecord::key)
                .filter(transaction.access()::sees)
                .toList();
        boolean isTrimmed = KeyTransaction.each(
                        surplus, it -> transaction.apply(it, new KeyChange.Destroy(false, true)))
                .isDone();
        if (isTrimmed && oldest > settingsOf(newest).minDecryptionVersion()) {
            var _ = transaction.step(
                    newest,
                    now -> new EditDecisions(now.keys(), transaction.clock().millis()).beginningAt(newest, oldest));
        }
    }

    private Outcome<Result> destroy(ObjectHandle version) {
        KeyChange.Destroy destruction = new KeyChange.Destroy(false);
        VersionRecord destroyed = keys().versionOf(version);
        if (destroyed.stage() != Key.Stage.CURRENT) {
            return transaction.apply(version, destruction);
        }
        return store(version, new VersionOptions(destroyed.number(), 0, Staging.REPLACE, List.of()))
                .flatMap(added -> transaction.withoutValue(added, Key.Content.REMOVED))
                .map(added -> {
                    transaction.report(new KeyReport.Changed(version, destruction, List.of(version)));
                    return added;
                });
    }

    private KeyConstraints defaults() {
        return new SettingDecisions(transaction.access()).applying().ofSecrets();
    }

    private KeyConstraints settingsOf(ObjectHandle version) {
        return keys().state().lifecycles().states().of(version).constraints().ofKey();
    }

    private TokenKeys keys() {
        return transaction.access().keys();
    }
}
