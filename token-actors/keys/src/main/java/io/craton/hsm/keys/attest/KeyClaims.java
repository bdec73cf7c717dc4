package io.craton.hsm.keys.attest;

import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.craton.hsm.core.Sha256;
import io.craton.hsm.core.audit.MerkleHash;
import io.craton.hsm.core.device.Arrangement;
import io.craton.hsm.core.fault.ProblemKind;
import io.craton.hsm.core.fault.Refusal;
import io.craton.hsm.core.hsm.TokenView;
import io.craton.hsm.core.key.Key;
import io.craton.hsm.core.key.KeyPurpose;
import io.craton.hsm.core.key.KeySpec;
import io.craton.hsm.core.lifecycle.KeyDates;
import io.craton.hsm.core.lifecycle.KeyValidity;
import io.craton.hsm.core.limit.Limit;
import io.craton.hsm.core.limit.LimitStatus;
import io.craton.hsm.core.mechanism.Mechanism;
import io.craton.hsm.core.object.AttributeType;
import io.craton.hsm.core.object.AttributeValue;
import io.craton.hsm.core.object.Attributes;
import io.craton.hsm.core.object.ObjectClass;
import io.craton.hsm.core.usage.UserAndTime;
import io.craton.hsm.formats.statement.StatementFormat;
import io.craton.hsm.keys.KeyService;
import io.craton.hsm.keys.token.KeyWording;
import io.craton.hsm.keys.token.TokenObject;
import io.craton.hsm.keys.transfer.TransportKeys;
import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.time.LocalDate;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * The claims of an attestation statement about a private or secret key and all its copies. It reads no other object,
 * because applications can forge those.
 */
public record KeyClaims(KeyService keys, TokenObject key, KeyStatements.GenerationRecords records) {
    private static final List<AttributeType> USAGES = Stream.concat(
                    KeyPurpose.USAGES.stream(), Stream.of(AttributeType.SIGN_RECOVER))
            .toList();

    ObjectNode of(String type) {
        Optional<LimitStatus> limits =
                isCopy() ? Optional.empty() : Optional.of(keys.limits().status(key));
        // Copies are read last: one that was made since the attributes were read is then included.
        Key.Version version = keys.find(key.handle()).selectedVersion();
        ObjectNode claims = JsonNodeFactory.instance.objectNode();
        TokenView token = keys.token().view();
        ObjectNode ofToken = claims.putObject("token")
                .put("slot", keys.slot().value())
                .put("label", keys.tokenLabel())
                .put("serial", token.serial())
                .put("keyPolicy", token.policy().keyPolicy().word());
        token.policy().exemptionWords().forEach(ofToken.putArray("exemptions")::add);
        keys.device()
                .ifPresent(device -> ofToken.putObject("device")
                        .put("name", device.name())
                        .put("arrangement", device.arrangement().word()));
        ObjectNode about = claims.putObject("key");
        identity(about);
        version.totals().created().ifPresent(created -> creation(about.putObject("created"), created));
        state(about, KeyValidity.of(key.attributes()));
        limits.ifPresent(status -> limits(about, status, type.equals(StatementFormat.KEY_USAGE)));
        protection(about, version);
        return claims;
    }

    private void identity(ObjectNode about) {
        Attributes attributes = key.attributes();
        about.put("handle", KeyWording.handle(key.handle()))
                .put("label", key.label())
                .put("id", key.bytes(AttributeType.ID).toHex())
                .put("class", KeyWording.word(attributes.objectClass().orElseThrow()))
                .put("algorithm", KeySpec.describe(attributes));
        attributes
                .bytes(AttributeType.PUBLIC_KEY_INFO)
                .ifPresent(info -> about.put("fingerprint", Sha256.hex(info.toByteArray())));
    }

    /** CKA_LOCAL is also true for a key from a password, whose value anyone with the password can compute. */
    public static String origin(Attributes key) {
        if (key.flag(AttributeType.LOCAL)) {
            return key.get(AttributeType.KEY_GEN_MECHANISM)
                            .equals(Optional.of(AttributeValue.of(Mechanism.PKCS5_PBKD2)))
                    ? "derived"
                    : "generated";
        }
        return key.objectClass().orElseThrow() == ObjectClass.PRIVATE_KEY ? "imported" : "imported-or-derived";
    }

