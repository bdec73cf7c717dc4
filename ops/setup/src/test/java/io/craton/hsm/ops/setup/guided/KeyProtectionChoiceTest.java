package io.craton.hsm.ops.setup.guided;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.craton.hsm.ops.config.ConfigurationException;
import io.craton.hsm.ops.config.NodeConfiguration;
import io.craton.hsm.ops.setup.cluster.Installation;
import io.craton.hsm.ops.setup.cluster.NewCluster;
import io.craton.hsm.ops.setup.cluster.Node;
import io.craton.hsm.ops.setup.cluster.Ports;
import io.craton.hsm.ops.setup.files.FileAccess;
import io.craton.hsm.ops.setup.files.SafeFiles;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import picocli.CommandLine;

class KeyProtectionChoiceTest {
    @TempDir
    private Path directory;

    private boolean alertsAfterSetupWith(String... arguments) throws ConfigurationException {
        Installation machine =
                new Installation(directory.resolve("etc"), directory.resolve("data"), directory.resolve("run"), null);
        SafeFiles.directory(machine.configuration(), FileAccess.PUBLIC);
        KeyProtectionChoice choice = CommandLine.populateCommand(new KeyProtectionChoice(), arguments);
        NewCluster.onThisMachine(machine, "prod", new Node("n1", "127.0.0.1", Ports.STANDARD), choice.choose(machine));
        return NodeConfiguration.load(machine.configuration().resolve("node.conf"))
                .alerts()
                .plainKeyFile();
    }

    @Test
    void acceptsAPlainFileOnRequest() throws ConfigurationException {
        assertThat(alertsAfterSetupWith("--key-protection", "file")).isFalse();
    }

    @Test
    void keepsTheAlertIfNobodyCanBeAsked() throws ConfigurationException {
        assertThat(alertsAfterSetupWith()).isTrue();
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "--key-protection shares",
                "--key-protection file --passphrase-file f",
                "--key-protection tpm --key-credential"
            })
    void refusesOptionsThatDoNotFit(String options) {
        SetupCommand command = CommandLine.populateCommand(new SetupCommand(), options.split(" "));

        assertThatThrownBy(command::checkArguments)
                .isInstanceOf(CommandLine.ParameterException.class)
                .hasMessageContaining("--key-protection");
    }
}
