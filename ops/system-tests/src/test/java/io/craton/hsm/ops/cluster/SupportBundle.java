package io.craton.hsm.ops.cluster;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import com.fasterxml.jackson.databind.JsonNode;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Base64;
import java.util.HexFormat;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import java.util.zip.ZipEntry;
import java.util.zip.ZipFile;

/**
 * An unpacked support bundle.
 *
 * @param files the content of each file, one character per byte
 */
public record SupportBundle(JsonNode manifest, Map<String, String> files) {
    public static SupportBundle collect(AdminProgram admin, Path file, String options) {
        JsonNode manifest = admin.json("support-bundle --out " + file + " " + options);
        Map<String, String> files = new TreeMap<>();
        try (ZipFile zip = new ZipFile(file.toFile())) {
            for (ZipEntry entry : zip.stream().toList()) {
                files.put(
                        entry.getName(), RawFiles.text(zip.getInputStream(entry).readAllBytes()));
            }
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        return new SupportBundle(manifest, files);
    }

    /** A file of the endpoint with this index. */
    public String file(int endpoint, String name) {
        String directory = manifest.at("/endpoints/" + endpoint + "/directory").asText();
        return Objects.requireNonNull(files.get("craton-support/" + directory + "/" + name), name + " in " + manifest);
    }

    /** The files that contain {@code secret} as it is, in hexadecimal or in Base64, even across line breaks. */
    public List<String> filesWith(byte[] secret) {
        List<String> encodings = new ArrayList<>();
        for (int skipped = 0; skipped < 3; skipped++) {
            // Within a longer text, the secret can begin at any of the three bytes of a Base64 group.
            byte[] groups = Arrays.copyOfRange(secret, skipped, secret.length - (secret.length - skipped) % 3);
            encodings.add(Base64.getEncoder().encodeToString(groups));
            encodings.add(Base64.getUrlEncoder().encodeToString(groups));
        }
        String hex = HexFormat.of().formatHex(secret);
        encodings.addAll(List.of(hex, hex.toUpperCase(Locale.ROOT)));
        String raw = new String(secret, ISO_8859_1);
        return files.entrySet().stream()
                .filter(file -> file.getValue().contains(raw)
                        || encodings.stream().anyMatch(file.getValue().replaceAll("[\\s:]", "")::contains))
                .map(Map.Entry::getKey)
                .toList();
    }
}
