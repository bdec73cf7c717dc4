package io.craton.hsm.ops.backup;

import com.github.davidmoten.aws.lw.client.Credentials;
import io.craton.hsm.core.file.TextInput;
import io.craton.hsm.ops.config.FileChecks;
import java.io.IOException;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Reads a credentials file of the AWS tools. All values come from one profile: the default one, or the only one. Lines
 * before the first profile count as the default one. Messages quote no values.
 */
final class S3Credentials {
    static final int MAX_CHARS = 16 * 1024;

    private static final String DEFAULT = "default";
    private static final Pattern VALUE = Pattern.compile("(aws_[a-z_]+)[ \\t]*=[ \\t]*([!-~]+)");

    private S3Credentials() {}

    static Credentials read(Path file) throws IOException {
        Map<String, Map<String, String>> profiles = profiles(file);
        if (profiles.size() > 1 && !profiles.containsKey(DEFAULT)) {
            throw new IOException(file + " has several profiles, but none is [default]");
        }
        Map<String, String> values = profiles.getOrDefault(
                DEFAULT, profiles.values().stream().findAny().orElse(Map.of()));
        String id = values.get("aws_access_key_id");
        String secret = values.get("aws_secret_access_key");
        String token = values.get("aws_session_token");
        if (id == null || secret == null) {
            throw new IOException(file + " must have the lines aws_access_key_id = ... and aws_secret_access_key = ..."
                    + (profiles.size() > 1 ? " in the profile [default]" : ""));
        }
        return token == null ? Credentials.of(id, secret) : Credentials.of(id, secret, token);
    }

    private static Map<String, Map<String, String>> profiles(Path file) throws IOException {
        Map<String, Map<String, String>> profiles = new HashMap<>();
        String profile = DEFAULT;
        for (String line : text(file).lines().map(String::strip).toList()) {
            Matcher value = VALUE.matcher(line);
            boolean isRepeated = false;
            if (line.startsWith("[")) {
                profile = line.substring(1).split("]", -1)[0].strip();
                isRepeated = profiles.put(profile, new HashMap<>()) != null;
            } else if (value.matches()) {
                isRepeated =
                        profiles.computeIfAbsent(profile, _ -> new HashMap<>()).put(value.group(1), value.group(2))
                                != null;
            }
            if (isRepeated) {
                throw new IOException(file + " has the same profile twice, or the same setting twice in a profile");
            }
        }
        return profiles;
    }

    private static String text(Path file) throws IOException {
        Optional<String> problem = FileChecks.secret(file);
        if (problem.isPresent()) {
            throw new IOException(problem.get());
        }
        return TextInput.read(file, MAX_CHARS);
    }
}
