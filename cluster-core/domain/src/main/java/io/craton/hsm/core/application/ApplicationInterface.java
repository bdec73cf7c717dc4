package io.craton.hsm.core.application;

import java.util.Collection;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** A protocol through which applications use keys. The names are persisted. */
public enum ApplicationInterface {
    /** The gateway, over its Unix socket or TLS. Only this interface asks for a PIN. */
    PKCS11,
    /** REST and gRPC, which the Kubernetes plugin uses too. */
    NATIVE,
    VAULT,
    AWS,
    AWS_XKS,
    AZURE,
    AZURE_EKM,
    /** Both the KMIP port and {@code /kmip} on the KMS listener. */
    KMIP;

    /** @throws IllegalArgumentException with a message for the operator */
    public static ApplicationInterface parse(String text) {
        return Stream.of(values())
                .filter(it -> it.text().equals(text))
                .findFirst()
                .orElseThrow(() -> new IllegalArgumentException(
                        "an interface is one of " + String.join(", ", texts(List.of(values())))));
    }

    /** @throws IllegalArgumentException as {@link #parse} */
    public static Set<ApplicationInterface> parseAll(Collection<String> texts) {
        return texts.stream().map(ApplicationInterface::parse).collect(Collectors.toUnmodifiableSet());
    }

    /** In the order of this enum. */
    public static List<String> texts(Collection<ApplicationInterface> interfaces) {
        return interfaces.stream().sorted().map(ApplicationInterface::text).toList();
    }

    /** The name in commands, the API and audit records, for example {@code aws-xks}. */
    public String text() {
        return name().toLowerCase(Locale.ROOT).replace('_', '-');
    }
}
