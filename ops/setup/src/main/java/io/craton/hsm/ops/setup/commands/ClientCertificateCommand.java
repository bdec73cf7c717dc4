package io.craton.hsm.ops.setup.commands;

import io.craton.hsm.core.id.SlotId;
import io.craton.hsm.ops.setup.cluster.Applications;
import io.craton.hsm.ops.setup.cluster.Cluster;
import io.craton.hsm.ops.setup.cluster.Lifetimes;
import java.security.cert.X509Certificate;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code client-certificate}: the files of an application on another machine. */
@Command(
        name = "client-certificate",
        description = {
            "Issue, renew or revoke an application's certificate offline, with the key of the CA.",
            "It needs no running node, and registers no application. To connect an application to a running cluster,"
                    + " use 'craton-admin application onboard' instead.",
            "Creates a key, a certificate and a client configuration, and prints how to use them. Running it again"
                    + " replaces the files. The old certificate stays valid until it expires, so use --revoke first if"
                    + " its key may be known to others."
        },
        footer = {
            "%nExamples:",
            "  ${ROOT-COMMAND-NAME} client-certificate web",
            "  ${ROOT-COMMAND-NAME} client-certificate --revoke web"
        })
public final class ClientCertificateCommand extends FilesCommand {
    private static final String SLOT = "0|[1-9][0-9]{0,2}";

    @SuppressWarnings("InlineFormatString") // Templates of many lines are easier to read on their own.
    private static final String ISSUED = """
            Issued a certificate for the application %s, valid until %s.
            Copy these files from %s to /etc/craton-hsm on the application's machine:
              client.conf client.pem client.key ca.pem
            Install the PKCS#11 module there, and let only the application's user read client.key.
            On Windows, the directory is %%ProgramData%%\\Craton.
            To keep the files elsewhere, set CRATON_HSM_CONFIG to the path of client.conf.
            The application will connect to: %s
            As a security officer, register it and grant it the keys that it needs:
              craton-admin application onboard %1$s --for pkcs11 --credential cn:%1$s --token TOKEN --key LABEL
            Under a wildcard or an imported application, the certificate is valid for %s.
            """;

    @Parameters(paramLabel = "NAME", description = "The application.")
    private String name = "";

    @Option(
            names = "--slots",
            paramLabel = "all|N,N...",
            description = "Limit the certificate to these slots if a wildcard or an imported application admits it"
                    + " (default: those of its previous certificate, or slot 0).")
    private @Nullable String slots;

    @Option(names = "--days", paramLabel = "N", description = "Lifetime of the certificate (default: 365).")
    private @Nullable Integer days;

    @Option(names = "--revoke", description = "Revoke all certificates ever issued to the application.")
    private boolean revoke;

    @Override
    void run() {
        checkName(name, "an application");
        if (revoke && (slots != null || days != null)) {
            throw usage("--revoke cannot be combined with --slots or --days");
        }
        Optional<List<String>> chosen = Optional.ofNullable(slots).map(this::parseSlots);
        Duration lifetime = lifetime(days, Lifetimes.APPLICATION);
        try (Cluster cluster = open()) {
            Applications applications = new Applications(cluster);
            if (revoke) {
                applications.revoke(name);
                print("Revoked all certificates of " + name + ".");
                printDelivery(cluster);
                return;
            }
            List<String> granted = chosen.or(() -> applications.slotsOf(name)).orElse(List.of("0"));
            X509Certificate issued = applications.issue(name, granted, lifetime);
            print(ISSUED.formatted(
                    name,
                    date(issued.getNotAfter().toInstant()),
                    applications.directory(name),
                    String.join(" ", applications.gateways()),
                    granted.isEmpty()
                            ? "all slots"
                            : (granted.size() == 1 ? "slot " : "slots ") + String.join(",", granted)));
        }
    }

    private List<String> parseSlots(String text) {
        if (text.equals("all")) {
            return List.of();
        }
        List<String> numbers = List.of(text.split(",", -1));
        if (!numbers.stream().allMatch(number -> number.matches(SLOT) && Integer.parseInt(number) < SlotId.MAX_SLOTS)) {
            throw usage("--slots must be 'all' or a comma-separated list of slot numbers from 0 to "
                    + (SlotId.MAX_SLOTS - 1));
        }
        return numbers.stream().distinct().toList();
    }
}
