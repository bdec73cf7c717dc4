package io.craton.hsm.kms.vault.kv;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.craton.hsm.core.fault.Refusal;
import io.craton.hsm.core.key.Key;
import io.craton.hsm.core.key.KeyChange;
import io.craton.hsm.core.key.KeyEdit;
import io.craton.hsm.core.lifecycle.KeyConstraints;
import io.craton.hsm.core.object.NameKind;
import io.craton.hsm.core.usage.UserAndTime;
import io.craton.hsm.keys.secret.SecretVersion;
import io.craton.hsm.keys.secret.StoredSecret;
import io.craton.hsm.kms.Json;
import io.craton.hsm.kms.ListedNames;
import io.craton.hsm.kms.vault.Parameters;
import io.craton.hsm.kms.vault.Reply;
import io.craton.hsm.kms.vault.Routes;
import io.craton.hsm.kms.vault.VaultCall;
import java.math.BigDecimal;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/** The paths of KV version 2 that list, describe, configure and remove whole secrets. */
public final class KvMetadata {
    /** Go's zero time, for a version of which the token has no record. */
    private static final String UNKNOWN_TIME = "0001-01-01T00:00:00Z";

    private KvMetadata() {}

    public static void addTo(Routes routes) {
        addLists(routes, "metadata", false);
        addLists(routes, "detailed-metadata", true);
        routes.read("metadata/{path...}", KvMetadata::read)
                .write("metadata/{path...}", KvMetadata::configure)
                .patch("metadata/{path...}", KvMetadata::patch)
                .delete("metadata/{path...}", KvMetadata::remove)
                .read("config", call -> Reply.of(describe(call.keys().secrets().defaults())))
                .write("config", KvMetadata::configureDefaults);
    }

    private static void addLists(Routes routes, String path, boolean isDetailed) {
        routes.list(path, call -> list(call, "", false, isDetailed))
                .list(path + "/{path...}", call -> list(call, KvData.path(call) + "/", false, isDetailed))
                .scan(path, call -> list(call, "", true, isDetailed))
                .scan(path + "/{path...}", call -> list(call, KvData.path(call) + "/", true, isDetailed));
    }

    /** A folder ends with a slash, and its details are empty. */
    private static Reply list(VaultCall call, String folder, boolean isRecursive, boolean isDetailed) {
        boolean excludesDeleted = call.parameters().isSet("exclude_deleted");
        KeyConstraints defaults = isDetailed ? call.keys().secrets().defaults() : KeyConstraints.NONE;
        ListedNames names = new ListedNames();
        Map<String, ObjectNode> details = new HashMap<>();
        if (!excludesDeleted && !isRecursive && !isDetailed) {
            call.keys().forEachName(NameKind.SECRET, folder, names::add);
            return Reply.keys(call.parameters(), names.all(), details);
        }
        call.keys().secrets().list(folder, secret -> {
            if (excludesDeleted
                    && KvData.current(Optional.of(secret))
                            .filter(it -> it.existsAt(call.keys().time().instant()))
                            .isEmpty()) {
                return;
            }
            String rest = secret.key().name().substring(folder.length());
            boolean isInFolder = !isRecursive && rest.contains("/");
            String name = isInFolder ? rest.substring(0, rest.indexOf('/') + 1) : rest;
            if (isDetailed) {
                ObjectNode detail = isInFolder ? Reply.object() : describe(secret, secret.versions(defaults));
                names.add(name, Json.write(detail).length);
                details.put(name, detail);
            } else {
                names.add(name);
            }
        });
        return Reply.keys(call.parameters(), names.all(), details);
    }

    private static Reply read(VaultCall call) {
        StoredSecret secret = KvData.secret(call).orElse(null);
        if (secret == null) {
            return Reply.notFound();
        }
        List<SecretVersion> versions = secret.versions(call.keys().secrets().defaults());
        if (!versions.isEmpty()) {
            call.warnIfRestricted(secret.key());
        }
        return Reply.of(describe(secret, versions));
    }

    private static ObjectNode describe(StoredSecret secret, List<SecretVersion> versions) {
        int oldest = versions.isEmpty() ? 1 : versions.getFirst().number();
        ObjectNode data = describe(secret.key().constraints())
                .put("current_version", secret.currentVersion())
                .put("oldest_version", oldest == 1 ? 0 : oldest)
                .put("created_time", creationTime(secret.key()))
                .put("updated_time", time(secret.key().current().totals().created()));
        data.set("custom_metadata", tags(secret));
        data.set("last_updated_by", versions.isEmpty() ? null : author(versions.getLast()));
        ObjectNode byNumber = data.putObject("versions");
        for (SecretVersion version : versions) {
            byNumber.set(
                    Integer.toString(version.number()),
                    state(version).putNull("deleted_by").set("created_by", author(version)));
        }
        return data;
    }

    /** The first version may have been destroyed. For a secret of another interface, the oldest one stands in. */
    private static String creationTime(Key secret) {
        long millis = secret.constraints().vaultCreationMillis();
        return millis == 0
                ? time(secret.versions().getFirst().totals().created())
                : Reply.time(Instant.ofEpochMilli(millis));
    }

