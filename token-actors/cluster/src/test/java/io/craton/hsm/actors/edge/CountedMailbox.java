package io.craton.hsm.actors.edge;

import com.typesafe.config.Config;
import org.apache.pekko.actor.ActorRef;
import org.apache.pekko.actor.ActorSystem;
import org.apache.pekko.dispatch.Envelope;
import org.apache.pekko.dispatch.MailboxType;
import org.apache.pekko.dispatch.MessageQueue;
import scala.Option;

/** A node's usual mailbox, whose messages first pass its {@link TokenTraffic} if it has one. Created by Pekko. */
public final class CountedMailbox implements MailboxType {
    /** Pekko requires these parameters. */
    public CountedMailbox(ActorSystem.Settings settings, Config config) {}

    @Override
    public MessageQueue create(Option<ActorRef> owner, Option<ActorSystem> system) {
        MessageQueue usual =
                system.get().mailboxes().lookup("craton.watched-mailbox").create(owner, system);
        return system.get()
                .settings()
                .setup()
                .get(TokenTraffic.class)
                .<MessageQueue>map(traffic -> new Counted(usual, traffic))
                .orElse(usual);
    }

    private record Counted(MessageQueue usual, TokenTraffic traffic) implements MessageQueue {
        @Override
        public void enqueue(ActorRef receiver, Envelope envelope) {
            if (traffic.admits(envelope.message(), () -> receiver.tell(envelope.message(), envelope.sender()))) {
                usual.enqueue(receiver, envelope);
            }
        }

        @Override
        public Envelope dequeue() {
            return usual.dequeue();
        }

        @Override
        public int numberOfMessages() {
            return usual.numberOfMessages();
        }

        @Override
        public boolean hasMessages() {
            return usual.hasMessages();
        }

        @Override
        public void cleanUp(ActorRef owner, MessageQueue deadLetters) {
            usual.cleanUp(owner, deadLetters);
        }
    }
}
