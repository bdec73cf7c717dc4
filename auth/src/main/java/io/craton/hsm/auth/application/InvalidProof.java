package io.craton.hsm.auth.application;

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

        private OtherInterface(String application, String reason) {
            super(application, reason);
        }
    }

    private final String application;

    InvalidProof(String reason) {
        this(AllowList.UNKNOWN_APPLICATION, reason);
    }

    static InvalidProof of(AllowList.Rejection rejection) {
        String application = rejection.application().orElse(AllowList.UNKNOWN_APPLICATION);
        return rejection.isOtherInterface()
                ? new OtherInterface(application, rejection.reason())
                : new InvalidProof(application, rejection.reason());
    }

    /** @param application the one that the proof belonged to */
    InvalidProof(String application, String reason) {
        super(reason, null, false, false);
        this.application = application;
    }

    String application() {
        return application;
    }
}
