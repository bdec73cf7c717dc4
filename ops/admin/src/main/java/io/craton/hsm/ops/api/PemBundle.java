package io.craton.hsm.ops.api;

import io.craton.hsm.core.Octets;
import io.craton.hsm.core.Sha256;
import io.craton.hsm.core.audit.Printable;
import io.craton.hsm.core.object.AttributeType;
import io.craton.hsm.core.object.Attributes;
import io.craton.hsm.core.object.Template;
import io.craton.hsm.core.secret.SecretStore;
import io.craton.hsm.core.x509.Der;
import io.craton.hsm.crypto.encoding.KeyTemplates;
import io.craton.hsm.crypto.encoding.PemBlock;
import java.nio.charset.StandardCharsets;
import java.security.cert.X509Certificate;
import java.time.Instant;
import java.time.LocalDate;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HexFormat;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;

/**
 * The objects in a PEM text: at most one key, and certificates. Closing it wipes the private key.
 *
 * @param publicKey its SubjectPublicKeyInfo; empty if the text has no public key
 */
record PemBundle(Optional<Template> privateKey, Octets publicKey, List<Certificate> certificates)
        implements AutoCloseable {
    static final int MAX_CERTIFICATES = 8;

    record Certificate(String subject, Attributes attributes) {
        Octets publicKey() {
            return attributes.bytes(AttributeType.PUBLIC_KEY_INFO).orElseThrow();
        }
    }

    /** Parses the text for {@code next}, and wipes all copies afterwards. Leaves {@code pem} as it is. */
    static <R> RouteResult<R> read(Pin pem, SecretStore secrets, Function<PemBundle, RouteResult<R>> next) {
        try (PemBundle bundle = parse(pem, secrets)) {
            return next.apply(bundle);
        } catch (Der.MalformedException e) {
            return RouteResult.refused(
                    ProblemKind.MALFORMED_REQUEST, "The PEM text cannot be imported: " + e.getMessage() + ".");
        }
    }

    private static PemBundle parse(Pin pem, SecretStore secrets) throws Der.MalformedException {
        char[] text = pem.copy();
        List<PemBlock> blocks = List.of();
        try {
            blocks = PemBlock.read(text);
            return of(blocks, secrets);
        } finally {
            Arrays.fill(text, '\0');
            blocks.forEach(PemBlock::close);
        }
    }

    private static PemBundle of(List<PemBlock> blocks, SecretStore secrets) throws Der.MalformedException {
        List<PemBlock> privateKeys = new ArrayList<>();
        List<Octets> publicKeys = new ArrayList<>();
        List<Certificate> certificates = new ArrayList<>();
        for (PemBlock block : blocks) {
            switch (block.label()) {
                case "PRIVATE KEY", "RSA PRIVATE KEY", "EC PRIVATE KEY" -> privateKeys.add(block);
                case "PUBLIC KEY" -> {
                    KeyTemplates.publicKey(block.content());
                    publicKeys.add(Octets.copyOf(block.content()));
                }
                case "CERTIFICATE" -> certificates.add(certificate(block.content()));
                case "EC PARAMETERS" -> {
                    // OpenSSL writes them before a key that repeats them.
                }
                default -> throw new Der.MalformedException("the format " + block.label() + " is not supported");
            }
        }
        if (privateKeys.isEmpty() && publicKeys.isEmpty() && certificates.isEmpty()) {
            throw new Der.MalformedException("it contains no key or certificate");
        }
        if (privateKeys.size() > 1 || publicKeys.size() > 1 || certificates.size() > MAX_CERTIFICATES) {
            throw new Der.MalformedException("it may contain only one key and " + MAX_CERTIFICATES + " certificates");
        }
        return new PemBundle(
                privateKeys.isEmpty()
                        ? Optional.empty()
                        : Optional.of(KeyTemplates.privateKey(privateKeys.getFirst(), secrets)),
                publicKeys.isEmpty() ? Octets.EMPTY : publicKeys.getFirst(),
                certificates);
    }

    private static Certificate certificate(byte[] encoded) throws Der.MalformedException {
        Attributes attributes = KeyTemplates.certificate(encoded);
        X509Certificate parsed = CertificateEntry.parse(encoded);
        return new Certificate(
                parsed.getSubjectX500Principal().toString(),
                attributes.toBuilder()
                        .put(
                                AttributeType.START_DATE,
                                date(parsed.getNotBefore().toInstant()))
                        .put(AttributeType.END_DATE, date(parsed.getNotAfter().toInstant()))
                        .build());
    }

    private static Octets date(Instant instant) {
        return Octets.wrap(LocalDate.ofInstant(instant, ZoneOffset.UTC)
                .format(DateTimeFormatter.BASIC_ISO_DATE)
                .getBytes(StandardCharsets.US_ASCII));
    }

    /** For example {@code a private key (RSA 3072) and the certificate "CN=web"}. */
    String inWords() {
        List<String> parts = new ArrayList<>();
        privateKey
                .map(Template::attributes)
                .ifPresent(key -> parts.add(
                        "a private key (" + KeyEntry.algorithm(key.keyType().orElseThrow(), key) + ")"));
        if (privateKey.isEmpty() && !publicKey.isEmpty()) {
            parts.add("a public key (SHA-256 "
                    + HexFormat.of().formatHex(Sha256.newDigest().digest(publicKey.toByteArray())) + ")");
        }
        certificates.forEach(
                it -> parts.add("the certificate " + ChangeSummary.quote(Printable.shortened(it.subject()))));
        return KeyWords.list(parts);
    }

    @Override
    public void close() {
        privateKey.ifPresent(Template::close);
    }
}
