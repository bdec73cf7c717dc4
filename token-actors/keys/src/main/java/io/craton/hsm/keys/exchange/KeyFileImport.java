package io.craton.hsm.keys.exchange;

import io.craton.hsm.core.Octets;
import io.craton.hsm.core.Printable;
import io.craton.hsm.core.Wording;
import io.craton.hsm.core.fault.ProblemKind;
import io.craton.hsm.core.fault.Refusal;
import io.craton.hsm.core.id.ObjectHandle;
import io.craton.hsm.core.key.Key;
import io.craton.hsm.core.key.KeyProperties;
import io.craton.hsm.core.key.KeyRefusal;
import io.craton.hsm.core.key.KeySelector;
import io.craton.hsm.core.key.KeySpec;
import io.craton.hsm.core.key.NameRules;
import io.craton.hsm.core.object.AttributeType;
import io.craton.hsm.core.object.Attributes;
import io.craton.hsm.core.object.ObjectClass;
import io.craton.hsm.core.object.Template;
import io.craton.hsm.keys.KeyService;
import io.craton.hsm.keys.certificate.KeyCertificates;
import io.craton.hsm.keys.certificate.ParsedCertificate;
import io.craton.hsm.keys.file.KeyFile;
import io.craton.hsm.keys.token.KeyWording;
import io.craton.hsm.keys.token.ObjectCreator;
import io.craton.hsm.keys.token.TokenObject;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import java.util.stream.Gatherers;

/**
 * The import of one file. Everything is validated before the first change, and each key is created in one change with
 * its public key, certificates and issuers. What the token already has is skipped, so an import can be repeated.
 *
 * <p>A certificate belongs to the key with its public key, wherever it stands in the file and whichever of the two the
 * token got first. Methods block, and throw a {@link Refusal}. The file must stay open. Not thread-safe.
 */
public final class KeyFileImport {
    private static final int MAX_NAMED = 4;

    /**
     * An object of the file.
     *
     * @param isPresent whether the token already has it
     */
    public record Item(ObjectClass objectClass, String algorithm, String label, boolean isPresent) {}

    /** @param words a sentence that sums up the import */
    public record Result(List<ObjectHandle> created, String words) {}

    private final KeyService keys;
    private final ImportOptions options;
    private final KeyFile file;
    private final TokenNames names;

    /** The certificates of the file, each once, with their aliases. */
    private final Map<ParsedCertificate, String> certificates = new LinkedHashMap<>();

    private final List<ImportedKey> planned = new ArrayList<>();
    private final Map<Octets, ImportedKey> byPublicKey = new HashMap<>();
    /** The certificates of CAs of which the token has nothing else. */
    private final List<Template> issuers = new ArrayList<>();

    private final List<Item> items = new ArrayList<>();

    /** Whether the file has only certificates, and the token has a key for none of them. */
    private boolean matchesNoKey;

    private KeyFileImport(KeyService keys, ImportOptions options, KeyFile file) {
        this.keys = keys;
        this.options = options;
        this.file = file;
        this.names = new TokenNames(keys);
    }

    /** Works out what the import would do, and changes nothing. */
    public static KeyFileImport plan(KeyService keys, ImportOptions options, KeyFile file) {
        KeyFileImport plan = new KeyFileImport(keys, options, file);
        plan.checkOptions();
        plan.all(ObjectClass.CERTIFICATE).forEach(plan::parse);
        plan.all(ObjectClass.PRIVATE_KEY).forEach(plan::privateKey);
        plan.all(ObjectClass.SECRET_KEY).forEach(plan::secretKey);
        plan.all(ObjectClass.PUBLIC_KEY).forEach(plan::lonePublicKey);
        plan.certifiedKeys();
        plan.certificates.keySet().stream()
                .collect(Collectors.groupingBy(ParsedCertificate::publicKey, LinkedHashMap::new, Collectors.toList()))
                .forEach(plan::certificates);
        plan.planned.stream()
                .filter(it -> it.replacesCertificates() && !options.force())
                .forEach(it -> new KeyCertificates(keys).requireRenewal(it.known.orElseThrow(), it.certificates));
        return plan;
    }

