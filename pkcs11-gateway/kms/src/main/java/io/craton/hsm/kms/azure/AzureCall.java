package io.craton.hsm.kms.azure;

import io.craton.hsm.core.Octets;
import io.craton.hsm.core.PercentEncoding;
import io.craton.hsm.core.azure.ItemCondition;
import io.craton.hsm.core.azure.ItemRefusal;
import io.craton.hsm.core.fault.Fault;
import io.craton.hsm.core.fault.ProblemKind;
import io.craton.hsm.core.fault.Refusal;
import io.craton.hsm.core.key.Key;
import io.craton.hsm.core.key.KeyChange;
import io.craton.hsm.core.key.KeyEdit;
import io.craton.hsm.core.key.KeyRefusal;
import io.craton.hsm.core.key.KeySelector;
import io.craton.hsm.core.key.KeyTarget;
import io.craton.hsm.core.key.Precondition;
import io.craton.hsm.core.key.VersionDetails;
import io.craton.hsm.core.object.AzureNote;
import io.craton.hsm.core.object.NameKind;
import io.craton.hsm.keys.KeyService;
import io.craton.hsm.keys.certificate.KeyCertificates;
import io.craton.hsm.keys.certificate.ParsedCertificate;
import io.craton.hsm.keys.secret.SecretVersion;
import io.craton.hsm.kms.Json;
import io.craton.hsm.kms.KmsRequest;
import java.nio.charset.StandardCharsets;
import java.util.HexFormat;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * An authenticated request, and the item that its path names.
 *
 * @param name empty if the path has none
 * @param versionId empty for the current version
 */
