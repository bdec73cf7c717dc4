package io.craton.hsm.auth.application;

import java.util.Optional;

/** Why a proof is refused. The message is for the audit log, and has no part of a secret. */
sealed class InvalidProof extends Exception {
    private static final long serialVersionUID = 1;

    /** The client is told this much, because AWS clients expect it. */
    static final class WrongSignature extends InvalidProof {
        private static final long serialVersionUID = 1;

        WrongSignature(String reason) {
            super(reason);
        }
    }

    /** The client has proved who it is, so it may learn the reason. */
    static final class OtherInterface extends InvalidProof {
        private static final long serialVersionUID = 1;

        private OtherInterface(Optional<String> application, String reason) {
            super(application, reason);
        }
    }

    private final transient Optional<String> application;
    private String credential = "";

    InvalidProof(String reason) {
        this(Optional.empty(), reason);
    }

    /** @param application the one that the proof belonged to */
    InvalidProof(String application, String reason) {
        this(Optional.of(application), reason);
    }

    private InvalidProof(Optional<String> application, String reason) {
        super(reason, null, false, false);
        this.application = application;
    }

    static InvalidProof of(AllowList.Rejection rejection) {
        return rejection.isOtherInterface()
                ? new OtherInterface(rejection.application(), rejection.reason())
                : new InvalidProof(rejection.application(), rejection.reason());
    }

    /** Adds what the audit log calls the credential, such as {@code token:ID}. */
    InvalidProof with(String shown) {
        credential = shown;
        return this;
    }

    RefusedClient from(String address) {
        return new RefusedClient(address, application, credential, String.valueOf(getMessage()));
    }
}
