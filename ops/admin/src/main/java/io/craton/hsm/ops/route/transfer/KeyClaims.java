package io.craton.hsm.ops.route.transfer;

import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.craton.hsm.actors.view.ObjectSummary;
import io.craton.hsm.core.Sha256;
import io.craton.hsm.core.audit.AuditEntry;
import io.craton.hsm.core.audit.MerkleHash;
import io.craton.hsm.core.fault.ProblemKind;
import io.craton.hsm.core.hsm.KeyRequest;
import io.craton.hsm.core.key.Key;
import io.craton.hsm.core.lifecycle.KeyValidity;
import io.craton.hsm.core.limit.Limit;
import io.craton.hsm.core.mechanism.Mechanism;
import io.craton.hsm.core.object.AttributeType;
import io.craton.hsm.core.object.AttributeValue;
import io.craton.hsm.core.object.Attributes;
import io.craton.hsm.core.object.ObjectClass;
import io.craton.hsm.core.time.ClusterTime;
import io.craton.hsm.core.usage.UserAndTime;
import io.craton.hsm.formats.log.Search;
import io.craton.hsm.formats.query.LogQuestion;
import io.craton.hsm.formats.record.AuditRecord;
import io.craton.hsm.formats.statement.StatementFormat;
import io.craton.hsm.ops.audit.ClusterLogs;
import io.craton.hsm.ops.route.RouteResult;
import io.craton.hsm.ops.route.key.KeyEntry;
import io.craton.hsm.ops.route.key.KeyGroup;
import io.craton.hsm.ops.route.key.KeyPurpose;
import io.craton.hsm.ops.route.key.ObjectView;
import io.craton.hsm.ops.route.key.TokenAccess;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.time.Instant;
import java.time.LocalDate;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;

/**
 * What a statement says about the value of a private or secret key, with all its copies. It reads no other object,
 * because applications can forge those.
 */
record KeyClaims(TokenAccess access, ObjectSummary key, ClusterLogs logs) {
    /** The statistics and the audit record take their times from the same clock, during one request. */
    private static final Duration CREATION_WINDOW = Duration.ofMinutes(1);

    /** A node that does not answer must not hold up the statement. */
    private static final Duration SEARCH_TIMEOUT = Duration.ofSeconds(2);

    private static final List<AttributeType> USAGES = Stream.concat(
                    KeyPurpose.USAGES.stream(), Stream.of(AttributeType.SIGN_RECOVER))
            .toList();

    RouteResult<ObjectNode> of(String type) {
        return access.token()
                .then(token -> access.statistics(List.of(key.object()), false).then(statistics -> {
                    ObjectNode claims = JsonNodeFactory.instance.objectNode();
                    claims.putObject("token")
                            .put("slot", access.slot().value())
                            .put("label", token.view().label())
                            .put("serial", token.view().serial());
                    ObjectNode about = claims.putObject("key");
                    identity(about);

                    Optional.ofNullable(statistics.get(key.object()))
                            .flatMap(it -> it.totals().created())
                            .ifPresent(created -> creation(about.putObject("created"), created));
                    // Copies are read last: one that was made since the attributes were read is then included.
                    return state(about, KeyValidity.of(key.attributes()))
                            .then(_ -> isCopy()
                                    ? RouteResult.of(about)
                                    : limits(about, type.equals(StatementFormat.KEY_USAGE)))
                            .then(_ -> access.key(key.object()))
                            .then(found -> RouteResult.of(protection(about, found.selectedVersion())))
                            .then(_ -> RouteResult.of(claims));
                }));
    }

    private void identity(ObjectNode about) {
        Attributes attributes = key.attributes();
        about.put("handle", KeyEntry.handle(key.object()))
                .put("label", KeyEntry.label(key))
                .put("id", KeyGroup.bytes(key, AttributeType.ID).toHex())
                .put("class", ObjectView.word(attributes.objectClass().orElseThrow()))
                .put("algorithm", KeyEntry.algorithm(attributes.keyType().orElseThrow(), attributes));
        attributes
                .bytes(AttributeType.PUBLIC_KEY_INFO)
                .ifPresent(info -> about.put("fingerprint", Sha256.hex(info.toByteArray())));
    }

    /** CKA_LOCAL is also true for a key from a password, whose value anyone with the password can compute. */
    static String origin(Attributes key) {
        if (key.flag(AttributeType.LOCAL)) {
            return key.get(AttributeType.KEY_GEN_MECHANISM)
                            .equals(Optional.of(AttributeValue.of(Mechanism.PKCS5_PBKD2)))
                    ? "derived"
                    : "generated";
        }
        return key.objectClass().orElseThrow() == ObjectClass.PRIVATE_KEY ? "imported" : "imported-or-derived";
    }

    /** PKCS#11 lets a derived key inherit the history of its base key, although the other party knows its value. */
    private ObjectNode protection(ObjectNode about, Key.Version duplicates) {
        Attributes attributes = key.attributes();
        String origin = origin(attributes);
        boolean isInBackup = duplicates.isInBackup();
        boolean isConfined = origin.equals("generated") && !isInBackup;
        boolean isAlone = !isCopy() && !duplicates.hasCopies();
        about.put("origin", origin)
                .put("isCopy", isCopy())
                .put("hasCopies", duplicates.hasCopies())
                .put("inTokenBackup", isInBackup)
                .put("alwaysSensitive", isConfined && attributes.flag(AttributeType.ALWAYS_SENSITIVE))
                .put("neverExtractable", isConfined && attributes.flag(AttributeType.NEVER_EXTRACTABLE))
                .put("createdInApprovedMode", attributes.flag(AttributeType.VENDOR_FIPS_APPROVED))
                .put("transportKey", isConfined && isAlone && TransportKeys.isOwn(attributes));
        if (isAlone) {
            restrictions(about, attributes);
        }
        // A key that could leave the token may have been unwrapped or imported again, with other uses.
        if (isAlone && isConfined && attributes.flag(AttributeType.NEVER_EXTRACTABLE)) {
            uses(about, attributes);
        }
        return about;
    }

