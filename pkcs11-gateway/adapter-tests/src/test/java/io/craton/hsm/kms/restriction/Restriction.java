package io.craton.hsm.kms.restriction;

import static io.craton.hsm.kms.restriction.KeyClient.Interface.AWS;
import static io.craton.hsm.kms.restriction.KeyClient.Interface.AZURE;
import static io.craton.hsm.kms.restriction.KeyClient.Interface.KMIP;
import static io.craton.hsm.kms.restriction.KeyClient.Interface.NATIVE;
import static io.craton.hsm.kms.restriction.KeyClient.Interface.OPERATOR;
import static io.craton.hsm.kms.restriction.KeyClient.Interface.PKCS11;
import static io.craton.hsm.kms.restriction.KeyClient.Interface.VAULT;
import static io.craton.hsm.kms.restriction.Use.CBC;
import static io.craton.hsm.kms.restriction.Use.DECRYPT;
import static io.craton.hsm.kms.restriction.Use.DESTROY;
import static io.craton.hsm.kms.restriction.Use.ENCRYPT;
import static io.craton.hsm.kms.restriction.Use.EXPORT;
import static io.craton.hsm.kms.restriction.Use.READ;
import static io.craton.hsm.kms.restriction.Use.ROTATE;
import static io.craton.hsm.kms.restriction.Use.SIGN;
import static io.craton.hsm.kms.restriction.Use.VERIFY;

import io.craton.hsm.core.Octets;
import io.craton.hsm.core.lifecycle.KeyDates;
import io.craton.hsm.core.lifecycle.KeyState;
import io.craton.hsm.core.limit.LimitChange;
import io.craton.hsm.core.limit.LimitedOperation;
import io.craton.hsm.core.mechanism.Mechanism;
import io.craton.hsm.core.object.AttributeType;
import io.craton.hsm.core.object.AttributeValue;
import io.craton.hsm.core.object.Attributes;
import io.craton.hsm.kmip.ttlv.Tag;
import io.craton.hsm.kmip.ttlv.value.Operation;
import io.craton.hsm.kmip.ttlv.value.RevocationReasonCode;
import io.craton.hsm.kmip.ttlv.value.UsageLimitsUnit;
import io.craton.hsm.kms.restriction.KeyClient.Interface;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Optional;
import java.util.function.BiConsumer;

/** Every way to restrict a key or secret, with the calls that place and lift it. Each is a row of the generated page. */
enum Restriction {
    KEY_DISABLE(
            Group.DISABLING,
            row(OPERATOR, "`key disable`", Scope.KEY)
                    .stops(ENCRYPT, DECRYPT, EXPORT, SIGN, VERIFY, READ, ROTATE)
                    .switched((by, name, _, on) -> by.operator().setDisabled(name, on))),
    AWS_DISABLE(
            Group.DISABLING,
            row(AWS, "`DisableKey`", Scope.KEY)
                    .stops(ENCRYPT, DECRYPT, EXPORT, SIGN, VERIFY, ROTATE)
                    .switched((by, name, _, on) -> by.aws().call(on ? "DisableKey" : "EnableKey", name, ""))),
    AZURE_DISABLE(
            Group.DISABLING,
            row(AZURE, "`enabled: false`", Scope.VERSION)
                    .stops(ENCRYPT, DECRYPT, EXPORT, SIGN, VERIFY, READ)
                    .switched((by, name, version, on) ->
                            by.azure().update(name, version, "'attributes':{'enabled':%s}", !on))),
    KMIP_ARCHIVE(
            Group.DISABLING,
            row(KMIP, "Archive", Scope.VERSION)
                    .stops(ENCRYPT, DECRYPT, EXPORT, SIGN, READ)
                    .switched((by, name, version, on) ->
                            by.kmip().on(name, version, on ? Operation.ARCHIVE : Operation.RECOVER))),

