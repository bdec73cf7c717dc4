package io.craton.hsm.ops.cli.application;

import io.craton.hsm.core.access.Grant;
import io.craton.hsm.core.access.KeyCondition;
import io.craton.hsm.core.access.Right;
import io.craton.hsm.core.id.SlotSet;
import io.craton.hsm.ops.cli.client.AdminClient;
import io.craton.hsm.ops.cli.client.PlainText;
import io.craton.hsm.ops.cli.command.TokenOption;
import io.craton.hsm.ops.program.CliException;
import io.craton.hsm.ops.program.ExitCode;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Option;

/** The options that describe a grant: a token, its keys and the operations. */
final class GrantOptions extends TokenOption {
    @Option(names = "--key", paramLabel = "LABEL", description = "Keys with this label. A final * matches any ending.")
    private @Nullable String label;

    @Option(names = "--key-id", paramLabel = "HEX", description = "Keys with this ID.")
    private @Nullable String id;

    @Option(
            names = "--attribute",
            paramLabel = "NAME=VALUE",
            description = "Keys with this attribute, such as key-type=ec. Repeatable.")
    private Map<String, String> attributes = new LinkedHashMap<>();

    @Option(names = "--all-keys", description = "All keys of the token, except those with an owner.")
    private boolean allKeys;

    @Option(
            names = "--owner",
            paramLabel = "NAME",
            description = "Keys with this owner (* for any). Only this option covers keys that have an owner.")
    private @Nullable String owner;

    @Option(
            names = "--allow",
            split = ",",
            paramLabel = "OPERATION",
            description = "What to allow: encrypt, decrypt, sign, verify, derive, wrap, unwrap, use (all seven),"
                    + " export, create, destroy, lifecycle, so, on-approval.")
    private List<String> allow = new ArrayList<>();

    @Option(names = "--grant", paramLabel = "TEXT", description = "The whole grant, as 'application show' prints it.")
    private @Nullable String text;

    /** @param byDefault the operations if the command line names none; {@code so} counts only for all keys */
    Grant grant(AdminClient client, Set<Right> byDefault) throws CliException {
        return grant(client, byDefault, List.of());
    }

    /** Whether the command line has none of these options. */
    boolean isEmpty() {
        return text == null && !hasParts();
    }

    private boolean hasParts() {
        return isGiven() || allKeys || !keys().isEmpty() || !allow.isEmpty();
    }

    /** @param defaultKeys the keys if the command line names none; empty if it must */
    Grant grant(AdminClient client, Set<Right> byDefault, List<KeyCondition> defaultKeys) throws CliException {
        try {
            List<KeyCondition> keys = allKeys || !keys().isEmpty() ? keys() : defaultKeys;
            if (text != null) {
                if (hasParts()) {
                    throw new IllegalArgumentException("--grant cannot be combined with other options of the grant");
                }
                return Grant.parse(text);
            }
            if (allKeys != keys.isEmpty()) {
                throw new IllegalArgumentException(
                        "specify either --all-keys, or --key, --key-id, --owner or --attribute");
            }
            Set<Right> rights = allow.isEmpty()
                    ? byDefault.stream().filter(it -> allKeys || it != Right.SO).collect(Collectors.toSet())
                    : Right.parse(String.join(",", allow));
            return new Grant(SlotSet.of(List.of(slot(client))), keys, rights);
        } catch (IllegalArgumentException e) {
            throw new CliException(ExitCode.USAGE, PlainText.of(String.valueOf(e.getMessage())));
        }
    }

    private List<KeyCondition> keys() {
        return KeyCondition.allOf(owner, label, id, attributes);
    }
}
