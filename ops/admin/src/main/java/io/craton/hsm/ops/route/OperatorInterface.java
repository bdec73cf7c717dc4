package io.craton.hsm.ops.route;

import io.craton.hsm.core.audit.Authentication;
import java.security.cert.X509Certificate;
import java.util.List;
import java.util.Locale;

/** The way by which an operator's request arrives. */
public enum OperatorInterface {
    /** The administration API, which the CLI uses. */
    API,
    CONSOLE,
    JMX,
    /** The node runs a stored request, because it has got its approvals. */
    APPROVAL;

    /** The name in audit records. */
    public String text() {
        return name().toLowerCase(Locale.ROOT);
    }

    /** @param chain the client's certificates; empty if it has presented none */
    public Authentication with(List<X509Certificate> chain) {
        String credential = chain.isEmpty()
                ? ""
                : "serial:" + chain.getFirst().getSerialNumber().toString(16);
        return new Authentication(text(), credential, "");
    }
}