    KEY_SUSPEND(
            Group.STATES,
            row(OPERATOR, "`key suspend`", Scope.VERSION)
                    .stops(ENCRYPT, SIGN)
                    .leaves(DECRYPT, VERIFY)
                    .switched((by, name, version, on) ->
                            by.operator().setState(name, version, on ? KeyState.SUSPENDED : KeyState.ACTIVE))),
    KEY_DEACTIVATE(
            Group.STATES,
            row(OPERATOR, "`key deactivate`", Scope.VERSION)
                    .stops(ENCRYPT, SIGN)
                    .leaves(DECRYPT, VERIFY)
                    .permanent((by, name, version) -> by.operator().setState(name, version, KeyState.DEACTIVATED))),
    KEY_COMPROMISE(
            Group.STATES,
            row(OPERATOR, "`key compromise`", Scope.VERSION)
                    .stops(ENCRYPT, SIGN)
                    .leaves(DECRYPT, VERIFY)
                    .permanent((by, name, version) -> by.operator().setState(name, version, KeyState.COMPROMISED))),
    KMIP_REVOKE(
            Group.STATES,
            row(KMIP, "Revoke", Scope.VERSION)
                    .stops(ENCRYPT, SIGN)
                    .leaves(DECRYPT, VERIFY)
                    .permanent((by, name, version) ->
                            by.kmip().revoke(name, version, RevocationReasonCode.CESSATION_OF_OPERATION))),

    AZURE_NOT_BEFORE(
            Group.DATES,
            row(AZURE, "`nbf`", Scope.VERSION)
                    .stops(ENCRYPT, SIGN)
                    .leaves(DECRYPT, VERIFY, READ)
                    .switched((by, name, version, on) -> by.azure()
                            .update(
                                    name,
                                    version,
                                    "'attributes':{'nbf':%d}",
                                    by.days(on ? 2 : -4).getEpochSecond()))),
    AZURE_EXPIRY(
            Group.DATES,
            row(AZURE, "`exp`", Scope.VERSION)
                    .stops(ENCRYPT, SIGN)
                    .leaves(DECRYPT, VERIFY, READ)
                    .switched((by, name, version, on) -> by.azure()
                            .update(
                                    name,
                                    version,
                                    "'attributes':{'exp':%d}",
                                    by.days(on ? -2 : 4).getEpochSecond()))),
    KMIP_PROCESS_START(
            Group.DATES,
            row(KMIP, "Process Start Date", Scope.VERSION)
                    .stops(DECRYPT)
                    .leaves(ENCRYPT)
                    .switched((by, name, version, on) ->
                            by.kmip().set(name, version, Tag.PROCESS_START_DATE.of(by.days(on ? 2 : -2))))),
    KMIP_PROTECT_STOP(
            Group.DATES,
            row(KMIP, "Protect Stop Date", Scope.VERSION)
                    .stops(ENCRYPT, SIGN)
                    .leaves(DECRYPT, VERIFY)
                    .permanent((by, name, version) -> {
                        by.kmip().set(name, version, Tag.PROTECT_STOP_DATE.of(by.days(1)));
                        by.passDays(2);
                    })),
    KMIP_DEACTIVATION(
            Group.DATES,
            row(KMIP, "Deactivation Date", Scope.VERSION)
                    .stops(ENCRYPT, SIGN)
                    .leaves(DECRYPT, VERIFY)
                    .permanent((by, name, version) ->
                            by.kmip().set(name, version, Tag.DEACTIVATION_DATE.of(by.days(-2))))),
    PKCS11_END_DATE(
            Group.DATES,
            row(PKCS11, "`CKA_END_DATE`", Scope.VERSION)
                    .stops(ENCRYPT, SIGN)
                    .leaves(DECRYPT, VERIFY)
                    .permanent((by, name, version) -> by.pkcs11()
                            .set(
                                    name,
                                    version,
                                    Attributes.builder().put(AttributeType.END_DATE, KeyDates.encode(by.date(-2)))))),
    NATIVE_VALID_FROM(
            Group.DATES,
            row(NATIVE, "`valid_from`", Scope.KEY)
                    .stops(ENCRYPT)
                    .created((by, name) -> by.nativeApi()
                            .call("CreateKey", name, ",'type':'aes-256','options':{'validFrom':'%s'}", by.date(2)))),
    NATIVE_VALID_UNTIL(
            Group.DATES, row(NATIVE, "`valid_until`", Scope.KEY).stops(ENCRYPT).created((by, name) -> {
                by.nativeApi().call("CreateKey", name, ",'type':'aes-256','options':{'validUntil':'%s'}", by.date(1));
                by.passDays(2);
            })),
    KV_EXPIRY(
            Group.DATES,
            row(VAULT, "`delete_version_after` in KV", Scope.KEY).stops(READ).created((by, name) -> {
                by.vault().post("metadata/" + name, "'delete_version_after':'24h'");
                Use.Subject.SECRET.create(by, name);
                by.vault().read(name);
                by.passDays(2);
            })),

