package io.craton.hsm.ops.cli.key;

import io.craton.hsm.ops.api.Empty;
import io.craton.hsm.ops.api.Endpoint;
import io.craton.hsm.ops.api.Warning;
import io.craton.hsm.ops.api.key.AvailabilityView;
import io.craton.hsm.ops.api.key.KeyApi;
import io.craton.hsm.ops.api.key.KeyEntry;
import io.craton.hsm.ops.api.key.KeyStateView;
import io.craton.hsm.ops.api.key.StateChanged;
import io.craton.hsm.ops.api.key.StateRequest;
import io.craton.hsm.ops.cli.client.AdminClient;
import io.craton.hsm.ops.cli.client.Response;
import io.craton.hsm.ops.cli.command.AdminCommand;
import io.craton.hsm.ops.cli.command.Confirmation;
import io.craton.hsm.ops.cli.command.TokenLogin;
import io.craton.hsm.ops.program.CliException;
import io.craton.hsm.ops.program.ExitCode;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** The commands that show and change the state of a key. With {@code --handle}, they need no PIN. */
final class KeyStateCommands {
    private KeyStateCommands() {}

    /** A state with the token's record of it, in one line. */
    static String describe(String state, @Nullable KeyStateView record) {
        StringBuilder text = new StringBuilder(state);

        if (record != null && record.changedTo() != null) {
            text.append("; set to %s at %s by %s: %s"
                    .formatted(
                            record.changedTo(), record.changedAt(), KeyText.user(record.changedBy()), record.reason()));
        }
        if (record != null && record.deactivatesAt() != null) {
            text.append("; deactivated from %s: %s".formatted(record.deactivatesAt(), record.deactivationReason()));
        }
        return text.toString();
    }

    /**
     * @param entry present if the key was looked up
     * @param namesVersion whether the command line has the label of one version, such as {@code web.v1}
     */
    record Target(AdminClient client, int slot, String handle, Optional<KeyEntry> entry, boolean namesVersion) {
        KeyStateView state() throws CliException {
            return client.call(KeyApi.SHOW_STATE, new Empty(), slot, handle).value();
        }
    }

    abstract static class OfKey extends AdminCommand {
        @Mixin
        private TokenLogin login = new TokenLogin();

        @Mixin
        private KeySelection key = new KeySelection();

        @Override
        public final Integer call() throws CliException {
            key.check();
            AdminClient client = client();
            int slot = login.slot(client);
            Optional<String> handle = key.givenHandle();
            return handle.isPresent() && !login.hasPinFile()
                    ? run(new Target(client, slot, handle.get(), Optional.empty(), false))
                    : login.within(client, (_, token) -> {
                        KeyEntry entry = key.find(client, token).details().key();
                        return run(new Target(client, slot, entry.key(), Optional.of(entry), key.namesVersion(entry)));
                    });
        }

        abstract int run(Target target) throws CliException;
    }

    @Command(
            name = "state",
            description = {
                "Show whether a key is usable, and if not, why.",
                "With --handle, this needs no PIN and also finds destroyed keys.",
                "",
                "Example:",
                "  craton-admin key state --token payments --handle 14"
            })
    static final class Show extends OfKey {
        @Override
        int run(Target target) throws CliException {
            KeyStateView it = target.state();
            AvailabilityView now = it.availability();
            if (now != null && now.level().equals(AvailabilityView.UNKNOWN)) {
                note("The token has recorded no restriction. Give --pin-file to include the dates and usages of the"
                        + " key.");
            }
            KeyStateView shown = new KeyStateView(
                    it.key(),
                    it.state(),
                    now,
                    it.changedTo(),
                    it.changedAt(),
                    KeyText.user(it.changedBy()),
                    it.reason(),
                    it.deactivatesAt(),
                    it.deactivationReason(),
                    it.holds(),
                    it.name());
            return report(
                    Response.of(shown),
                    _ -> describe(
                            target.entry()
                                    .map(KeyText::state)
                                    .orElseGet(() -> now == null ? it.state().word() : now.inWords()),
                            shown));
        }
    }

    abstract static class Change extends OfKey {
        @Option(
                names = "--reason",
                required = true,
                paramLabel = "TEXT",
                description = "Your reason, for the audit log.")
        private String reason = "";

        @Option(
                names = "--all-versions",
                description = "Apply to all versions of the key. This is the default, except for NAME.vN.")
        private boolean allVersions;

        @Option(
                names = "--this-version",
                description = "Apply only to the version that NAME, --id or --handle selects.")
        private boolean thisVersion;

