package io.craton.hsm.kms.vault.kv;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.craton.hsm.core.Octets;
import io.craton.hsm.core.fault.Fault;
import io.craton.hsm.core.fault.ProblemKind;
import io.craton.hsm.core.fault.Reason;
import io.craton.hsm.core.fault.Refusal;
import io.craton.hsm.core.key.KeyChange;
import io.craton.hsm.core.key.KeyRefusal;
import io.craton.hsm.core.lifecycle.KeyConstraints;
import io.craton.hsm.keys.secret.SecretVersion;
import io.craton.hsm.keys.secret.StoredSecret;
import io.craton.hsm.keys.secret.VersionedSecrets;
import io.craton.hsm.keys.use.KeyOperations;
import io.craton.hsm.kms.vault.Parameters;
import io.craton.hsm.kms.vault.Reply;
import io.craton.hsm.kms.vault.Routes;
import io.craton.hsm.kms.vault.VaultCall;
import io.craton.hsm.kms.vault.VaultErrors;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.function.BiConsumer;
import java.util.function.BiFunction;
import java.util.function.UnaryOperator;

/** The paths of KV version 2 that read, write, delete and destroy versions. */
public final class KvData {
    /** Clients search for these words. */
    private static final Map<Reason, String> CAS_ERRORS = Map.of(
            KeyRefusal.VERSION_MISSING,
            "check-and-set parameter required for this call. Send the current version.",
            KeyRefusal.VERSION_OUTDATED,
            "check-and-set parameter did not match the current version");

    private KvData() {}

    public static void addTo(Routes routes) {
        routes.read("data/{path...}", call -> read(call, "data", UnaryOperator.identity()))
                .read("subkeys/{path...}", KvData::subkeys)
                .write("data/{path...}", KvData::write)
                .patch("data/{path...}", KvData::patch)
                .delete("data/{path...}", KvData::deleteCurrent)
                .write("delete/{path...}", call -> mark(call, call.keys().secrets()::delete))
                .write("undelete/{path...}", call -> mark(call, call.keys().secrets()::undelete))
                .write("destroy/{path...}", KvData::destroy);
    }

    static String path(VaultCall call) {
        return call.parameters().requiredText("path");
    }

    static Optional<StoredSecret> secret(VaultCall call) {
        return call.keys().secrets().lookUp(path(call));
    }

    private static Reply subkeys(VaultCall call) {
        int depth = call.parameters().number("depth", 0);
        return read(call, "subkeys", data -> SecretData.subkeys(data, Math.max(0, depth)));
    }

    /** A deleted or destroyed version is 404 with its metadata. */
    private static Reply read(VaultCall call, String member, UnaryOperator<ObjectNode> shown) {
        int number = Math.max(KeyOperations.CURRENT, call.parameters().number("version", KeyOperations.CURRENT));
        Optional<StoredSecret> secret = secret(call);
        SecretVersion version = secret.flatMap(it -> version(call, it, number)).orElse(null);
        if (version == null) {
            return Reply.notFound();
        }
        ObjectNode data = Reply.object().set("metadata", KvMetadata.of(secret.get(), version));
        Optional<ObjectNode> value = value(call, version);
        return Reply.of(
                value.isPresent() ? 200 : 404, data.set(member, value.map(shown).orElse(null)));
    }

    /** The settings of the token matter only for a version that has no object. */
    private static Optional<SecretVersion> version(VaultCall call, StoredSecret secret, int number) {
        return secret.version(number, KeyConstraints.NONE)
                .flatMap(it -> it.object().isPresent()
                        ? Optional.of(it)
                        : secret.version(number, call.keys().secrets().defaults()));
    }

    private static Optional<ObjectNode> value(VaultCall call, SecretVersion version) {
        return version.object()
                .filter(_ -> version.existsAt(call.keys().time().instant()))
                .map(it -> SecretData.decode(call.keys().secrets().read(it)));
    }

    private static Reply write(VaultCall call) {
        Octets value = SecretData.encode(data(call.parameters()));
        return put(call, (secrets, cas) -> secrets.put(path(call), cas, value));
    }

