package io.craton.hsm.ops.console;

import io.craton.hsm.ops.api.cluster.MechanismView;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** The groups in which the console lists mechanisms. A mechanism belongs to the first one that matches its name. */
public enum MechanismFamily {
    RSA("RSA", ".*RSA_.*"),
    EC("Elliptic curves", "(EC|EDDSA).*"),
    ML_DSA("ML-DSA", ".*ML_DSA.*"),
    SLH_DSA("SLH-DSA", ".*SLH_DSA.*"),
    STATEFUL("HSS and XMSS", "(HSS|XMSS).*"),
    KEM("ML-KEM and X-Wing", "(ML_KEM|CRATON_XWING).*"),
    AES("AES", "AES_.*"),
    CHACHA20("ChaCha20", "CHACHA20_.*"),
    HMAC("HMAC", ".*_HMAC.*|(SHA|GENERIC).*_KEY_GEN"),
    DIGEST("Digests", "SHA[0-9_]+"),
    DERIVATION("Key derivation", "(HKDF|SP800|PKCS5|CONCATENATE|XOR|EXTRACT).*|.*_KEY_DERIVATION"),
    TLS("TLS", "TLS.*"),
    OTHER("Other", ".*");

    private final String title;
    private final Pattern names;

    MechanismFamily(String title, String names) {
        this.title = title;
        this.names = Pattern.compile(names);
    }

    public static MechanismFamily of(MechanismView.Entry mechanism) {
        return named(mechanism.name());
    }

    public static MechanismFamily named(String mechanism) {
        return Stream.of(values())
                .filter(family -> family.names.matcher(mechanism).matches())
                .findFirst()
                .orElse(OTHER);
    }

    public String title() {
        return title;
    }

    public List<MechanismView.Entry> among(List<MechanismView.Entry> mechanisms) {
        return mechanisms.stream().filter(each -> of(each) == this).toList();
    }
}
