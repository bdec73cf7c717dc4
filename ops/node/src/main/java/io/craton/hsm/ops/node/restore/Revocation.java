package io.craton.hsm.ops.node.restore;

import com.fasterxml.jackson.databind.JsonNode;
import io.craton.hsm.audit.EditDetail;
import io.craton.hsm.auth.OperatorId;
import io.craton.hsm.auth.Role;
import io.craton.hsm.auth.certificate.CertificateRevocation;
import io.craton.hsm.core.admin.AdminOperation;
import io.craton.hsm.core.application.ApplicationInterface;
import io.craton.hsm.core.application.Credential;
import io.craton.hsm.core.id.ObjectHandle;
import io.craton.hsm.core.key.KeyEdit;
import io.craton.hsm.core.lifecycle.KeyHold;
import io.craton.hsm.core.lifecycle.KeyState;
import io.craton.hsm.core.object.rules.Exemption;
import io.craton.hsm.core.object.rules.KeyPolicy;
import io.craton.hsm.core.time.TimeOfDay;
import io.craton.hsm.formats.record.AuditRecord;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** A change that took access away, as the audit log has it. */
sealed interface Revocation {
    record OfKey(int slot, ObjectHandle key, KeyState to) implements Revocation {}

    /** All versions of the key that has this part were destroyed. */
    record OfAllVersions(int slot, ObjectHandle part) implements Revocation {}

    /** @param main the version, or the oldest one for a hold on the whole key */
    record OfHold(int slot, ObjectHandle main, KeyHold hold) implements Revocation {}

    /** @param main the version, or the oldest one for a constraint of the whole key */
    record OfConstraint(int slot, ObjectHandle main, KeyEdit edit) implements Revocation {
        boolean setsSameAs(Revocation earlier) {
            return earlier instanceof OfConstraint other
                    && other.slot == slot
                    && other.main.equals(main)
                    && other.edit.getClass() == edit.getClass();
        }
    }

    record OfApplication(String name, boolean isDeleted) implements Revocation {}

    record OfGrant(String application, String grant) implements Revocation {}

    record OfCredential(String application, Credential credential) implements Revocation {}

    /** The application has revoked one of its sign-in tokens. */
    record OfSignInToken(String application, long token, Instant expires) implements Revocation {}

    /** The application was forbidden to renew its credentials. */
    record OfSelfRenewal(String application) implements Revocation {}

    record OfInterface(String application, ApplicationInterface removed) implements Revocation {}

    /** The definition that the backup has was removed or replaced. The log has only a digest of the new keys. */
    record OfJwtIssuer(String name) implements Revocation {}

    /** The PIN that the backup has for an application was revoked, removed or replaced. */
    record OfApplicationPin(int slot, String application) implements Revocation {}

    /** A token was made attended, which also removed the PINs of its applications. */
    record OfUnattended(int slot) implements Revocation {}

    /** A token was given the strict key policy. */
    record OfCompatiblePolicy(int slot) implements Revocation {}

    record OfExemption(int slot, Exemption exemption) implements Revocation {}

    /** The password that the backup has was replaced or disabled. */
    record OfBreakGlass() implements Revocation {}

    record OfSignIns(OperatorId operator, boolean withSecondFactor) implements Revocation {}

    /** @param serial empty for all certificates of the operator */
    record OfCertificate(String operator, String serial) implements Revocation {}

    /** Either {@code group} or {@code operator} is empty. */
    record OfRole(String provider, String group, String operator, Role role) implements Revocation {}

    record OfProvider(String name) implements Revocation {}

    /** Any request that is open in the backup may have been carried out or denied since. No record is needed. */
    record OfApprovals() implements Revocation {}