    /** Plans only the certificates of other public keys than this one, and returns the rest in {@code own}. */
    static KeyFileImport ofIssuers(KeyService keys, KeyFile file, Octets publicKey, List<ParsedCertificate> own) {
        ImportOptions none = new ImportOptions(Optional.empty(), KeyProperties.DEFAULT, Optional.empty(), false);
        KeyFileImport plan = new KeyFileImport(keys, none, file);
        plan.all(ObjectClass.CERTIFICATE).forEach(plan::parse);
        for (ParsedCertificate certificate : plan.certificates.keySet()) {
            if (certificate.publicKey().equals(publicKey)) {
                own.add(certificate);
            } else {
                plan.issuer(certificate);
            }
        }
        return plan;
    }

    private List<KeyFile.Entry> all(ObjectClass objectClass) {
        return file.entries().stream()
                .filter(it -> it.objectClass() == objectClass)
                .toList();
    }

    private void checkOptions() {
        List<KeyFile.Entry> secret = file.entries().stream()
                .filter(it -> it.objectClass().holdsKeyMaterial())
                .toList();
        if (options.key().isPresent() && !secret.isEmpty()) {
            throw Refusal.malformed("To add certificates to a key, leave out the private key.");
        }
        if (all(ObjectClass.PUBLIC_KEY).size() > 1
                || (secret.size() > 1
                        && secret.stream().anyMatch(it -> it.alias().isEmpty()))) {
            throw Refusal.malformed("A file without aliases may contain only one key.");
        }
        if (secret.size() > 1 && options.isNamed()) {
            throw Refusal.malformed("The file has several keys. To give one a label or an ID, select it by its alias.");
        }
    }

    private void parse(KeyFile.Entry entry) {
        certificates.merge(
                KeyFileReading.certificate(entry), entry.alias(), (first, second) -> first.isEmpty() ? second : first);
    }

    private void privateKey(KeyFile.Entry entry) {
        Attributes facts = KeyFileReading.checked(keys, entry, entry.template());
        Octets publicKey = facts.bytes(AttributeType.PUBLIC_KEY_INFO).orElseThrow();
        if (byPublicKey.containsKey(publicKey)) {
            throw Refusal.malformed("The file has the same key under two aliases. Select one by its alias.");
        }
        String label = options.label().orElse(entry.alias());
        List<Key.Version> same = names.versionsWith(publicKey, label);
        Optional<Key.Version> known = TokenNames.holder(same, label).filter(TokenNames::hasPrivateKey);
        if (known.isPresent() && !label.isEmpty() && !label.equals(known.get().label())) {
            throw Refusal.conflict("The token already has this key: "
                    + TokenObject.of(known.get().main()).inWords() + ".");
        }
        known.ifPresent(it -> new ObjectCreator(keys.token()).requireUsable(it, facts));
        ImportedKey key = known.map(it -> addedTo(it, it.label())).orElseGet(() -> created(label, same));
        key.adopted.addAll(names.partsToRename(key, same));
        byPublicKey.put(publicKey, key);
        part(key, entry, entry.template(), known.isPresent());
        publicKey(key, entry, publicKey, same);
    }

    private void secretKey(KeyFile.Entry entry) {
        Attributes facts = KeyFileReading.checked(keys, entry, entry.template());
        String label = options.label().orElse(entry.alias());
        Attributes.Builder same = entry.attributes().toBuilder().put(AttributeType.LABEL, Octets.utf8(label));
        facts.get(AttributeType.CHECK_VALUE).ifPresent(it -> same.put(AttributeType.CHECK_VALUE, it));
        Optional<Key.Version> known = label.isEmpty()
                ? Optional.empty()
                : keys.token().find(same.build()).stream().findFirst().map(names::versionOf);
        known.ifPresent(it -> new ObjectCreator(keys.token()).requireUsable(it, facts));
        ImportedKey key = known.map(it -> addedTo(it, label)).orElseGet(() -> created(label, List.of()));
        part(key, entry, entry.template(), known.isPresent());
    }

