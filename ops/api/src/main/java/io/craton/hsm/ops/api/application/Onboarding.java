package io.craton.hsm.ops.api.application;

import io.craton.hsm.core.access.Grant;
import io.craton.hsm.core.application.ApplicationInterface;
import io.craton.hsm.core.application.ApplicationMachine;
import io.craton.hsm.core.application.Credential;
import io.craton.hsm.ops.api.Empty;
import io.craton.hsm.ops.api.Endpoint;
import io.craton.hsm.ops.api.application.ApplicationApi.ApplicationChange;
import io.craton.hsm.ops.api.application.ApplicationApi.ApplicationQuery;
import io.craton.hsm.ops.api.application.ApplicationApi.GrantRequest;
import io.craton.hsm.ops.api.application.ApplicationApi.NewApplication;
import io.craton.hsm.ops.api.application.ApplicationEntry.Rule;
import io.craton.hsm.ops.api.token.SlotView;
import io.craton.hsm.ops.api.token.TokenApi;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Onboards an application, for the command line and the console. It makes only the changes that are missing, each as
 * an ordinary operation with its own approvals and audit record, so it can be repeated. It never changes
 * what an earlier run or an operator has set: if that contradicts the plan, it fails. Not thread-safe.
 *
 * @param <X> how the caller reports a failure
 */
public final class Onboarding<X extends Exception> {
    /** In place of the credentials of an application that gets none yet. */
    private static final List<String> NO_CREDENTIAL = List.of("none");

    /** The admin API, as the signed-in operator. */
    public interface Calls<X extends Exception> {
        /** @param path the value of the path variable, if there is one */
        <Q extends Record, R extends Record> R call(Endpoint<Q, R> endpoint, Q request, Object... path) throws X;

        /** The application of the plan; empty if it does not exist. */
        Optional<ApplicationEntry> find() throws X;

        /** Sets the PIN of the application. Only the caller handles PINs. */
        void setPin(int slot) throws X;

        /** Whether the caller still has the PIN that an earlier run has set. */
        boolean hasPin() throws X;

        X refusal(String reason);

        /** The refusal for an application that an operator could change to match the plan. */
        default X refusal(String reason, Difference difference, String value) {
            return refusal(reason);
        }
    }

    /** How an existing application differs from the plan. Each has a value. */
    public enum Difference {
        /** The value is the clients of the plan, separated by commas. */
        INTERFACES,
        /** The value is the description of the plan. */
        DESCRIPTION,
        /** The value is a credential that the application has. */
        CREDENTIAL
    }

    /**
     * @param clients their interfaces are those of the application; the first gets the credential and the settings
     * @param credentials what already identifies the application, including what an earlier run has created
     * @param ownPin whether it gets a PIN for the token of the grant
     */
    public record Plan(
            String name,
            List<ClientKind> clients,
            @Nullable String description,
            List<String> credentials,
            @Nullable Grant grant,
            boolean ownPin) {
        /** @throws IllegalArgumentException with a message for the operator */
        public Plan {
            ApplicationMachine.requireName(name);
            clients = List.copyOf(clients);

            ClientKind client = clients.getFirst();
            List<Credential> parsed = credentials.equals(NO_CREDENTIAL)
                    ? List.of()
                    : credentials.stream().map(Credential::parse).toList();
            if (!client.api().isPkcs11()
                    && clients.stream().anyMatch(it -> it.api().isPkcs11())) {
                throw new IllegalArgumentException(
                        "name PKCS#11 first: the certificates of its applications work nowhere else");
            }
            // The text of a secret's credential has no expiry.
            Optional<String> missing = client.api().missingAmong(parsed, Long.MIN_VALUE);
            if (missing.isPresent() && (!parsed.isEmpty() || client.api() == ClientInterface.PKCS11_LOCAL)) {
                throw new IllegalArgumentException(client.title() + " " + missing.get() + " as its credential");
            }
            if (ownPin
                    && (!client.api().isPkcs11()
                            || grant == null
                            || grant.slots().numbers().size() != 1)) {
                throw new IllegalArgumentException("only a PKCS#11 application with a grant on one token gets a PIN");
            }
            credentials = parsed.stream().map(Credential::text).toList();
        }

        public Plan with(String credential) {
            return new Plan(name, clients, description, List.of(credential), grant, ownPin);
        }

        public ClientKind client() {
            return clients.getFirst();
        }
    }

