package io.craton.hsm.actors.token;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.craton.hsm.actors.protocol.TokenMessage;
import io.craton.hsm.actors.protocol.TokenReply;
import io.craton.hsm.actors.wire.Cases;
import io.craton.hsm.core.device.Arrangement;
import io.craton.hsm.core.device.DeviceBinding;
import io.craton.hsm.core.fault.Fault;
import io.craton.hsm.core.fault.Outcome;
import io.craton.hsm.core.key.KeyRefusal;
import io.craton.hsm.core.token.Result;
import java.util.Optional;
import org.apache.pekko.actor.testkit.typed.javadsl.TestInbox;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

class ExchangeTest {
    private static final DeviceBinding DEVICE = new DeviceBinding("luna", Arrangement.SHARED);
    private static final TokenReply.Answer DONE = new TokenReply.Answer(Result.NOTHING);

    private final Exchange<TokenReply.Answer> exchange =
            new Exchange<>(replyTo -> new TokenMessage.GiveBackLease("n1", 1, 1, replyTo));

    @BeforeEach
    void send() {
        var _ = exchange.attempt(TestInbox.<TokenReply>create().getRef());
    }

    @Test
    void unwrapsARepeatedAnswerFromADevice() {
        assertThat(exchange.unwrap(DONE))
                .isEqualTo(new TokenClient.Reply<>(Outcome.done(DONE), false, Optional.empty()));
        assertThat(exchange.unwrap(new TokenReply.InDevice(DEVICE, new TokenReply.Repeated(DONE))))
                .isEqualTo(new TokenClient.Reply<>(Outcome.done(DONE), true, Optional.of(DEVICE)));
    }

    @Test
    void keepsTheReasonOfARepeatedRefusal() {
        TokenReply refusal = new TokenReply.Refusal(Fault.ACTION_PROHIBITED, Optional.of(KeyRefusal.NOT_DUE));

        assertThat(exchange.unwrap(new TokenReply.Repeated(refusal)))
                .isEqualTo(new TokenClient.Reply<>(
                        Outcome.refused(Fault.ACTION_PROHIBITED, KeyRefusal.NOT_DUE), true, Optional.empty()));
    }

    @Test
    void rejectsTheAnswerToAnotherQuestion() {
        assertThatThrownBy(() -> exchange.unwrap(new TokenReply.IndexTaken(1)))
                .hasMessage("unexpected reply: IndexTaken");
    }

    @Test
    void findsTheAnswerOfEveryQuestion() {
        assertThat(Exchange.ANSWER_TYPES.get(TokenMessage.SetUnattended.class)).isEqualTo(TokenReply.Answer.class);
        assertThat(Cases.of(TokenMessage.Question.class))
                .allSatisfy(
                        question -> assertThat(TokenReply.class.isAssignableFrom(Exchange.ANSWER_TYPES.get(question)))
                                .isTrue());
    }
}