    AZURE_NO_ENCRYPTION(
            Group.OPERATIONS,
            row(AZURE, "`key_ops` that only decrypt", Scope.VERSION)
                    .stops(ENCRYPT)
                    .leaves(DECRYPT)
                    .switched((by, name, version, on) -> by.azure()
                            .update(
                                    name,
                                    version,
                                    "'key_ops':['decrypt','unwrapKey'" + (on ? "" : ",'encrypt','wrapKey'") + "]"))),
    AZURE_NO_DECRYPTION(
            Group.OPERATIONS,
            row(AZURE, "`key_ops` that only encrypt", Scope.VERSION)
                    .stops(DECRYPT)
                    .leaves(ENCRYPT)
                    .switched((by, name, version, on) -> by.azure()
                            .update(
                                    name,
                                    version,
                                    "'key_ops':['encrypt','wrapKey'" + (on ? "" : ",'decrypt','unwrapKey'") + "]"))),
    AZURE_NO_SIGNING(
            Group.OPERATIONS,
            row(AZURE, "`key_ops` that only verify", Scope.VERSION)
                    .stops(SIGN)
                    .leaves(VERIFY)
                    .switched((by, name, version, on) ->
                            by.azure().update(name, version, "'key_ops':['verify'" + (on ? "" : ",'sign'") + "]"))),
    PKCS11_NO_ENCRYPTION(
            Group.OPERATIONS,
            row(PKCS11, "`CKA_ENCRYPT` false", Scope.VERSION)
                    .stops(ENCRYPT)
                    .leaves(DECRYPT)
                    .permanent((by, name, version) ->
                            by.pkcs11().set(name, version, Attributes.builder().put(AttributeType.ENCRYPT, false)))),
    PKCS11_MECHANISMS(
            Group.OPERATIONS,
            row(PKCS11, "`CKA_ALLOWED_MECHANISMS` with only CMAC", Scope.KEY)
                    .stops(ENCRYPT, CBC)
                    .created((by, name) -> by.pkcs11()
                            .generate(
                                    name,
                                    Attributes.builder()
                                            .put(
                                                    AttributeType.ALLOWED_MECHANISMS,
                                                    new AttributeValue.MechanismNames(List.of(Mechanism.AES_CMAC)))))),
    NATIVE_TYPE(
            Group.OPERATIONS,
            row(NATIVE, "The type `aes-256`", Scope.KEY)
                    .stops(CBC)
                    .created((by, name) -> by.nativeApi().create(name))),
    VAULT_TYPE(
            Group.OPERATIONS,
            row(VAULT, "The type `aes256-gcm96`", Scope.KEY)
                    .stops(CBC)
                    .created((by, name) -> by.vault().create(name))),
    AWS_TYPE(
            Group.OPERATIONS,
            row(AWS, "The type `SYMMETRIC_DEFAULT`", Scope.KEY)
                    .stops(CBC)
                    .created((by, name) -> by.aws().create(name))),

    VAULT_MIN_ENCRYPTION(
            Group.VERSIONS,
            row(VAULT, "`min_encryption_version`", Scope.OLDER_VERSIONS)
                    .stops(ENCRYPT)
                    .leaves(DECRYPT)
                    .switched((by, name, version, on) ->
                            by.vault().configure(name, "min_encryption_version", on ? version + 1 : 0))),
    VAULT_MIN_DECRYPTION(
            Group.VERSIONS,
            row(VAULT, "`min_decryption_version`", Scope.OLDER_VERSIONS)
                    .stops(ENCRYPT, DECRYPT, EXPORT, VERIFY)
                    .switched((by, name, version, on) ->
                            by.vault().configure(name, "min_decryption_version", on ? version + 1 : 1))),
    VAULT_NO_ROTATION(
            Group.VERSIONS,
            row(VAULT, "An import without `allow_rotation`", Scope.KEY)
                    .stops(ROTATE)
                    .created((by, name) -> by.vault().importKey(name))),