    /** @param hints sentences about what is left to do */
    public record Registered(ApplicationEntry application, String authorities, String settings, List<String> hints) {}

    private final Calls<X> api;
    private final Plan plan;
    private final List<String> hints = new ArrayList<>();

    public Onboarding(Calls<X> api, Plan plan) {
        this.api = api;
        this.plan = plan;
    }

    /**
     * Does everything but create a credential that is shown only once. That comes last, so that no failure loses it.
     *
     * @param directory where the settings expect the application's files
     */
    public Registered register(String directory) throws X {
        List<String> interfaces = ClientKind.interfacesOf(plan.clients());
        String profile = ClientKind.profileOf(plan.clients()).text();
        Optional<ApplicationEntry> existing = api.find();
        boolean isGranted = false;
        if (existing.isPresent()) {
            requireSame(existing.get(), interfaces, profile);
            requireUsable(existing.get());
            isGranted = isGranted(existing.get());
            resume(existing.get());
        } else {
            requireNoSecret();
            api.call(
                    ApplicationApi.CREATE,
                    new NewApplication(plan.name(), plan.description(), interfaces, plan.credentials(), null, profile));
        }
        Grant grant = plan.grant();
        if (grant != null && !isGranted) {
            hints.add(api.call(ApplicationApi.GRANT, new GrantRequest(grant.text()), plan.name())
                    .words());
        }
        if (grant != null && plan.ownPin()) {
            setPin(grant.slots().numbers().getFirst());
        }
        return result(directory);
    }

    /** Adds credentials, which get all grants of the application. */
    public static <X extends Exception> void enrol(Calls<X> api, String name, List<String> credentials) throws X {
        api.call(ApplicationApi.SET, ApplicationChange.ofCredentials(credentials, null), name);
    }

    private void requireSame(ApplicationEntry application, List<String> interfaces, String profile) throws X {
        String subject = "the application " + plan.name();
        String advice = "; use another name, or change the application";
        if (application.state() == ApplicationEntry.State.REVOKED) {
            throw api.refusal(subject + " is revoked; use another name, or delete it first");
        }
        if (!application.interfaces().equals(interfaces)
                || !application.profile().equals(profile)) {
            throw api.refusal(
                    subject + " exists for another interface or product" + advice,
                    Difference.INTERFACES,
                    withPresentClients(application));
        }
        String description = plan.description();
        if (description != null && !description.isEmpty() && !description.equals(application.description())) {
            throw api.refusal(
                    subject + " exists with another description" + advice, Difference.DESCRIPTION, description);
        }
    }

    /** A change replaces the interfaces, so the advice keeps those that programs may be using. */
    private String withPresentClients(ApplicationEntry application) {
        boolean hasKmip = plan.clients().stream().anyMatch(ClientKind::isKmip);
        Stream<String> present = application.interfaces().stream()
                .filter(it -> !(hasKmip && it.equals(ApplicationInterface.KMIP.text())))
                .map(it -> it.equals(ApplicationInterface.KMIP.text()) ? application.profile() : it);
        return Stream.concat(present, plan.clients().stream().map(ClientKind::text))
                .distinct()
                .collect(Collectors.joining(","));
    }

    /** A mistyped name must not give a program the keys of an unrelated application. */
    private void requireUsable(ApplicationEntry application) throws X {
        String subject = "the application " + plan.name();
        List<String> held = texts(application.credentials());
        if (!Collections.disjoint(texts(application.blockedCredentials()), plan.credentials())) {
            throw api.refusal("this credential of " + subject + " is blocked; use a new one");
        }
        Grant wanted = plan.grant();
        if (held.isEmpty()
                && !texts(application.grants()).stream()
                        .map(Grant::parse)
                        .allMatch(it -> wanted != null
                                && it.hasSameKeys(wanted)
                                && wanted.rights().containsAll(it.rights()))) {
            throw api.refusal(subject
                    + " exists with other grants, which a new credential would get; use another name, or give it a credential with"
                    + " 'application credential create' or 'application certificate'");
        }
    }

