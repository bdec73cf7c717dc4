package io.craton.hsm.ops.route.key;

import io.craton.hsm.actors.view.ObjectSummary;
import io.craton.hsm.core.Octets;
import io.craton.hsm.core.fault.ProblemKind;
import io.craton.hsm.core.id.ObjectHandle;
import io.craton.hsm.core.mechanism.KeyType;
import io.craton.hsm.core.object.AttributeType;
import io.craton.hsm.core.object.Attributes;
import io.craton.hsm.core.object.ObjectClass;
import io.craton.hsm.core.object.Template;
import io.craton.hsm.core.x509.Der;
import io.craton.hsm.crypto.encoding.KeyTemplates;
import io.craton.hsm.keys.file.KeyFile;
import io.craton.hsm.keys.file.KeyFile.Entry;
import io.craton.hsm.ops.route.ChangeSummary;
import io.craton.hsm.ops.route.Problem;
import io.craton.hsm.ops.route.RouteResult;
import io.craton.hsm.ops.route.key.KeyImportResource.ImportRequest;
import io.craton.hsm.ops.route.key.KeyImportResource.Imported;
import io.craton.hsm.ops.route.key.KeyImportResource.ImportedEntry;
import java.nio.charset.StandardCharsets;
import java.security.cert.X509Certificate;
import java.time.LocalDate;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.Date;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Stream;
import javax.security.auth.x500.X500Principal;

/**
 * The import of one file. All objects are validated before the first is created. A key, its public key and its
 * certificates are created in one change. Objects that the token has are skipped, so an import can be repeated. The
 * templates share their key material with the file. Not thread-safe.
 */
final class KeyFileImport {
    private static final int MAX_NAMED = 4;

    private final TokenAccess access;
    private final NewObjects objects;
    private final ImportRequest request;
    private final KeyFile file;

    /** The objects to create, grouped by their key. */
    private final List<List<Template>> groups = new ArrayList<>();

    private final Map<Octets, List<Template>> groupsByPublicKey = new HashMap<>();
    private final Map<Octets, Attributes> identities = new HashMap<>();
    private final Set<Octets> seen = new HashSet<>();
    private final List<ImportedEntry> entries = new ArrayList<>();

    private KeyFileImport(TokenAccess access, ImportRequest request, KeyFile file) {
        this.access = access;
        this.objects = new NewObjects(access);
        this.request = request;
        this.file = file;
    }

    static RouteResult<KeyFileImport> plan(TokenAccess access, ImportRequest request, KeyFile file) {
        KeyFileImport plan = new KeyFileImport(access, request, file);
        return plan.checkOptions()
                .then(_ -> plan.each(ObjectClass.PRIVATE_KEY, plan::privateKey))
                .then(_ -> plan.each(ObjectClass.SECRET_KEY, plan::secretKey))
                .then(_ -> plan.each(ObjectClass.PUBLIC_KEY, plan::lonePublicKey))
                .then(_ -> plan.certifiedKey())
                .then(_ -> plan.each(ObjectClass.CERTIFICATE, plan::certificate))
                .then(_ -> RouteResult.of(plan));
    }

    private List<Entry> all(ObjectClass objectClass) {
        return file.entries().stream()
                .filter(it -> it.objectClass() == objectClass)
                .toList();
    }

    private RouteResult<?> each(ObjectClass objectClass, Function<Entry, RouteResult<?>> step) {
        RouteResult<?> result = RouteResult.of(true);
        for (Entry entry : all(objectClass)) {
            result = result.then(_ -> step.apply(entry));
        }
        return result;
    }

    private RouteResult<?> checkOptions() {
        List<Entry> keys = file.entries().stream()
                .filter(it -> it.objectClass().holdsKeyMaterial())
                .toList();
        if (request.key() != null && !keys.isEmpty()) {
            return malformed("To add certificates to a key, leave out the private key.");
        }
        if (all(ObjectClass.PUBLIC_KEY).size() > 1
                || (keys.size() > 1 && keys.stream().anyMatch(it -> it.alias().isEmpty()))) {
            return malformed("A file without aliases may contain only one key.");
        }
        if (keys.size() > 1 && (request.label() != null || request.id() != null)) {
            return malformed("The file has several keys. To give one a label or an ID, select it by its alias.");
        }
        return RouteResult.of(true);
    }

