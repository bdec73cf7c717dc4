package io.craton.hsm.kms.vault.sys;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.craton.hsm.core.fault.ProblemKind;
import io.craton.hsm.core.fault.Refusal;
import io.craton.hsm.kms.vault.Mount;
import io.craton.hsm.kms.vault.Mount.Engines;
import io.craton.hsm.kms.vault.Mounts;
import io.craton.hsm.kms.vault.Parameters;
import io.craton.hsm.kms.vault.Reply;
import io.craton.hsm.kms.vault.Routes;
import io.craton.hsm.kms.vault.VaultCall;

/**
 * The routes that describe the mounts of the calling application. A mount under a token's label has the type
 * {@code kv}, because only the clients of that engine check the type.
 */
public final class MountTable {
    private final Mounts mounts;

    public MountTable(Mounts mounts) {
        this.mounts = mounts;
    }

    /** @param system the routes whose responses have the mount type {@code system} */
    public void addTo(Routes system, Routes internal) {
        system.read("sys/mounts", call -> Reply.repeatedAtTop(all(call)))
                .read("sys/mounts/{path}/tune", this::tuning)
                .write("sys/mounts/{path}/tune", this::tune)
                .read("sys/mounts/{path}", call -> Reply.repeatedAtTop(entry(find(call, ProblemKind.REFUSED))))
                .write("sys/mounts/{path}", this::enable)
                .delete("sys/mounts/{path}", this::disable);
        internal.read("sys/internal/ui/mounts", this::visible)
                .read("sys/internal/ui/mounts/{path...}", this::preflight);
    }

    private ObjectNode all(VaultCall call) {
        ObjectNode table = Reply.object();
        mounts.list(call.request(), call.application())
                .forEach((name, it) -> table.set(name + "/", entry(name, it.label(), it.engines())));
        return table;
    }

    private Reply visible(VaultCall call) {
        ObjectNode data = Reply.object();
        data.putObject("auth");
        return Reply.of(data.set("secret", all(call)));
    }

    /** The CLI asks this before every {@code kv} command. It would take 404 for a server that has only KV version 1. */
    private Reply preflight(VaultCall call) {
        Mount mount = find(call, ProblemKind.NOT_ALLOWED);
        return Reply.of(entry(mount).put("path", mount.name() + "/"));
    }

    private Reply tuning(VaultCall call) {
        ObjectNode entry = entry(find(call, ProblemKind.REFUSED));
        return Reply.repeatedAtTop(entry.withObjectProperty("config").setAll(entry.retain("description", "options")));
    }

    /** The engines of a token are always enabled, so this succeeds if the mount exists and has the engine. */
    private Reply enable(VaultCall call) {
        Engines wanted = engine(call.parameters());
        call.parameters().ignore("description", "config", "local", "seal_wrap", "external_entropy_access");
        String name = call.parameters().requiredText("path");
        if (mounts.find(call.request(), call.application(), name).isEmpty()
                && mounts.addAlias(call.request(), call.application(), name, wanted)) {
            call.warn("This mount has the same keys and secrets as transit/ and secret/, and lasts until a restart.");
        }
        Engines present = find(call, ProblemKind.REFUSED).engines();
        if (present != wanted && present != Engines.BOTH) {
            throw Refusal.conflict("path is already in use at " + name + "/. It has another engine.");
        }
        return Reply.noContent();
    }

    /** A mount has no settings, so each one gets the warning about unknown parameters. */
    private Reply tune(VaultCall call) {
        find(call, ProblemKind.REFUSED);
        return Reply.noContent();
    }

    /** Tests and Terraform do this when they end. It must not destroy a token that other applications use too. */
    private Reply disable(VaultCall call) {
        mounts.removeAlias(call.parameters().requiredText("path"));
        call.warn("The keys and secrets of this mount were not deleted, because they belong to a token. Delete each.");
        return Reply.noContent();
    }

    private static Engines engine(Parameters parameters) {
        String version =
                parameters.object("options").flatMap(it -> it.text("version")).orElse("1");
        return switch (parameters.requiredText("type")) {
            case "transit" -> Engines.TRANSIT;
            case "kv-v2" -> Engines.KV;
            case String type when type.equals("kv") && version.equals("2") -> Engines.KV;
            default -> throw Refusal.malformed("The only engines are transit and kv-v2.");
        };
    }

    private Mount find(VaultCall call, ProblemKind ifMissing) {
        String name = call.parameters().requiredText("path").split("/", 2)[0];
        return mounts.find(call.request(), call.application(), name)
                .orElseThrow(() -> new Refusal(ifMissing, Mount.missing(name)));
    }

    private ObjectNode entry(Mount mount) {
        return entry(mount.name(), mount.keys().tokenLabel(), mount.engines());
    }

    /** An alias has no description, because Terraform compares that with its configuration. */
    private static ObjectNode entry(String name, String label, Engines engines) {
        String type = engines == Engines.TRANSIT ? "transit" : "kv";
        String id = ServerStatus.idOf(name + "/" + label);
        ObjectNode entry = Reply.object()
                .put("type", type)
                .put(
                        "description",
                        engines == Engines.BOTH ? "Keys (Transit) and secrets (KV) of the token " + label : "")
                .put("accessor", type + "_" + id.substring(0, 8))
                .put("uuid", id)
                .put("local", false)
                .put("seal_wrap", false)
                .put("external_entropy_access", false)
                .put("deprecation_status", "supported")
                .put("plugin_version", "")
                .put("running_plugin_version", "v2.0.1+builtin.craton")
                .put("running_sha256", "");
        entry.putObject("config")
                .put("default_lease_ttl", 0)
                .put("max_lease_ttl", 0)
                .put("force_no_cache", false);
        ObjectNode options = entry.putObject("options");
        if (engines != Engines.TRANSIT) {
            options.put("version", "2");
        }
        return entry;
    }
}