        private boolean isForAll(Target target) throws CliException {
            if (allVersions && thisVersion) {
                throw new CliException(ExitCode.USAGE, "specify either --all-versions or --this-version");
            }
            return allVersions || !(thisVersion || target.namesVersion());
        }

        final String finalWarning(Target target) throws CliException {
            String name = target.state().name();
            return isForAll(target)
                    ? "After this, " + name + " and ALL its other versions will never sign or encrypt again."
                            + " To stop only this version, use --this-version."
                    : "After this, " + name + " will never sign or encrypt again. Its other versions stay as they are.";
        }

        final int change(Endpoint<StateRequest, StateChanged> endpoint, Target target) throws CliException {
            Response<StateChanged> changed = target.client()
                    .call(endpoint, new StateRequest(reason, isForAll(target)), target.slot(), target.handle());
            if (target.entry().isEmpty() && !changed.value().objects().contains(",")) {
                note("If this key has a public key, repeat the command with --pin-file to change that too.");
            }
            return report(
                    changed,
                    it -> it.words()
                            + (Warning.has(it.warnings(), Warning.Code.OTHER_VERSIONS_ACTIVE)
                                    ? " To stop them too, name the whole key."
                                    : ""));
        }
    }

    @Command(
            name = "suspend",
            description = {
                "Suspend all versions of a key until you run 'key activate'.",
                "It can still verify, decrypt and unwrap. With --handle, you need no PIN.",
                "",
                "Example:",
                "  craton-admin key suspend --token payments signing \\",
                "      --reason 'Unexpected signatures'"
            })
    static final class Suspend extends Change {

        @Override
        int run(Target target) throws CliException {
            return change(KeyApi.SUSPEND, target);
        }
    }

    @Command(
            name = "activate",
            description = {
                "Resume a suspended key, or activate a key before its start date.",
                "",
                "Example:",
                "  craton-admin key activate --token payments signing --reason 'False alarm'"
            })
    static final class Activate extends Change {

        @Override
        int run(Target target) throws CliException {
            return change(KeyApi.ACTIVATE, target);
        }
    }

    @Command(
            name = "deactivate",
            description = {
                "Retire all versions of a key permanently.",
                "It can still verify, decrypt and unwrap.",
                "",
                "Example:",
                "  craton-admin key deactivate --token payments signing \\",
                "      --reason 'Service retired'"
            })
    static final class Deactivate extends Change {
        @Mixin
        private Confirmation confirmation = new Confirmation();

        @Override
        int run(Target target) throws CliException {
            confirmation.require(() -> finalWarning(target));
            return change(KeyApi.DEACTIVATE, target);
        }
    }

    @Command(
            name = "compromise",
            description = {
                "Permanently mark all versions of a key as compromised.",
                "It can still verify, decrypt and unwrap.",
                "",
                "Example:",
                "  craton-admin key compromise --token payments signing --reason 'Incident 42'"
            })
    static final class Compromise extends Change {
        @Mixin
        private Confirmation confirmation = new Confirmation();

        @Override
        int run(Target target) throws CliException {
            confirmation.require(() -> finalWarning(target));
            return change(KeyApi.COMPROMISE, target);
        }
    }

    abstract static class HoldChange extends OfKey {
        @Option(
                names = "--reason",
                required = true,
                paramLabel = "TEXT",
                description = "Your reason, for the audit log.")
        private String reason = "";

        final int change(Endpoint<StateRequest, StateChanged> endpoint, Target target) throws CliException {
            return report(
                    target.client().call(endpoint, new StateRequest(reason, null), target.slot(), target.handle()),
                    StateChanged::words);
        }
    }

    @Command(
            name = "disable",
            description = {
                "Block all use of a key or secret, including decryption.",
                "This affects all versions until you run 'key enable'. With --handle, you need no PIN.",
                "",
                "Example:",
                "  craton-admin key disable --token payments archive --reason 'Contract ended'"
            })
    static final class Disable extends HoldChange {
        @Override
        int run(Target target) throws CliException {
            return change(KeyApi.DISABLE, target);
        }
    }

    @Command(
            name = "enable",
            description = {
                "Enable a disabled key or secret.",
                "",
                "Example:",
                "  craton-admin key enable --token payments archive --reason 'Contract renewed'"
            })
    static final class Enable extends HoldChange {
        @Override
        int run(Target target) throws CliException {
            return change(KeyApi.ENABLE, target);
        }
    }
}
