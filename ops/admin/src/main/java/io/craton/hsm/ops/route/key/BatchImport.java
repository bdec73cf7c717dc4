package io.craton.hsm.ops.route.key;

import io.craton.hsm.actors.view.ObjectSummary;
import io.craton.hsm.core.Octets;
import io.craton.hsm.core.Sha256;
import io.craton.hsm.core.fault.ProblemKind;
import io.craton.hsm.core.id.ObjectHandle;
import io.craton.hsm.core.object.AttributeType;
import io.craton.hsm.core.object.Attributes;
import io.craton.hsm.core.object.ObjectClass;
import io.craton.hsm.core.object.ObjectText;
import io.craton.hsm.core.object.Template;
import io.craton.hsm.core.secret.Secret;
import io.craton.hsm.core.x509.Der;
import io.craton.hsm.crypto.encoding.KeyTemplates;
import io.craton.hsm.ops.route.ChangeSummary;
import io.craton.hsm.ops.route.Migration;
import io.craton.hsm.ops.route.Problem;
import io.craton.hsm.ops.route.RouteResult;
import io.craton.hsm.ops.route.key.MigrationResource.MigratedObject;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Imports one batch of a migration. An object is skipped if the token has one with the same class, label, ID and value,
 * whatever its other attributes are by now. Closing it wipes the keys. Not thread-safe.
 */
final class BatchImport implements AutoCloseable {
    private static final List<AttributeType> NAME = List.of(AttributeType.CLASS, AttributeType.LABEL, AttributeType.ID);

    /** The public attributes that depend on the value of an object. */
    private static final List<AttributeType> CONTENT = List.of(
            AttributeType.KEY_TYPE,
            AttributeType.PUBLIC_KEY_INFO,
            AttributeType.CHECK_VALUE,
            AttributeType.VALUE_LEN,
            AttributeType.VALUE,
            AttributeType.APPLICATION,
            AttributeType.OBJECT_ID,
            AttributeType.URL,
            AttributeType.HASH_OF_CERTIFICATE,
            AttributeType.EC_PARAMS);

    /** An object that the token accepts and does not have. {@code index} is its position in the batch. */
    private record Missing(int index, Template template, Attributes expected) {}

    private final TokenAccess access;
    private final NewObjects objects;
    private final Migration migration;
    private final List<Template> templates = new ArrayList<>();
    private final List<Missing> missing = new ArrayList<>();
    private final List<MigratedObject> results = new ArrayList<>();

    BatchImport(TokenAccess access, Migration migration) {
        this.access = access;
        this.objects = new NewObjects(access);
        this.migration = migration;
    }

    RouteResult<List<MigratedObject>> run(List<byte[]> batch, boolean isDryRun) {
        RouteResult<?> step = RouteResult.of(true);
        for (byte[] text : batch) {
            step = step.then(_ -> examine(text)).then(result -> RouteResult.of(results.add(result)));
        }
        for (int from = 0; !isDryRun && from < missing.size(); from += NewObjects.MAX_PER_CHANGE) {
            List<Missing> change = missing.subList(from, Math.min(missing.size(), from + NewObjects.MAX_PER_CHANGE));
            step = step.then(_ -> create(change));
        }
        return step.then(_ -> RouteResult.of(results));
    }

    private RouteResult<MigratedObject> examine(byte[] text) {
        Template template;
        try {
            template = template(text);
        } catch (IllegalArgumentException | Der.MalformedException e) {
            return RouteResult.of(refused(String.valueOf(e.getMessage())));
        }
        RouteResult<Attributes> checked = objects.check(template);
        if (checked instanceof RouteResult.Refused<Attributes>(Problem problem)) {
            return NewObjects.reason(problem)
                    .map(reason -> RouteResult.of(refused(reason)))
                    .orElseGet(() -> new RouteResult.Refused<>(problem));
        }
        return checked.then(expected -> compare(template, expected));
    }

    private RouteResult<MigratedObject> compare(Template template, Attributes expected) {
        return access.search(only(expected, NAME, content(expected)), "")
                .then(same -> claim(same.entries())
                        .map(known -> RouteResult.of(result("present", known.object(), "", expected)))
                        .orElseGet(() -> renamed(expected)
                                .then(others -> claim(others)
                                        .map(known -> RouteResult.of(result(
                                                "present",
                                                known.object(),
                                                "its label is now " + ChangeSummary.quote(KeyEntry.label(known)),
                                                expected)))
                                        .orElseGet(() -> {
                                            missing.add(new Missing(results.size(), template, expected));
                                            return namesake(
                                                            expected,
                                                            same.entries().size())
                                                    .then(note -> RouteResult.of(new MigratedObject(
                                                            "importable", null, note, check(expected))));
                                        }))));
    }

    private Optional<ObjectSummary> claim(List<ObjectSummary> candidates) {
        for (ObjectSummary candidate : candidates) {
            if (migration.match(candidate.object())) {
                return Optional.of(candidate);
            }
        }
        return Optional.empty();
    }

