package io.craton.hsm.auth.application;

import io.craton.hsm.core.access.AccessPolicy;
import io.craton.hsm.core.application.ApplicationInterface;
import io.craton.hsm.core.application.ClientProfile;
import io.craton.hsm.core.audit.AuditAction;
import io.craton.hsm.core.fault.Refusal;
import io.craton.hsm.core.hsm.Peer;
import java.security.cert.X509Certificate;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Decides which application sent a request. Every request is checked again, so revocations apply at once. Thread-safe. */
public interface ApplicationAuthenticator {
    /** What a client presents. */
    sealed interface Proof {
        /** An API token, a JWT, or a {@link SignInToken}. */
        record Bearer(String token) implements Proof {
            /** Whether it has the form of a {@link SignInToken}. */
            public boolean isSignInToken() {
                return token.startsWith(SignInTokens.PREFIX);
            }

            @Override
            public String toString() {
                return "a bearer token";
            }
        }

        /** The chain that the TLS handshake has verified, starting with the client's certificate. */
        record Certificate(List<X509Certificate> chain) implements Proof {}

        /**
         * A request that is signed with an access key (AWS Signature Version 4). The caller has checked its time and
         * its service.
         *
         * @param scope {@code DATE/REGION/SERVICE/aws4_request}
         * @param signature in lower-case hexadecimal
         */
        record SignedRequest(String accessKeyId, String scope, String stringToSign, String signature) implements Proof {
            @Override
            public String toString() {
                return "a signed request";
            }
        }
    }

    /**
     * @param expires when the proof stops being valid; null if it does not say
     * @param credential what the audit log calls the credential, such as {@code token:ID}
     * @param subject of a JWT; empty for other credentials
     * @param isRenewable whether it is a sign-in token for which {@link #extend} is meant to be called
     */
    record Authenticated(
            Peer.Named peer,
            AccessPolicy policy,
            @Nullable Instant expires,
            ClientProfile profile,
            String credential,
            String subject,
            boolean isRenewable) {}

    /**
     * How long a sign-in token lasts, unless its parent or credential ends earlier.
     *
     * @param first from its issue
     * @param renewal the most that a renewal gives, from its own time; zero if there are no renewals
     * @param total from its issue, with all renewals
     */
    record Lifetime(Duration first, Duration renewal, Duration total) {}

    /**
     * A short-lived bearer token that every node accepts while the credential that obtained it stays valid.
     *
     * @param application as the token proves it
     */
    record SignInToken(String token, Authenticated application, Instant expires) {
        @Override
        public String toString() {
            return "a sign-in token";
        }
    }

    /**
     * @param address the client's IP address
     * @throws Refusal WRONG_SECRET for a wrong signature with a known access key, NOT_ALLOWED for a credential of
     *     another interface, NOT_SIGNED_IN whatever else is wrong with the proof, TOO_MANY_ATTEMPTS after many failures,
     *     and UNAVAILABLE if this node may have missed a revocation
     */
    Authenticated authenticate(Proof proof, ApplicationInterface used, String address);

    /**
     * Exchanges a proof for a token, for protocols whose clients sign in first.
     *
     * @throws Refusal as {@link #authenticate}, and if the proof is itself a sign-in token
     */
    SignInToken signIn(Proof proof, ApplicationInterface used, String address);

    /**
     * Makes a child: a token with the rights of a proof, which may be a sign-in token. It ends with that proof at the latest.
     *
     * @throws Refusal as {@link #authenticate}, and if the proof has too many ancestors
     */
    SignInToken delegate(Proof proof, Lifetime lifetime, ApplicationInterface used, String address);

    /**
     * Lets a sign-in token last for {@code wanted} from now, as far as its {@link Lifetime}, its ancestors and the registry
     * allow. It never shortens a token, and changes no other proof.
     *
     * @param wanted zero for the token's first lifetime
     * @return the proof's application, with its new expiry
     * @throws Refusal as {@link #authenticate} and {@link RenewalStore#change}
     */
    Authenticated extend(Proof proof, Duration wanted, ApplicationInterface used, String address);

    /**
     * Ends a sign-in token or an API token on every node, with all its descendants.
     *
     * @return what the audit log needs to repeat that
     * @throws Refusal as {@link #authenticate} and {@link RenewalStore#change}, and for any other proof
     */
    AuditAction revoke(Proof proof, ApplicationInterface used, String address);

    /**
     * The secret that a client should use from now on.
     *
     * @param application its {@code expires} is that of this secret
     * @param isNew whether it differs from the one that the client has shown
     */
    record Renewed(String secret, Authenticated application, boolean isNew) {
        @Override
        public String toString() {
            return "a renewed secret";
        }
    }

    /**
     * Renews an API token or access key if that is due, whatever the interfaces of its application. Repeating the call
     * with the same secret gives the same result.
     *
     * @param shown an API token, or {@code ID:SECRET} of an access key
     * @throws Refusal as {@link #authenticate}, and NOT_ALLOWED if an operator has forbidden it
     */
    Renewed renew(String shown, String address);
}