    private void lonePublicKey(KeyFile.Entry entry) {
        Octets publicKey =
                entry.attributes().bytes(AttributeType.PUBLIC_KEY_INFO).orElseThrow();
        if (byPublicKey.containsKey(publicKey)) {
            return;
        }
        Optional<Key.Version> selected = selected();
        if (!byPublicKey.isEmpty()
                || selected.filter(it -> !publicKeyOf(it).equals(publicKey)).isPresent()) {
            throw Refusal.malformed("The public key belongs to another private key.");
        }
        String label = options.label().orElse("");
        List<Key.Version> same = names.versionsWith(publicKey, label);
        ImportedKey key = selected.or(() -> TokenNames.holder(same, label))
                .map(it -> addedTo(it, options.label().orElse(it.label())))
                .orElseGet(() -> created(label, same));
        key.adopted.addAll(names.partsToRename(key, key.known.isPresent() ? List.of() : same));
        byPublicKey.put(publicKey, key);
        publicKey(key, entry, publicKey, same);
    }

    private void publicKey(ImportedKey key, KeyFile.Entry source, Octets info, List<Key.Version> same) {
        boolean isPresent = key.known.map(List::of).orElse(same).stream()
                .flatMap(version -> version.all(ObjectClass.PUBLIC_KEY).stream())
                .map(TokenObject::of)
                .anyMatch(part -> key.known.isPresent() || key.hasId(part) || key.adopted.contains(part));
        part(key, source, Template.of(ObjectCreator.publicKey(info)), isPresent);
    }

    /** Finds the keys that the certificates are meant for, if the file itself has none. */
    private void certifiedKeys() {
        if (certificates.isEmpty() || !all(ObjectClass.SECRET_KEY).isEmpty()) {
            return;
        }
        if (byPublicKey.isEmpty() && options.key().isEmpty()) {
            leaves();
            return;
        }
        if (byPublicKey.isEmpty()) {
            Key.Version selected = selected().orElseThrow();
            byPublicKey.put(publicKeyOf(selected), certified(selected));
        }
        if (certificates.entrySet().stream()
                .noneMatch(it -> byPublicKey.containsKey(it.getKey().publicKey())
                        || (options.key().isEmpty() && !it.getValue().isEmpty()))) {
            throw Refusal.malformed("No certificate in the file belongs to the key.");
        }
    }

    /** The ends of the chains are meant. The other certificates are their issuers, and replace nothing. */
    private void leaves() {
        List<Octets> leaves = certificates.keySet().stream()
                .filter(issuer -> certificates.keySet().stream()
                        .noneMatch(it -> !it.publicKey().equals(issuer.publicKey()) && it.isIssuedBy(issuer)))
                .map(ParsedCertificate::publicKey)
                .distinct()
                .toList();
        String given = options.label().orElse("");
        for (Octets leaf : leaves) {
            TokenNames.holder(names.versionsWith(leaf, given), given)
                    .ifPresent(version -> byPublicKey.put(leaf, certified(version)));
        }
        matchesNoKey = byPublicKey.isEmpty();
        int meant = byPublicKey.isEmpty() ? leaves.size() : byPublicKey.size();
        if (options.isNamed() && meant != 1) {
            throw Refusal.malformed("The file has the certificates of several keys, so it takes no label or ID.");
        }
        if (options.isNamed() && byPublicKey.isEmpty()) {
            ParsedCertificate leaf = certificates.keySet().stream()
                    .filter(it -> it.publicKey().equals(leaves.getFirst()))
                    .findFirst()
                    .orElseThrow();
            String label = options.label().orElseGet(() -> labelOf(leaf));
            names.requireNoKey(label);
            List<Key.Version> same = names.versionsWith(leaf.publicKey(), label);
            byPublicKey.put(
                    leaf.publicKey(),
                    same.stream()
                            .filter(it -> it.label().equals(label))
                            .findFirst()
                            .map(this::certified)
                            .orElseGet(() -> created(label, same)));
        }
    }

