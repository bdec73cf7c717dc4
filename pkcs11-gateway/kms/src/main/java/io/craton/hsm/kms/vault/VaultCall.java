package io.craton.hsm.kms.vault;

import io.craton.hsm.auth.application.ApplicationAuthenticator.Authenticated;
import io.craton.hsm.core.key.Availability;
import io.craton.hsm.core.key.Key;
import io.craton.hsm.core.key.Obstacle;
import io.craton.hsm.keys.KeyService;
import io.craton.hsm.kms.KmsRequest;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/** The context of one Vault route: its parameters, the application, the mount and the warnings. Not thread-safe. */
public final class VaultCall {
    private static final Pattern ROOT_NAMESPACE = Pattern.compile("/*(root/*)?");

    private final VaultRequest request;
    private final Parameters parameters;
    private final @Nullable Authenticated application;
    private final @Nullable Mount mount;
    private final List<String> warnings = new ArrayList<>();
    private boolean hasWarnedOfNested;

    VaultCall(VaultRequest request, Parameters parameters, @Nullable Authenticated application, @Nullable Mount mount) {
        this.request = request;
        this.parameters = parameters;
        this.application = application;
        this.mount = mount;
    }

    public KmsRequest request() {
        return request.http();
    }

    /** Empty if the client sent only its certificate. */
    public Optional<String> token() {
        return request.token();
    }

    public boolean isRead() {
        return request.operation() == VaultRequest.Operation.READ;
    }

    public Parameters parameters() {
        return parameters;
    }

    public String name() {
        return parameters.requiredText("name");
    }

    public Authenticated application() {
        return Objects.requireNonNull(application, "the route needs no credential");
    }

    public KeyService keys() {
        return Objects.requireNonNull(mount, "the route has no mount").keys();
    }

    /** As the client wrote it, without a slash. */
    public String mount() {
        return request.path().getFirst();
    }

    public void warn(String warning) {
        if (!warnings.contains(warning)) {
            warnings.add(warning);
        }
    }

    /** Warns if an option is given that Vault ignores, although a client could take it for a protection. */
    public void ignore(Parameters given, String name, String reason) {
        if (given.isGiven(name)) {
            warn("The option \"" + name + "\" was ignored. " + reason);
        }
    }

    /** Warns of the members of a nested object that the handler has not asked for, for the first such object. */
    public void warnOfUnknown(Parameters nested) {
        if (!hasWarnedOfNested) {
            List<String> unknown = nested.unknown();
            hasWarnedOfNested = !unknown.isEmpty();
            warnOf(unknown);
        }
    }

    private void warnOf(List<String> unknown) {
        if (!unknown.isEmpty()) {
            warn("Endpoint ignored these unrecognized parameters: [" + String.join(" ", unknown) + "]");
        }
    }

    /** Called once, after the handler. */
    List<String> warnings(Reply reply) {
        warnOf(parameters.unknown());
        if (request.hasBody() && !request.query().isEmpty()) {
            warn("Endpoint ignored the query. Send the parameters in the body.");
        }
        String namespace = request().header("x-vault-namespace").orElse("");
        // A warning would turn the status 204 into 200, which some clients take for a failure.
        if (reply.content() != null && !ROOT_NAMESPACE.matcher(namespace).matches()) {
            warn("The namespace was ignored. Only mounts and grants separate keys and secrets.");
        }
        return warnings;
    }

    /** Vault's descriptions have no field for this, so a restricted key or secret gets a warning. */
    public void warnIfRestricted(Key key) {
        Availability now = keys().availability(key);
        // KV has fields for deleted and destroyed versions.
        if (!Set.of(Obstacle.SOFT_DELETED, Obstacle.NO_VALUE).containsAll(now.obstacles())) {
            warn((key.main().isKey() ? "The key is " : "The secret is ") + now.inWords() + ".");
        }
    }
}
