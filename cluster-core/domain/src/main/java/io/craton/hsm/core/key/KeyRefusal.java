package io.craton.hsm.core.key;

import io.craton.hsm.core.fault.Fault;
import io.craton.hsm.core.fault.Reason;
import io.craton.hsm.core.lifecycle.DuplicatedKeys;
import io.craton.hsm.core.lifecycle.KeyHold;
import io.craton.hsm.core.object.AwsPolicy;
import io.craton.hsm.core.object.KeyTags;
import java.util.List;

/** Why a token refuses a request about a key. The texts are for operators. */
public enum KeyRefusal implements Reason.WithFault {
    NO_SUCH_KEY(Fault.OBJECT_HANDLE_INVALID, "The key does not exist."),
    AMBIGUOUS("Several keys have this name or ID. Select one by its handle."),
    NAME_TAKEN("The token already has a key with this name."),
    ID_TAKEN("The token already has a key with this ID."),
    NOT_GRANTED("The grants of the application do not allow this change of the key."),
    NOT_A_KEY("This needs a private, public or secret key."),
    NOT_DESTROYABLE("A part of the key is marked as not destroyable."),
    WRONG_CERTIFICATE("The certificate or public key belongs to another key."),
    OTHER_KIND("A new version must have the class, key type, privacy and owner of the current one."),
    NO_LOGIN(
            Fault.USER_NOT_LOGGED_IN,
            "No application is logged in to the token, so its private keys cannot be read or created."),
    NOT_ROTATABLE("Only private and secret keys of a type and size that the cluster generates can be rotated."),
    NO_LABEL("The key or its certificate needs a label of at most " + Rotation.MAX_LABEL_BYTES
            + " bytes, which names all its versions."),
    NOT_CURRENT("This is not the current version of the key. It may have just been rotated."),
    ALREADY_STAGED("The next version is staged. Complete that rotation, or destroy the staged version."),
    NOT_STAGED("The key has no staged version."),
    NO_CERTIFICATE("The staged version has no certificate yet. Import it, or force the completion."),
    NOT_TRUSTED("The security officer has not marked the staged version as trusted. Have it marked, or force the"
            + " completion."),
    WRONG_STATE("The state of the key does not allow this. A suspended or pre-active key is not rotated, and a schedule"
            + " rotates only active keys."),
    LABEL_IN_USE("Another object has the label that a version would get, such as NAME.v1. Rename that object."),
    TOO_MANY_VERSIONS("The key has " + VersionLedger.MAX_VERSIONS + " versions. Destroy some old ones."),
    TOO_LARGE("The token is full, or the key has too many public keys and certificates."),
    CHANGED("The key was changed while its successor was generated. Try again."),
    OTHER_UID("The key or secret has another uid, so it is not the one that you have seen. Nothing was changed."),
    NO_SUCH_VERSION(Fault.ARGUMENTS_BAD, "The key or secret has no such version."),
    NOT_READABLE("The key is not exportable."),
    OTHER_EXISTS("Another key or a setting of the token rules out this change."),
    VERSIONS_IN_USE("Set the minimum encryption and decryption versions to the oldest version that you keep, or higher,"
            + " before you destroy the older versions."),
    INVALID_OLDEST(
            Fault.ARGUMENTS_BAD,
            "The oldest version to keep must be between the oldest and the latest one of the key."),
    NO_NEW_VALUE(Fault.ARGUMENTS_BAD, "The request has no value for the new version."),
    NOT_IMPORTED("The latest version of the key was generated, so it takes no imported versions."),
    WOULD_BE_READABLE("The key is exportable, so a wrapped version of it would be readable. Rotate it."),
    VALUE_IN_USE("The key already has this value, as an earlier version."),
    NOT_DUE("The scheduled rotation or deletion is not due."),
    DELETION_HELD("The key was restored after its deletion was scheduled. Cancel the deletion, or schedule it again."),
    AMBIGUOUS_LABEL(
            "The label of the key ends like the suffix of the staged version, which would confuse grants. Rename the"
                    + " key."),
    NO_LIMITS("The staged version lacks usage limits of the current one. Set them, or force the completion."),
    NO_OWN_ID("The current version has no ID (CKA_ID) of its own, so programs find it only by its name. They would get"
            + " the new version for their old data, and could decrypt it to wrong bytes. Give it an ID that they use, or"
            + " force the completion if no old data needs it."),
    NOT_A_RENEWAL("The new certificate cannot take the place of the valid one that the key has."),
    CERTIFICATE_REPLACED(
            "Another request has just changed the certificate of the key. Nothing was changed. Try again."),
    DISABLED("The key or secret is disabled. Enable it first."),
    DELETED("The key or secret is waiting for its deletion. Recover it, or cancel the deletion."),
    DEVICE_UNAVAILABLE(
            Fault.DEVICE_ERROR,
            "The token's device does not answer, or does not have the key. Try again. If this continues, see"
                    + " 'craton-admin device list'."),
    DISABLED_BY_OPERATOR("The key or secret is disabled by an operator. Only an operator can enable or destroy it."),
    SUSPENDED_BY_OPERATOR("The key or secret is suspended by an operator. Only an operator can change or destroy it."),
    DELETED_BY_OPERATOR("An operator has scheduled the deletion of the key. Only an operator can change that."),
    DELETION_PROTECTED(
            "Deletion is not allowed for this key. An application can allow it in the key's configuration, and an"
                    + " operator by removing the constraint deletion-protection."),
    SET_BY_OTHER(
            "An operator or another application has set this restriction or schedule. Only its author or an operator can"
                    + " lift it."),
    NEEDS_APPROVAL("The key needs approval for each use. Only an operator can change, rotate or destroy it."),
    TOO_MANY_COPIES(Fault.DEVICE_MEMORY, "The key has " + DuplicatedKeys.MAX_COPIES + " copies. Destroy some."),
    TOO_LARGE_TO_DESTROY("The key has too many versions and copies for one change. Destroy some old versions first."),
    NOT_AMONG_DELETED(
            Fault.OBJECT_HANDLE_INVALID, "The token keeps no such deleted key. It was erased, or has been undeleted."),
    UNDELETE_KEY_FIRST(
            "This is an earlier version, a copy or an alias of a key that was deleted too. Undelete that key first."),
    CANNOT_NEED_APPROVAL("Only a secret or private key can require approval. For a copy, require it for the original,"
            + " or generate a new key."),
    LIMIT_ON_COPY("This object counts under the limits of its key. Change them on the current version of that key."),
    IMPORT_ONLY("This imported key does not allow generated versions. Import the next version."),
    NOT_MODIFIABLE("The key or secret is not modifiable (CKA_MODIFIABLE)."),
    INVALID_MINIMUM(
            Fault.ARGUMENTS_BAD,
            "A minimum version must be between 1 and the latest version, and the minimum encryption version must not"
                    + " be below the minimum decryption version."),
    INVALID_PERIOD(Fault.ARGUMENTS_BAD, "A version must not expire before it starts."),
    TOO_MANY_TAGS(Fault.ARGUMENTS_BAD, KeyTags.LIMITS),
    TOO_MANY_AWS_GRANTS(
            Fault.ARGUMENTS_BAD,
            "The AWS policy and the AWS grants of a key can have " + AwsPolicy.MAX_BYTES + " bytes together."),
    DEVICE_COPY("In a device, a key can be copied only from a token object to a token object."),
    NO_DEVICE("The token does not keep its keys in a device."),
    CURRENT_VERSION(
            "The current version cannot be destroyed while there are other versions. Destroy those first, or make"
                    + " another version current."),
    WAITING_PERIOD(
            "The key or secret is in a waiting period before its deletion, which only an operator can shorten. Wait"
                    + " until it ends, or cancel the deletion."),
    NOT_DELETED("The key or secret is not waiting for its deletion."),
    FIXED_VALUE("The key was created through the AWS API, whose clients expect that its public key or MAC key never"
            + " changes. Create another key, or have an operator rotate this one."),
    NEEDS_STAGING(
            "The key has no ID of its own, or a new version would lack its certificate, trust, usage limits or a grant."
                    + " This interface cannot stage a new version. Have an operator rotate the key."),
    NOT_UNDOABLE(
            "A rotation can be undone only while the previous version of the key exists and is active. Rotate the key"
                    + " again instead."),
    UNDO_CONSTRAINED(
            "A constraint stops the previous version, or it permits operations that the current one does not. See"
                    + " 'craton-admin key show'."),
    UNDO_LOSES_LIMITS("The previous version lacks usage limits of the current one. Set them first, or remove them from"
            + " the current one."),
    RENAME_WHOLE_KEY(
            "This label names a key with several versions, or an AWS key. An operator can rename the whole key."),
    TOO_LARGE_TO_RENAME("The versions of the key or secret are too large for one change. Destroy some old ones."),
    NOT_RENAMABLE("The key is not modifiable, or its name is reserved."),
    OTHER_IDENTITY(
            Fault.TEMPLATE_INCONSISTENT, "A new object cannot take the UID or the permanent name of another key."),
    OPERATORS_ONLY("Only an operator can make this change."),
    NOT_RECOVERABLE("The deletion was scheduled through another interface. Cancel it there."),
    OTHER_VALUE(Fault.TEMPLATE_INCONSISTENT, "The key accepts only the value that it has had before."),
    NO_VALUE("The key waits for the import of its value."),
    LABEL_REQUIRED(Fault.TEMPLATE_INCOMPLETE, "A new key needs a label, and the file has none for it."),
    CREATION_NOT_GRANTED("The grants of the application do not allow creating this secret or a version of it."),
    REPLACEMENT_NOT_GRANTED("The grants of the application do not allow replacing the current version of the secret."),
    VERSION_MISSING(Fault.ARGUMENTS_BAD, "A write to this secret must name its current version."),
    VERSION_OUTDATED(
            "The secret has another current version. If you are repeating a request, it may have taken effect.");

    private final Fault fault;
    private final String text;

    KeyRefusal(String text) {
        this(Fault.ACTION_PROHIBITED, text);
    }

    KeyRefusal(Fault fault, String text) {
        this.fault = fault;
        this.text = text;
    }

    /** The fault of the refused request. */
    @Override
    public Fault fault() {
        return fault;
    }

    public String text() {
        return text;
    }

    /** Why a key with these holds is refused. */
    public static KeyRefusal of(List<KeyHold> holds) {
        if (holds.contains(KeyHold.DELETION)) {
            return DELETED;
        }
        return holds.contains(KeyHold.OPERATOR) ? DISABLED_BY_OPERATOR : DISABLED;
    }
}
