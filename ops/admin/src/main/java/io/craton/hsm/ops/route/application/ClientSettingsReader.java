package io.craton.hsm.ops.route.application;

import static java.util.Map.entry;

import io.craton.hsm.actors.admin.AdminService;
import io.craton.hsm.actors.admin.NodeAnswer;
import io.craton.hsm.actors.admin.NodeDescription;
import io.craton.hsm.actors.view.TokenDetails;
import io.craton.hsm.core.PercentEncoding;
import io.craton.hsm.core.Printable;
import io.craton.hsm.core.Wording;
import io.craton.hsm.core.application.ClientProfile;
import io.craton.hsm.core.application.RegisteredApplication;
import io.craton.hsm.core.hsm.TokenView;
import io.craton.hsm.core.time.TimeOfDay;
import io.craton.hsm.ops.api.application.ClientInterface;
import io.craton.hsm.ops.api.application.ClientSettings;
import io.craton.hsm.ops.route.NodeAccess;
import io.craton.hsm.ops.route.ServingServices;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Fills the templates of {@link ClientInterface} with the addresses and tokens of this cluster. */
final class ClientSettingsReader {
    /** A grant can cover all slots. */
    private static final int MAX_TOKENS = 8;

    private static final Pattern VARIABLE = Pattern.compile("\\{(\\w+)}");
    private static final Pattern DNS_LABEL = Pattern.compile("[a-z0-9]([a-z0-9-]*[a-z0-9])?");
    private static final String HTTPS = "https://";

    private ClientSettingsReader() {}

    record Token(int slot, String label, boolean isUnattended) {}

    /** Blocks for a few seconds at most. Nodes and tokens that do not answer are left out. */
    static ClientSettings read(NodeAccess node, RegisteredApplication application) {
        List<NodeDescription> nodes =
                new ArrayList<>(List.of(node.local().status().describe()));
        List<String> silent = new ArrayList<>();
        for (NodeAnswer answer : node.ifServing(ServingServices::admin)
                .map(AdminService::lastKnown)
                .orElse(List.of())) {
            if (answer instanceof NodeAnswer.Described(NodeDescription other, Instant _)) {
                nodes.add(other);
            } else if (!answer.node().equals(nodes.getFirst().node())) {
                silent.add(answer.node());
            }
        }
        return of(
                node.local().status().authorities(),
                application,
                GrantedTokens.details(node, application.policy()::sees)
                        .limit(MAX_TOKENS)
                        .map(ClientSettingsReader::token)
                        .toList(),
                nodes.stream().flatMap(it -> it.gateway().stream()).distinct().toList(),
                nodes.stream().flatMap(it -> it.kmsUrl().stream()).distinct().toList(),
                nodes.stream()
                        .flatMap(it -> it.kmipAddress().stream())
                        .distinct()
                        .toList(),
                silent);
    }

    private static Token token(TokenDetails details) {
        TokenView view = details.description().view();
        return new Token(view.slot().value(), view.label(), details.isUnattended());
    }

    static ClientSettings of(
            String authorities,
            RegisteredApplication application,
            List<Token> tokens,
            List<String> gateways,
            List<String> urls,
            List<String> kmip,
            List<String> silentNodes) {
        List<String> labels = tokens.stream()
                .sorted(Comparator.comparing(it -> !it.isUnattended()))
                .map(Token::label)
                .toList();
        List<Map<String, String>> values = orElse(labels, "label").stream()
                .map(label -> values(
                        label,
                        labels.size() <= 1,
                        orElse(gateways, "tls://HOST:PORT"),
                        orElse(urls, HTTPS + "HOST:PORT"),
                        orElse(kmip, "HOST:PORT")))
                .toList();
        ClientProfile profile = application.profile();
        long nowMillis = TimeOfDay.CLOCK.millis();
        return new ClientSettings(
                authorities,
                Stream.concat(
                                ClientSettings.hintsAbout(silentNodes).stream(),
                                hints(profile, tokens, urls, kmip).stream())
                        .toList(),
                silentNodes,
                Stream.of(ClientInterface.values())
                        .filter(it -> application.interfaces().contains(it.served()))
                        .map(it -> new ClientSettings.InterfaceSettings(
                                it.text(),
                                it.title(),
                                filled(it.template(profile), values),
                                it.missingFor(application, nowMillis).orElse(null)))
                        .toList());
    }

