package io.craton.hsm.kms.vault.transit;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.craton.hsm.core.fault.Refusal;
import io.craton.hsm.core.key.Key;
import io.craton.hsm.keys.certificate.CertificateSigner;
import io.craton.hsm.keys.certificate.CertificateText;
import io.craton.hsm.keys.certificate.KeyCertificates;
import io.craton.hsm.keys.certificate.ParsedCertificate;
import io.craton.hsm.kms.KmsRequest;
import io.craton.hsm.kms.vault.Reply;
import io.craton.hsm.kms.vault.VaultCall;
import java.util.List;
import java.util.stream.Collectors;

/** Transit's certificate requests and chains. An instance reads the chains of one response. */
final class TransitCertificates {
    private final VaultCall call;
    private final Key key;
    private long readChars;

    TransitCertificates(VaultCall call, Key key) {
        this.call = call;
        this.key = key;
    }

    /** In PEM; empty if the version has no certificate. */
    String chain(Key.Version version) {
        String pem = pem(new KeyCertificates(call.keys()).chain(key.selecting(version)));
        if (!pem.isEmpty()) {
            readChars += pem.length();
            KmsRequest.reserveResult(readChars);
        }
        return pem;
    }

    static Reply request(VaultCall call) {
        Key key = chosen(call);
        String template = TransitCryptography.word(call.parameters(), "csr", "");
        return Reply.of(named(key).put("csr", new CertificateSigner(call.keys(), key, template).request()));
    }

    static Reply set(VaultCall call) {
        Key key = chosen(call);
        List<ParsedCertificate> chain = CertificateText.chain(call.parameters().requiredText("certificate_chain"));
        KeyCertificates certificates = new KeyCertificates(call.keys());
        certificates.replaceChain(key, chain.isEmpty() ? chain : certificates.chain(chain.getFirst(), chain));
        List<ParsedCertificate> stored = certificates.chain(key, chain.getFirst());
        if (stored.size() < chain.size()) {
            call.warn("The certificate was stored, but not all that follow it. An operator can add them with"
                    + " \"craton-admin key import\".");
        }
        return Reply.of(named(key).put("certificate-chain", pem(stored)));
    }

    /** The key, with the version of the request selected. */
    private static Key chosen(VaultCall call) {
        Key key = TransitKeys.find(call);
        if (!TransitKeyView.hasPublicKey(key)) {
            throw Refusal.malformed("Only key pairs that are not derived have certificates.");
        }
        int number = call.parameters().number("version", 0);
        return key.selecting(TransitKeyView.usableVersions(key, number == 0 ? "latest" : "" + number)
                .getFirst());
    }

    private static ObjectNode named(Key key) {
        return Reply.object().put("name", key.name()).put("type", TransitKeyType.wordOf(key));
    }

    private static String pem(List<ParsedCertificate> chain) {
        return chain.stream().map(it -> it.pem().strip()).collect(Collectors.joining("\n"));
    }
}
