package io.craton.hsm.listener;

import java.net.InetAddress;
import javax.net.ssl.SSLSession;
import org.eclipse.jetty.server.Request;
import org.eclipse.jetty.server.SecureRequestCustomizer;

/**
 * Refuses a request for a host name that is not in the node's certificate, which protects against DNS rebinding.
 * Requests for an IP address pass: Kubernetes, load balancers and Prometheus use addresses that no certificate has.
 */
final class HostCheck extends SecureRequestCustomizer {
    @Override
    protected void checkSni(Request request, SSLSession session) {
        if (!isAddress(Request.getServerName(request))) {
            super.checkSni(request, session);
        }
    }

    static boolean isAddress(String host) {
        try {
            InetAddress _ = InetAddress.ofLiteral(host);
            return true;
        } catch (IllegalArgumentException _) {
            return false;
        }
    }
}
