package io.craton.hsm.kms.vault.adapter;

import io.craton.hsm.auth.application.ApplicationAuthenticator.Authenticated;
import io.craton.hsm.core.application.ApplicationInterface;
import io.craton.hsm.core.fault.ProblemKind;
import io.craton.hsm.core.fault.Refusal;
import io.craton.hsm.kms.KmsAccess;
import io.craton.hsm.kms.KmsAdapter;
import io.craton.hsm.kms.KmsNode;
import io.craton.hsm.kms.KmsRequest;
import io.craton.hsm.kms.KmsResponse;
import io.craton.hsm.kms.vault.Mount;
import io.craton.hsm.kms.vault.Mounts;
import io.craton.hsm.kms.vault.Reply;
import io.craton.hsm.kms.vault.Routes;
import io.craton.hsm.kms.vault.VaultErrors;
import io.craton.hsm.kms.vault.VaultRequest;
import io.craton.hsm.kms.vault.kv.KvData;
import io.craton.hsm.kms.vault.kv.KvMetadata;
import io.craton.hsm.kms.vault.sys.MountTable;
import io.craton.hsm.kms.vault.sys.ServerStatus;
import io.craton.hsm.kms.vault.sys.SignIn;
import io.craton.hsm.kms.vault.transit.TransitCryptography;
import io.craton.hsm.kms.vault.transit.TransitKeys;
import java.util.List;
import java.util.Optional;

/** The HTTP API of Vault and OpenBao (docs/reference/vault-api.md). */
public final class VaultAdapter implements KmsAdapter {
    private static final String TRANSIT_PATHS = "The paths of Transit are in docs/reference/vault-api.md.";
    private static final String KV_PATHS = "Invalid path for a versioned K/V secrets engine. Put data/ or metadata/"
            + " before the name of a secret, or use \"vault kv\".";

    /** Between the limits of encryption and decryption, because a new ciphertext can be longer than the old one. */
    private static final int MAX_REWRAP_BODY_BYTES = 4 << 20;

    private final KmsAccess access;
    private final Mounts mounts;
    private final Routes transit = transit();
    private final Routes kv = kv();

    /** The only paths that need no credential. */
    private final Routes open = new Routes("");

    private final List<Routes> system;

    public VaultAdapter(KmsAccess access, KmsNode node) {
        this.access = access;
        this.mounts = new Mounts(access, node.isDevelopment());
        Routes table = new Routes("system");
        Routes internal = new Routes("");
        Routes token = new Routes("token");
        new ServerStatus(node).addTo(open);
        new SignIn(access).addTo(open, token);
        new MountTable(mounts).addTo(table, internal);
        this.system = List.of(internal, token, table);
    }

    private static Routes transit() {
        Routes routes = new Routes("transit");
        TransitCryptography.addTo(routes);
        TransitKeys.addTo(routes);
        return routes;
    }

    private static Routes kv() {
        Routes routes = new Routes("kv");
        KvData.addTo(routes);
        KvMetadata.addTo(routes);
        return routes;
    }

    @Override
    public String protocol() {
        return "vault";
    }

    @Override
    public ApplicationInterface served() {
        return ApplicationInterface.VAULT;
    }

    @Override
    public boolean serves(KmsRequest request) {
        return request.path().startsWith(VaultRequest.PREFIX);
    }

    @Override
    public Optional<String> token(KmsRequest head) {
        return VaultRequest.token(head);
    }

    @Override
    public int maxBodyBytes(KmsRequest head) {
        List<String> path = VaultRequest.of(head).path();
        return switch (path.size() > 1 ? path.get(1) : "") {
            case "decrypt", "verify", "restore" -> KmsRequest.MAX_REVERSING_BODY_BYTES;
            case "rewrap" -> MAX_REWRAP_BODY_BYTES;
            default -> KmsRequest.MAX_BODY_BYTES;
        };
    }

    @Override
    public KmsResponse handle(KmsRequest http) {
        VaultRequest request = VaultRequest.of(http);
        String first = request.path().getFirst();
        if (Mount.isReserved(first)) {
            return open.answer(request, null, null).orElseGet(() -> system(request));
        }
        Authenticated application = access.authenticate(served(), http, request.token());
        return mounts.find(http, application, first)
                .map(mount -> mounted(request, application, mount))
                .orElseGet(() -> unmounted(request, first));
    }

    /** For a list, the Vault CLI prints the warnings of a 404, but not its errors. */
    private static KmsResponse unmounted(VaultRequest request, String name) {
        return request.operation().isList()
                ? Reply.of(404, Reply.object()).response("", List.of(Mount.missing(name)))
                : VaultErrors.response(404, "no handler for route. " + Mount.missing(name));
    }

    private KmsResponse system(VaultRequest request) {
        Authenticated application = access.authenticate(served(), request.http(), request.token());
        for (Routes routes : system) {
            Optional<KmsResponse> response = routes.answer(request, application, null);
            if (response.isPresent()) {
                return response.get();
            }
        }
        return VaultErrors.response(
                404, "unsupported path. Operators manage tokens, applications and grants with craton-admin.");
    }

    private KmsResponse mounted(VaultRequest request, Authenticated application, Mount mount) {
        Optional<KmsResponse> response = switch (mount.engines()) {
            case TRANSIT -> transit.answer(request, application, mount);
            case KV -> kv.answer(request, application, mount);
            case BOTH -> transit.answer(request, application, mount).or(() -> kv.answer(request, application, mount));
        };
        return response.orElseGet(() -> switch (mount.engines()) {
            case TRANSIT -> VaultErrors.response(404, "unsupported path. " + TRANSIT_PATHS);
            // Vault sends a warning here, which the CLI shows in place of "No value found".
            case KV -> new Reply(404, Reply.Form.DATA, null).response("", List.of(KV_PATHS));
            case BOTH -> VaultErrors.response(404, "unsupported path. " + TRANSIT_PATHS + " " + KV_PATHS);
        });
    }

    @Override
    public KmsResponse refused(KmsRequest request, Refusal refusal) {
        // As in Vault, a missing key is 404 only for a read. Anything that needs the key is a bad request.
        return refusal.kind() == ProblemKind.NOT_FOUND
                        && List.of("GET", "HEAD", "LIST", "SCAN").contains(request.method())
                ? Reply.notFound().response("", List.of())
                : VaultErrors.response(VaultErrors.status(refusal), VaultErrors.message(refusal));
    }
}
