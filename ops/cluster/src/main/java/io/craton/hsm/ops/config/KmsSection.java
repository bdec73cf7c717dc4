package io.craton.hsm.ops.config;

import io.craton.hsm.core.application.ApplicationInterface;
import io.craton.hsm.core.tls.TlsRange;
import io.craton.hsm.ops.config.NodeConfiguration.Gateway;
import io.craton.hsm.ops.config.NodeConfiguration.Kmip;
import io.craton.hsm.ops.config.NodeConfiguration.Kms;
import io.craton.hsm.ops.config.NodeConfiguration.Network;
import io.craton.hsm.ops.config.NodeConfiguration.Tls;
import java.util.EnumSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/** Reads the {@code kms} and {@code kmip} sections. */
final class KmsSection {
    private static final int KMIP_PORT = 5696;
    private static final String OLDER_SUITES = "older-cipher-suites";

    /** PKCS#11 and KMIP have sections of their own. */
    private static final Set<ApplicationInterface> INTERFACES =
            EnumSet.complementOf(EnumSet.of(ApplicationInterface.PKCS11, ApplicationInterface.KMIP));

    private KmsSection() {}

    static Optional<Kms> read(Section section, Gateway gateway) {
        String host = section.has("host")
                ? section.string("host", "a host name or an address")
                : gateway.network().map(Network::host).orElse("");
        int port = section.integer("port", 1, 65_535);
        if (gateway.network().isEmpty()) {
            section.refuse("port", "the KMS listener uses the certificates of gateway.tls; add that section");
        }
        Set<ApplicationInterface> interfaces = section.has("interfaces") ? interfaces(section) : INTERFACES;
        section.refuseUnknownKeys();
        return Optional.of(new Kms(host, port, interfaces));
    }

    private static Set<ApplicationInterface> interfaces(Section section) {
        List<String> known = ApplicationInterface.texts(INTERFACES);
        String expected = "a list of " + String.join(", ", known);
        List<String> named = section.strings("interfaces", expected);
        if (!known.containsAll(named)) {
            section.refuse("interfaces", "expected " + expected);
            return Set.of();
        }
        return ApplicationInterface.parseAll(named);
    }

    static Kmip readKmip(Section section, Optional<Kms> kms, Tls tls, boolean isApproved) {
        String host = section.has("host")
                ? section.string("host", "a host name or an address")
                : kms.map(Kms::host).orElse("");
        int port = section.integer("port", 1, 65_535, KMIP_PORT);
        TlsRange range = range(section, isApproved);
        Optional<Tls> own = Optional.of(AdminSection.listenerTls(section, tls)).filter(it -> !it.equals(tls));
        if (kms.isEmpty()) {
            section.refuse("port", "KMIP is a port of the KMS listener; add the section kms");
        }
        section.refuseUnknownKeys();
        return new Kmip(host, port, range, own);
    }

    private static TlsRange range(Section section, boolean isApproved) {
        boolean allowsTls12 =
                section.word("min-tls-version", List.of("1.2", "1.3"), "1.2").equals("1.2");
        TlsRange range = switch (section.word(OLDER_SUITES, List.of("none", "cbc", "all"), "none")) {
            case "cbc" -> TlsRange.CBC;
            case "all" -> TlsRange.RSA_KEY_EXCHANGE;
            default -> TlsRange.TLS_1_2;
        };
        if (!allowsTls12 && range != TlsRange.TLS_1_2) {
            section.refuse(OLDER_SUITES, "these suites need TLS 1.2; remove kmip.min-tls-version");
        }
        if (isApproved && range == TlsRange.RSA_KEY_EXCHANGE) {
            section.refuse(OLDER_SUITES, "the RSA key exchange is not approved; with crypto.profile = fips, use cbc");
        }
        return allowsTls12 ? range : TlsRange.TLS_1_3;
    }
}
