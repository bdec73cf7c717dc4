package io.craton.hsm.listener;

import io.craton.hsm.core.tls.NodeCredential;
import io.craton.hsm.core.tls.RenewableTls;
import java.util.List;
import java.util.Locale;
import java.util.regex.Pattern;
import org.eclipse.jetty.http.HttpFields;
import org.eclipse.jetty.http.HttpHeader;
import org.eclipse.jetty.http.HttpStatus;
import org.eclipse.jetty.io.Content;
import org.eclipse.jetty.server.Handler;
import org.eclipse.jetty.server.Request;
import org.eclipse.jetty.server.Response;
import org.eclipse.jetty.util.Callback;

/**
 * Keeps web pages away from a port that answers without TLS, whose credentials everyone knows. A page can point its own
 * host name at this machine (DNS rebinding), and without a certificate the browser does not notice. So a request must
 * be for a name that no stranger can own, and must not come from a page of another machine. Thread-safe.
 */
public final class PlainHttpGuard extends Handler.Wrapper {
    /** Public DNS has none of these but the last, which LocalStack points at 127.0.0.1 for its clients. */
    private static final List<String> LOCAL_DOMAINS =
            List.of(".localhost", ".internal", ".svc", ".cluster.local", ".localhost.localstack.cloud");

    /** A development server on this machine passes the origin of its own pages on. */
    private static final Pattern LOCAL_ORIGIN =
            Pattern.compile("https?://(localhost|[\\w.-]+\\.localhost|127\\.0\\.0\\.1|\\[::1])(:\\d+)?");

    private final RenewableTls tls;

    /** @param tls the names in its certificate are allowed too */
    public PlainHttpGuard(RenewableTls tls, Handler next) {
        super(next);
        this.tls = tls;
    }

    @Override
    public boolean handle(Request request, Response response, Callback callback) throws Exception {
        if (request.getConnectionMetaData().isSecure()) {
            return super.handle(request, response, callback);
        }
        if (!isOwnHost(Request.getServerName(request).toLowerCase(Locale.ROOT))) {
            return refuse(response, callback, "This host name is not allowed without TLS. Add it with --tls-name.");
        }
        if (isFromForeignPage(request.getHeaders())) {
            return refuse(response, callback, "Web pages of other sites cannot use this server.");
        }
        return super.handle(request, response, callback);
    }

    private boolean isOwnHost(String host) {
        // A name without a dot is a container or a service, as in Docker Compose.
        return host.indexOf('.') < 0
                || HostCheck.isAddress(host)
                || LOCAL_DOMAINS.stream().anyMatch(("." + host)::endsWith)
                || NodeCredential.of(tls.current().certificate()).names().stream()
                        .anyMatch(host::equalsIgnoreCase);
    }

    /** A browser sends no Origin for an image or a link, but then reports the site (W3C Fetch Metadata, section 2.4). */
    private static boolean isFromForeignPage(HttpFields headers) {
        String origin = headers.get(HttpHeader.ORIGIN);
        return origin == null
                ? "cross-site".equals(headers.get("Sec-Fetch-Site"))
                : !LOCAL_ORIGIN.matcher(origin).matches();
    }

    private static boolean refuse(Response response, Callback callback, String reason) {
        response.setStatus(HttpStatus.FORBIDDEN_403);
        response.getHeaders().put(HttpHeader.CONTENT_TYPE, "application/json");
        // Vault's clients show the first member, and those of AWS the second.
        Content.Sink.write(
                response, true, "{\"errors\":[\"" + reason + "\"],\"message\":\"" + reason + "\"}\n", callback);
        return true;
    }
}