    /** What a read or a write says about its version. */
    static ObjectNode of(StoredSecret secret, SecretVersion version) {
        return state(version).put("version", version.number()).set("custom_metadata", tags(secret));
    }

    private static ObjectNode state(SecretVersion version) {
        return Reply.object()
                .put("created_time", time(version.creation()))
                .put("deletion_time", version.deletion().map(Reply::time).orElse(""))
                .put("destroyed", version.isDestroyed());
    }

    private static String time(Optional<UserAndTime> event) {
        return event.map(it -> Reply.time(Instant.ofEpochMilli(it.atMillis()))).orElse(UNKNOWN_TIME);
    }

    private static @Nullable ObjectNode author(SecretVersion version) {
        return version.creation()
                .map(it -> Reply.object()
                        .put("actor", it.user().name())
                        .put("client_id", it.user().name())
                        .put(
                                "operation",
                                version.isDestroyed() ? "destroy" : version.number() == 1 ? "create" : "update"))
                .orElse(null);
    }

    private static @Nullable ObjectNode tags(StoredSecret secret) {
        ObjectNode tags = Reply.object();
        secret.key().tags().forEach(tags::put);
        return tags.isEmpty() ? null : tags;
    }

    private static ObjectNode describe(KeyConstraints settings) {
        return Reply.object()
                .put("max_versions", settings.keptVersions())
                .put("cas_required", settings.needsCheckAndSet())
                .put("delete_version_after", goNotation(Duration.ofMillis(settings.versionLifetimeMillis())));
    }

    private static String goNotation(Duration duration) {
        return (duration.toHours() > 0 ? duration.toHours() + "h" : "")
                + (duration.toMinutes() > 0 ? duration.toMinutesPart() + "m" : "")
                + BigDecimal.valueOf(duration.toMillis() % 60_000, 3)
                        .stripTrailingZeros()
                        .toPlainString() + "s";
    }

    private static Reply patch(VaultCall call) {
        return call.keys().secrets().configureIfPresent(KvData.path(call), edits(call, true), resets(call.parameters()))
                ? Reply.noContent()
                : Reply.notFound();
    }

    private static Reply configure(VaultCall call) {
        call.keys()
                .secrets()
                .withVaultDefaults()
                .configure(KvData.path(call), edits(call, false), resets(call.parameters()));
        return Reply.noContent();
    }

    private static List<KeyEdit> edits(VaultCall call, boolean isPatch) {
        Parameters given = call.parameters();
        call.ignore(given, "metadata_cas", "Only writes of data have check-and-set.");
        List<KeyEdit> edits = settings(given);
        given.json("custom_metadata").ifPresent(it -> edits.addAll(tags(it, isPatch)));
        return List.copyOf(edits);
    }

    /** As in Vault, null resets these. Go's client sends it for unset tags, so it needs no right if it changes nothing. */
    private static List<KeyEdit> resets(Parameters given) {
        List<KeyEdit> edits = new ArrayList<>();
        if (given.isNull("custom_metadata")) {
            edits.add(new KeyEdit.SetTags(Map.of(), true));
        }
        if (given.isNull("max_versions")) {
            edits.add(new KeyEdit.KeptVersions(0));
        }
        if (given.isNull("cas_required")) {
            edits.add(new KeyEdit.CheckAndSet(false));
        }
        return List.copyOf(edits);
    }

    private static Reply configureDefaults(VaultCall call) {
        call.ignore(call.parameters(), "metadata_cas_required", "Only writes of data have check-and-set.");
        call.keys().secrets().configureDefaults(List.copyOf(settings(call.parameters())));
        return Reply.noContent();
    }

    /** A new list. */
    private static List<KeyEdit> settings(Parameters given) {
        List<KeyEdit> edits = new ArrayList<>();
        given.number("max_versions").ifPresent(it -> edits.add(new KeyEdit.KeptVersions(it)));
        given.flag("cas_required").ifPresent(it -> edits.add(new KeyEdit.CheckAndSet(it)));
        given.duration("delete_version_after")
                .ifPresent(it -> edits.add(new KeyEdit.VersionLifetime(TimeUnit.MILLISECONDS.convert(it))));
        return edits;
    }

    private static List<KeyEdit> tags(JsonNode given, boolean isPatch) {
        if (!given.isObject() || given.valueStream().anyMatch(JsonNode::isContainerNode)) {
            throw Refusal.malformed("The parameter \"custom_metadata\" must be an object whose values are text.");
        }
        Map<String, String> set = new TreeMap<>();
        List<String> removed = new ArrayList<>();
        given.forEachEntry((name, value) -> {
            if (value.isNull()) {
                removed.add(name);
            } else {
                set.put(name, value.asText());
            }
        });
        return List.of(new KeyEdit.SetTags(set, !isPatch), new KeyEdit.RemoveTags(removed));
    }

    private static Reply remove(VaultCall call) {
        call.keys().changeIfPresent(call.keys().secrets().target(KvData.path(call)), new KeyChange.Destroy(true));
        return Reply.noContent();
    }
}