    private ImportedKey certified(Key.Version version) {
        return addedTo(version, options.label().orElseGet(() -> KeyCertificates.labelFor(version)));
    }

    private void certificates(Octets publicKey, List<ParsedCertificate> ofKey) {
        if (ofKey.size() > ObjectCreator.MAX_PER_CHANGE - 2) {
            throw Refusal.malformed("A key may have at most " + (ObjectCreator.MAX_PER_CHANGE - 2) + " certificates.");
        }
        ImportedKey key = byPublicKey.get(publicKey);
        if (key == null) {
            ofKey.forEach(this::issuer);
            return;
        }
        Set<Octets> stored = names.certificatesOf(key, publicKey);
        boolean isUnchanged =
                stored.equals(ofKey.stream().map(ParsedCertificate::encoded).collect(Collectors.toSet()));
        for (ParsedCertificate certificate : ofKey) {
            boolean isPresent = key.known.isPresent() ? isUnchanged : stored.contains(certificate.encoded());
            certificate(key, certificate, isPresent);
        }
    }

    /** Stores a certificate under its own name, or with the key of its CA if that has none yet. */
    private void issuer(ParsedCertificate certificate) {
        boolean isPresent = names.has(certificate);
        List<Key.Version> same = isPresent ? List.of() : names.versionsWith(certificate.publicKey(), "");
        ImportedKey key = TokenNames.holder(same, "")
                .filter(it -> it.certificates().isEmpty())
                .map(it -> new ImportedKey(it.label(), it.id(), Optional.empty(), false))
                .orElseGet(
                        () -> new ImportedKey(labelOf(certificate), ObjectCreator.randomId(), Optional.empty(), false));
        certificate(key, certificate, isPresent);
        if (same.isEmpty()) {
            issuers.addAll(key.templates());
        } else {
            planned.add(key);
        }
    }

    private void certificate(ImportedKey key, ParsedCertificate certificate, boolean isPresent) {
        Template template = certificate.template(key.label, key.id);
        KeyFileReading.checked(keys, new KeyFile.Entry("", template), template);
        items.add(new Item(ObjectClass.CERTIFICATE, "X.509", key.label, isPresent));
        if (!isPresent) {
            key.certificates.add(certificate);
        }
    }

    private String labelOf(ParsedCertificate certificate) {
        String alias = certificates.getOrDefault(certificate, "");
        return alias.isEmpty() ? certificate.subject() : alias;
    }

    private Optional<Key.Version> selected() {
        return options.key().map(selector -> keys.find(selector).selectedVersion());
    }

    private Octets publicKeyOf(Key.Version version) {
        return keys.object(version.handle()).publicKey();
    }

    private ImportedKey addedTo(Key.Version version, String label) {
        if (options.properties().id().filter(id -> !id.equals(version.id())).isPresent()) {
            throw Refusal.conflict("The token already has this key with another ID: "
                    + TokenObject.of(version.main()).inWords() + ".");
        }
        planned.add(new ImportedKey(label, version.id(), Optional.of(version), false));
        return planned.getLast();
    }

    /** @param same the public keys and certificates of the new key that the token already has */
    private ImportedKey created(String label, List<Key.Version> same) {
        if (label.isEmpty()) {
            throw Refusal.malformed(KeyRefusal.LABEL_REQUIRED.text()).because(KeyRefusal.LABEL_REQUIRED);
        }
        options.label().ifPresent(NameRules::check);
        names.requireFree(KeySelector.name(label), "named " + Wording.quote(Printable.shortened(label)), same);
        Optional<Octets> id = options.properties().id();
        id.ifPresent(it -> names.requireFree(new KeySelector.WithId(it), "with this ID", same));
        Octets chosen = id.or(() -> same.stream()
                        .filter(it -> it.label().equals(label) && !it.id().isEmpty())
                        .map(Key.Version::id)
                        .findFirst())
                .orElseGet(ObjectCreator::randomId);
        planned.add(new ImportedKey(label, chosen, Optional.empty(), true));
        return planned.getLast();
    }

