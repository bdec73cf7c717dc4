package io.craton.hsm.keys;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.craton.hsm.actors.edge.FakeCluster;
import io.craton.hsm.core.fault.Refusal;
import io.craton.hsm.core.hsm.HsmRequest;
import io.craton.hsm.core.object.AttributeType;
import io.craton.hsm.core.object.Attributes;
import io.craton.hsm.core.object.ObjectClass;
import io.craton.hsm.core.object.Template;
import io.craton.hsm.keys.token.TokenAccess;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

/** Imports decide by this search whether an object is already there, so it finds all or refuses. */
@Tag("full")
@ExtendWith(FakeCluster.Shared.class)
class ManyMatchesTest {
    private static final Attributes DATA = Attributes.builder()
            .put(ObjectClass.DATA)
            .put(AttributeType.TOKEN, true)
            .build();

    @Test
    void findsMatchesBeyondTheFirstPage(FakeCluster cluster) {
        try (UnattendedToken token = new UnattendedToken(cluster)) {
            create(token, 1_001);

            assertThat(token.at("n1").token().find(DATA)).hasSize(1_001).doesNotHaveDuplicates();
        }
    }

    @Test
    @Tag("long")
    void refusesOneMatchMoreThanItsLimit(FakeCluster cluster) {
        try (UnattendedToken token = new UnattendedToken(cluster)) {
            create(token, TokenAccess.MAX_FOUND);
            assertThat(token.at("n1").token().find(DATA)).hasSize(TokenAccess.MAX_FOUND);
            create(token, 1);

            assertThatThrownBy(() -> token.at("n1").token().find(DATA))
                    .isInstanceOf(Refusal.class)
                    .hasMessageContaining("More than " + TokenAccess.MAX_FOUND);
        }
    }

    private static void create(UnattendedToken token, int count) {
        for (int i = 0; i < count; i++) {
            var _ = token.at("n1")
                    .token()
                    .inSession(session -> new HsmRequest.CreateObject(session, Template.of(DATA)));
        }
    }
}
