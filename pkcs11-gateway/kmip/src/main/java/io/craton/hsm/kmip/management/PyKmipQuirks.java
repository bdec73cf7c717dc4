package io.craton.hsm.kmip.management;

import io.craton.hsm.core.application.ClientProfile.Quirk;
import io.craton.hsm.kmip.KmipCall;
import io.craton.hsm.kmip.ttlv.Tag;
import io.craton.hsm.kmip.ttlv.Ttlv;
import java.util.List;
import java.util.Set;

/** What PyKMIP 0.10 needs, for applications whose profile has its quirks. */
final class PyKmipQuirks {
    private static final Set<Tag> DECODED = Set.of(
            Tag.ACTIVATION_DATE,
            Tag.APPLICATION_SPECIFIC_INFORMATION,
            Tag.ARCHIVE_DATE,
            Tag.CERTIFICATE_LENGTH,
            Tag.COMPROMISE_DATE,
            Tag.COMPROMISE_OCCURRENCE_DATE,
            Tag.CONTACT_INFORMATION,
            Tag.CRYPTOGRAPHIC_ALGORITHM,
            Tag.CRYPTOGRAPHIC_LENGTH,
            Tag.CRYPTOGRAPHIC_PARAMETERS,
            Tag.CRYPTOGRAPHIC_USAGE_MASK,
            Tag.DEACTIVATION_DATE,
            Tag.DESTROY_DATE,
            Tag.FRESH,
            Tag.INITIAL_DATE,
            Tag.LAST_CHANGE_DATE,
            Tag.LEASE_TIME,
            Tag.NAME,
            Tag.OBJECT_GROUP,
            Tag.OBJECT_TYPE,
            Tag.OPERATION_POLICY_NAME,
            Tag.PROCESS_START_DATE,
            Tag.PROTECT_STOP_DATE,
            Tag.SENSITIVE,
            Tag.STATE,
            Tag.UNIQUE_IDENTIFIER);
    private static final Set<String> DEFAULT_NAMES =
            Set.of("Symmetric Key", "Public Key", "Private Key", "X.509 Certificate", "Secret Data", "Opaque Object");

    private PyKmipQuirks() {}

    /** One attribute that it cannot decode makes the whole response unreadable. */
    static boolean isReadable(KmipCall call, Ttlv attribute) {
        return !call.application().profile().has(Quirk.READS_FEW_ATTRIBUTES)
                || switch (attribute.tag()) {
                    case ATTRIBUTE, CERTIFICATE_TYPE -> !call.version().is2();
                    case DIGEST -> attribute.has(Tag.DIGEST_VALUE);
                    default -> DECODED.contains(attribute.tag());
                };
    }

    /** Names are unique, so only the first unnamed object of each type could be registered. */
    static List<Ttlv> withoutDefaultName(KmipCall call, List<Ttlv> attributes) {
        boolean applies = call.application().profile().has(Quirk.SENDS_DEFAULT_NAMES);
        return attributes.stream()
                .filter(it -> !(applies
                        && it.is(Tag.NAME)
                        && DEFAULT_NAMES.contains(it.get(Tag.NAME_VALUE).text())))
                .toList();
    }
}
