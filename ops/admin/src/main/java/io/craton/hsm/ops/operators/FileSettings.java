package io.craton.hsm.ops.operators;

import io.craton.hsm.auth.OperatorId;
import io.craton.hsm.auth.Role;
import io.craton.hsm.auth.settings.Assignee;
import io.craton.hsm.auth.settings.OperatorSettings;
import io.craton.hsm.auth.settings.OperatorSettingsCodec;
import io.craton.hsm.auth.settings.ProviderDefinition;
import io.craton.hsm.auth.settings.ProviderDefinition.Kind;
import io.craton.hsm.core.Octets;
import io.craton.hsm.core.Sha256;
import io.craton.hsm.core.Utf8;
import io.craton.hsm.core.file.TextInput;
import io.craton.hsm.core.tls.CertificatesPem;
import io.craton.hsm.core.tls.PemFiles;
import io.craton.hsm.core.tls.TlsFilesException;
import io.craton.hsm.ops.config.ApiSettings;
import io.craton.hsm.ops.config.NodeConfiguration;
import io.craton.hsm.ops.config.NodeConfiguration.Directory;
import io.craton.hsm.ops.config.NodeConfiguration.OpenId;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import org.pcollections.PSortedMap;

/** The operator settings in a node's configuration file. They apply until the cluster has imported settings. */
final class FileSettings {
    private static final int MAX_SECRET_CHARS = 64 * 1024;

    private final Map<String, Path> secretFiles = new HashMap<>();
    private final OperatorSettings settings;
    private final boolean isEmpty;

    /** @throws IllegalArgumentException with a one-line message if a setting or a file that it names is unusable */
    FileSettings(NodeConfiguration configuration) {
        OperatorSettings read = OperatorSettings.BLANK.with(ApiSettings.policy(configuration.signIn()));
        read = withRoles(
                read,
                OperatorId.CERTIFICATE,
                configuration.admin().map(admin -> admin.operators().roles()).orElse(Map.of()));
        for (Directory it : configuration.signIn().directories()) {
            secretFiles.put(it.name(), it.passwordFile());
            read = withRoles(
                    read.with(provider(it.name(), Kind.LDAP, ApiSettings.settings(it), Optional.of(it.authorities()))),
                    it.name(),
                    it.roles());
        }
        for (OpenId it : configuration.signIn().openId()) {
            secretFiles.put(it.name(), it.secretFile());
            read = withRoles(
                    read.with(provider(it.name(), Kind.OIDC, ApiSettings.settings(it), it.authorities())),
                    it.name(),
                    it.roles());
        }
        read = read.with(configuration.approvals());
        if (OperatorSettingsCodec.bytes(read) > OperatorSettingsCodec.MAX_BYTES) {
            throw new IllegalArgumentException(
                    "the roles and sign-in providers exceed " + OperatorSettingsCodec.MAX_BYTES / 1024 + " KiB");
        }
        this.settings = read;
        this.isEmpty = configuration.admin().isEmpty() || read.equals(OperatorSettings.BLANK);
    }

    private static ProviderDefinition provider(
            String name, Kind kind, PSortedMap<String, String> settings, Optional<Path> authorities) {
        try {
            String pem = CertificatesPem.write(
                    authorities.map(PemFiles::certificates).orElse(List.of()));
            return new ProviderDefinition(name, kind, settings, pem, Octets.EMPTY, 0);
        } catch (TlsFilesException e) {
            throw new IllegalArgumentException("sign-in provider " + name + ": " + e.getMessage(), e);
        }
    }

    private static OperatorSettings withRoles(
            OperatorSettings settings, String provider, Map<String, Set<Role>> roles) {
        OperatorSettings next = settings;
        try {
            for (Map.Entry<String, Set<Role>> entry : roles.entrySet()) {
                Assignee group = next.group(provider, entry.getKey());
                if (!next.rolesOf(group).isEmpty()) {
                    throw new IllegalArgumentException("roles: the group '" + entry.getKey() + "' is listed twice");
                }
                next = next.withRoles(group, entry.getValue());
            }
        } catch (IllegalArgumentException e) {
            throw new IllegalArgumentException("sign-in provider " + provider + ": " + e.getMessage(), e);
        }
        return next;
    }

    /** The settings without secrets. */
    OperatorSettings settings() {
        return settings;
    }

    /** Whether there is nothing to import: the file has only defaults, or the node has no administration API. */
    boolean isEmpty() {
        return isEmpty;
    }

    /** Whether the file says something other than what was imported and what is in force. */
    boolean differsFrom(OperatorSettings agreed) {
        boolean sameProviders =
                agreed.providers().keySet().equals(settings.providers().keySet())
                        && settings.providers().values().stream()
                                .allMatch(it -> agreed.provider(it.name())
                                        .filter(it::hasSameSettings)
                                        .isPresent());
        boolean same = sameProviders
                && agreed.policy().equals(settings.policy())
                && agreed.roles().equals(settings.roles())
                && agreed.approvals().equals(settings.approvals());
        return !isEmpty && !same && !agreed.importedDigest().equals(digest());
    }

    private Octets digest() {
        return Octets.wrap(Sha256.newDigest().digest(OperatorSettingsCodec.encode(settings)));
    }

    /** The first revision of the replicated settings. */
    OperatorSettings imported(ProviderSecrets secrets) {
        OperatorSettings imported = settings.importedAs(digest());
        for (ProviderDefinition provider : settings.providers().values()) {
            byte[] secret = secret(provider.name());
            try {
                imported = imported.with(provider.withSecret(secrets.seal(provider.name(), secret)));
            } finally {
                Arrays.fill(secret, (byte) 0);
            }
        }
        return imported;
    }

    /** The content of the provider's secret file without trailing line breaks. The caller wipes it. */
    byte[] secret(String provider) {
        Path file = Objects.requireNonNull(secretFiles.get(provider));
        char[] text;
        try {
            text = TextInput.readSecret(file, MAX_SECRET_CHARS);
        } catch (IOException e) {
            throw new IllegalArgumentException("cannot read " + e.getMessage(), e);
        }
        int length = text.length;
        while (length > 0 && (text[length - 1] == '\n' || text[length - 1] == '\r')) {
            length--;
        }
        char[] secret = Arrays.copyOf(text, length);
        Arrays.fill(text, '\0');
        return Utf8.encodeAndWipe(secret);
    }
}
