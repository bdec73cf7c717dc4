package io.craton.hsm.ops.console;

import io.craton.hsm.core.access.Grant;
import io.craton.hsm.core.admin.AdminOperation;
import io.craton.hsm.core.application.ClientProfile;
import io.craton.hsm.core.application.SecretKind;
import io.craton.hsm.formats.certificate.ApplicationCertificate;
import io.craton.hsm.formats.certificate.RequestedKey;
import io.craton.hsm.ops.api.Endpoint;
import io.craton.hsm.ops.api.application.ApplicationApi;
import io.craton.hsm.ops.api.application.ApplicationApi.ApplicationQuery;
import io.craton.hsm.ops.api.application.ApplicationApi.NewCredential;
import io.craton.hsm.ops.api.application.ApplicationApi.SecretLifetime;
import io.craton.hsm.ops.api.application.ApplicationEntry;
import io.craton.hsm.ops.api.application.ClientInterface;
import io.craton.hsm.ops.api.application.ClientKind;
import io.craton.hsm.ops.api.application.Onboarding;
import io.craton.hsm.ops.api.application.Onboarding.Plan;
import io.craton.hsm.ops.api.application.Onboarding.Registered;
import io.craton.hsm.ops.api.token.UnattendedApi;
import io.craton.hsm.ops.console.page.Change;
import io.craton.hsm.ops.console.page.Form;
import io.craton.hsm.ops.console.page.FormResult;
import io.craton.hsm.ops.console.page.Format;
import io.craton.hsm.ops.console.page.Frame;
import io.craton.hsm.ops.console.page.Frame.Notice;
import io.craton.hsm.ops.console.page.Page;
import io.craton.hsm.ops.console.page.PageWriter;
import io.craton.hsm.ops.console.page.Routes;
import io.craton.hsm.ops.console.page.SignedInRequest;
import io.craton.hsm.ops.http.Reply;
import io.craton.hsm.ops.http.RouteCaller;
import java.io.IOException;
import java.net.HttpURLConnection;
import java.nio.charset.StandardCharsets;
import java.security.GeneralSecurityException;
import java.security.PublicKey;
import java.util.Arrays;
import java.util.Base64;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * The forms that onboard an application and renew its certificate. A new credential is only in the response to the
 * form, and never in the session or at an address. Thread-safe.
 */
record OnboardingForms(RouteCaller api, PageWriter writer) {
    private static final String DIRECTORY = "/etc/craton-hsm/applications/";

    /** A request was refused, or waits for approval. */
    private static final class Stopped extends Exception {
        private static final long serialVersionUID = 1L;
        private final transient Reply.Unanswered<?> reply;

        Stopped(Reply.Unanswered<?> reply) {
            super(reply.detail());
            this.reply = reply;
        }

        boolean isPending() {
            return reply instanceof Reply.Pending;
        }
    }

    private interface Handler {
        Page run() throws Stopped, IOException, GeneralSecurityException;
    }

    void addTo(Routes routes) {
        routes.form(
                ApplicationPages.LIST,
                (request, _) -> result(new Submission(
                        request, request.form().text("application").strip())::onboard));
        routes.form(
                ApplicationPages.ONE + "/certificates",
                (request, page) -> result(new Submission(request, page.pathParam("name"))::renew));
    }

    /** Unless there is a result, the dialog stays open, so that the operator can send it again. */
    private static FormResult result(Handler handler) {
        try {
            return new FormResult.Shown(handler.run());
        } catch (Stopped e) {
            return e.isPending()
                    ? new FormResult.Rejected(
                            new Notice(
                                    Notice.Kind.PENDING,
                                    e.reply.title(),
                                    e.reply.detail() + " After the approval, send this form again to continue."),
                            ApplicationPages.LIST)
                    : FormResult.of(e.reply, "", ApplicationPages.LIST);
        } catch (IllegalArgumentException e) {
            return new FormResult.Rejected(
                    "Invalid request", Format.capitalized(e.getMessage() + "."), ApplicationPages.LIST);
        } catch (IOException | GeneralSecurityException e) {
            throw new IllegalStateException("cannot create a certificate", e);
        }
    }

    /** One submission of a form, which collects the files and values for the result page. */
    private final class Submission implements Onboarding.Calls<Stopped> {
        private final SignedInRequest request;
        private final Form form;
        private final String name;

        /** Their contents in Base64, by name. */
        private final Map<String, String> files = new LinkedHashMap<>();

        private final Map<String, Object> model = new HashMap<>();

        Submission(SignedInRequest request, String name) {
            this.request = request;
            this.form = request.form();
            this.name = name;
        }