    private void resume(ApplicationEntry application) throws X {
        String subject = "the application " + plan.name();
        List<String> held = texts(application.credentials());
        if (held.isEmpty() && !plan.credentials().isEmpty()) {
            requireNoSecret();
            enrol(api, plan.name(), plan.credentials());
        } else if (!held.isEmpty() && (plan.credentials().isEmpty() || !held.containsAll(plan.credentials()))) {
            throw api.refusal(
                    subject
                            + " already has another credential; use another name. If that credential is lost, remove it from the application",
                    Difference.CREDENTIAL,
                    held.getFirst());
        }
        ClientSettings settings = application.settings();
        if (!held.isEmpty()
                && settings != null
                && settings.of(plan.client().api()).missing() != null) {
            throw api.refusal("the credential of " + subject + " has expired; give it a new one");
        }
    }

    private void requireNoSecret() throws X {
        for (String credential : plan.credentials()) {
            if (Credential.parse(credential) instanceof Credential.Generated secret) {
                throw api.refusal(secret.kind().fileName() + " does not belong to the application " + plan.name()
                        + "; use another directory");
            }
        }
    }

    /** A repetition must not widen a grant that an operator has narrowed, or leave a mistyped one in effect. */
    private boolean isGranted(ApplicationEntry application) throws X {
        Grant wanted = plan.grant();
        if (wanted == null) {
            return false;
        }
        List<Grant> earlier = texts(application.grants()).stream()
                .map(Grant::parse)
                .filter(it -> it.slots().numbers().containsAll(wanted.slots().numbers()))
                .toList();
        if (!earlier.isEmpty() && !earlier.contains(wanted)) {
            throw api.refusal("the application " + plan.name() + " already has another grant in this token ("
                    + earlier.getFirst().text() + "); change it with 'craton-admin application grant' and 'ungrant'");
        }
        return !earlier.isEmpty();
    }

    /** A repetition must not unlock a PIN, or undo its revocation. */
    private void setPin(int slot) throws X {
        Optional<SlotView.ApplicationPin> earlier = Optional.ofNullable(
                        api.call(TokenApi.SHOW, new Empty(), slot).token())
                .orElseThrow(() -> api.refusal("the token does not answer; try again"))
                .applicationPins()
                .stream()
                .filter(it -> it.application().equals(plan.name()))
                .findFirst();
        if (earlier.isEmpty()) {
            api.setPin(slot);
        } else if (!api.hasPin() || earlier.get().revoked() || earlier.get().locked()) {
            throw api.refusal("the application " + plan.name() + " already has a PIN in this token ("
                    + earlier.get().words() + "); replace it with 'craton-admin pin set'");
        }
    }

    private Registered result(String directory) throws X {
        ApplicationEntry application = api.call(ApplicationApi.SHOW, new ApplicationQuery(null), plan.name());
        ClientSettings settings = application.settings();
        if (settings == null) {
            throw api.refusal("the application " + plan.name() + " was revoked in the meantime");
        }
        ClientInterface used = plan.client().api();
        for (ClientKind other : plan.clients()) {
            String missing = settings.of(other.api()).missing();
            // The caller is about to create the credential of the first client.
            if (missing != null && !other.api().secret().equals(used.secret())) {
                hints.add(other.title() + " does not work yet (" + missing
                        + "). Add a credential with 'craton-admin application "
                        + (other.api().secret().isPresent() ? "credential create" : "certificate") + "'.");
            }
        }
        if (application.grants().isEmpty()) {
            hints.add("It has no access until you run 'craton-admin application grant'.");
        }
        if (used == ClientInterface.PKCS11) {
            hints.addAll(ClientSettings.hintsAbout(settings.silentNodes()));
        }
        if (!used.isPkcs11()) {
            hints.addAll(settings.hints());
        } else if (!plan.ownPin()) {
            hints.add("It logs in with the user PIN of the token, unless it has its own ('craton-admin pin set').");
        }
        return new Registered(
                application,
                settings.authorities(),
                settings.of(used).text().replace(ClientSettings.DIRECTORY_PLACEHOLDER, directory),
                List.copyOf(hints));
    }

    private static List<String> texts(List<Rule> rules) {
        return rules.stream().map(Rule::text).toList();
    }
}
