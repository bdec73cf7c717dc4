package io.craton.hsm.ops.api.application;

import io.craton.hsm.core.admin.AdminOperation;
import io.craton.hsm.core.application.SecretKind;
import io.craton.hsm.ops.api.AuditedRequest;
import io.craton.hsm.ops.api.AuditedResponse;
import io.craton.hsm.ops.api.Empty;
import io.craton.hsm.ops.api.Endpoint;
import io.craton.hsm.ops.api.HasMessage;
import io.craton.hsm.ops.api.NotAudited;
import io.craton.hsm.ops.api.NotCached;
import java.time.Instant;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** The operations on registered applications. All but {@link #CREATE} and {@link #LIST} have the path variable {@code name}. */
public final class ApplicationApi {
    public static final Endpoint<ApplicationQuery, ApplicationEntry> SHOW =
            new Endpoint<>(AdminOperation.APPLICATION_SHOW, ApplicationQuery.class, ApplicationEntry.class);
    public static final Endpoint<Empty, ApplicationChanged> DELETE =
            new Endpoint<>(AdminOperation.APPLICATION_DELETE, Empty.class, ApplicationChanged.class);
    public static final Endpoint<NewApplication, ApplicationChanged> CREATE =
            new Endpoint<>(AdminOperation.APPLICATION_CREATE, NewApplication.class, ApplicationChanged.class);
    public static final Endpoint<ApplicationChange, ApplicationChanged> SET =
            new Endpoint<>(AdminOperation.APPLICATION_SET, ApplicationChange.class, ApplicationChanged.class);
    public static final Endpoint<GrantRequest, ApplicationChanged> GRANT =
            new Endpoint<>(AdminOperation.APPLICATION_GRANT, GrantRequest.class, ApplicationChanged.class);
    public static final Endpoint<GrantRequest, ApplicationChanged> UNGRANT =
            new Endpoint<>(AdminOperation.APPLICATION_UNGRANT, GrantRequest.class, ApplicationChanged.class);
    public static final Endpoint<Empty, ApplicationChanged> REVOKE =
            new Endpoint<>(AdminOperation.APPLICATION_REVOKE, Empty.class, ApplicationChanged.class);
    public static final Endpoint<KeyFilter, RegisteredApplications> LIST =
            new Endpoint<>(AdminOperation.APPLICATION_LIST_REGISTERED, KeyFilter.class, RegisteredApplications.class);

    /** @param keys whether to search the tokens for the keys that the grants select */
    public record ApplicationQuery(@Nullable Boolean keys) {}

    /**
     * @param interfaces on which its credentials work, such as {@code pkcs11} or {@code vault}; at least one
     * @param credentials none by default
     * @param selfRenewal whether it may renew its own credentials; true by default
     */
    public record NewApplication(
            String name,
            @Nullable String description,
            List<String> interfaces,
            @Nullable List<String> credentials,
            @Nullable LimitSettings limits,
            @Nullable String profile,
            @Nullable Boolean selfRenewal)
            implements AuditedRequest {
        public NewApplication(
                String name,
                @Nullable String description,
                List<String> interfaces,
                @Nullable List<String> credentials,
                @Nullable LimitSettings limits,
                @Nullable String profile) {
            this(name, description, interfaces, credentials, limits, profile, null);
        }
    }

    /** An absent field stays as it is. {@code interfaces} replaces all of them. */
    public record ApplicationChange(
            @Nullable String description,
            @Nullable List<String> interfaces,
            @Nullable List<String> addCredentials,
            @Nullable List<String> removeCredentials,
            @Nullable LimitSettings limits,
            @Nullable String profile,
            @Nullable Boolean selfRenewal)
            implements AuditedRequest {
        public static ApplicationChange ofCredentials(@Nullable List<String> added, @Nullable List<String> removed) {
            return new ApplicationChange(null, null, added, removed, null, null, null);
        }
    }

    /**
     * An absent limit stays as it is. 0 means no limit for the rates, and the node's default for the others.
     *
     * @param connections to each node
     * @param sessions on each node
     * @param requestMegabytes the memory for long requests on each node
     */
    public record LimitSettings(
            @Nullable Integer signaturesPerSecond,
            @Nullable Integer operationsPerSecond,
            @Nullable Integer connections,
            @Nullable Integer sessions,
            @Nullable Integer requestMegabytes) {
        public static final LimitSettings NONE = new LimitSettings(null, null, null, null, null);
    }

    /** @param grant for example {@code slot=0 label=web allow=use} */
    public record GrantRequest(String grant) implements AuditedRequest {}

    /**
     * A committed change.
     *
     * @param application absent if it was deleted, and after a change of a JWT issuer
     * @param unconfirmedNodes the nodes that have not confirmed that the change is in effect
     * @param sessionsClosed only for a revocation: whether every token has confirmed the end of the sessions
     * @param words what is in effect, in sentences, with a hint if a new grant matches no key
     */
    public record ApplicationChanged(
            @Nullable ApplicationEntry application,
            List<String> unconfirmedNodes,
            @Nullable Boolean sessionsClosed,
            String words)
            implements HasMessage {}

    /** @param days how long it is valid; 90 by default */
    public record SecretLifetime(@Nullable Integer days) implements AuditedRequest {}

    /** @param secret the API token or the secret access key, which no other response has */
    public record NewCredential(
            @NotAudited String secret,
            String id,
            Instant expiresAt,

            @NotAudited List<String> unconfirmedNodes,
            @NotAudited String words)
            implements NotCached, AuditedResponse, HasMessage {
        @Override
        public String toString() {
            return "(secret)";
        }
    }

    /**
     * With any field, only grants that may cover such a key are listed. A grant that selects keys by an attribute that
     * is not given here is listed too.
     *
     * @param keyId hexadecimal
     */
    public record KeyFilter(
            @Nullable Integer slot,
            @Nullable String keyLabel,
            @Nullable String keyId) {}

    public record RegisteredApplications(List<ApplicationEntry> applications) {}

    private ApplicationApi() {}

    public static Endpoint<SecretLifetime, NewCredential> creation(SecretKind kind) {
        return new Endpoint<>(kind.creation(), SecretLifetime.class, NewCredential.class);
    }
}
