package io.craton.hsm.actors.token;

import io.craton.hsm.actors.message.Asks;
import io.craton.hsm.actors.protocol.TokenMessage;
import io.craton.hsm.actors.protocol.TokenReply;
import io.craton.hsm.core.device.DeviceBinding;
import io.craton.hsm.core.fault.Outcome;
import java.lang.reflect.ParameterizedType;
import java.lang.reflect.Type;
import java.util.Optional;
import org.apache.pekko.actor.typed.ActorRef;

/** One question to a token: creates its attempts, and turns the reply into the answer that it names. Thread-safe. */
final class Exchange<R extends TokenReply> {
    /** The type argument of a question's first interface, or of that interface's parent. */
    static final ClassValue<Class<?>> ANSWER_TYPES = new ClassValue<>() {
        @Override
        protected Class<?> computeValue(Class<?> question) {
            Type parent = question.getGenericInterfaces()[0];
            return parent instanceof ParameterizedType it
                    ? (Class<?>) it.getActualTypeArguments()[0]
                    : get((Class<?>) parent);
        }
    };

    private final TokenMessage.Factory<R> factory;

    /** Known from the first attempt on. Without an attempt, the only reply is a refusal. */
    private volatile Class<?> answerType = Void.class;

    Exchange(TokenMessage.Factory<R> factory) {
        this.factory = factory;
    }

    TokenMessage attempt(ActorRef<TokenReply> replyTo) {
        TokenMessage.Question<R> question = factory.create(replyTo);
        answerType = ANSWER_TYPES.get(question.getClass());
        return question;
    }

    @SuppressWarnings("unchecked") // The answer type is the class of R.
    TokenClient.Reply<R> unwrap(TokenReply reply) {
        return switch (reply) {
            case TokenReply.InDevice(DeviceBinding device, TokenReply inner) -> {
                TokenClient.Reply<R> plain = unwrap(inner);
                yield new TokenClient.Reply<>(plain.outcome(), plain.isRepeated(), Optional.of(device));
            }
            case TokenReply.Repeated(TokenReply first) ->
                new TokenClient.Reply<>(outcome(first), true, Optional.empty());
            case TokenReply.Refusal it ->
                new TokenClient.Reply<>(new Outcome.Refused<>(it.fault(), it.reason()), false, Optional.empty());
            case TokenReply answer ->
                new TokenClient.Reply<>(Outcome.done((R) Asks.expect(answerType, answer)), false, Optional.empty());
        };
    }

    Outcome<R> outcome(TokenReply reply) {
        return unwrap(reply).outcome();
    }
}
