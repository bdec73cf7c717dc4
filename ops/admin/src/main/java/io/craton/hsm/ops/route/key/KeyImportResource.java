package io.craton.hsm.ops.route.key;

import io.craton.hsm.core.Octets;
import io.craton.hsm.core.Printable;
import io.craton.hsm.core.Sha256;
import io.craton.hsm.core.admin.AdminOperation;
import io.craton.hsm.core.fault.ProblemKind;
import io.craton.hsm.core.object.AttributeType;
import io.craton.hsm.core.object.Attributes;
import io.craton.hsm.core.object.ObjectClass;
import io.craton.hsm.keys.file.KeyFile;
import io.craton.hsm.keys.file.KeyFileException;
import io.craton.hsm.ops.api.Pin;
import io.craton.hsm.ops.route.ApiCall;
import io.craton.hsm.ops.route.ChangeSummary;
import io.craton.hsm.ops.route.NodeAccess;
import io.craton.hsm.ops.route.Route;
import io.craton.hsm.ops.route.RouteResult;
import io.craton.hsm.ops.route.TokenSessions;
import io.craton.hsm.ops.route.token.TokenWords;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Semaphore;
import java.util.function.BiFunction;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/** Imports keys and certificates from files. The token validates them, as it does for C_CreateObject. */
public final class KeyImportResource {
    /** Keeps a description within the size limit of an approval request. */
    private static final int MAX_NAMED = 6;

    /** Each file can keep a processor busy for seconds. */
    private static final int MAX_READERS = 2;

    /**
     * @param pem a PEM text; either this or {@code file} is required
     * @param file a file in Base64: PEM, DER, PKCS#8, PKCS#12, JKS or JCEKS
     * @param password of an encrypted key or a keystore
     * @param keyPassword of the keys in a keystore; default: {@code password}
     * @param alias imports only this entry of a keystore
     * @param label for a file with one key; default: its alias, or the label of the key that the token already has
     * @param id hexadecimal; default: the ID of that key, or random
     * @param usage as for generating a key
     * @param exportable makes the keys extractable and not sensitive
     * @param key the handle of a key; the import is refused unless the file contains its public key or certificate
     */
    record ImportRequest(
            @Nullable Pin pem,
            @Nullable Pin file,
            @Nullable Pin password,
            @Nullable Pin keyPassword,
            @Nullable String alias,
            @Nullable String label,
            @Nullable String id,
            @Nullable String usage,
            @Nullable Boolean exportable,
            @Nullable String key) {}

    /**
     * @param objects the new objects; those that the token already had are left out
     * @param entries every object of the file
     * @param words a sentence that sums them up
     */
    record Imported(List<String> objects, List<ImportedEntry> entries, String words) {}

    /** @param present whether the token already had the object */
    record ImportedEntry(String objectClass, String algorithm, String label, boolean present) {}

    private final NodeAccess node;
    private final TokenSessions sessions;
    private final Semaphore readers = new Semaphore(MAX_READERS);

    public KeyImportResource(NodeAccess node, TokenSessions sessions) {
        this.node = node;
        this.sessions = sessions;
    }

    public List<Route<?, ?>> routes() {
        return List.of(
                new Route<>(
                                AdminOperation.KEY_IMPORT,
                                ImportRequest.class,
                                Imported.class,
                                call -> planned(call, KeyFileImport::run))
                        .describedBy(call -> withFile(call, (access, file) -> describe(access, file, call))),
                new Route<>(
                        AdminOperation.KEY_IMPORT_CHECK,
                        ImportRequest.class,
                        Imported.class,
                        call -> planned(call, KeyFileImport::preview)));
    }

    private RouteResult<Imported> planned(
            ApiCall<ImportRequest> call, Function<KeyFileImport, RouteResult<Imported>> next) {
        return withFile(
                call,
                (access, file) ->
                        KeyFileImport.plan(access, call.request(), file).then(next));
    }