record AzureCall(
        KmsRequest request, VaultAddress address, KeyService keys, ItemKind kind, String name, String versionId) {
    private static final int NUMBER_DIGITS = 8;

    /** Each failed attempt means that another request has changed the certificate. */
    private static final int MAX_ATTEMPTS = 32;

    private static final Pattern VERSION_ID = Pattern.compile("[0-9a-f]{32}");

    /** Azure ignores the fields that it does not know. */
    <R> R body(Class<R> type) {
        return Json.readKnown(request.body(), type);
    }

    /** The same name and version in another collection. */
    AzureCall as(ItemKind other) {
        return new AzureCall(request, address, keys, other, name, versionId);
    }

    static <T> T require(String field, @Nullable T value) {
        if (value == null) {
            throw Refusal.malformed("The field " + field + " is required.");
        }
        return value;
    }

    /** Asks the token. The item may be deleted. */
    Optional<Key> lookUp() {
        return keys.lookUp(selector()).filter(this::isNamed);
    }

    private KeySelector.Named selector() {
        return keys.named(kind == ItemKind.SECRET ? NameKind.SECRET : NameKind.KEY, name);
    }

    /** The label of a single version, such as NAME.v1, names no item. */
    private boolean isNamed(Key key) {
        return kind.includes(key) && selector().isNameOf(key);
    }

    Key live() {
        return live(lookUp());
    }

    Key deleted() {
        return lookUp().filter(Key::isSoftDeleted).orElseThrow(kind::notDeleted);
    }

    /** The item that the path names, for the token's leader to find and check. */
    KeyTarget target(Precondition... conditions) {
        return KeyTarget.of(selector(), kind.condition()).provided(conditions);
    }

    /** The version that the path names, of an item that is not deleted. */
    KeyTarget versionTarget() {
        KeyTarget item = target(ItemCondition.Is.LIVE);
        if (versionId.isEmpty()) {
            return item;
        }
        KeyTarget version = item.inVersion(versionNumber().orElseThrow(kind::notFound))
                .provided(new ItemCondition.Fingerprint(Octets.ofHex(versionId.substring(NUMBER_DIGITS))));
        return kind.isOfCertificate() ? version.provided(ItemCondition.Is.VERSION_OF_CERTIFICATE) : version;
    }

    /** Changes a live item, and returns it as this change has left it. */
    Key change(KeyTarget target, KeyChange change) {
        return orIfMissing(() -> keys.changed(target, change), kind::notFound);
    }

    /**
     * Reads the key with this name, which may be deleted, and makes a change that depends on it. Starts again if another
     * request has come in between.
     */
    <T> T withLatest(Function<Optional<Key>, T> change) {
        AzureCall ofKey = as(ItemKind.KEY);
        Optional<Key> present = ofKey.lookUp();
        for (int attempt = 0; attempt < MAX_ATTEMPTS; attempt++) {
            try {
                return change.apply(present);
            } catch (Refusal refusal) {
                boolean isTaken = refusal.kind() == ProblemKind.NAME_TAKEN && present.isEmpty();
                if (!isTaken
                        && !refusal.is(ItemRefusal.Plain.CERTIFICATE_CHANGED)
                        && !refusal.is(Fault.OBJECT_HANDLE_INVALID)) {
                    throw refusal;
                }
                present = ofKey.lookUp();
                if (isTaken && present.isEmpty()) {
                    throw refusal;
                }
            }
        }
        throw ItemErrors.of(ItemRefusal.Plain.CERTIFICATE_CHANGED);
    }

    /** The item, if that is what {@link #withLatest} has found. */
    Key live(Optional<Key> found) {
        return found.filter(it -> kind.includes(it) && !it.isSoftDeleted()).orElseThrow(kind::notFound);
    }

    /** Makes a change, with another refusal if the token does not find its target. */
    static <T> T orIfMissing(Supplier<T> change, Supplier<Refusal> missing) {
        try {
            return change.get();
        } catch (Refusal refusal) {
            throw refusal.is(KeyRefusal.NO_SUCH_KEY) ? missing.get() : refusal;
        }
    }

    /** As {@link #live}, usually without a message to another node. */
    Key cached() {
        Key key = keys.operations().key(name);
        if (!isNamed(key) || key.isSoftDeleted()) {
            throw kind.notFound();
        }
        return key;
    }

    VersionDetails details(Key.Version version) {
        return keys.details(version);
    }

    /** The version that the path names. */
    VersionDetails version(Key key) {
        Optional<VersionDetails> named = versionId.isEmpty() ? Optional.of(details(key.current())) : identified(key);
        return named.filter(this::hasValue).orElseThrow(kind::notFound);
    }

    private Optional<Integer> versionNumber() {
        return Optional.of(versionId)
                .filter(id -> VERSION_ID.matcher(id).matches())
                .map(id -> HexFormat.fromHexDigits(id, 0, NUMBER_DIGITS));
    }

    private Optional<VersionDetails> identified(Key key) {
        return versionNumber().flatMap(key::version).map(this::details).filter(it -> idOf(it).equals(versionId));
    }

    /** False for a version that neither has nor awaits a certificate, or of a secret that is deleted or has only settings. */
    boolean hasValue(VersionDetails details) {
        return switch (kind) {
            case KEY -> true;
            case SECRET ->
                SecretVersion.of(details.version()).existsAt(keys.time().instant());
            case CERTIFICATE ->
                ItemCondition.awaitsCertificate(details.version())
                        || certificate(details.version()).isPresent();
            case CERTIFICATE_FILE -> certificate(details.version()).isPresent();
        };
    }

    Optional<ParsedCertificate> certificate(Key.Version version) {
        return new KeyCertificates(keys).newest(version);
    }

    /** Empty also if the note is malformed, because PKCS#11 can create a key with any. */
    static <R> Optional<R> note(AzureNote note, VersionDetails details, Class<R> type) {
        byte[] json = note.of(details.attributes()).getBytes(StandardCharsets.UTF_8);
        try {
            return json.length == 0 ? Optional.empty() : Optional.of(Json.readKnown(json, type));
        } catch (Refusal _) {
            return Optional.empty();
        }
    }

    static KeyEdit noting(AzureNote note, Record value) {
        return new KeyEdit.SetAzureNote(note, new String(Json.write(value), StandardCharsets.UTF_8));
    }

    private static String idOf(VersionDetails details) {
        return HexFormat.of().toHexDigits(details.version().number())
                + details.fingerprint().toHex();
    }

    String url(Key key) {
        return address.url() + "/" + pathOf(key);
    }

    String url(Key key, VersionDetails version) {
        return url(key) + "/" + idOf(version);
    }

    /** The URL with the API version of the request. */
    String link(String url) {
        return url + "?" + KeyVaultAdapter.API_VERSION + "="
                + request.parameters().get(KeyVaultAdapter.API_VERSION);
    }

    String recoveryUrl(Key key) {
        return address.url() + "/deleted" + pathOf(key);
    }

    private String pathOf(Key key) {
        return kind.collection() + "/" + PercentEncoding.encode(key.name());
    }
}
