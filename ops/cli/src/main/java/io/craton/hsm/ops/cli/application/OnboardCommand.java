package io.craton.hsm.ops.cli.application;

import com.fasterxml.jackson.databind.JsonNode;
import io.craton.hsm.core.access.Grant;
import io.craton.hsm.core.access.KeyCondition;
import io.craton.hsm.core.access.Right;
import io.craton.hsm.core.admin.AdminOperation;
import io.craton.hsm.core.application.ClientProfile;
import io.craton.hsm.core.application.ClientProfile.Content;
import io.craton.hsm.core.id.SlotId;
import io.craton.hsm.core.id.SlotSet;
import io.craton.hsm.core.tls.PemFiles;
import io.craton.hsm.core.tls.PemText;
import io.craton.hsm.ops.cli.certificate.ClientFiles;
import io.craton.hsm.ops.cli.certificate.NewCertificate;
import io.craton.hsm.ops.cli.client.AdminClient;
import io.craton.hsm.ops.cli.client.CliException;
import io.craton.hsm.ops.cli.client.PlainText;
import io.craton.hsm.ops.cli.client.RequestBody;
import io.craton.hsm.ops.cli.command.AdminCommand;
import io.craton.hsm.ops.cli.command.TokenOption;
import io.craton.hsm.ops.program.ExitCode;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.cert.X509Certificate;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** Connects a KMIP product. It makes only the changes that are missing, each as an ordinary operation. */
@Command(
        name = "onboard",
        description = {
            "Connect a KMIP product: register it, grant it keys, and write its files.",
            "It sees only the objects that it creates, unless you use --key. After a failure or an approval, repeat the command."
        },
        footerHeading = "%nExamples:%n",
        footer = {
            "  craton-admin application onboard vcenter --for vsphere --token vms --out vcenter",
            "  craton-admin application onboard bao --for openbao --token seals --key seal --out bao"
        })
final class OnboardCommand extends AdminCommand {
    /** The values for the help text. */
    static final class Profiles implements Iterable<String> {
        @Override
        public Iterator<String> iterator() {
            return ClientProfile.texts().iterator();
        }
    }

    @Parameters(paramLabel = "NAME", description = "Name of the application.")
    private String name = "";

    @Option(
            names = "--for",
            required = true,
            paramLabel = "CLIENT",
            completionCandidates = Profiles.class,
            description = "One of ${COMPLETION-CANDIDATES}. Use kmip for a product that is not listed.")
    private String product = "";

    @Mixin
    private TokenOption token = new TokenOption();

    @Option(
            names = "--key",
            paramLabel = "LABEL",
            description = "Grant the keys with this label instead of its own. It may end in * for a prefix.")
    private @Nullable String label;

    @Mixin
    private ClientFiles files = new ClientFiles();

    @Override
    public Integer call() throws CliException, IOException, GeneralSecurityException {
        AdminClient client = client();
        int slot = token.slot(client);
        ClientProfile profile;
        Grant grant;
        try {
            profile = ClientProfile.parse(product);
            grant = grant(profile, slot);
        } catch (IllegalArgumentException e) {
            throw new CliException(ExitCode.USAGE, PlainText.of(String.valueOf(e.getMessage())));
        }
        Optional<JsonNode> existing = existing(client);
        // The key is on disk before the cluster trusts it.
        NewCertificate.Written written = files.resumeOrWrite(name, profile);
        try {
            enrol(client, existing, "certificate:" + written.fingerprint());
            if (existing.filter(it -> isGranted(it, grant, new SlotId(slot))).isEmpty()) {
                client.send(AdminOperation.APPLICATION_GRANT, new RequestBody().put("grant", grant.text()), name);
            }
            return finish(client.call(AdminOperation.APPLICATION_SHOW, name), profile, written);
        } catch (CliException e) {
            if (!e.isRefusal()) {
                note("Not finished. Keep " + files.directory() + ", and repeat this command"
                        + (e.exitCode() == ExitCode.APPROVAL_PENDING ? " after the approval." : "."));
            }
            throw e;
        }
    }

    private Grant grant(ClientProfile profile, int slot) {
        if (label == null && !profile.rights().contains(Right.CREATE)) {
            throw new IllegalArgumentException(profile.title() + " creates no keys; name its key with --key");
        }
        return new Grant(
                SlotSet.of(List.of(slot)),
                List.of(label == null ? KeyCondition.parse("owner", name) : KeyCondition.parse("label", label)),
                profile.rights());
    }

