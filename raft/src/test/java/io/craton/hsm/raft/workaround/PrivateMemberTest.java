package io.craton.hsm.raft.workaround;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

class PrivateMemberTest {
    @ParameterizedTest
    @EnumSource
    void existsInThisVersionOfRatis(PrivateMember member) {
        assertThat(member.require()).isNotNull();
    }
}
