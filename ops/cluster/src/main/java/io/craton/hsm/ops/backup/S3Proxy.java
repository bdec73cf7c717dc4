package io.craton.hsm.ops.backup;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.URI;
import java.net.URISyntaxException;
import java.util.Base64;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/** The HTTP proxy that the usual environment variables name. Messages never quote its URL, which may have a password. */
final class S3Proxy {
    private static final int DEFAULT_PORT = 80;

    private final URI url;

    private S3Proxy(URI url) {
        this.url = url;
    }

    /** Empty if {@code target} is reached directly. Plain HTTP is never sent through a proxy, which could read it. */
    static Optional<S3Proxy> to(URI target, Map<String, String> environment) throws IOException {
        String host = target.getHost().toLowerCase(Locale.ROOT).replaceAll("[\\[\\]]", "");
        Optional<String> proxy = variable(environment, "https_proxy");
        if (proxy.isEmpty() || !target.getScheme().equals("https") || isLoopback(host)) {
            return Optional.empty();
        }
        String withPort = host + ":" + (target.getPort() < 0 ? 443 : target.getPort());
        boolean isExempt = variable(environment, "no_proxy").stream()
                .flatMap(list -> Stream.of(list.toLowerCase(Locale.ROOT).split("[,\\s]+")))
                .map(entry -> entry.replaceAll("^\\*?\\.|[\\[\\]]", ""))
                .anyMatch(entry -> entry.equals("*") || isIn(host, entry) || isIn(withPort, entry));
        return isExempt ? Optional.empty() : Optional.of(new S3Proxy(parse(proxy.get())));
    }

    private static Optional<String> variable(Map<String, String> environment, String name) {
        return Stream.of(name, name.toUpperCase(Locale.ROOT))
                .map(spelling -> environment.getOrDefault(spelling, "").strip())
                .filter(value -> !value.isEmpty())
                .findFirst();
    }

    private static boolean isIn(String host, String domain) {
        return host.equals(domain) || host.endsWith("." + domain);
    }

    private static boolean isLoopback(String host) {
        try {
            return InetAddress.ofLiteral(host).isLoopbackAddress();
        } catch (IllegalArgumentException e) {
            return false;
        }
    }

    private static URI parse(String text) throws IOException {
        IOException invalid = new IOException("HTTPS_PROXY must be a URL such as http://proxy.example.com:3128");
        URI url;
        try {
            url = new URI(text.contains("://") ? text : "http://" + text);
        } catch (URISyntaxException e) {
            throw invalid;
        }
        if (!"http".equals(url.getScheme()) || url.getHost() == null || url.getPort() > 0xFFFF) {
            throw invalid;
        }
        return url;
    }

    InetSocketAddress address() {
        return InetSocketAddress.createUnresolved(url.getHost(), url.getPort() < 0 ? DEFAULT_PORT : url.getPort());
    }

    /** The value of the header {@code Proxy-Authorization}, if the URL has a user. */
    Optional<String> authorization() {
        return Optional.ofNullable(url.getUserInfo())
                .map(user -> user.contains(":") ? user : user + ":")
                .map(user -> "Basic " + Base64.getEncoder().encodeToString(user.getBytes(UTF_8)));
    }
}