    private RouteResult<?> privateKey(Entry entry) {
        return checked(entry, entry.template()).then(facts -> {
            Octets publicKey = facts.bytes(AttributeType.PUBLIC_KEY_INFO).orElseThrow();
            if (identities.containsKey(publicKey)) {
                return malformed("The file has the same key under two aliases. Select one by its alias.");
            }
            return access.having(AttributeType.PUBLIC_KEY_INFO, publicKey).then(same -> {
                Optional<ObjectSummary> known = same.stream()
                        .filter(it -> KeyGroup.is(it, ObjectClass.PRIVATE_KEY))
                        .findFirst();
                String wanted = Objects.requireNonNullElse(request.label(), entry.alias());
                if (known.isPresent() && !wanted.isEmpty() && !wanted.equals(KeyEntry.label(known.get()))) {
                    return RouteResult.refused(
                            ProblemKind.CONFLICT,
                            "The token already has this key: "
                                    + ObjectView.of(known.get()).inWords() + ".");
                }
                return identity(known, entry.alias()).then(identity -> {
                    identities.put(publicKey, identity);
                    return key(entry, entry.template(), identity, known.isPresent(), group(publicKey))
                            .then(_ -> publicKey(entry, publicKey, same));
                });
            });
        });
    }

    private RouteResult<?> secretKey(Entry entry) {
        return checked(entry, entry.template())
                .then(facts -> identity(Optional.empty(), entry.alias()).then(identity -> {
                    Attributes.Builder same = entry.attributes().toBuilder();
                    facts.get(AttributeType.CHECK_VALUE).ifPresent(it -> same.put(AttributeType.CHECK_VALUE, it));
                    same.put(
                            AttributeType.LABEL,
                            identity.get(AttributeType.LABEL).orElseThrow());
                    groups.add(new ArrayList<>());
                    return access.search(same.build(), "")
                            .then(found -> key(
                                    entry,
                                    entry.template(),
                                    identity,
                                    !found.entries().isEmpty(),
                                    groups.getLast()));
                }));
    }

    private RouteResult<?> lonePublicKey(Entry entry) {
        Octets publicKey = publicKeyOf(entry);
        if (!identities.isEmpty()) {
            return identities.containsKey(publicKey)
                    ? RouteResult.of(true)
                    : malformed("The public key belongs to another private key.");
        }
        return selected(publicKey)
                .then(wanted -> wanted.equals(publicKey)
                        ? access.having(AttributeType.PUBLIC_KEY_INFO, publicKey)
                        : malformed("The public key belongs to another private key."))
                .then(same -> identity(known(same), "").then(identity -> {
                    identities.put(publicKey, identity);
                    return publicKey(entry, publicKey, same);
                }));
    }

    private RouteResult<?> publicKey(Entry source, Octets info, List<ObjectSummary> same) {
        try {
            return key(
                    source,
                    Template.of(KeyTemplates.publicKey(info.toByteArray())),
                    Objects.requireNonNull(identities.get(info)),
                    same.stream().anyMatch(it -> KeyGroup.is(it, ObjectClass.PUBLIC_KEY)),
                    group(info));
        } catch (Der.MalformedException e) {
            return malformed("The public key is malformed.");
        }
    }

    private RouteResult<?> key(
            Entry source, Template key, Attributes identity, boolean isPresent, List<Template> group) {
        KeyType type = key.attributes().keyType().orElseThrow();
        ObjectClass objectClass = key.attributes().objectClass().orElseThrow();
        return KeyPurpose.parse(request.usage(), type).then(purposes -> {
            Attributes attributes = key.attributes().toBuilder()
                    .putAll(identity)
                    .putAll(KeyPurpose.attributes(purposes, objectClass, type))
                    .build();
            if (objectClass.holdsKeyMaterial()) {
                attributes = Boolean.TRUE.equals(request.exportable())
                        ? NewKeys.exportableKey(attributes)
                        : NewKeys.protectedKey(attributes);
            }
            return add(source, Template.of(attributes, key.keyMaterial()), isPresent, group);
        });
    }

