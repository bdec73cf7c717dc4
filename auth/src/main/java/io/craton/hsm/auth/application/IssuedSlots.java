package io.craton.hsm.auth.application;

import io.craton.hsm.core.id.SlotId;
import io.craton.hsm.core.id.SlotSet;
import java.security.cert.X509Certificate;
import java.util.List;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import javax.naming.InvalidNameException;
import javax.naming.ldap.LdapName;
import javax.net.ssl.SSLPeerUnverifiedException;

/**
 * The slots that a certificate was issued for: one organisational unit {@code slot-N} per slot in its subject. A
 * certificate without such a unit is valid for all slots. This narrows the grants of wildcards and imported applications.
 */
final class IssuedSlots {
    private static final String PREFIX = "slot-";
    private static final Pattern UNIT = Pattern.compile(PREFIX + "(0|[1-9][0-9]{0,2})");

    private IssuedSlots() {}

    static SlotSet of(X509Certificate certificate) throws SSLPeerUnverifiedException {
        List<String> units = units(certificate).stream()
                .filter(unit -> unit.startsWith(PREFIX))
                .toList();
        return units.isEmpty()
                ? SlotSet.ALL
                : SlotSet.of(units.stream().flatMap(unit -> slot(unit).stream()).toList());
    }

    private static Optional<Integer> slot(String unit) {
        Matcher matcher = UNIT.matcher(unit);
        return matcher.matches()
                ? Optional.of(Integer.valueOf(matcher.group(1))).filter(it -> it < SlotId.MAX_SLOTS)
                : Optional.empty();
    }

    private static List<String> units(X509Certificate certificate) throws SSLPeerUnverifiedException {
        try {
            return new LdapName(certificate.getSubjectX500Principal().getName())
                    .getRdns().stream()
                            .filter(rdn -> rdn.getType().equalsIgnoreCase("OU"))
                            .map(rdn -> String.valueOf(rdn.getValue()))
                            .toList();
        } catch (InvalidNameException e) {
            SSLPeerUnverifiedException refusal =
                    new SSLPeerUnverifiedException("the certificate's subject cannot be read");
            refusal.initCause(e);
            throw refusal;
        }
    }
}