    private static List<String> orElse(List<String> known, String placeholder) {
        return known.isEmpty() ? List.of(placeholder) : known;
    }

    /** Others choose the label, so each form of it is quoted, encoded or checked. */
    private static Map<String, String> values(
            String label, boolean isOnly, List<String> gateways, List<String> urls, List<String> kmip) {
        String port = kmip.getFirst().substring(kmip.getFirst().lastIndexOf(':'));
        List<String> hosts = kmip.stream()
                .filter(it -> it.endsWith(port))
                .map(it -> it.substring(0, it.length() - port.length()))
                .toList();
        String authority = urls.getFirst().substring(HTTPS.length());
        String name = DNS_LABEL.matcher(label).matches() ? label : "default";
        return Map.ofEntries(
                entry("label", Wording.shellWord(Printable.of(label))),
                entry("path", PercentEncoding.encode(label)),
                entry("awsPath", isOnly ? "" : "/aws/" + name),
                entry("vaultUrl", HTTPS + (isOnly ? "" : name + ".") + authority),
                entry("authority", authority),
                entry("url", urls.getFirst()),
                entry("urls", String.join(",", urls)),
                entry("sockets", "socket = " + String.join("\nsocket = ", gateways)),
                entry("kmipAddresses", String.join(", ", kmip)),
                entry("kmipStandby", kmip.getLast()),
                entry("kmipHost", hosts.getFirst()),
                entry("kmipHosts", String.join(",", hosts)),
                entry("kmipPort", port.substring(1)),
                entry("directory", ClientSettings.DIRECTORY_PLACEHOLDER));
    }

    /** For the first token. A line that differs for further tokens is repeated as a comment. */
    private static String filled(String template, List<Map<String, String>> valuesOfTokens) {
        return template.lines()
                .map(line -> valuesOfTokens.stream()
                        .map(values -> VARIABLE.matcher(line)
                                .replaceAll(name ->
                                        Matcher.quoteReplacement(Objects.requireNonNull(values.get(name.group(1))))))
                        .distinct()
                        .collect(Collectors.joining(line.startsWith("#") ? "\n" : "\n# or: ", "", "\n")))
                .collect(Collectors.joining());
    }

    private static List<String> hints(ClientProfile profile, List<Token> tokens, List<String> urls, List<String> kmip) {
        List<String> hints = new ArrayList<>();
        if (urls.isEmpty()) {
            hints.add("No node has a KMS listener, so only PKCS#11 works.");
        }
        if (profile != ClientProfile.NONE && kmip.isEmpty()) {
            hints.add("No node has a KMIP listener. Set kmip.port in node.conf, and restart the nodes one by one.");
        }
        if (profile != ClientProfile.NONE && tokens.size() > 1) {
            hints.add("With several tokens, a KMIP client must send the label of one as its user name.");
        }
        if (tokens.isEmpty()) {
            hints.add(
                    "No token is granted yet, or none has answered. If a setting has the word \"label\", put the token's label there.");
        }
        if (tokens.size() > 1) {
            hints.add("With several tokens, each Azure vault URL needs a DNS name, which must be in the certificate.");
        }
        for (Token token : tokens) {
            String name = Wording.token(token.label(), token.slot());
            if (!token.isUnattended()) {
                hints.add("Only PKCS#11 reaches " + name
                        + ", because it is attended. See 'craton-admin token unattended on'.");
            } else if (tokens.size() > 1 && !DNS_LABEL.matcher(token.label()).matches()) {
                hints.add("The label of " + name
                        + " cannot be part of an address for AWS or Azure. Use an application that has only"
                        + " this token.");
            }
        }
        return hints;
    }
}