    OPERATOR_LIMIT(
            Group.LIMITS,
            row(OPERATOR, "`key limit set`", Scope.VERSION)
                    .stops(ENCRYPT)
                    .leaves(DECRYPT)
                    .switched((by, name, version, on) -> {
                        Optional<Long> none = Optional.empty();
                        by.operator()
                                .changeLimits(
                                        name,
                                        version,
                                        on
                                                ? new LimitChange.SetLimits(
                                                        LimitedOperation.ENCRYPT, Optional.of(1L), none, none, none)
                                                : new LimitChange.RemoveLimits(LimitedOperation.ENCRYPT, true, false));
                        by.aws().encrypt(name);
                    })),
    PKCS11_LIMIT(
            Group.LIMITS,
            row(PKCS11, "`CKA_VENDOR_USAGE_LIMITS`", Scope.VERSION)
                    .stops(ENCRYPT)
                    .leaves(DECRYPT)
                    .permanent((by, name, version) -> {
                        Octets limit = Octets.wrap("encrypt=1".getBytes(StandardCharsets.US_ASCII));
                        by.pkcs11()
                                .set(name, version, Attributes.builder().put(AttributeType.VENDOR_USAGE_LIMITS, limit));
                        by.azure().encrypt(name);
                    })),
    KMIP_LIMIT(
            Group.LIMITS,
            row(KMIP, "Usage Limits", Scope.VERSION)
                    .stops(ENCRYPT)
                    .leaves(DECRYPT)
                    .permanent((by, name, version) -> {
                        by.kmip()
                                .set(
                                        name,
                                        version,
                                        Tag.USAGE_LIMITS.of(
                                                Tag.USAGE_LIMITS_TOTAL.longInteger(1), UsageLimitsUnit.OBJECT.item()));
                        by.vault().encrypt(name);
                    })),

    KMIP_UNEXTRACTABLE(
            Group.VALUES,
            row(KMIP, "Extractable false", Scope.VERSION)
                    .stops(EXPORT, READ)
                    .leaves(ENCRYPT, DECRYPT)
                    .permanent((by, name, version) -> by.kmip().set(name, version, Tag.EXTRACTABLE.of(false)))),
    KMIP_SENSITIVE(
            Group.VALUES,
            row(KMIP, "Sensitive true", Scope.VERSION)
                    .stops(EXPORT, READ)
                    .leaves(ENCRYPT, DECRYPT)
                    .permanent((by, name, version) -> by.kmip().set(name, version, Tag.SENSITIVE.of(true)))),
    PKCS11_UNEXTRACTABLE(
            Group.VALUES,
            row(PKCS11, "`CKA_EXTRACTABLE` false", Scope.VERSION)
                    .stops(EXPORT)
                    .leaves(ENCRYPT, DECRYPT)
                    .permanent((by, name, version) -> by.pkcs11()
                            .set(name, version, Attributes.builder().put(AttributeType.EXTRACTABLE, false)))),

    AWS_DELETION(
            Group.DELETION,
            row(AWS, "`ScheduleKeyDeletion`", Scope.KEY)
                    .stops(ENCRYPT, DECRYPT, EXPORT, SIGN, VERIFY, ROTATE)
                    .switched((by, name, _, on) -> {
                        by.aws().call(on ? "ScheduleKeyDeletion" : "CancelKeyDeletion", name, "");
                        if (!on) {
                            by.aws().call("EnableKey", name, "");
                        }
                    })),
    AZURE_DELETION(
            Group.DELETION,
            row(AZURE, "Deleting a key or secret", Scope.KEY)
                    .stops(ENCRYPT, DECRYPT, EXPORT, SIGN, VERIFY, READ, ROTATE)
                    .switched((by, name, _, on) -> by.azure()
                            .send(
                                    (on ? "DELETE /%s/%s" : "POST /deleted%s/%s/recover")
                                            .formatted(by.azure().collectionOf(name), name),
                                    ""))),
    AWS_WAITING_PERIOD(
            Group.DELETION,
            row(AWS, "The waiting period of `ScheduleKeyDeletion`", Scope.KEY)
                    .stops(DESTROY)
                    .endedBy(OPERATOR)
                    .switched(AWS_DELETION.calls)),
    AZURE_RETENTION(
            Group.DELETION,
            row(AZURE, "The retention of a deleted key", Scope.KEY)
                    .stops(DESTROY)
                    .endedBy(AZURE, OPERATOR)
                    .switched(AZURE_DELETION.calls)),
    KV_DELETION(
            Group.DELETION,
            row(VAULT, "Deleting a version in KV", Scope.VERSION)
                    .stops(READ)
                    .switched((by, name, version, on) ->
                            by.vault().post((on ? "delete/" : "undelete/") + name, "'versions':[%d]", version))),
    VAULT_PROTECTION(
            Group.DELETION,
            row(VAULT, "`deletion_allowed: false`", Scope.KEY)
                    .stops(DESTROY)
                    .leaves(ENCRYPT, DECRYPT)
                    .switched((by, name, _, on) -> by.vault().configure(name, "deletion_allowed", !on))),
    PKCS11_PROTECTION(
            Group.DELETION,
            row(PKCS11, "`CKA_DESTROYABLE` false", Scope.KEY)
                    .stops(DESTROY)
                    .created((by, name) ->
                            by.pkcs11().generate(name, Attributes.builder().put(AttributeType.DESTROYABLE, false))));

