package io.craton.hsm.ops.cli.cluster;

import com.fasterxml.jackson.core.JsonParser;
import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.DeserializationFeature;
import com.fasterxml.jackson.databind.JsonMappingException;
import com.fasterxml.jackson.databind.MapperFeature;
import com.fasterxml.jackson.databind.exc.MismatchedInputException;
import com.fasterxml.jackson.databind.exc.UnrecognizedPropertyException;
import com.fasterxml.jackson.databind.json.JsonMapper;
import io.craton.hsm.core.Sha256;
import io.craton.hsm.core.file.SettingName;
import io.craton.hsm.core.file.TextInput;
import io.craton.hsm.core.keyring.ProtectionMethod;
import io.craton.hsm.core.shares.ShareSet;
import io.craton.hsm.core.tls.PemFiles;
import io.craton.hsm.core.tls.PemText;
import io.craton.hsm.core.tls.TlsFilesException;
import io.craton.hsm.ops.cli.client.PlainText;
import io.craton.hsm.ops.program.CliException;
import io.craton.hsm.ops.program.ExitCode;
import io.craton.hsm.ops.program.FileErrors;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.FileSystemException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.KeyFactory;
import java.security.PublicKey;
import java.security.spec.InvalidKeySpecException;
import java.security.spec.X509EncodedKeySpec;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * The declarative file of a key ceremony ({@code docs/advanced/key-ceremonies.md}).
 *
 * @param cluster the name of the cluster that the ceremony is meant for
 * @param sha256 the digest of the file
 */