    /** A rotation renames the old version of a key. A second import must not bring it back as an active key. */
    private RouteResult<List<ObjectSummary>> renamed(Attributes expected) {
        return check(expected).isEmpty()
                        || expected.bytes(AttributeType.ID).orElse(Octets.EMPTY).isEmpty()
                ? RouteResult.of(List.of())
                : access.search(only(expected, List.of(AttributeType.CLASS, AttributeType.ID), content(expected)), "")
                        .then(found -> RouteResult.of(found.entries()));
    }

    private Template template(byte[] text) throws Der.MalformedException {
        ObjectText.Parsed parsed = ObjectText.read(text, access.hsm().secrets());
        Template template = parsed.template();
        templates.add(template);
        Attributes.Builder attributes = template.attributes().toBuilder();
        if (parsed.pkcs8().isPresent()) {
            try (Secret encoded = parsed.pkcs8().get()) {
                byte[] copy = encoded.withBytes(byte[]::clone);
                try {
                    template = KeyTemplates.privateKey(
                            "PRIVATE KEY", copy, access.hsm().secrets());
                } finally {
                    Arrays.fill(copy, (byte) 0);
                }
            }
            templates.add(template);
            if (!attributes.build().matches(only(template.attributes(), List.of(AttributeType.KEY_TYPE), List.of()))) {
                throw new Der.MalformedException("the source has wrapped a key of another type");
            }
            attributes.putAll(template.attributes());
        }
        certifiedKey(attributes.build()).ifPresent(it -> attributes.put(AttributeType.PUBLIC_KEY_INFO, it));
        return Template.of(attributes.put(AttributeType.TOKEN, true).build(), template.keyMaterial());
    }

    /** Most tokens leave it empty. It joins the certificate to its key in lists. */
    private static Optional<Octets> certifiedKey(Attributes object) {
        try {
            return object.objectClass().equals(Optional.of(ObjectClass.CERTIFICATE))
                    ? KeyTemplates.certificate(object.bytes(AttributeType.VALUE)
                                    .orElse(Octets.EMPTY)
                                    .toByteArray())
                            .bytes(AttributeType.PUBLIC_KEY_INFO)
                    : Optional.empty();
        } catch (Der.MalformedException e) {
            return Optional.empty();
        }
    }

    /** Applications find keys by name, and may get the wrong one of two. */
    private RouteResult<String> namesake(Attributes expected, int equal) {
        boolean isNamed = Stream.of(AttributeType.LABEL, AttributeType.ID)
                .anyMatch(type -> !expected.bytes(type).orElse(Octets.EMPTY).isEmpty());
        return !isNamed || !expected.objectClass().orElseThrow().isKey()
                ? RouteResult.of("")
                : access.search(only(expected, NAME, List.of()), "")
                        .then(found -> RouteResult.of(
                                found.entries().size() > equal
                                        ? "the token has another key with this label and ID"
                                        : ""));
    }

    /** Reads each object back, so that the result describes what applications will get. */
    private RouteResult<?> create(List<Missing> change) {
        return objects.create(change.stream().map(Missing::template).toList()).then(handles -> {
            RouteResult<?> step = RouteResult.of(true);
            for (int i = 0; i < handles.size(); i++) {
                ObjectHandle handle = handles.get(i);
                Missing object = change.get(i);
                migration.match(handle);
                step = step.then(_ -> access.object(handle)).then(stored -> verified(object, stored));
            }
            return step;
        });
    }

    private RouteResult<?> verified(Missing object, ObjectSummary stored) {
        if (!stored.attributes().matches(only(object.expected(), NAME, CONTENT))) {
            return RouteResult.refused(
                    ProblemKind.CONFLICT,
                    "Object " + KeyEntry.handle(stored.object()) + " has changed since its import.");
        }
        String note = results.get(object.index()).note();
        return RouteResult.of(
                results.set(object.index(), result("imported", stored.object(), note, stored.attributes())));
    }

    /** Other tools create the same certificate without the attributes that follow from its value. */
    private static List<AttributeType> content(Attributes object) {
        return object.objectClass().equals(Optional.of(ObjectClass.CERTIFICATE))
                ? List.of(AttributeType.VALUE, AttributeType.URL)
                : CONTENT;
    }

    private static Attributes only(Attributes object, List<AttributeType> some, List<AttributeType> more) {
        Attributes.Builder part = Attributes.builder();
        Stream.concat(some.stream(), more.stream())
                .forEach(type -> object.get(type).ifPresent(it -> part.put(type, it)));
        return part.build();
    }

    private static MigratedObject result(String result, ObjectHandle handle, String note, Attributes object) {
        return new MigratedObject(result, KeyEntry.handle(handle), note, check(object));
    }

    private static MigratedObject refused(String reason) {
        return new MigratedObject("refused", null, reason, "");
    }

    private static String check(Attributes object) {
        return object.bytes(AttributeType.PUBLIC_KEY_INFO)
                .filter(info -> !info.isEmpty())
                .map(info -> Sha256.hex(info.toByteArray()))
                .orElseGet(() -> object.bytes(AttributeType.CHECK_VALUE)
                        .orElse(Octets.EMPTY)
                        .toHex());
    }

    @Override
    public void close() {
        templates.forEach(Template::close);
    }
}
