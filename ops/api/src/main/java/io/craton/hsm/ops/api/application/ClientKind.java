package io.craton.hsm.ops.api.application;

import io.craton.hsm.core.access.KeyCondition;
import io.craton.hsm.core.access.Right;
import io.craton.hsm.core.application.ApplicationInterface;
import io.craton.hsm.core.application.ClientProfile;
import io.craton.hsm.core.application.ClientProfile.Content;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Stream;

/** What an application is onboarded for: an interface, or a KMIP product. */
public record ClientKind(ClientInterface api, ClientProfile profile) {
    public static final List<ClientKind> ALL = Stream.concat(
                    Stream.of(ClientInterface.values())
                            .filter(it -> it != ClientInterface.KMIP)
                            .map(it -> new ClientKind(it, ClientProfile.NONE)),
                    Stream.of(ClientProfile.values())
                            .filter(it -> it != ClientProfile.NONE)
                            .map(it -> new ClientKind(ClientInterface.KMIP, it)))
            .toList();

    /** @throws IllegalArgumentException with a message for the operator */
    public static ClientKind parse(String text) {
        return ALL.stream()
                .filter(it -> it.text().equals(text))
                .findFirst()
                .orElseThrow(() ->
                        new IllegalArgumentException("the client is one of " + String.join(", ", texts(_ -> true))));
    }

    /** The names of the interfaces that these clients use. */
    public static List<String> interfacesOf(List<ClientKind> clients) {
        return ApplicationInterface.texts(
                clients.stream().map(it -> it.api.served()).distinct().toList());
    }

    /** The KMIP product among these clients. */
    public static ClientProfile profileOf(List<ClientKind> clients) {
        return clients.stream()
                .filter(ClientKind::isKmip)
                .map(ClientKind::profile)
                .findFirst()
                .orElse(ClientProfile.NONE);
    }

    /** @throws IllegalArgumentException with a message for the operator */
    public static List<ClientKind> parseAll(List<String> texts) {
        List<ClientKind> clients = texts.stream().map(ClientKind::parse).toList();
        if (clients.isEmpty() || clients.stream().filter(ClientKind::isKmip).count() > 1) {
            throw new IllegalArgumentException("name at least one client, and at most one KMIP product");
        }
        return clients;
    }

    public static List<String> texts(Predicate<ClientKind> wanted) {
        return ALL.stream().filter(wanted).map(ClientKind::text).toList();
    }

    public boolean isKmip() {
        return api == ClientInterface.KMIP;
    }

    public String text() {
        return isKmip() ? profile.text() : api.text();
    }

    public String title() {
        return isKmip() ? profile.title() : api.title();
    }

    /** Whether onboarding creates a client certificate for it. */
    public boolean getsCertificate() {
        return api.secret().isEmpty() && api != ClientInterface.PKCS11_LOCAL;
    }

    /** The operations of its grant, unless the operator names others. */
    public Set<Right> rights() {
        return isKmip() ? profile.rights() : Right.USE;
    }

    /** The keys of its grant, unless the operator names others. Empty if the operator must name them. */
    public List<KeyCondition> ownKeys(String application) {
        return rights().contains(Right.CREATE) ? List.of(KeyCondition.parse("owner", application)) : List.of();
    }

    /** Its files that contain no credential, by name. */
    public Map<String, String> files(String authorities, String settings) {
        Map<String, String> files = new LinkedHashMap<>();
        if (api != ClientInterface.PKCS11_LOCAL) {
            named(Content.AUTHORITIES).forEach(name -> files.put(name, authorities));
        }
        settingsFile().ifPresent(name -> files.put(name, settings));
        return files;
    }

    public Optional<String> settingsFile() {
        return api.settingsFile().or(() -> named(Content.SETTINGS).findFirst());
    }

    private Stream<String> named(Content content) {
        return profile.files().stream().filter(it -> it.content() == content).map(ClientProfile.ClientFile::name);
    }
}