    /**
     * What a record has revoked. A destroyed key is only suspended, because getting it back may be the
     * reason for the restore.
     */
    static List<Revocation> madeBy(AuditRecord record) {
        JsonNode details = record.details();
        String name = details.path("name").asText();
        if (record.operation().equals("DestroyObject")) {
            return keys(record, "object", KeyState.SUSPENDED);
        }
        if (record.operation().equals("DestroyKey")) {
            return destroyed(record);
        }
        if (record.operation().equals("DisableKey")) {
            return holds(record, hold(record).stream());
        }
        if (record.operation().equals("ScheduleKeyDeletion")
                && details.path("disables").asBoolean()) {
            return holds(record, Stream.of(KeyHold.DELETION));
        }
        if (record.operation().equals("CancelKeyDeletion")
                && details.path("disables").asBoolean()) {
            return holds(record, Stream.of(KeyHold.APPLICATION));
        }
        if (record.operation().equals("EditKey")) {
            return constraints(record);
        }
        if (record.operation().equals("RevokeCredential")) {
            return credentials(details, "credential");
        }

        if (record.operation().equals("RevokeSignInToken")) {
            return signInToken(details);
        }
        Optional<KeyState> stopped = newState(record).filter(state -> state != KeyState.ACTIVE);
        if (stopped.isPresent()) {
            return keys(record, "objects", stopped.get());
        }
        return switch (AdminOperation.named(record.operation()).orElse(null)) {
            case KEY_SUSPEND -> keys(record, "objects", KeyState.SUSPENDED);
            case KEY_DEACTIVATE -> keys(record, "objects", KeyState.DEACTIVATED);
            case KEY_COMPROMISE -> keys(record, "objects", KeyState.COMPROMISED);
            case APPLICATION_REVOKE -> List.of(new OfApplication(name, false));
            case APPLICATION_DELETE -> List.of(new OfApplication(name, true));
            case APPLICATION_UNGRANT ->
                List.of(new OfGrant(name, details.path("grant").asText()));
            case OPERATOR_CERTIFICATE_REVOKE -> certificates(details);
            case APPLICATION_SET ->
                Stream.of(
                                credentials(details, "removeCredentials").stream(),
                                interfaces(details, false),
                                selfRenewal(details, false))
                        .flatMap(it -> it)
                        .toList();
            case JWT_ISSUER_SET, JWT_ISSUER_REMOVE -> List.of(new OfJwtIssuer(name));
            case PIN_SET, PIN_REVOKE, PIN_REMOVE -> pin(record);
            case TOKEN_SET_UNATTENDED ->
                details.path("unattended").asBoolean() ? List.of() : List.of(new OfUnattended(record.slot()));
            case TOKEN_SET_POLICY -> policy(record, KeyPolicy.STRICT, "forbid");
            case BREAK_GLASS_ROTATE, BREAK_GLASS_DISABLE -> List.of(new OfBreakGlass());
            case OPERATOR_END_SESSIONS -> signIns(details, false);
            case OPERATOR_RESET_SECOND_FACTOR -> signIns(details, true);
            case ROLE_REVOKE -> roles(details);

            case PROVIDER_REMOVE ->
                List.of(new OfProvider(details.path("provider").asText()));
            case null, default -> List.of();
        };
    }

