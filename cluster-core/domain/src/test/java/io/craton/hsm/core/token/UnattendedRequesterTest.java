package io.craton.hsm.core.token;

import static io.craton.hsm.core.token.TokenBuilder.OTHER;
import static org.assertj.core.api.Assertions.assertThat;

import io.craton.hsm.core.Octets;
import io.craton.hsm.core.codec.TokenEventCodec;
import io.craton.hsm.core.fault.Fault;
import io.craton.hsm.core.id.ObjectHandle;
import io.craton.hsm.core.id.RequestId;
import io.craton.hsm.core.key.KeyChange;
import io.craton.hsm.core.key.KeyClock;
import io.craton.hsm.core.key.KeyCreation;
import io.craton.hsm.core.key.KeyQuestion;
import io.craton.hsm.core.key.KeySelector;
import io.craton.hsm.core.key.rules.KeyMachine;
import io.craton.hsm.core.key.rules.KeyViews;
import io.craton.hsm.core.key.rules.PlainObjects;
import io.craton.hsm.core.key.rules.TokenKeys;
import io.craton.hsm.core.object.AttributeType;
import io.craton.hsm.core.object.Attributes;
import io.craton.hsm.core.object.ObjectClass;
import io.craton.hsm.core.usage.KeyUser;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

/** An operator acts as the user of an unattended token without a session. */
final class UnattendedRequesterTest {
    private static final KeyClock CLOCK = new KeyClock(1_000, true, 0);
    private static final KeyUser OPERATOR = new KeyUser("anne", true);

    private final TokenBuilder token = TokenBuilder.ready().unattended();
    private final String serial = token.state().identity().orElseThrow().serial();
    private long sequence;

    @Test
    void makesACommandOnceHoweverOftenTheNodeSendsItAndLeavesNoApplication() {
        KeyCommand creation = creation(requester(OPERATOR, serial));
        Result created = made(creation);
        assertThat(decide(creation)).isEqualTo(new Decision.Repeated<>(created, true));

        ObjectHandle key = ((Result.Objects) created).handles().getFirst();
        KeyCommand destruction = new KeyCommand.Apply(requester(OPERATOR, serial), key, new KeyChange.Destroy(true));
        Result destroyed = made(destruction);

        assertThat(decide(destruction)).isEqualTo(new Decision.Repeated<>(destroyed, true));
        assertThat(token.state().objects()).isEmpty();
        assertThat(token.state().application(OTHER)).isEmpty();
    }

    @Test
    void refusesAnApplication() {
        assertRefused(requester(new KeyUser("web", false), serial), Fault.USER_NOT_LOGGED_IN);
    }

    @Test
    void refusesOnceTheTokenNeedsItsPin() {
        token.changed(new UnattendedChange.Disabled());

        assertRefused(requester(OPERATOR, serial), Fault.USER_NOT_LOGGED_IN);
    }

    @Test
    void refusesARequestThatWasMeantForAnEarlierTokenInTheSlot() {
        assertRefused(requester(OPERATOR, "f".repeat(16)), Fault.SESSION_HANDLE_INVALID);
    }

    private void assertRefused(Requester by, Fault fault) {
        TokenKeys keys = new TokenKeys(token.state(), new PlainObjects(token.state()));

        assertThat(decide(creation(by))).isEqualTo(Decision.refused(fault));
        assertThat(new KeyViews(keys, by, CLOCK).answer(new KeyQuestion.Find(KeySelector.name("www"))))
                .isEqualTo(new KeyQuestion.Refused(fault, Optional.empty()));
    }

    private Requester requester(KeyUser user, String meant) {
        return new Requester(
                user,
                List.of("slot=all keys=all allow=use,create,destroy,lifecycle"),
                Optional.empty(),
                Optional.of(new Requester.Unattended(meant, new RequestId(OTHER, ++sequence))));
    }

    private static KeyCommand creation(Requester by) {
        Attributes key = Attributes.builder()
                .put(ObjectClass.PRIVATE_KEY)
                .put(AttributeType.TOKEN, true)
                .put(AttributeType.PRIVATE, true)
                .put(AttributeType.DESTROYABLE, true)
                .putText(AttributeType.LABEL, "www")
                .put(AttributeType.ID, Octets.ofHex("01"))
                .build();
        return new KeyCommand.Create(by, List.of(PlainObjects.of(1, key)), KeyCreation.DEFAULT);
    }

    private Decision<TokenEvent> decide(KeyCommand command) {
        return KeyMachine.decide(
                token.state(), new TokenCommand.ChangeKey(command, CLOCK), new PlainObjects(token.state()));
    }

    private Result made(KeyCommand command) {
        Decision.Accepted<TokenEvent> accepted = (Decision.Accepted<TokenEvent>) decide(command);
        accepted.events().forEach(event -> token.evolve(TokenEventCodec.decode(TokenEventCodec.encode(event))));
        return accepted.result();
    }
}
