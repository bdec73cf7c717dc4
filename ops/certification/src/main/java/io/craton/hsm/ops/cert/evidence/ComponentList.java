package io.craton.hsm.ops.cert.evidence;

import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.craton.hsm.formats.file.FileDigest;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.jar.Attributes;
import java.util.jar.JarFile;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * The software bill of materials (CycloneDX 1.6). It extends Maven's list of jars with the components that Maven does
 * not see: the providers in {@code backends} and the OpenSSL in the client library.
 */
public final class ComponentList {
    private static final String OF_MAVEN = "ops/node/target/bom.json";
    private static final Pattern LINKED = Pattern.compile("linked with OpenSSL (\\S+) ");
    private static final Pattern MAVEN_URL = Pattern.compile("pkg:maven/([^/]+)/([^@]+)@([^?]+).*");

    private ComponentList() {}

    /** @throws IOException if the repository has not been built */
    public static String of(Path repository) throws IOException {
        ObjectNode list = Json.object(Files.readAllBytes(repository.resolve(OF_MAVEN)));
        ArrayNode components = list.withArray("components");
        Attributes origins = origins(repository);
        for (Path backend : BuildRecord.backends(repository)) {
            String name = String.valueOf(backend.getFileName());
            add(components, name, origins.getValue("Provider-" + name))
                    .putArray("hashes")
                    .addObject()
                    .put("alg", "SHA-256")
                    .put("content", FileDigest.sha256(backend.resolve(BuildRecord.PROVIDER)));
        }
        String openSsl = openSslIn(repository.resolve(BuildRecord.LIBRARY));
        add(components, "openssl", "pkg:generic/openssl@" + openSsl).put("version", openSsl);
        return Json.text(list);
    }

    /** The package URL of each provider, as recorded by the build. A provider added later has none. */
    private static Attributes origins(Path repository) throws IOException {
        try (JarFile jar = new JarFile(
                BuildRecord.ownJar(repository, "lib/crypto-backend-module").toFile())) {
            return jar.getManifest().getMainAttributes();
        }
    }

    private static ObjectNode add(ArrayNode components, String name, @Nullable String url) {
        ObjectNode component = components.addObject().put("type", "library").put("name", name);
        if (url == null) {
            return component;
        }
        Matcher ofMaven = MAVEN_URL.matcher(url);
        if (ofMaven.matches()) {
            component
                    .put("group", ofMaven.group(1))
                    .put("name", ofMaven.group(2))
                    .put("version", ofMaven.group(3));
        }
        return component.put("bom-ref", url).put("purl", url);
    }

    private static String openSslIn(Path library) throws IOException {
        Matcher linked = LINKED.matcher(Files.readString(library, StandardCharsets.ISO_8859_1));
        if (!linked.find()) {
            throw new IOException(library + " does not contain an OpenSSL version string");
        }
        return linked.group(1);
    }
}