    private boolean isCopy() {
        return key.attributes().has(AttributeType.VENDOR_COPY_OF);
    }

    /** These attributes bind only this object, so they describe the key only if no other object has its value. */
    private static void restrictions(ObjectNode about, Attributes attributes) {
        about.put("sensitive", attributes.flag(AttributeType.SENSITIVE))
                .put("extractable", attributes.flag(AttributeType.EXTRACTABLE))
                .put("private", attributes.flag(AttributeType.PRIVATE))
                .put("modifiable", attributes.flag(AttributeType.MODIFIABLE))
                .put("copyable", attributes.flag(AttributeType.COPYABLE))
                .put("alwaysAuthenticate", attributes.flag(AttributeType.ALWAYS_AUTHENTICATE))
                .put("wrapWithTrusted", attributes.flag(AttributeType.WRAP_WITH_TRUSTED));
    }

    private static void uses(ObjectNode about, Attributes attributes) {
        ArrayNode usages = about.putArray("usages");
        USAGES.stream().filter(attributes::flag).map(ObjectView::word).forEach(usages::add);
        ArrayNode mechanisms = about.putArray("allowedMechanisms");
        attributes.mechanisms(AttributeType.ALLOWED_MECHANISMS).forEach(it -> mechanisms.add("CKM_" + it.name()));
    }

    private RouteResult<ObjectNode> state(ObjectNode about, KeyValidity validity) {
        ClusterTime time = access.admin().time();
        if (validity.dependsOnTime() && !time.isAgreed()) {
            return RouteResult.refused(
                    ProblemKind.UNAVAILABLE, "The state of this key is unknown until the nodes agree on the time.");
        }
        if (validity.startMillis() != Long.MIN_VALUE) {
            about.put("activeFrom", Instant.ofEpochMilli(validity.startMillis()).toString());
        }
        if (validity.endMillis() != Long.MAX_VALUE) {
            about.put("activeUntil", Instant.ofEpochMilli(validity.endMillis()).toString());
        }
        return RouteResult.of(about.put("state", validity.stateAt(time.millis()).word()));
    }

    private RouteResult<ObjectNode> limits(ObjectNode about, boolean withCounts) {
        ArrayNode limits = about.putArray("limits");

        return access.askAboutKeys(scope -> new KeyRequest.ReadLimits(scope, key.object()))
                .then(status -> {
                    for (Limit limit : status.limits().limits()) {
                        ObjectNode entry = limits.addObject()
                                .put("operation", limit.operation().label())
                                .put("period", limit.isDaily() ? "day" : "total")
                                .put("max", limit.max());
                        if (withCounts) {
                            entry.put("used", status.used(limit))
                                    .put("reserved", status.reserved(limit))
                                    .put(
                                            "blocked",
                                            status.count(limit.operation()).isBlocked());
                        }
                        if (withCounts && limit.isDaily()) {
                            entry.put("day", LocalDate.ofEpochDay(status.day()).toString());
                        }
                    }
                    if (withCounts && status.limits().oneTimeKeys() > 0) {
                        // Strings, because many JSON parsers round numbers above 2^53.
                        about.putObject("oneTimeKeys")
                                .put("max", Long.toString(status.limits().oneTimeKeys()))
                                .put("used", Long.toString(status.oneTimeKeysUsed()))
                                .put("blocked", status.isIndexLost());
                    }
                    return RouteResult.of(about);
                });
    }

    private void creation(ObjectNode about, UserAndTime created) {
        about.put("time", KeyEntry.time(created)).put("by", created.user().name());
        generationRecord(Instant.ofEpochMilli(created.atMillis()))
                .ifPresent(record -> about.putObject("auditRecord")
                        .put("node", record.node())
                        .put("sequence", record.sequence())
                        .put(
                                "hash",
                                MerkleHash.ofLeaf(record.line().getBytes(StandardCharsets.UTF_8))
                                        .toHex()));
    }

    /** Empty if the key was not generated by a request, or no node that answers still has the record. */
    private Optional<AuditRecord> generationRecord(Instant time) {
        Search search = new Search(
                time.minus(CREATION_WINDOW),
                time.plus(CREATION_WINDOW),
                null,
                KeyGroup.is(key, ObjectClass.PRIVATE_KEY) ? "GenerateKeyPair" : "GenerateKey",
                AuditEntry.SUCCESS,
                access.slot().value(),
                KeyEntry.handle(key.object()),
                Search.Names.ANY);
        List<CompletableFuture<List<String>>> answers = logs.nodes().stream()
                .map(node -> logs.ask(node, new LogQuestion.Records(search, Long.MAX_VALUE, 1))
                        .thenApply(LogQuestion.Found::lines)
                        .orTimeout(SEARCH_TIMEOUT.toMillis(), TimeUnit.MILLISECONDS)
                        .exceptionally(_ -> List.of()))
                .toList();
        return answers.stream()
                .flatMap(answer -> answer.join().stream())
                .flatMap(line -> AuditRecord.parse(line.getBytes(StandardCharsets.UTF_8)).stream())
                .min(Comparator.comparing(AuditRecord::time));
    }
}
