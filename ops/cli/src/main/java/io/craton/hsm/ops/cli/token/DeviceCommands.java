package io.craton.hsm.ops.cli.token;

import io.craton.hsm.ops.api.Empty;
import io.craton.hsm.ops.api.token.DeviceApi;
import io.craton.hsm.ops.api.token.DeviceView;
import io.craton.hsm.ops.cli.client.PlainText;
import io.craton.hsm.ops.cli.client.Response;
import io.craton.hsm.ops.cli.command.AdminCommand;
import io.craton.hsm.ops.cli.command.TextTable;
import io.craton.hsm.ops.cli.command.TokenLogin;
import io.craton.hsm.ops.program.CliException;
import io.craton.hsm.ops.program.ExitCode;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** The hardware that keeps the keys of tokens. */
@Command(
        name = "device",
        description = "Use hardware HSMs and TPMs to hold keys.",
        subcommands = {
            DeviceCommands.ListAll.class,
            DeviceCommands.Check.class,
            DeviceCommands.Keys.class,
            DeviceCommands.Adopt.class
        })
public final class DeviceCommands {

    private DeviceCommands() {}

    @Command(name = "list", description = "List the devices and their health on each node.")
    static final class ListAll extends AdminCommand {
        @Override
        public Integer call() throws CliException {
            return show(client().call(DeviceApi.LIST, new Empty()), ListAll::text);
        }

        private static String text(DeviceApi.DeviceList list) {
            if (list.devices().isEmpty()) {
                return "No devices. Define them in the section devices of node.conf.\n";
            }
            TextTable table = new TextTable("DEVICE", "ARRANGEMENT", "NODE", "STATE", "DETAIL");
            StringBuilder problems = new StringBuilder();
            for (DeviceView device : list.devices()) {
                device.nodes()
                        .forEach(it ->
                                table.row(device.name(), device.arrangement(), it.node(), it.state(), it.detail()));
                device.problems()
                        .forEach(it -> problems.append('\n')
                                .append(PlainText.of(device.name() + ": " + it))
                                .append('\n'));
            }
            return table.toString() + problems;
        }
    }

    @Command(
            name = "check",
            description = {
                "Test what a device supports.",
                "This creates temporary keys and can take minutes. Exits with code 1 if a test fails.",
                "",
                "Example:",
                "  craton-admin device check hsm --node n2"
            })
    static final class Check extends AdminCommand {
        @Parameters(paramLabel = "NAME", description = "The device.")
        private String name = "";

        @Option(
                names = "--node",
                paramLabel = "NODE",
                description = "The node to test on (default: the first where the device is up).")
        private @Nullable String node;

        @Override
        public Integer call() throws CliException {
            progress("Testing the device...");
            Response<DeviceApi.DeviceChecked> checked =
                    client().patient().call(DeviceApi.CHECK, new DeviceApi.DeviceCheckRequest(node), name);
            show(checked, Check::text);
            return checked.value().passed() ? ExitCode.OK : ExitCode.FAILED;
        }

        private static String text(DeviceApi.DeviceChecked checked) {
            TextTable table = new TextTable("TEST", "RESULT", "DETAIL");
            checked.tests().forEach(it -> table.row(it.name(), it.result(), it.detail()));
            return table + "\n" + PlainText.of("Device " + checked.device() + " on " + checked.node())
                    + (checked.passed() ? " passed the check.\n" : " failed the check.\n");
        }
    }

    @Command(
            name = "keys",
            description = {
                "List the keys in a token's device, and whether you can adopt them.",
                "",
                "Example:",
                "  craton-admin device keys --token signing"
            })
    static final class Keys extends AdminCommand {
        @Mixin
        private TokenLogin login = new TokenLogin();

        @Override
        public Integer call() throws CliException {
            return login.within(
                    client(), (client, token) -> show(client.call(DeviceApi.KEYS, new Empty(), token), Keys::text));
        }

        private static String text(DeviceApi.ExistingKeys found) {
            TextTable table = new TextTable("LABEL", "ID", "TYPE", "USAGE", "ADOPTABLE");
            found.keys()
                    .forEach(it -> table.row(
                            it.label(),
                            it.id(),
                            it.algorithm(),
                            String.join(",", it.usages()),
                            it.obstacle().isEmpty() ? "yes" : "no: " + it.obstacle()));
            return table.toString();
        }
    }

    @Command(
            name = "adopt",
            description = {
                "Use a key that already exists in a device through a token.",
                "The key stays in the device, even if you later destroy it in the token.",
                "",
                "Example:",
                "  craton-admin device adopt --token signing --label root-ca"
            })
    static final class Adopt extends AdminCommand {
        @Mixin
        private TokenLogin login = new TokenLogin();

        @Option(names = "--label", paramLabel = "LABEL", description = "The key's label in the device.")
        private @Nullable String label;

        @Option(names = "--id", paramLabel = "HEX", description = "The key's ID in the device.")
        private @Nullable String id;

        @Option(
                names = "--new-label",
                paramLabel = "LABEL",
                description = "Its label in the token (default: as in the device).")
        private @Nullable String name;

        @Option(
                names = "--usage",
                paramLabel = "USAGE",
                description = "Allow only these purposes: sign, encrypt, wrap, derive.")
        private @Nullable String usage;

        @Override
        public Integer call() throws CliException {
            if (label == null && id == null) {
                throw new CliException(ExitCode.USAGE, "select the key with --label, --id, or both");
            }
            var request = new DeviceApi.AdoptRequest(label, id, name, usage);
            return login.within(
                    client(),
                    (client, token) -> report(client.call(DeviceApi.ADOPT, request, token), DeviceApi.Adopted::words));
        }
    }
}
