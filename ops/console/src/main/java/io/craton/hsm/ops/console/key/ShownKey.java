package io.craton.hsm.ops.console.key;

import io.craton.hsm.ops.api.key.KeyDetails;
import io.craton.hsm.ops.api.key.KeyEntry;
import io.craton.hsm.ops.api.key.ObjectView;
import io.craton.hsm.ops.console.page.CommandLines;
import java.util.List;

/**
 * The version of a key that a page shows, with its URLs and command line arguments.
 *
 * @param isNamed whether its label selects it, because no other key has that label
 */
public record ShownKey(KeyDetails details, boolean isNamed) {
    public KeyEntry entry() {
        return details.key();
    }

    public ObjectView main() {
        return details.objects().getFirst();
    }

    /** The URL of the list of its token's keys. */
    public String list() {
        return "/slots/" + details.slot() + "/keys";
    }

    /** The URL of its page. */
    public String link() {
        return list() + "/" + KeyFormat.address(entry(), isNamed);
    }

    /** The start of the URLs of its forms. They use the handle, because a rotation gives the name to another version. */
    public String forms() {
        return list() + "/" + entry().key();
    }

    /** The option that selects its token on the command line. Starts with a space. */
    public String token() {
        return CommandLines.token(details.token(), Integer.toString(details.slot()));
    }

    /** The arguments that select it on the command line. Starts with a space. */
    public String selection() {
        String key = CommandLines.key(isNamed ? entry().label() : "", entry().key());
        return token() + (isData() && !key.startsWith(" --handle") ? " --secret" : "") + key;
    }

    /** Whether it has a private or secret key. */
    public boolean hasSecret() {
        return List.of("key-pair", "private-key", "secret-key").contains(entry().kind());
    }

    /** Whether it is a secret, such as a password, and not a key. */
    public boolean isData() {
        return entry().kind().equals("data");
    }

    public boolean hasVersions() {
        return hasSecret() || isData();
    }

    public boolean needsApproval() {
        return details.constraints().stream().anyMatch(it -> it.kind().equals("approval"));
    }

    public boolean maySign() {
        return "private-key".equals(main().objectClass()) && main().uses().contains("sign");
    }

    boolean hasLimits() {
        return KeyFormat.attributes(main()).stream()
                .anyMatch(it ->
                        it.type().equals("vendor-usage-limits") && !it.value().isEmpty());
    }
}