        Page onboard() throws Stopped, IOException, GeneralSecurityException {
            ClientKind client = ClientKind.parse(form.text("client"));
            boolean isNew = form.text("kind").equals("new");
            Plan plan = new Plan(
                    name,
                    List.of(client),
                    form.text("description"),
                    isNew ? List.of() : List.of(ApplicationPages.credential(form)),
                    form.text("slot").isEmpty() ? null : Grant.parse(ApplicationPages.grant(form, client, name)),
                    !form.text("ownPin").isEmpty());
            String directory = client.api() == ClientInterface.KUBERNETES ? "/etc/craton-kubernetes" : DIRECTORY + name;
            SecretLifetime lifetime = new SecretLifetime(days());
            // Created first, so that invalid input changes nothing.
            try (ApplicationCertificate certificate =
                    isNew && client.getsCertificate() ? certificate(client.profile()) : null) {
                Registered registered = new Onboarding<>(this, plan).register(directory);
                if (certificate != null) {
                    enrol(certificate);
                } else if (isNew) {
                    createSecret(client.api().secret().orElseThrow(), lifetime);
                }
                client.files(registered.authorities(), registered.settings())
                        .forEach((file, text) -> add(file, text.getBytes(StandardCharsets.UTF_8)));
                model.putAll(
                        Map.of("client", client, "registered", registered, "directory", directory, "isNew", isNew));
            }
            return page("onboarded.jte", "Connect " + name, ApplicationFormat.command("show", name));
        }

        Page renew() throws Stopped, IOException, GeneralSecurityException {
            ClientProfile profile = ClientProfile.parse(show().profile());
            try (ApplicationCertificate certificate = certificate(profile)) {
                enrol(certificate);
            }
            return page(
                    "new-certificate.jte",
                    "New certificate of " + name,
                    ApplicationFormat.command("certificate", name, "--out", name));
        }

        private ApplicationCertificate certificate(ClientProfile profile)
                throws Stopped, IOException, GeneralSecurityException {
            // Lets the API refuse and record the attempt, before this node generates a key.
            if (!request.may(AdminOperation.APPLICATION_SET)) {
                Onboarding.enrol(this, name, List.of());
            }
            PublicKey key = form.text("csr").isBlank() ? null : RequestedKey.read(form.text("csr"));
            char[] password = form.characters("password");
            try {
                return ApplicationCertificate.issue(name, profile, key, days(), password);
            } finally {
                Arrays.fill(password, '\0');
            }
        }

        /** The files are also shown if the cluster may trust the certificate later, because nobody else has its key. */
        private void enrol(ApplicationCertificate certificate) throws Stopped {
            String credential = "certificate:" + certificate.fingerprint();
            try {
                Onboarding.enrol(this, name, List.of(credential));
            } catch (Stopped e) {
                if (!e.isPending() && e.reply.status() < HttpURLConnection.HTTP_INTERNAL_ERROR) {
                    throw e;
                }
                model.put("pending", e.reply.detail());
            }
            certificate.files().forEach(this::add);
        }

        private void createSecret(SecretKind kind, SecretLifetime lifetime) throws Stopped {
            NewCredential created = call(ApplicationApi.creation(kind), lifetime, name);
            add(kind.fileName(), kind.file(created.id(), created.secret()).getBytes(StandardCharsets.US_ASCII));
            model.put("secret", created);
        }

        private @Nullable Integer days() {
            String text = form.text("days").strip();
            if (!text.matches("\\d{0,9}")) {
                throw new IllegalArgumentException("the days until expiry must be a positive number");
            }
            return text.isEmpty() ? null : Integer.valueOf(text);
        }

        private void add(String file, byte[] content) {
            files.put(file, Base64.getEncoder().encodeToString(content));
        }

        private Page page(String template, String title, String command) {
            model.putAll(Map.of("name", name, "files", files));
            return writer.page(template, writer.frame(request, Frame.Section.APPLICATIONS, title, command), model);
        }

        private ApplicationEntry show() throws Stopped {
            return call(ApplicationApi.SHOW, new ApplicationQuery(null), name);
        }

        @Override
        public <Q extends Record, R extends Record> R call(Endpoint<Q, R> endpoint, Q body, Object... path)
                throws Stopped {
            return answer(api.call(request.caller(), endpoint, body, path));
        }

        @Override
        public Optional<ApplicationEntry> find() throws Stopped {
            try {
                return Optional.of(show());
            } catch (Stopped e) {
                if (e.reply.status() == HttpURLConnection.HTTP_NOT_FOUND) {
                    return Optional.empty();
                }
                throw e;
            }
        }

        @Override
        public void setPin(int slot) throws Stopped {
            answer(Change.of("", UnattendedApi.SET_PIN, "", "")
                    .ask(api, request, Map.of("slot", String.valueOf(slot))));
        }

        /** The form cannot tell whether its PIN is the one that was set. */
        @Override
        public boolean hasPin() {
            return false;
        }

        @Override
        public Stopped refusal(String reason) {
            return new Stopped(new Reply.Refused<>(
                    HttpURLConnection.HTTP_CONFLICT, "Cannot onboard " + name, Format.capitalized(reason) + ".", ""));
        }

        private static <R> R answer(Reply<R> reply) throws Stopped {
            return switch (reply) {
                case Reply.Answered<R>(R value) -> value;
                case Reply.Unanswered<R> other -> throw new Stopped(other);
            };
        }
    }
}
