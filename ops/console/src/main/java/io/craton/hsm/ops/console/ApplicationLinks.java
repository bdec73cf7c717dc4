package io.craton.hsm.ops.console;

import com.fasterxml.jackson.databind.JsonNode;
import io.craton.hsm.core.PercentEncoding;
import io.craton.hsm.core.Wording;
import io.craton.hsm.core.application.SecretKind;
import io.craton.hsm.ops.api.application.ClientKind;
import io.craton.hsm.ops.console.page.CommandLines;
import java.util.List;
import java.util.function.Predicate;

/** The URL, commands and texts of an application. */
public final class ApplicationLinks {
    private ApplicationLinks() {}

    public static List<String> interfaces(JsonNode application) {
        return application
                .path("interfaces")
                .valueStream()
                .map(JsonNode::asText)
                .toList();
    }

    public static String page(String name) {
        return "/applications/" + PercentEncoding.encode(name);
    }

    /** The words of a credential, to stand alone. */
    public static String capitalised(String words) {
        return Wording.capitalized(words);
    }

    /** The value of {@code data-when} for a part of the onboarding form. */
    public static String forClients(Predicate<ClientKind> wanted) {
        return "client=" + String.join(",", ClientKind.texts(wanted));
    }

    public static String command(String verb, String name) {
        return "craton-admin application " + verb + " " + CommandLines.quoted(name);
    }

    public static String command(String verb, String name, String option, String value) {
        return command(verb, name) + " " + option + " " + CommandLines.quoted(value);
    }

    /** The command that creates an API token or an access key. */
    public static String creation(SecretKind kind, String name) {
        return command("credential create", name) + (kind == SecretKind.ACCESS_KEY ? " --access-key" : "");
    }
}
