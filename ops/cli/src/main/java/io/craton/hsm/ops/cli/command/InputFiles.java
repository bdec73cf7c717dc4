package io.craton.hsm.ops.cli.command;

import io.craton.hsm.core.Octets;
import io.craton.hsm.core.file.TextInput;
import io.craton.hsm.core.tls.CertificatesPem;
import io.craton.hsm.core.tls.PemFiles;
import io.craton.hsm.core.tls.PemText;
import io.craton.hsm.core.tls.TlsFilesException;
import io.craton.hsm.core.x509.Der;
import io.craton.hsm.formats.file.FileDigest;
import io.craton.hsm.ops.program.CliException;
import io.craton.hsm.ops.program.ExitCode;
import io.craton.hsm.ops.program.FileErrors;
import java.io.IOException;
import java.nio.file.Path;
import java.security.cert.X509Certificate;
import java.util.List;
import java.util.Optional;

/** Reads the files that commands take. Their text cannot be wiped. */
public final class InputFiles {
    /** Every such file fits into a request. */
    private static final int MAX_CHARS = 40 * 1024;

    private InputFiles() {}

    public static String text(Path file) throws CliException {
        return text(file, MAX_CHARS);
    }

    public static String text(Path file, int maxChars) throws CliException {
        try {
            return TextInput.read(file, maxChars);
        } catch (IOException e) {
            throw unreadable(file, e);
        }
    }

    /** Returns at least one certificate, and nothing else that the file contains. */
    public static List<X509Certificate> certificates(Path file) throws CliException {
        try {
            List<X509Certificate> certificates = PemFiles.certificates(file);
            if (certificates.size() > CertificatesPem.MAX_CERTIFICATES) {
                throw new CliException(
                        ExitCode.USAGE, file + " has more than " + CertificatesPem.MAX_CERTIFICATES + " certificates");
            }
            return certificates;
        } catch (TlsFilesException e) {
            throw new CliException(ExitCode.USAGE, String.valueOf(e.getMessage()));
        }
    }

    /** The SubjectPublicKeyInfo of a public key, a certificate request or a certificate. */
    public static Octets publicKey(Path file) throws CliException {
        String text = text(file);
        Optional<byte[]> key = PemText.read("PUBLIC KEY", text);
        Optional<byte[]> request =
                PemText.read("CERTIFICATE REQUEST", text).or(() -> PemText.read("NEW CERTIFICATE REQUEST", text));
        if (key.isPresent() || request.isEmpty()) {
            if (key.isEmpty() && !text.contains("-----BEGIN CERTIFICATE-----")) {
                throw new CliException(
                        ExitCode.USAGE, file + " contains no public key, certificate request or certificate in PEM");
            }
            return Octets.wrap(
                    key.isPresent()
                            ? key.get()
                            : certificates(file).getFirst().getPublicKey().getEncoded());
        }
        try {
            Der.Reader fields =
                    new Der.Reader(request.get()).enter(Der.SEQUENCE).enter(Der.SEQUENCE);
            fields.unsigned();
            fields.enter(Der.SEQUENCE);
            return fields.whole(Der.SEQUENCE);
        } catch (Der.MalformedException e) {
            throw new CliException(ExitCode.USAGE, file + " contains a malformed certificate request");
        }
    }

    /** The SHA-256 of a file of any size, in hexadecimal. */
    public static String digest(Path file) throws CliException {
        try {
            return FileDigest.sha256(file);
        } catch (IOException e) {
            throw unreadable(file, e);
        }
    }

    private static CliException unreadable(Path file, IOException failure) {
        return new CliException(ExitCode.USAGE, "cannot read " + file + ": " + FileErrors.reason(failure));
    }
}
