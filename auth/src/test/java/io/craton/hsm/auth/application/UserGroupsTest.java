package io.craton.hsm.auth.application;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class UserGroupsTest {
    @Test
    void findsNoMembersAmongUnknownUsersAndGroups() {
        assertThat(UserGroups.isMember("nobody-of-this-name", "root")).isFalse();
        assertThat(UserGroups.isMember("root", "no-group-of-this-name")).isFalse();
    }

    /** With sg(1), a user can run a process under any of its other groups. */
    @Test
    void aProcessCannotLeaveThePrimaryGroupOfItsUser() {
        assertThat(new LocalUser(0, "root", "another").isIn("root")).isTrue();
        assertThat(new LocalUser(65534, "nobody", "another").isIn("root")).isFalse();
    }

    @Test
    void admitsAUserBySupplementaryGroup() throws IOException {
        Optional<String[]> entry = Files.readAllLines(Path.of("/etc/group")).stream()
                .map(line -> line.split("[:,]", -1))
                .filter(fields -> fields.length > 3 && !fields[3].isEmpty())
                .findFirst();
        assumeTrue(entry.isPresent(), "no group in /etc/group has supplementary members");

        assertThat(new LocalUser(1000, entry.get()[3], "primary").isIn(entry.get()[0]))
                .isTrue();
        assertThat(new LocalUser(1001, "nobody-of-this-name", "primary").isIn(entry.get()[0]))
                .isFalse();
    }
}