    /** Parses the file for {@code next}, and wipes all copies afterwards. Leaves the request as it is. */
    private <R> RouteResult<R> withFile(
            ApiCall<ImportRequest> call, BiFunction<TokenAccess, KeyFile, RouteResult<R>> next) {
        return TokenAccess.of(node, sessions, call, access -> {
            if (!readers.tryAcquire()) {
                return RouteResult.refused(ProblemKind.TOO_MANY_REQUESTS, "This node is busy with other imports.");
            }
            try {
                return content(call.request())
                        .then(content -> read(content, call.request(), access))
                        .then(file -> {
                            try (file) {
                                return next.apply(access, file);
                            }
                        });
            } finally {
                readers.release();
            }
        });
    }

    private static RouteResult<byte[]> content(ImportRequest request) {
        if (request.pem() != null && request.file() == null) {
            return RouteResult.of(request.pem().utf8());
        }
        return Optional.ofNullable(request.pem() == null ? request.file() : null)
                .flatMap(Pin::base64)
                .map(RouteResult::of)
                .orElseGet(() -> RouteResult.refused(
                        ProblemKind.MALFORMED_REQUEST, "Send either a PEM text, or a file in Base64."));
    }

    /** Wipes {@code content}. */
    private static RouteResult<KeyFile> read(byte[] content, ImportRequest request, TokenAccess access) {
        char[] password =
                request.password() == null ? new char[0] : request.password().copy();
        char[] keyPassword =
                request.keyPassword() == null ? password : request.keyPassword().copy();
        try {
            return RouteResult.of(KeyFile.read(
                    content,
                    new KeyFile.Access(password, keyPassword, request.alias()),
                    access.hsm().secrets()));
        } catch (KeyFileException e) {
            return e.isWrongPassword() && request.password() == null
                    ? RouteResult.refused(ProblemKind.PASSWORD_NEEDED, "The file is protected by a password.")
                    : RouteResult.refused(
                            ProblemKind.MALFORMED_REQUEST, "The file cannot be imported: " + e.getMessage() + ".");
        } finally {
            Arrays.fill(content, (byte) 0);
            Arrays.fill(password, '\0');
            Arrays.fill(keyPassword, '\0');
        }
    }

    private RouteResult<ChangeSummary> describe(TokenAccess access, KeyFile file, ApiCall<ImportRequest> call) {
        List<String> parts = new ArrayList<>(file.entries().stream()
                .limit(MAX_NAMED)
                .map(KeyImportResource::inWords)
                .toList());
        if (file.entries().size() > MAX_NAMED) {
            parts.add(ChangeSummary.count(file.entries().size() - MAX_NAMED, "other object"));
        }
        String label = call.request().label();
        return TokenWords.describe(
                node,
                access.slot(),
                call,
                token -> "Import " + KeyWords.list(parts) + (label == null ? "" : " as " + ChangeSummary.quote(label))
                        + " into " + token.name()
                        + (Boolean.TRUE.equals(call.request().exportable()) ? "; the keys stay exportable" : ""));
    }

    /** For example {@code a private key (RSA 3072)} or {@code the certificate "CN=web"}. */
    static String inWords(KeyFile.Entry entry) {
        Attributes object = entry.attributes();
        if (entry.objectClass() == ObjectClass.CERTIFICATE) {
            return "the certificate " + ChangeSummary.quote(Printable.shortened(KeyFileImport.subject(object)));
        }
        if (entry.objectClass() == ObjectClass.PUBLIC_KEY) {
            Octets info = object.bytes(AttributeType.PUBLIC_KEY_INFO).orElseThrow();
            return "a public key (SHA-256 " + Sha256.hex(info.toByteArray()) + ")";
        }
        return "a " + ObjectView.word(entry.objectClass()).replace('-', ' ') + " ("
                + KeyEntry.algorithm(object.keyType().orElseThrow(), object)
                + (entry.alias().isEmpty() ? "" : ", alias " + ChangeSummary.quote(Printable.shortened(entry.alias())))
                + ")";
    }
}
