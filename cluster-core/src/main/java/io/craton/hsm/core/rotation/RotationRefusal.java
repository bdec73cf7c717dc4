package io.craton.hsm.core.rotation;

/** Why a token refuses a rotation or a change of a schedule. The texts are for operators. */
public enum RotationRefusal {
    NO_SUCH_KEY("The key does not exist."),
    NO_LOGIN("No application is logged in to the token, so its private keys cannot be read or created."),
    NOT_ROTATABLE("Only private and secret keys of a type and size that the cluster generates can be rotated."),
    NO_LABEL("The key or its certificate needs a label of at most " + Rotation.MAX_LABEL_BYTES
            + " bytes, which names all its versions."),
    NOT_CURRENT("This is not the current version of the key. It may have just been rotated."),
    ALREADY_STAGED("The next version is staged. Complete that rotation, or destroy the staged version."),
    NOT_STAGED("The key has no staged version."),
    NO_CERTIFICATE("The staged version has no certificate yet. Import it, or force the completion."),
    NOT_TRUSTED(
            "The security officer has not marked the staged version as trusted. Have it marked, or force the completion."),
    WRONG_STATE(
            "The state of the key does not allow this. A suspended or pre-active key is not rotated, and a schedule rotates only active keys."),
    LABEL_IN_USE("Another object has the label that a version would get, such as NAME.v1. Rename that object."),
    TOO_MANY_VERSIONS("The key has " + RotationLedger.MAX_VERSIONS + " versions. Destroy some old ones."),
    TOO_MANY_SCHEDULES("The token has " + RotationLedger.MAX_SCHEDULES + " schedules. Remove some."),
    TOO_LARGE("The token is full, or the key has too many public keys and certificates."),
    CHANGED("The key was changed while its successor was generated. Try again."),
    NOT_DUE("The scheduled rotation is not due."),
    AMBIGUOUS_LABEL(
            "The label of the key ends like the suffix of the staged version, which would confuse grants. Rename the key."),
    NO_LIMITS("The staged version lacks usage limits of the current one. Set them, or force the completion.");

    private final String text;

    RotationRefusal(String text) {
        this.text = text;
    }

    public String text() {
        return text;
    }
}