    /** Without a key, the first certificate is the one that is meant; the others are its chain. */
    private RouteResult<?> certifiedKey() {
        List<Entry> certificates = all(ObjectClass.CERTIFICATE);
        if (certificates.isEmpty() || !all(ObjectClass.SECRET_KEY).isEmpty()) {
            return RouteResult.of(true);
        }
        if (!identities.isEmpty()) {
            return certificates.stream()
                            .anyMatch(it -> !it.alias().isEmpty() || identities.containsKey(publicKeyOf(it)))
                    ? RouteResult.of(true)
                    : malformed("No certificate in the file belongs to the key.");
        }
        Entry first = certificates.getFirst();
        return selected(publicKeyOf(first)).then(publicKey -> {
            if (certificates.stream().noneMatch(it -> publicKeyOf(it).equals(publicKey))) {
                return malformed("No certificate in the file belongs to the key.");
            }
            return access.having(AttributeType.PUBLIC_KEY_INFO, publicKey)
                    .then(same -> identity(known(same), name(first)))
                    .then(identity -> RouteResult.of(identities.put(publicKey, identity) == null));
        });
    }

    /** The public key of the key that the request names, if it names one. */
    private RouteResult<Octets> selected(Octets otherwise) {
        return request.key() == null
                ? RouteResult.of(otherwise)
                : access.object(request.key())
                        .then(key -> RouteResult.of(KeyGroup.bytes(key, AttributeType.PUBLIC_KEY_INFO)));
    }

    private Optional<ObjectSummary> known(List<ObjectSummary> same) {
        return KeyGroup.of(same).stream()
                .map(KeyGroup::main)
                .min(Comparator.comparing(it -> !KeyEntry.handle(it.object()).equals(request.key())));
    }

    private RouteResult<?> certificate(Entry entry) {
        Octets value = entry.attributes().bytes(AttributeType.VALUE).orElseThrow();
        if (!seen.add(value)) {
            return RouteResult.of(true);
        }
        X509Certificate parsed;
        try {
            parsed = CertificateEntry.parse(value.toByteArray());
        } catch (Der.MalformedException e) {
            return malformed("The file cannot be imported: " + e.getMessage() + ".");
        }
        Octets publicKey = publicKeyOf(entry);
        Attributes same = Attributes.builder()
                .put(ObjectClass.CERTIFICATE)
                .put(AttributeType.VALUE, value)
                .build();
        RouteResult<Attributes> identity = Optional.ofNullable(identities.get(publicKey))
                .map(RouteResult::of)
                .orElseGet(() -> NewKeys.identity(name(entry), NewKeys.randomId()));
        return identity.then(own -> access.search(same, "")
                .then(found -> add(
                        entry,
                        Template.of(entry.attributes().toBuilder()
                                .put(AttributeType.START_DATE, date(parsed.getNotBefore()))
                                .put(AttributeType.END_DATE, date(parsed.getNotAfter()))
                                .putAll(own)
                                .build()),
                        !found.entries().isEmpty(),
                        group(publicKey))));
    }

    private RouteResult<Attributes> identity(Optional<ObjectSummary> known, String defaultLabel) {
        if (request.label() == null && known.isEmpty() && defaultLabel.isEmpty()) {
            return malformed(
                    "A new key needs a label, and the file has none for it. Give one (craton-admin: --label).");
        }
        return NewKeys.identity(
                Objects.requireNonNullElse(
                        request.label(), known.map(KeyEntry::label).orElse(defaultLabel)),
                Objects.requireNonNullElse(
                        request.id(),
                        known.map(it -> KeyGroup.bytes(it, AttributeType.ID).toHex())
                                .orElseGet(NewKeys::randomId)));
    }

    private List<Template> group(Octets publicKey) {
        return groupsByPublicKey.computeIfAbsent(publicKey, _ -> {
            groups.add(new ArrayList<>());
            return groups.getLast();
        });
    }

