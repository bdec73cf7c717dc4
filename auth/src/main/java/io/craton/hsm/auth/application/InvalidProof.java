package io.craton.hsm.auth.application;

/** Why a proof is refused. The message is for the audit log, never for the client, and has no part of a secret. */
sealed class InvalidProof extends Exception {
    private static final long serialVersionUID = 1;

    /** The client is told this much, because AWS clients expect it. */
    static final class WrongSignature extends InvalidProof {
        private static final long serialVersionUID = 1;

        WrongSignature(String reason) {
            super(reason);
        }
    }

    private final String application;

    InvalidProof(String reason) {
        this(AllowList.UNKNOWN_APPLICATION, reason);
    }

    InvalidProof(AllowList.Rejection rejection) {
        this(rejection.application().orElse(AllowList.UNKNOWN_APPLICATION), rejection.reason());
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