    /** A section of the page. */
    enum Group {
        DISABLING("Disabling a key"),
        STATES("States"),
        DATES("Dates"),
        OPERATIONS("Permitted operations and mechanisms"),
        VERSIONS("Versions"),
        LIMITS("Usage limits that are used up"),
        VALUES("Keeping a value in the token"),
        DELETION("Deletion");

        final String title;

        Group(String title) {
            this.title = title;
        }
    }

    /** What a restriction covers if it is placed on one version. */
    enum Scope {
        KEY,
        VERSION,
        /** That version, which is not the current one, and all before it. */
        OLDER_VERSIONS
    }

    /** How a restriction begins and ends. */
    enum Life {
        LIFTABLE,
        /** The interface that places it cannot lift it. */
        PERMANENT,
        /** Placing it creates the key or secret. */
        FROM_CREATION
    }

    private interface Switch {
        void set(Clients by, String name, int version, boolean isOn);
    }

    private interface Change {
        void apply(Clients by, String name, int version);
    }

    final Group group;
    final Interface through;
    final String title;
    final Scope scope;
    final Life life;

    @SuppressWarnings("ImmutableEnumChecker") // List.of
    final List<Use> stopped;

    /** Some of the uses that must go on working. */
    @SuppressWarnings("ImmutableEnumChecker") // List.of
    final List<Use> left;

    /** The interfaces that have the authority to end a waiting period, by destroying the key. */
    @SuppressWarnings("ImmutableEnumChecker") // List.of
    final List<Interface> endedBy;

    @SuppressWarnings("ImmutableEnumChecker") // It has no state.
    private final Switch calls;

    Restriction(Group group, Row row) {
        this.group = group;
        this.through = row.through;
        this.title = row.title;
        this.scope = row.scope;
        this.life = row.life;
        this.stopped = row.stopped;
        this.left = row.left;
        this.endedBy = row.endedBy;
        this.calls = row.calls;
    }

    void place(Clients by, String name, int version) {
        calls.set(by, name, version, true);
    }

    void lift(Clients by, String name, int version) {
        calls.set(by, name, version, false);
    }

    private static Row row(Interface through, String title, Scope scope) {
        return new Row(through, title, scope);
    }

    private static final class Row {
        final Interface through;
        final String title;
        final Scope scope;
        Life life = Life.LIFTABLE;
        List<Use> stopped = List.of();
        List<Use> left = List.of();
        List<Interface> endedBy = List.of();
        Switch calls = (_, _, _, _) -> {};

        Row(Interface through, String title, Scope scope) {
            this.through = through;
            this.title = title;
            this.scope = scope;
        }

        Row stops(Use... uses) {
            stopped = List.of(uses);
            return this;
        }

        Row leaves(Use... uses) {
            left = List.of(uses);
            return this;
        }

        Row endedBy(Interface... authorities) {
            endedBy = List.of(authorities);
            return this;
        }

        Row switched(Switch chosen) {
            calls = chosen;
            return this;
        }

        Row permanent(Change change) {
            life = Life.PERMANENT;
            return switched((by, name, version, _) -> change.apply(by, name, version));
        }

        Row created(BiConsumer<Clients, String> creation) {
            life = Life.FROM_CREATION;
            return switched((by, name, _, _) -> creation.accept(by, name));
        }
    }
}
