package io.craton.hsm.ops.console.page;

import io.javalin.config.JavalinConfig;
import io.javalin.http.Context;
import io.javalin.http.HandlerType;
import java.io.IOException;
import java.io.InputStream;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.util.HexFormat;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;
import java.util.Properties;

/**
 * The style sheet, scripts and icon, loaded once. Each URL contains a digest of the content, so browsers can cache it
 * indefinitely. Immutable.
 */
public final class Assets {
    private static final String HTMX = "/META-INF/resources/webjars/htmx.org/";
    private static final String HTMX_PROPERTIES = "/META-INF/maven/org.webjars.npm/htmx.org/pom.properties";

    record Asset(String contentType, byte[] bytes) {}

    private final Map<String, Asset> byAddress = new LinkedHashMap<>();
    private final Map<String, String> addresses = new LinkedHashMap<>();

    private Assets() {}

    public static Assets load() throws IOException {
        Assets assets = new Assets();
        Properties htmx = new Properties();
        try (InputStream in = open(HTMX_PROPERTIES)) {
            htmx.load(in);
        }
        assets.add("console.css", "console.css", "text/css");
        assets.add("console.js", "console.js", "text/javascript");
        assets.add("icon.svg", "icon.svg", "image/svg+xml");
        assets.add("htmx.js", HTMX + htmx.getProperty("version") + "/dist/htmx.min.js", "text/javascript");
        return assets;
    }

    private static InputStream open(String resource) throws IOException {
        InputStream in = Assets.class.getResourceAsStream(resource);
        if (in == null) {
            throw new IOException("missing resource: " + resource);
        }
        return in;
    }

    private void add(String name, String resource, String contentType) throws IOException {
        try (InputStream in = open(resource)) {
            byte[] bytes = in.readAllBytes();
            byte[] digest = MessageDigest.getInstance("SHA-256").digest(bytes);
            String address = "/assets/" + HexFormat.of().formatHex(digest, 0, 8) + "/" + name;
            byAddress.put(address, new Asset(contentType, bytes));
            addresses.put(name, address);
        } catch (NoSuchAlgorithmException e) {
            throw new IllegalStateException("SHA-256 is not available", e);
        }
    }

    /** Returns the URL path of the named asset. */
    public String address(String name) {
        String address = addresses.get(name);
        if (address == null) {
            throw new IllegalArgumentException("unknown asset: " + name);
        }
        return address;
    }

    public void addTo(JavalinConfig config) {
        config.routes.addHttpHandler(HandlerType.GET, "/assets/{digest}/{name}", this::serve);
    }

    private void serve(Context context) {
        Optional<Asset> asset = at(context.path());
        if (asset.isEmpty()) {
            ConsoleResponses.text(context, 404, "File not found.");
            return;
        }
        ConsoleResponses.headers(context);
        context.header("Cache-Control", "public, max-age=31536000, immutable");
        context.contentType(asset.get().contentType()).result(asset.get().bytes());
    }

    Optional<Asset> at(String address) {
        return Optional.ofNullable(byAddress.get(address));
    }
}