    /**
     * The revocations that a successful record makes unnecessary: earlier ones, or its own.
     *
     * @param isInBackup something that was created again under a revoked name is the same only if the backup has it
     */
    static List<Revocation> liftedBy(AuditRecord record, boolean isInBackup) {
        JsonNode details = record.details();
        String name = details.path("name").asText();
        if (record.operation().equals("EnableKey")) {
            return holds(
                    record,
                    hold(record).stream()
                            .flatMap(it -> Stream.of(KeyHold.values()).filter(it::lifts)));
        }
        if (record.operation().equals("CancelKeyDeletion")) {
            return holds(record, Stream.of(KeyHold.DELETION));
        }
        if (newState(record).equals(Optional.of(KeyState.ACTIVE))) {
            return keys(record, "objects", KeyState.SUSPENDED);
        }
        return switch (AdminOperation.named(record.operation()).orElse(null)) {
            case KEY_ACTIVATE -> keys(record, "objects", KeyState.SUSPENDED);
            case APPLICATION_GRANT ->
                List.of(new OfGrant(name, details.path("grant").asText()));
            case APPLICATION_SET ->
                Stream.of(
                                credentials(details, "addCredentials").stream(),
                                interfaces(details, true),
                                selfRenewal(details, true))
                        .flatMap(it -> it)
                        .toList();
            case BREAK_GLASS_ROTATE -> isInBackup ? List.of(new OfBreakGlass()) : List.of();
            case OPERATOR_RESET_SECOND_FACTOR -> isInBackup ? signIns(details, true) : List.of();
            case PIN_SET, PIN_REMOVE -> isInBackup ? pin(record) : List.of();
            case TOKEN_SET_UNATTENDED ->
                isInBackup && details.path("unattended").asBoolean()
                        ? List.of(new OfUnattended(record.slot()))
                        : List.of();
            case JWT_ISSUER_SET -> isInBackup ? List.of(new OfJwtIssuer(name)) : List.of();
            case TOKEN_SET_POLICY -> policy(record, KeyPolicy.COMPATIBLE, "allow");
            // A grant for some tokens does not give back a role that was revoked for others.
            case ROLE_GRANT -> details.has("tokens") ? List.of() : roles(details);
            case APPLICATION_CREATE ->
                isInBackup ? List.of(new OfApplication(name, false), new OfApplication(name, true)) : List.of();
            case OPERATOR_CERTIFICATE_CREATE -> isInBackup ? List.of(new OfCertificate(name, "")) : List.of();
            case PROVIDER_SET ->
                isInBackup ? List.of(new OfProvider(details.path("provider").asText())) : List.of();
            case null, default -> List.of();
        };
    }

    /**
     * A record need not list all objects of a key, but it begins with the oldest version. If the backup has any of the
     * destroyed versions, it has that one, and so knows the others.
     */
    private static List<Revocation> destroyed(AuditRecord record) {
        return record.details().path("all_versions").asBoolean()
                ? objects(record, "objects")
                        .limit(1)
                        .<Revocation>map(part -> new OfAllVersions(record.slot(), part))
                        .toList()
                : keys(record, "objects", KeyState.SUSPENDED);
    }

    /** Includes the edits that lift a constraint. They replace earlier ones, and the token then ignores them. */
    private static List<Revocation> constraints(AuditRecord record) {
        List<Revocation> all = new ArrayList<>();
        record.details()
                .forEachEntry((name, value) -> EditDetail.restriction(name, value)
                        .ifPresent(edit -> objects(record, edit instanceof KeyEdit.OfKey ? "objects" : "key")
                                .limit(1)
                                .forEach(main -> all.add(new OfConstraint(record.slot(), main, edit)))));
        return all;
    }

    static Optional<KeyHold> hold(AuditRecord record) {
        return KeyHold.named(record.details().path("hold").asText());
    }

    private static List<Revocation> holds(AuditRecord record, Stream<KeyHold> holds) {
        return holds.<Revocation>flatMap(hold -> objects(record, "objects")
                        .limit(hold.isOnWholeKey() ? 1 : Long.MAX_VALUE)
                        .map(main -> new OfHold(record.slot(), main, hold)))
                .toList();
    }

    private static List<Revocation> policy(AuditRecord record, KeyPolicy keyPolicy, String exemptions) {
        JsonNode details = record.details();
        return Stream.<Revocation>concat(
                        Stream.of(new OfCompatiblePolicy(record.slot()))
                                .filter(_ -> details.path("keyPolicy").asText().equals(keyPolicy.word())),
                        Stream.of(details.path(exemptions).asText().split("[\\[\\], ]+"))
                                .flatMap(word -> Exemption.named(word).stream())
                                .map(it -> new OfExemption(record.slot(), it)))
                .toList();
    }

    private static List<Revocation> pin(AuditRecord record) {
        return List.of(new OfApplicationPin(
                record.slot(), record.details().path("application").asText()));
    }

    /** The state that a request to a token has set. Applications leave no other record of it. */
    private static Optional<KeyState> newState(AuditRecord record) {
        return Stream.of(KeyState.ACTIVE, KeyState.SUSPENDED, KeyState.DEACTIVATED, KeyState.COMPROMISED)
                .filter(state -> record.operation().equals("SetKeyState")
                        && state.word().equals(record.details().path("state").asText()))
                .findFirst();
    }

