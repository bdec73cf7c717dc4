package io.craton.hsm.ops.api;

import io.craton.hsm.core.admin.AdminOperation;
import java.util.List;
import java.util.function.BiFunction;
import org.jspecify.annotations.Nullable;

/** Imports keys and certificates from PEM. The token validates them, as it does for C_CreateObject. */
final class KeyImportResource {
    /**
     * @param pem an unencrypted private key or a public key, and certificates
     * @param label required for a new key; otherwise the default is the label of the key that the token already has
     * @param id hexadecimal; default: the ID of that key, or random
     * @param usage as for generating a key
     * @param key the handle of a key; the import is refused unless the text contains its public key or certificate
     */
    record ImportRequest(
            Pin pem,
            @Nullable String label,
            @Nullable String id,
            @Nullable String usage,
            @Nullable String key) {}

    /**
     * @param objects the new objects; those that the token already had are left out
     * @param words a sentence that names them
     */
    record Imported(List<String> objects, String words) {}

    private final NodeAccess node;
    private final TokenSessions sessions;

    KeyImportResource(NodeAccess node, TokenSessions sessions) {
        this.node = node;
        this.sessions = sessions;
    }

    List<Route<?, ?>> routes() {
        return List.of(new Route<>(
                        AdminOperation.KEY_IMPORT,
                        ImportRequest.class,
                        Imported.class,
                        call -> withBundle(
                                call, (access, bundle) -> new PemImport(access, call.request(), bundle).run()))
                .describedBy(call -> withBundle(call, (access, bundle) -> describe(access, bundle, call))));
    }

    private <R> RouteResult<R> withBundle(
            ApiCall<ImportRequest> call, BiFunction<TokenAccess, PemBundle, RouteResult<R>> next) {
        return TokenAccess.of(
                node,
                sessions,
                call,
                access -> PemBundle.read(
                        call.request().pem(), access.hsm().secrets(), bundle -> next.apply(access, bundle)));
    }

    private RouteResult<ChangeSummary> describe(TokenAccess access, PemBundle bundle, ApiCall<ImportRequest> call) {
        String label = call.request().label();
        return TokenWords.describe(
                node,
                access.slot(),
                call,
                token -> "Import " + bundle.inWords() + (label == null ? "" : " as " + ChangeSummary.quote(label))
                        + " into " + token.name());
    }
}