    /** PKCS#11 lets a derived key inherit the history of its base key, although the other party knows its value. */
    private void protection(ObjectNode about, Key.Version version) {
        Attributes attributes = key.attributes();
        boolean isInDevice = keys.device().isPresent();
        // An adopted key may have been generated in its device, or anywhere else.
        String origin = isInDevice && !attributes.flag(AttributeType.LOCAL) ? "unknown" : origin(attributes);
        boolean isConfined = origin.equals("generated") && !version.isInBackup();
        // Replicated devices export every key under their wrapping key.
        boolean neverLeft = isConfined
                && attributes.flag(AttributeType.NEVER_EXTRACTABLE)
                && keys.device()
                        .filter(it -> it.arrangement() == Arrangement.REPLICATED)
                        .isEmpty();
        boolean isAlone = !isCopy() && !version.hasCopies();
        about.put("origin", origin)
                .put("isCopy", isCopy())
                .put("hasCopies", version.hasCopies())
                .put("inTokenBackup", version.isInBackup())
                .put("alwaysSensitive", isConfined && attributes.flag(AttributeType.ALWAYS_SENSITIVE))
                .put("neverExtractable", neverLeft)
                .put("createdInApprovedMode", !isInDevice && attributes.flag(AttributeType.VENDOR_FIPS_APPROVED))
                .put("transportKey", isConfined && isAlone && TransportKeys.isOwn(attributes));
        if (isAlone) {
            restrictions(about, attributes);
        }
        // A key that could leave the token may have been unwrapped or imported again, with other uses.
        if (isAlone && neverLeft) {
            uses(about, attributes);
        }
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
        USAGES.stream().filter(attributes::flag).map(KeyWording::word).forEach(usages::add);
        ArrayNode mechanisms = about.putArray("allowedMechanisms");
        attributes.mechanisms(AttributeType.ALLOWED_MECHANISMS).forEach(it -> mechanisms.add("CKM_" + it.name()));
    }

    private void state(ObjectNode about, KeyValidity validity) {
        if (validity.dependsOnTime() && !keys.time().isAgreed()) {
            throw new Refusal(
                    ProblemKind.UNAVAILABLE, "The state of this key is unknown until the nodes agree on the time.");
        }
        if (validity.startMillis() != Long.MIN_VALUE && validity.startMillis() != KeyDates.NEVER) {
            about.put("activeFrom", Instant.ofEpochMilli(validity.startMillis()).toString());
        }
        if (validity.endMillis() != Long.MAX_VALUE) {
            about.put("activeUntil", Instant.ofEpochMilli(validity.endMillis()).toString());
        }
        about.put("state", validity.stateAt(keys.time().millis()).word());
    }

    private static void limits(ObjectNode about, LimitStatus status, boolean withCounts) {
        ArrayNode limits = about.putArray("limits");
        for (Limit limit : status.limits().limits()) {
            ObjectNode entry = limits.addObject()
                    .put("operation", limit.operation().label())
                    .put("period", limit.isDaily() ? "day" : "total")
                    .put("max", limit.max());
            if (withCounts) {
                entry.put("used", status.used(limit))
                        .put("reserved", status.reserved(limit))
                        .put("blocked", status.count(limit.operation()).isBlocked());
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
    }

    private void creation(ObjectNode about, UserAndTime created) {
        Instant time = Instant.ofEpochMilli(created.atMillis());
        about.put("time", Instant.ofEpochSecond(time.getEpochSecond()).toString())
                .put("by", created.user().name());
        records.of(key, time)
                .ifPresent(record -> about.putObject("auditRecord")
                        .put("node", record.node())
                        .put("sequence", record.sequence())
                        .put(
                                "hash",
                                MerkleHash.ofLeaf(record.line().getBytes(StandardCharsets.UTF_8))
                                        .toHex()));
    }
}