    private static List<Revocation> keys(AuditRecord record, String detail, KeyState to) {
        return objects(record, detail)
                .<Revocation>map(key -> new OfKey(record.slot(), key, to))
                .toList();
    }

    /** Without an answer, a record has only the key that the request named. */
    private static Stream<ObjectHandle> objects(AuditRecord record, String detail) {
        JsonNode details = record.details();
        return tokenObjects(details.path(detail).asText(details.path("key").asText()));
    }

    /** @param handles separated by commas or spaces */
    static Stream<ObjectHandle> tokenObjects(String handles) {
        return Stream.of(handles.split("[, ]"))
                .filter(text -> text.matches("\\d{1,18}"))
                .map(text -> new ObjectHandle(Long.parseLong(text)))
                .filter(handle -> handle.isWellFormed() && !handle.isSessionObject());
    }

    /** A record has a list as one text. A subject contains commas too, but none that a kind of credential follows. */
    private static List<Revocation> credentials(JsonNode details, String detail) {
        String list = details.path(detail).asText().replaceAll("^\\[|]$", "");
        return Stream.of(list.split(", (?=[a-z-]+:)"))
                .flatMap(Revocation::credential)
                .<Revocation>map(
                        credential -> new OfCredential(details.path("name").asText(), credential))
                .toList();
    }

    /** Most of these tokens have long expired, and need no room among the revocations. */
    private static List<Revocation> signInToken(JsonNode details) {
        Instant expires = Instant.ofEpochMilli(details.path("expiresMillis").asLong());
        return expires.isAfter(TimeOfDay.CLOCK.instant())
                ? List.of(new OfSignInToken(
                        details.path("name").asText(), details.path("id").asLong(), expires))
                : List.of();
    }

    private static Stream<Revocation> selfRenewal(JsonNode details, boolean allowed) {
        return details.path("selfRenewal").asText().equals(String.valueOf(allowed))
                ? Stream.of(new OfSelfRenewal(details.path("name").asText()))
                : Stream.empty();
    }

    /** Those that a change of the interfaces names, or those that it leaves out. */
    private static Stream<Revocation> interfaces(JsonNode details, boolean named) {
        List<String> texts = List.of(details.path("interfaces").asText().split("[\\[\\], ]+", -1));
        return Stream.of(ApplicationInterface.values())
                .filter(it -> details.has("interfaces") && texts.contains(it.text()) == named)
                .map(it -> new OfInterface(details.path("name").asText(), it));
    }

    /** Nothing for an empty list, and for the last entry of a cut list of added credentials. */
    private static Stream<Credential> credential(String text) {
        try {
            return Stream.of(Credential.parse(text));
        } catch (IllegalArgumentException e) {
            return Stream.empty();
        }
    }

    /** The backup may lack the renewal that was named, and have only its predecessors. */
    private static List<Revocation> certificates(JsonNode details) {
        return Stream.concat(
                        Stream.of(CertificateRevocation.serialOf(
                                details.path("serial").asText())),
                        Stream.of(details.path("relatedSerials").asText().split("[\\[\\], ]+"))
                                .filter(CertificateRevocation::isSerial))
                .<Revocation>map(
                        serial -> new OfCertificate(details.path("name").asText(), serial))
                .toList();
    }

    private static List<Revocation> signIns(JsonNode details, boolean withSecondFactor) {
        return OperatorId.of(
                        details.path("provider").asText(), details.path("name").asText())
                .stream()
                .<Revocation>map(operator -> new OfSignIns(operator, withSecondFactor))
                .toList();
    }

    private static List<Revocation> roles(JsonNode details) {
        List<String> labels = List.of(details.path("roles").asText().split("[\\[\\], ]+"));
        return Stream.of(Role.values())
                .filter(role -> labels.contains(role.label()))
                .<Revocation>map(role -> new OfRole(
                        details.path("provider").asText(),
                        details.path("group").asText(),
                        details.path("name").asText(),
                        role))
                .toList();
    }
}
