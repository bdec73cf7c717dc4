package io.craton.hsm.kms.azure;

import static io.craton.hsm.kms.azure.CertificatePolicy.or;

import com.fasterxml.jackson.annotation.JsonProperty;
import io.craton.hsm.keys.certificate.CertificateProfile;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** The names, usages and lifetime in the policy of a certificate. */
record X509Policy(
        @Nullable String subject,
        @Nullable Map<String, List<String>> sans,
        @Nullable List<String> ekus,
        @JsonProperty("key_usage") @Nullable List<String> usages,
        @JsonProperty("validity_months") @Nullable Long months) {
    static X509Policy of(CertificateProfile it) {
        Map<String, List<String>> sans = it.names().isEmpty() ? null : Map.of("dns_names", it.names());
        return new X509Policy(it.subject(), sans, it.purposes(), it.usages(), it.months());
    }

    /** The subject and the other names are replaced together, so that no name passes to a certificate unasked. */
    X509Policy over(X509Policy old) {
        X509Policy it = subject == null && sans == null ? old : this;
        return new X509Policy(it.subject, it.sans, or(ekus, old.ekus), or(usages, old.usages), or(months, old.months));
    }

    CertificateProfile profile() {
        return new CertificateProfile(
                Objects.requireNonNullElse(subject, ""),
                names("dns_names", "emails", "uris", "ipAddresses"),
                names("upns"),
                Objects.requireNonNullElse(ekus, List.of()),
                Objects.requireNonNullElse(usages, List.of()),
                AzureCall.require("validity_months", months));
    }

    private List<String> names(String... kinds) {
        Map<String, List<String>> all = Objects.requireNonNullElse(sans, Map.of());
        return Stream.of(kinds)
                .map(all::get)
                .filter(Objects::nonNull)
                .flatMap(List::stream)
                .toList();
    }
}