    private RouteResult<?> add(Entry source, Template template, boolean isPresent, List<Template> group) {
        return checked(source, template).then(complete -> {
            entries.add(new ImportedEntry(
                    ObjectView.word(complete.objectClass().orElseThrow()),
                    complete.keyType()
                            .map(type -> KeyEntry.algorithm(type, complete))
                            .orElse("X.509"),
                    new String(complete.bytes(AttributeType.LABEL).orElseThrow().toByteArray(), StandardCharsets.UTF_8),
                    isPresent));
            return isPresent || (group.add(template) && group.size() <= NewObjects.MAX_PER_CHANGE)
                    ? RouteResult.of(true)
                    : malformed("A key may have at most " + (NewObjects.MAX_PER_CHANGE - 2) + " certificates.");
        });
    }

    private RouteResult<Attributes> checked(Entry source, Template template) {
        RouteResult<Attributes> result = objects.check(template);
        return result instanceof RouteResult.Refused<Attributes>(Problem problem)
                ? NewObjects.reason(problem)
                        .map(reason -> RouteResult.<Attributes>refused(
                                ProblemKind.REFUSED,
                                "The token does not accept " + KeyImportResource.inWords(source) + ": " + reason + "."))
                        .orElse(result)
                : result;
    }

    RouteResult<Imported> preview() {
        long count = entries.stream().filter(it -> !it.present()).count();
        return RouteResult.of(new Imported(
                List.of(),
                entries,
                "The import would create " + ChangeSummary.count(count, "object") + ". Nothing was changed."));
    }

    RouteResult<Imported> run() {
        List<ObjectSummary> created = new ArrayList<>();
        for (List<Template> change : changes()) {
            RouteResult<List<ObjectHandle>> result = objects.create(change);
            if (result instanceof RouteResult.Refused<List<ObjectHandle>>(Problem problem)) {
                return new RouteResult.Refused<>(
                        created.isEmpty()
                                ? problem
                                : Problem.of(
                                        ProblemKind.UNAVAILABLE,
                                        problem.detail()
                                                + " Some keys were imported. Repeat the import for the rest."));
            }
            List<ObjectHandle> handles = ((RouteResult.Value<List<ObjectHandle>>) result).value();
            for (int i = 0; i < handles.size(); i++) {
                created.add(new ObjectSummary(handles.get(i), change.get(i).attributes()));
            }
        }
        return RouteResult.of(new Imported(
                created.stream().map(it -> KeyEntry.handle(it.object())).toList(), entries, summary(created)));
    }

    /** As few changes as possible, without splitting a group. */
    private List<List<Template>> changes() {
        List<List<Template>> changes = new ArrayList<>();
        for (List<Template> group : groups) {
            if (changes.isEmpty() || changes.getLast().size() + group.size() > NewObjects.MAX_PER_CHANGE) {
                changes.add(new ArrayList<>());
            }
            changes.getLast().addAll(group);
        }
        return changes;
    }

    private static String summary(List<ObjectSummary> created) {
        if (created.isEmpty()) {
            return "The token already has these objects.";
        }
        Stream<String> names =
                created.stream().map(object -> ObjectView.of(object).inWords());
        return "Imported " + (created.size() > MAX_NAMED ? created.size() + " objects" : KeyWords.list(names.toList()))
                + ".";
    }

    private static Octets publicKeyOf(Entry entry) {
        return entry.attributes().bytes(AttributeType.PUBLIC_KEY_INFO).orElseThrow();
    }

    private static String name(Entry certificate) {
        return certificate.alias().isEmpty() ? subject(certificate.attributes()) : certificate.alias();
    }

    static String subject(Attributes certificate) {
        try {
            return new X500Principal(certificate
                            .bytes(AttributeType.SUBJECT)
                            .orElseThrow()
                            .toByteArray())
                    .toString();
        } catch (IllegalArgumentException e) {
            return "(malformed name)";
        }
    }

    private static Octets date(Date time) {
        return Octets.wrap(LocalDate.ofInstant(time.toInstant(), ZoneOffset.UTC)
                .format(DateTimeFormatter.BASIC_ISO_DATE)
                .getBytes(StandardCharsets.US_ASCII));
    }

    private static <R> RouteResult<R> malformed(String detail) {
        return RouteResult.refused(ProblemKind.MALFORMED_REQUEST, detail);
    }
}
