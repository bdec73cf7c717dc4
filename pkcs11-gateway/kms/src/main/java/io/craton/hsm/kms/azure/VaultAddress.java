package io.craton.hsm.kms.azure;

import io.craton.hsm.kms.KmsRequest;
import java.util.List;
import java.util.regex.Pattern;

/**
 * The host and port by which the client has called this node. They appear only in the response to the same request.
 *
 * @param authority as in the Host header
 */
record VaultAddress(String authority) {
    /** The directory that issues tokens, and the first segment of its paths. */
    static final String TENANT = "azure";

    private static final Pattern AUTHORITY = Pattern.compile("[\\w.:\\[\\]-]{1,260}");
    private static final Pattern IPV4 = Pattern.compile("[\\d.:]+");

    /** A missing or malformed header gives a placeholder, so that a refusal can always be written. */
    static VaultAddress of(KmsRequest request) {
        List<String> hosts = request.headers().getOrDefault("host", List.of());
        return new VaultAddress(
                hosts.size() == 1 && AUTHORITY.matcher(hosts.getFirst()).matches() ? hosts.getFirst() : ".invalid");
    }

    String url() {
        return "https://" + authority;
    }

    String tenantUrl() {
        return url() + "/" + TENANT;
    }

    /** The first label of the host name; empty if it has only one. */
    String token() {
        return authority.substring(0, Math.max(0, authority.indexOf('.')));
    }

    /**
     * The SDKs require that their host ends with a dot and the host of the resource, and Go's compares the port too. For
     * an IPv4 address that is its last number, under a scheme for which URL parsers do not expand it to an address.
     */
    String resource() {
        return IPV4.matcher(authority).matches()
                ? "api://" + authority.substring(authority.lastIndexOf('.') + 1)
                : domainUrl();
    }

    /** The URL without the first label of its host. Azure's JCA provider asks for this resource, also for an address. */
    String domainUrl() {
        return "https://" + authority.substring(authority.indexOf('.') + 1);
    }

    String challenge() {
        return "Bearer authorization=\"" + tenantUrl() + "\", resource=\"" + resource() + "\"";
    }
}