    /** A mistyped name must not give a product the keys of an unrelated application. */
    private Optional<JsonNode> existing(AdminClient client) throws CliException {
        JsonNode application;
        try {
            application = client.call(AdminOperation.APPLICATION_SHOW, name);
        } catch (CliException e) {
            if (e.hasKind("not-found")) {
                return Optional.empty();
            }
            throw e;
        }
        if (application.path("state").asText().equals("revoked")) {
            throw new CliException(
                    ExitCode.FAILED, "the application " + name + " is revoked; use another name, or delete it first");
        }
        if (!application.path("profile").asText().equals(product)) {
            throw new CliException(
                    ExitCode.FAILED,
                    "the application " + name + " exists with another profile; use another name, or run"
                            + " 'craton-admin application set " + name + " --for " + product + "'");
        }
        return Optional.of(application);
    }

    private void enrol(AdminClient client, Optional<JsonNode> existing, String credential) throws CliException {
        if (existing.isEmpty()) {
            client.send(
                    AdminOperation.APPLICATION_CREATE,
                    new RequestBody()
                            .put("name", name)
                            .put("profile", product)
                            .put("credentials", List.of(credential)));
        } else if (texts(existing.get(), "blockedCredentials").contains(credential)) {
            throw new CliException(
                    ExitCode.USAGE, "the certificate in " + files.directory() + " is blocked; use another --out");
        } else if (!texts(existing.get(), "credentials").contains(credential)) {
            client.send(
                    AdminOperation.APPLICATION_SET, new RequestBody().put("addCredentials", List.of(credential)), name);
            note("The application " + name
                    + " already existed. The new certificate has the same access as its others.");
        }
    }

    /** A repetition must not widen a grant that an operator has narrowed. */
    private boolean isGranted(JsonNode application, Grant wanted, SlotId slot) {
        return texts(application, "grants").stream()
                .map(Grant::parse)
                .anyMatch(it -> it.covers(slot) && (label == null || it.keys().equals(wanted.keys())));
    }

    private static List<String> texts(JsonNode application, String field) {
        return application.path(field).findValuesAsText("text");
    }

    private int finish(JsonNode application, ClientProfile profile, NewCertificate.Written written)
            throws CliException, IOException, GeneralSecurityException {
        String settings = application
                .at("/settings/interfaces")
                .valueStream()
                .filter(it -> it.path("title").asText().equals("KMIP"))
                .map(it -> it.path("text").asText())
                .collect(Collectors.joining())
                .replace(ClientProfile.DIRECTORY_PLACEHOLDER, files.directory().toString());
        Path key = files.directory().resolve("client.key");
        if (Files.notExists(key)) {
            settings = settings.replace(key.toString(), "<the key of the certificate request>");
        }
        List<Path> all = new ArrayList<>(written.files());
        all.addAll(files.replace(profile, Content.AUTHORITIES, authorities()));
        all.addAll(files.replace(profile, Content.SETTINGS, settings));

        List<String> lines = new ArrayList<>(List.of("Application " + name + " is registered."));
        application.path("grants").findValuesAsText("words").forEach(it -> lines.add("Granted: " + it + "."));
        lines.add("Files in " + files.directory() + ": "
                + all.stream()
                        .map(it -> files.directory().relativize(it).toString())
                        .collect(Collectors.joining(", ")));
        lines.add("The certificate expires at "
                + PemFiles.certificates(all.getFirst()).getFirst().getNotAfter().toInstant() + ".");
        lines.addAll(List.of("", "Settings for " + profile.title() + ":"));
        settings.lines().forEach(line -> lines.add("  " + line));
        print(application, () -> ApplicationText.plain(lines));
        application.at("/settings/hints").forEach(hint -> note(hint.asText()));
        return ExitCode.OK;
    }

    /** Only the certificates, whatever else the operator's file contains. */
    private String authorities() throws CliException, GeneralSecurityException {
        StringBuilder pem = new StringBuilder();
        for (X509Certificate each : PemFiles.certificates(options().connection().authorities())) {
            pem.append(PemText.of("CERTIFICATE", each.getEncoded()));
        }
        return pem.toString();
    }
}
