package io.craton.hsm.core.key.rules;

import io.craton.hsm.core.fault.Outcome;
import io.craton.hsm.core.id.ObjectHandle;
import io.craton.hsm.core.key.Issuers;
import io.craton.hsm.core.key.Key;
import io.craton.hsm.core.key.KeyChange;
import io.craton.hsm.core.key.KeyCreation;
import io.craton.hsm.core.key.VersionOptions;
import io.craton.hsm.core.object.Attributes;
import io.craton.hsm.core.token.KeyCommand;
import io.craton.hsm.core.token.NewObject;
import io.craton.hsm.core.token.Requester;
import io.craton.hsm.core.token.Result;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * Decides a command whose objects are one version of a key, or several in a row. Its result lists the objects of the first
 * version, and its further changes are made after the last.
 */
record VersionSequence(KeyTransaction transaction) {
    Outcome<Result> create(KeyCommand.Create command) {
        if (!command.creation().hasHistory()) {
            return transaction.create(command.objects(), command.creation());
        }
        List<List<NewObject>> versions = versions(command.objects());
        return transaction
                .create(versions.getFirst(), command.creation().withoutChanges())
                .flatMap(first -> continued(
                        command.by(), first, versions, command.creation().then()));
    }

    /** The result lists the new objects, the issuers that come with the certificate of a single version last. */
    Outcome<Result> add(ObjectHandle key, KeyCommand.AddVersion command) {
        List<NewObject> issuers = issuersAmong(command.objects());
        if (issuers.isEmpty()) {
            return add(key, command, command.objects());
        }
        List<NewObject> own =
                command.objects().stream().filter(it -> !issuers.contains(it)).toList();
        return add(key, command, own)
                .flatMap(version -> transaction
                        .create(issuers, KeyCreation.DEFAULT)
                        .map(stored -> new Result.Objects(Stream.of(version, stored)
                                .flatMap(it -> KeyTransaction.objectsOf(it).stream())
                                .toList())));
    }

    /** Certificates are public objects. */
    private List<NewObject> issuersAmong(List<NewObject> objects) {
        if (objects.stream().filter(it -> it.material().isPresent()).count() != 1) {
            return List.of();
        }
        TokenKeys keys = transaction.access().keys();
        List<NewObject> readable =
                objects.stream().filter(it -> !it.isPrivate()).toList();
        List<Attributes> all = keys.read(keys.numbered(readable)).stream()
                .map(Key.Part::attributes)
                .toList();
        return IntStream.range(0, all.size())
                .filter(i -> Issuers.isIssuer(all.get(i), all))
                .mapToObj(readable::get)
                .toList();
    }

    private Outcome<Result> add(ObjectHandle key, KeyCommand.AddVersion command, List<NewObject> objects) {
        List<List<NewObject>> versions = versions(objects);
        KeyCommand.AddVersion next = new KeyCommand.AddVersion(
                command.by(),
                command.target(),
                command.options(),
                command.plan(),
                versions.getFirst(),
                command.isSupplied(),
                command.isStaged());
        List<KeyChange> then = command.options().map(VersionOptions::then).orElse(List.of());
        return addOne(key, next).flatMap(first -> continued(command.by(), first, versions, then));
    }

    private Outcome<Result> continued(
            Requester by, Result first, List<List<NewObject>> versions, List<KeyChange> then) {
        ObjectHandle key = KeyTransaction.objectsOf(first).getFirst();
        return KeyTransaction.each(versions.subList(1, versions.size()), objects -> {
                    int newest =
                            transaction.access().keys().seriesOf(key).getLast().number();
                    Optional<VersionOptions> options = Optional.of(VersionOptions.ofHistory(newest));
                    return addOne(key, new KeyCommand.AddVersion(by, key, options, Optional.empty(), objects));
                })
                .flatMap(_ -> transaction.followedBy(first, then));
    }

    private Outcome<Result> addOne(ObjectHandle key, KeyCommand.AddVersion command) {
        RotationDecisions before = new RotationDecisions(transaction.access(), transaction.clock());
        return transaction
                .step(key, now -> KeyTransaction.authored(now, before.add(key, command)))
                .map(added -> {
                    before.step(key, command, KeyTransaction.objectsOf(added)).ifPresent(transaction::report);
                    return added;
                });
    }

    /** Each private or secret key but the first object begins another version. Never empty. */
    private static List<List<NewObject>> versions(List<NewObject> objects) {
        List<List<NewObject>> versions = new ArrayList<>();
        int start = 0;
        for (int i = 1; i < objects.size(); i++) {
            if (objects.get(i).material().isPresent()) {
                versions.add(objects.subList(start, i));
                start = i;
            }
        }
        versions.add(objects.subList(start, objects.size()));
        return versions;
    }
}
