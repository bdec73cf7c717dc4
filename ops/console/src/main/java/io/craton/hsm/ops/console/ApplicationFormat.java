package io.craton.hsm.ops.console;

import io.craton.hsm.core.PercentEncoding;
import io.craton.hsm.core.application.Credential;
import io.craton.hsm.core.application.SecretKind;
import io.craton.hsm.ops.api.application.ApplicationEntry.Rule;
import io.craton.hsm.ops.api.application.ClientKind;
import io.craton.hsm.ops.console.page.CommandLines;
import io.craton.hsm.ops.console.page.Format;
import java.util.List;
import java.util.function.Predicate;
import java.util.regex.Pattern;

/** Formats the URL, commands and limits of an application for the templates. */
public final class ApplicationFormat {
    private static final Pattern FINGERPRINT = Pattern.compile("\\b\\p{XDigit}{64}\\b");

    private ApplicationFormat() {}

    /** A credential for a list, with only the start of a fingerprint. */
    public static String brief(Rule credential) {
        return FINGERPRINT
                .matcher(Format.capitalized(credential.words()))
                .replaceAll(it -> Format.shortened(it.group()));
    }

    public static String page(String name) {
        return "/applications/" + PercentEncoding.encode(name);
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

    /** The credentials other than API tokens and access keys, which have their own tables. */
    public static List<Rule> withoutSecrets(List<Rule> credentials) {
        return credentials.stream()
                .filter(it -> !(Credential.decode(it.text()) instanceof Credential.Generated))
                .toList();
    }

    /** The value of the form field for a limit, where 0 means that none is set. */
    public static String limitField(int limit) {
        return limit == 0 ? "" : Integer.toString(limit);
    }

    public static String perSecond(int limit) {
        return limit == 0 ? "No limit" : Format.count(limit) + " per second";
    }

    public static String perNode(int limit, String unit) {
        return limit == 0 ? "Default of the node" : Format.count(limit) + unit + " per node";
    }

    /** The command that creates an API token or an access key. */
    public static String creation(SecretKind kind, String name) {
        return command("credential create", name) + (kind == SecretKind.ACCESS_KEY ? " --access-key" : "");
    }
}