    private void part(ImportedKey key, KeyFile.Entry source, Template value, boolean isPresent) {
        ObjectClass objectClass = value.attributes().objectClass().orElseThrow();
        Attributes chosen = options.properties()
                .withId(key.id)
                .attributes(key.label, objectClass, value.attributes().keyType().orElseThrow());
        Template template =
                Template.of(value.attributes().toBuilder().putAll(chosen).build(), value.keyMaterial());
        items.add(new Item(
                objectClass, KeySpec.describe(KeyFileReading.checked(keys, source, template)), key.label, isPresent));
        if (!isPresent) {
            key.keys.add(template);
        }
    }

    /** Every object of the file. */
    public List<Item> items() {
        return List.copyOf(items);
    }

    /** The keys whose present certificates the import destroys, in words; empty if there are none. */
    public Optional<String> renewed() {
        List<String> renewed = planned.stream()
                .filter(ImportedKey::replacesCertificates)
                .map(it -> KeyWording.of(it.known.orElseThrow()))
                .toList();
        return Optional.of(renewed)
                .filter(it -> !it.isEmpty())
                .map(it -> it.size() > MAX_NAMED ? it.size() + " keys" : KeyWording.list(it));
    }

    /** Sentences on the certificates, each after a space. Call this before {@link #run}. */
    public String remarks() {
        return planned.stream()
                        .filter(ImportedKey::replacesCertificates)
                        .map(it -> it.expiry(keys))
                        .collect(Collectors.joining())
                + (matchesNoKey ? " No key in the token matches, so no key gets a new certificate." : "");
    }

    /** Makes the changes. New keys come first. The issuers are stored with the first key that has room for them. */
    public Result run() {
        String token = Wording.quote(keys.tokenLabel());
        String remarks = remarks();
        List<TokenObject> created = new ArrayList<>();
        try {
            store(created);
        } catch (Refusal refusal) {
            throw created.isEmpty()
                    ? refusal
                    : new Refusal(
                            ProblemKind.UNAVAILABLE,
                            refusal.detail().orElseGet(() -> "The token answered " + refusal.getMessage() + ".")
                                    + " Some objects were imported. Repeat the import for the rest.");
        }
        return new Result(created.stream().map(TokenObject::handle).toList(), summary(created, token) + remarks);
    }

    private void store(List<TokenObject> created) {
        Map<Boolean, List<ImportedKey>> isKnown =
                planned.stream().collect(Collectors.partitioningBy(it -> it.known.isPresent()));
        Optional<ImportedKey> carrier = planned.stream()
                .filter(it -> it.canCarry(issuers.size()))
                .min(Comparator.comparing(it -> it.known.isPresent()));
        Consumer<ImportedKey> store =
                it -> it.store(keys, carrier.equals(Optional.of(it)) ? issuers : List.of(), created);
        isKnown.getOrDefault(false, List.of()).forEach(store);
        if (carrier.isEmpty()) {
            issuers.stream()
                    .gather(Gatherers.windowFixed(ObjectCreator.MAX_PER_CHANGE))
                    .forEach(some -> ImportedKey.add(new ObjectCreator(keys.token()).create(some), some, created));
        }
        isKnown.getOrDefault(true, List.of()).forEach(store);
    }

    private String summary(List<TokenObject> created, String token) {
        if (created.isEmpty()) {
            return "The token already has these objects.";
        }
        String objects = created.size() > MAX_NAMED
                ? created.size() + " objects"
                : KeyWording.list(created.stream().map(TokenObject::inWords).toList());
        return "Imported " + objects + " into token " + token + "."
                + renewed()
                        .map(it -> " Replaced the certificate of " + it + ".")
                        .orElse("");
    }
}
