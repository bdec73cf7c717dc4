package io.craton.hsm.ops.cert.evidence;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.jar.Attributes;
import java.util.jar.JarOutputStream;
import java.util.jar.Manifest;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class ComponentListTest {
    @TempDir
    private Path repository;

    @BeforeEach
    void build() throws IOException {
        write("ops/node/target/bom.json", "{\"components\":[{\"name\":\"known\"}]}");
        write("crypto-backend/module/target/backends/bc/provider.jar", "hello");
        write("crypto-backend/module/target/backends/own/provider.jar", "world");
        write(BuildRecord.LIBRARY, "...linked with OpenSSL 3.0.19 27 Jan 2026...");
        Manifest manifest = new Manifest();
        manifest.getMainAttributes().put(Attributes.Name.MANIFEST_VERSION, "1.0");
        manifest.getMainAttributes().putValue("Provider-bc", "pkg:maven/org.bouncycastle/bcprov-jdk18on@1.86");
        write("ops/node/target/classpath", "lib/cluster-core-domain-1.jar:lib/crypto-backend-module-1.jar");
        write("ops/node/target/lib/crypto-backend-module-0.jar", "of an earlier build");
        Path jar = write("ops/node/target/lib/crypto-backend-module-1.jar", "");
        new JarOutputStream(Files.newOutputStream(jar), manifest).close();
    }

    private Path write(String name, String text) throws IOException {
        Path file = repository.resolve(name);
        Files.createDirectories(file.getParent());
        return Files.writeString(file, text);
    }

    @Test
    void addsProvidersAndOpenSslToTheMavenComponents() throws IOException {
        JsonNode components =
                new ObjectMapper().readTree(ComponentList.of(repository)).get("components");

        assertThat(components.findValuesAsText("name")).containsExactly("known", "bcprov-jdk18on", "own", "openssl");
        assertThat(components.findValuesAsText("version")).containsExactly("1.86", "3.0.19");
        assertThat(components.at("/1/purl").asText()).isEqualTo("pkg:maven/org.bouncycastle/bcprov-jdk18on@1.86");
        assertThat(components.at("/1/hashes/0/content").asText())
                .isEqualTo("2cf24dba5fb0a30e26e83b2ac5b9e29e1b161e5c1fa7425e73043362938b9824");
    }

    @Test
    void refusesALibraryWithUnknownComponents() throws IOException {
        write(BuildRecord.LIBRARY, "something else");

        assertThatThrownBy(() -> ComponentList.of(repository))
                .hasMessageContaining("does not contain an OpenSSL version");
    }
}