record CeremonyPlan(
        String title,
        String cluster,
        ProtectionMethod method,
        int threshold,
        List<Custodian> custodians,
        List<String> witnesses,
        String sha256) {
    static final int MAX_BYTES = 64 * 1024;
    private static final int MAX_TEXT = 100;
    private static final int MAX_WITNESSES = 16;

    record Custodian(String name, PublicKey key) {
        /** The SHA-256 digest of the public key in DER. */
        String fingerprint() {
            return Sha256.hex(key.getEncoded());
        }
    }

    /** The file as it was written, before it is checked. */
    private record PlanFile(
            @Nullable String title,
            @Nullable String cluster,
            @Nullable String protection,
            @Nullable Integer threshold,
            @Nullable List<@Nullable CustodianEntry> custodians,
            @Nullable List<@Nullable String> witnesses) {
        static final PlanFile EMPTY = new PlanFile(null, null, null, null, null, null);
    }

    private record CustodianEntry(
            @Nullable String name, @Nullable String publicKey) {}

    /** A mistake in the file. */
    private static final class InvalidPlanException extends Exception {
        private static final long serialVersionUID = 1;

        InvalidPlanException(String message) {
            super(message);
        }
    }

    static CeremonyPlan read(Path file) throws CliException {
        try {
            // The transcript has the digest of the file as it is.
            byte[] bytes = bytes(file);
            String text = new String(TextInput.readSecret(new ByteArrayInputStream(bytes), MAX_BYTES));
            PlanFile plan = JsonMapper.builder()
                    .enable(JsonParser.Feature.STRICT_DUPLICATE_DETECTION, JsonParser.Feature.ALLOW_COMMENTS)
                    .enable(DeserializationFeature.FAIL_ON_TRAILING_TOKENS)
                    .disable(DeserializationFeature.ACCEPT_FLOAT_AS_INT)
                    .disable(MapperFeature.ALLOW_COERCION_OF_SCALARS)
                    .build()
                    .readValue(text, PlanFile.class);
            return of(Objects.requireNonNullElse(plan, PlanFile.EMPTY), file, Sha256.hex(bytes));
        } catch (UnrecognizedPropertyException e) {
            String known = e.getKnownPropertyIds().stream()
                    .map(String::valueOf)
                    .sorted()
                    .collect(Collectors.joining(", "));
            throw new CliException(
                    ExitCode.USAGE,
                    PlainText.of(file + ": unknown field " + SettingName.printable(e.getPropertyName())
                            + "; expected one of " + known));
        } catch (MismatchedInputException e) {
            String field = e.getPath().stream()
                    .map(JsonMappingException.Reference::getFieldName)
                    .filter(Objects::nonNull)
                    .collect(Collectors.joining("."));
            throw new CliException(
                    ExitCode.USAGE,
                    file + ": " + (field.isEmpty() ? "expected one JSON object" : field + " has the wrong type"));
        } catch (JsonProcessingException e) {
            // The parser's message quotes the file, which may be a secret that was named by mistake.
            throw new CliException(
                    ExitCode.USAGE,
                    file + ", line " + e.getLocation().getLineNr() + ", column "
                            + e.getLocation().getColumnNr() + ": invalid JSON, or a repeated field");
        } catch (IOException e) {
            throw new CliException(
                    ExitCode.USAGE,
                    "cannot read " + (e instanceof FileSystemException ? "" : file + ": ") + FileErrors.describe(e));
        } catch (InvalidPlanException | IllegalArgumentException | TlsFilesException e) {
            throw new CliException(ExitCode.USAGE, file + ": " + PlainText.of(String.valueOf(e.getMessage())));
        }
    }

    private static CeremonyPlan of(PlanFile plan, Path file, String sha256) throws InvalidPlanException, IOException {
        ProtectionMethod method = ProtectionMethod.named(Objects.requireNonNullElse(plan.protection(), "shares"))
                .filter(named -> named == ProtectionMethod.SHARES || named.usesDevice())
                .orElseThrow(() -> new InvalidPlanException("protection must be shares, tpm or pkcs11"));
        if (plan.threshold() == null || plan.custodians() == null) {
            throw new InvalidPlanException("threshold (a number) and custodians (a list) are required");
        }
        int threshold = plan.threshold();
        ShareSet.requireSizes(threshold, plan.custodians().size());
        return new CeremonyPlan(
                text(plan.title(), "title"),
                text(plan.cluster(), "cluster"),
                method,
                threshold,
                custodians(plan.custodians(), file),
                plan.witnesses() == null ? List.of() : witnesses(plan.witnesses()),
                sha256);
    }

    private static List<Custodian> custodians(List<@Nullable CustodianEntry> entries, Path file)
            throws InvalidPlanException, IOException {
        List<Custodian> custodians = new ArrayList<>();
        for (CustodianEntry entry : entries) {
            if (entry == null) {
                throw new InvalidPlanException("a custodian needs a name and publicKey");
            }
            String name = text(entry.name(), "the name of a custodian");
            if (!name.matches("[A-Za-z0-9][A-Za-z0-9._@-]{0,63}")) {
                throw new InvalidPlanException("custodian " + name + ": use up to 64 letters, digits and . _ @ -");
            }
            if (entry.publicKey() == null) {
                throw new InvalidPlanException("custodian " + name + " needs publicKey, the path of a PEM file");
            }
            Custodian custodian = new Custodian(name, publicKey(file.resolveSibling(entry.publicKey())));
            for (Custodian other : custodians) {
                if (other.name().equalsIgnoreCase(name) || other.key().equals(custodian.key())) {
                    throw new InvalidPlanException(
                            "custodians " + other.name() + " and " + name + " have the same name or the same key");
                }
            }
            custodians.add(custodian);
        }
        return List.copyOf(custodians);
    }

    private static List<String> witnesses(List<@Nullable String> entries) throws InvalidPlanException {
        if (entries.size() > MAX_WITNESSES) {
            throw new InvalidPlanException("witnesses must be a list of up to " + MAX_WITNESSES + " names");
        }
        List<String> names = new ArrayList<>();
        for (String entry : entries) {
            names.add(text(entry, "a witness"));
        }
        return List.copyOf(names);
    }

    /** Reads a public key or a certificate, and checks that a share can be encrypted to it. */
    private static PublicKey publicKey(Path file) throws InvalidPlanException, IOException {
        Optional<byte[]> der = PemText.read("PUBLIC KEY", text(file));
        try {
            PublicKey key = der.isPresent()
                    ? decode(der.get())
                    : PemFiles.certificates(file).getFirst().getPublicKey();
            if (!ShareEnvelope.KEY_TYPES.contains(key.getAlgorithm())) {
                throw new InvalidKeySpecException("it is for signatures only");
            }
            ShareEnvelope.requireUsable(key);
            return key;
        } catch (GeneralSecurityException e) {
            throw new InvalidPlanException("cannot encrypt to the key in " + file + ": " + e.getMessage()
                    + "; use RSA, P-256, P-384, P-521, X25519, X448 or ML-KEM");
        }
    }

    private static PublicKey decode(byte[] der) throws GeneralSecurityException {
        for (String type : ShareEnvelope.KEY_TYPES) {
            try {
                return KeyFactory.getInstance(type).generatePublic(new X509EncodedKeySpec(der));
            } catch (InvalidKeySpecException e) {
                // It may be of the next type.
            }
        }
        throw new InvalidKeySpecException("its type is not supported");
    }

    private static String text(@Nullable String text, String what) throws InvalidPlanException {
        if (text == null
                || text.isBlank()
                || text.length() > MAX_TEXT
                || !PlainText.of(text).equals(text)) {
            throw new InvalidPlanException(what + " must be a line of 1 to " + MAX_TEXT + " characters");
        }
        return text;
    }

    /** Reads a file of a ceremony, all of which are small. */
    static String text(Path file) throws IOException {
        return TextInput.read(file, MAX_BYTES);
    }

    private static byte[] bytes(Path file) throws IOException {
        try (InputStream in = Files.newInputStream(file)) {
            byte[] bytes = in.readNBytes(MAX_BYTES + 1);
            if (bytes.length > MAX_BYTES) {
                throw new IOException("it is larger than " + MAX_BYTES + " bytes");
            }
            return bytes;
        }
    }
}
