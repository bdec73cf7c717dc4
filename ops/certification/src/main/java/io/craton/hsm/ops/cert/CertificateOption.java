package io.craton.hsm.ops.cert;

import io.craton.hsm.ops.cert.evidence.Validation;
import picocli.CommandLine.ITypeConverter;
import picocli.CommandLine.Option;
import picocli.CommandLine.TypeConversionException;

/** The {@code --cmvp-certificate} option, which sets the validation statement in reports. */
final class CertificateOption {
    @Option(
            names = "--cmvp-certificate",
            paramLabel = "NUMBER",
            converter = CertificateNumber.class,
            description =
                    "The module's CMVP certificate number, if one is issued. By default, reports state that there is no certificate.")
    private Validation validation = Validation.NONE;

    /** Parses a CMVP certificate number. */
    static final class CertificateNumber implements ITypeConverter<Validation> {
        @Override
        public Validation convert(String value) {
            if (!value.matches("[1-9][0-9]{0,5}")) {
                throw new TypeConversionException("expected a certificate number, not \"" + value + "\"");
            }
            return Validation.certificate(value);
        }
    }

    Validation validation() {
        return validation;
    }
}
