package io.craton.hsm.keys.exchange;

import io.craton.hsm.core.Octets;
import io.craton.hsm.core.Sha256;
import io.craton.hsm.core.Wording;
import io.craton.hsm.core.fault.Refusal;
import io.craton.hsm.core.id.ObjectHandle;
import io.craton.hsm.core.object.AttributeType;
import io.craton.hsm.core.object.Attributes;
import io.craton.hsm.core.object.ObjectClass;
import io.craton.hsm.core.object.ObjectText;
import io.craton.hsm.core.object.Template;
import io.craton.hsm.core.secret.Secret;
import io.craton.hsm.core.x509.Der;
import io.craton.hsm.crypto.encoding.KeyTemplates;
import io.craton.hsm.keys.KeyService;
import io.craton.hsm.keys.token.KeyWording;
import io.craton.hsm.keys.token.ObjectCreator;
import io.craton.hsm.keys.token.TokenAccess;
import io.craton.hsm.keys.token.TokenObject;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Imports one batch of a migration. An object is skipped if the token has one with the same class, label, ID and value,
 * whatever its other attributes are by now. A migration copies a token as it is, so names may repeat. Closing it wipes the
 * keys. Not thread-safe.
 */
public final class BatchImport implements AutoCloseable {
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

    /** The result of the import of one object. */
    public enum Status {
        IMPORTED,
        PRESENT,
        /** Only in a dry run. */
        IMPORTABLE,
        REFUSED
    }

    /**
     * @param note why the object was refused, or a warning
     * @param check in hexadecimal: the SHA-256 digest of its public key, or the check value of a secret key
     */
    public record Result(Status status, Optional<ObjectHandle> object, String note, String check) {}

    /** An object that the token accepts and does not have. {@code index} is its position in the batch. */
    private record Missing(int index, Template template, Attributes expected) {}

    private final TokenAccess token;
    private final ObjectCreator objects;
    private final TokenNames names;
    private final Migration migration;
    private final List<Template> templates = new ArrayList<>();
    private final List<Missing> missing = new ArrayList<>();
    private final List<Result> results = new ArrayList<>();

    public BatchImport(KeyService keys, Migration migration) {
        this.token = keys.token();
        this.objects = new ObjectCreator(token);
        this.names = new TokenNames(keys);
        this.migration = migration;
    }

    /**
     * Returns a result for each object, in order. Blocks.
     *
     * @throws Refusal if the token or the session fails
     */
    public List<Result> run(List<byte[]> batch, boolean isDryRun) {
        batch.forEach(text -> results.add(examine(text, isDryRun)));
        for (int from = 0; !isDryRun && from < missing.size(); from += ObjectCreator.MAX_PER_CHANGE) {
            create(missing.subList(from, Math.min(missing.size(), from + ObjectCreator.MAX_PER_CHANGE)));
        }
        return List.copyOf(results);
    }

    private Result examine(byte[] text, boolean isDryRun) {
        Template template;
        Attributes expected;
        try {
            template = template(text);
        } catch (IllegalArgumentException | Der.MalformedException e) {
            return refused(String.valueOf(e.getMessage()));
        }
        try {
            expected = objects.check(template);
        } catch (Refusal refusal) {
            return refused(ObjectCreator.reason(refusal).orElseThrow(() -> refusal));
        }
        if (isDryRun && expected.objectClass().equals(Optional.of(ObjectClass.DATA))) {
            // A dry run needs no approval, so it must not confirm a guess of a secret.
            return claim(token.find(only(expected, NAME, List.of())))
                    .map(named ->
                            new Result(Status.PRESENT, Optional.of(named), "a dry run does not compare the values", ""))
                    .orElseGet(() -> new Result(Status.IMPORTABLE, Optional.empty(), "", ""));
        }
        List<ObjectHandle> same = token.find(only(expected, NAME, content(expected)));
        Optional<ObjectHandle> known = claim(same).or(() -> claim(renamed(expected)));
        if (known.isPresent()) {
            TokenObject stored = token.object(known.get());
            Optional<String> unusable =
                    stored.isKey() ? objects.unusable(names.versionOf(known.get()), expected) : Optional.empty();
            if (unusable.isPresent()) {
                return refused(unusable.get());
            }
            String label = stored.label();
            boolean isRenamed = !label.equals(new TokenObject(known.get(), expected).label());
            return new Result(
                    Status.PRESENT,
                    known,
                    isRenamed ? "its label is now " + Wording.quote(label) : "",
                    check(expected));
        }
        missing.add(new Missing(results.size(), template, expected));
        return new Result(Status.IMPORTABLE, Optional.empty(), namesake(expected, same.size()), check(expected));
    }

    private Optional<ObjectHandle> claim(List<ObjectHandle> candidates) {
        for (ObjectHandle candidate : candidates) {
            if (migration.match(candidate)) {
                return Optional.of(candidate);
            }
        }
        return Optional.empty();
    }

    /** A rotation renames the old version of a key. A second import must not bring it back as an active key. */
    private List<ObjectHandle> renamed(Attributes expected) {
        return check(expected).isEmpty()
                        || expected.bytes(AttributeType.ID).orElse(Octets.EMPTY).isEmpty()
                ? List.of()
                : token.find(only(expected, List.of(AttributeType.CLASS, AttributeType.ID), content(expected)));
    }

    private Template template(byte[] text) throws Der.MalformedException {
        ObjectText.Parsed parsed = ObjectText.read(text, token.secretMemory());
        Template template = parsed.template();
        templates.add(template);
        Attributes.Builder attributes = template.attributes().toBuilder();
        if (parsed.pkcs8().isPresent()) {
            try (Secret encoded = parsed.pkcs8().get()) {
                byte[] copy = encoded.withBytes(byte[]::clone);
                try {
                    template = KeyTemplates.privateKey("PRIVATE KEY", copy, token.secretMemory());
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

    /** Most tokens leave it empty. It joins the certificate to its key. */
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
    private String namesake(Attributes expected, int equal) {
        boolean isNamed = Stream.of(AttributeType.LABEL, AttributeType.ID)
                .anyMatch(type -> !expected.bytes(type).orElse(Octets.EMPTY).isEmpty());
        return isNamed
                        && expected.objectClass().orElseThrow().isKey()
                        && token.find(only(expected, NAME, List.of())).size() > equal
                ? "the token has another key with this label and ID"
                : "";
    }

    /** Reads each object back, so that the result describes what applications will get. */
    private void create(List<Missing> change) {
        List<ObjectHandle> handles =
                objects.create(change.stream().map(Missing::template).toList());
        handles.forEach(migration::match);
        for (int i = 0; i < handles.size(); i++) {
            Missing object = change.get(i);
            TokenObject stored = token.object(handles.get(i));
            if (!stored.attributes().matches(only(object.expected(), NAME, CONTENT))) {
                throw Refusal.conflict(KeyWording.capitalized(stored.inWords()) + " has changed since its import.");
            }
            String note = results.get(object.index()).note();
            results.set(
                    object.index(),
                    new Result(Status.IMPORTED, Optional.of(stored.handle()), note, check(stored.attributes())));
        }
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

    private static Result refused(String reason) {
        return new Result(Status.REFUSED, Optional.empty(), reason, "");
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