    private static Reply patch(VaultCall call) {
        ObjectNode patch = data(call.parameters());
        Optional<StoredSecret> secret = secret(call);
        SecretVersion current = current(secret).orElse(null);
        if (current == null || !current.existsAt(call.keys().time().instant())) {
            call.parameters().ignore("options");
            return writtenEarlier(call)
                    .map(it -> Reply.of(KvMetadata.of(it.secret(), it.version())))
                    .orElseGet(() ->
                            current == null ? Reply.notFound() : Reply.of(404, KvMetadata.of(secret.get(), current)));
        }
        return put(
                call,
                (secrets, cas) -> secrets.patch(
                        secret.get(),
                        cas,
                        present -> SecretData.encode(SecretData.merge(
                                current(Optional.of(present))
                                        .flatMap(it -> value(call, it))
                                        .orElseThrow(() -> Refusal.conflict("The secret has just been deleted.")),
                                patch))));
    }

    /** What an earlier attempt of this request has written. No secret has this version, so nothing is written now. */
    private static Optional<VersionedSecrets.Written> writtenEarlier(VaultCall call) {
        try {
            return Optional.of(call.keys().secrets().put(path(call), OptionalInt.of(Integer.MAX_VALUE), Octets.EMPTY));
        } catch (Refusal refusal) {
            if (refusal.is(Fault.REQUEST_NUMBER_REUSED)
                    || refusal.kind() == ProblemKind.UNAVAILABLE
                    || refusal.kind() == ProblemKind.TOO_MANY_REQUESTS) {
                throw refusal;
            }
            return Optional.empty();
        }
    }

    static Optional<SecretVersion> current(Optional<StoredSecret> secret) {
        return secret.flatMap(it -> it.version(KeyOperations.CURRENT, KeyConstraints.NONE));
    }

    private static ObjectNode data(Parameters parameters) {
        if (parameters.json("data").orElse(null) instanceof ObjectNode data) {
            return data;
        }
        throw Refusal.malformed("no data provided. Send the secret as an object in the member \"data\".");
    }

    private static Reply put(
            VaultCall call, BiFunction<VersionedSecrets, OptionalInt, VersionedSecrets.Written> write) {
        Optional<Parameters> options = call.parameters().object("options");
        OptionalInt cas = options.map(it -> it.number("cas")).orElseGet(OptionalInt::empty);
        options.ifPresent(call::warnOfUnknown);
        call.ignore(call.parameters(), "cas", "Send it in the member \"options\".");
        VersionedSecrets.Written written;
        try {
            written = write.apply(call.keys().secrets().withVaultDefaults().briefly(), cas);
        } catch (Refusal refusal) {
            throw refusal.reason().map(CAS_ERRORS::get).map(Refusal::malformed).orElse(refusal);
        }
        written.notTrimmed()
                .ifPresent(
                        it -> call.warn("Versions beyond max_versions were not destroyed: " + VaultErrors.message(it)));
        return Reply.of(KvMetadata.of(written.secret(), written.version()));
    }

    private static Reply deleteCurrent(VaultCall call) {
        for (String name : List.of("version", "versions")) {
            call.ignore(call.parameters(), name, "This deletes the latest version. Use the path delete/ for others.");
        }
        call.keys().secrets().delete(path(call), List.of(KeyChange.OfVersions.CURRENT));
        return Reply.noContent();
    }

    private static Reply mark(VaultCall call, BiConsumer<String, List<Integer>> change) {
        change.accept(path(call), versions(call));
        return Reply.noContent();
    }

    private static Reply destroy(VaultCall call) {
        call.keys().secrets().destroy(path(call), versions(call));
        return Reply.noContent();
    }

    private static List<Integer> versions(VaultCall call) {
        List<Integer> versions = call.parameters().numbers("versions");
        if (versions.isEmpty()) {
            throw Refusal.malformed("No version number provided. Send a list in \"versions\".");
        }
        return versions.stream().filter(number -> number > 0).toList();
    }
}
