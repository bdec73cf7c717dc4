package io.craton.hsm.core.application;

import io.craton.hsm.core.Wording;
import io.craton.hsm.core.admin.AdminOperation;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** The kinds of {@linkplain Credential.Generated generated credentials}, and their names in each interface. */
public enum SecretKind {
    /** A bearer token. The cluster stores its SHA-256 digest. */
    API_TOKEN("token:", "API token", "apiTokens", "[0-9a-f]{16}", AdminOperation.API_TOKEN_CREATE),
    /** For AWS Signature Version 4. The cluster stores its secret, sealed under the cluster key. */
    ACCESS_KEY("access-key:", "access key", "accessKeys", "[A-Z2-7]{20}", AdminOperation.ACCESS_KEY_CREATE);

    private final String prefix;
    private final String noun;
    private final String field;
    private final String idPattern;
    private final AdminOperation creation;

    SecretKind(String prefix, String noun, String field, String idPattern, AdminOperation creation) {
        this.prefix = prefix;
        this.noun = noun;
        this.field = field;
        this.idPattern = idPattern;
        this.creation = creation;
    }

    /** Precedes the ID in the {@linkplain Credential#text text} of a credential. */
    public String prefix() {
        return prefix;
    }

    public String noun() {
        return noun;
    }

    /** The noun at the start of a sentence. */
    public String title() {
        return Wording.capitalized(noun);
    }

    /** Its name in addresses and lists, such as {@code api-token}. */
    public String command() {
        return name().toLowerCase(Locale.ROOT).replace('_', '-');
    }

    /** The field that lists them in an application of the administration API. */
    public String field() {
        return field;
    }

    public AdminOperation creation() {
        return creation;
    }

    /** The name of the file that the application gets. The settings of clients refer to it. */
    public String fileName() {
        return command().replace('-', '.');
    }

    /** The text of the credential whose {@link #file} this is. */
    public Optional<String> credentialIn(String file) {
        return Pattern.compile("(?<=[_=])" + idPattern + "(?=[_\n])")
                .matcher(file)
                .results()
                .findFirst()
                .map(id -> prefix + id.group());
    }

    /** The content of the file that the application gets. */
    public String file(String id, String secret) {
        return switch (this) {
            case API_TOKEN -> secret;
            case ACCESS_KEY -> "AWS_ACCESS_KEY_ID=" + id + "\nAWS_SECRET_ACCESS_KEY=" + secret + "\n";
        };
    }

    Stream<Credential.Generated> in(List<Credential> credentials) {
        return credentials.stream()
                .filter(Credential.Generated.class::isInstance)
                .map(Credential.Generated.class::cast)
                .filter(it -> it.kind() == this);
    }

    public boolean isId(String text) {
        return text.matches(idPattern);
    }

    void requireId(String id) {
        if (!isId(id)) {
            throw new IllegalArgumentException(
                    "this is not the ID of an " + noun + "; see 'craton-admin application credential list'");
        }
    }
}
