package io.craton.hsm.actors.system;

import com.typesafe.config.Config;
import io.craton.hsm.core.health.Backlog;
import java.util.List;
import java.util.Queue;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.atomic.AtomicLong;
import java.util.stream.Stream;
import org.apache.pekko.actor.ActorRef;
import org.apache.pekko.actor.ActorSystem;
import org.apache.pekko.actor.typed.MailboxSelector;
import org.apache.pekko.actor.typed.Props;
import org.apache.pekko.dispatch.Envelope;
import org.apache.pekko.dispatch.MailboxType;
import org.apache.pekko.dispatch.MessageQueue;
import org.apache.pekko.dispatch.ProducesMessageQueue;
import org.jspecify.annotations.Nullable;
import scala.Option;

/**
 * An unbounded mailbox that shows from outside whether its actor still takes messages. Pekko creates one instance for
 * each actor system, by class name. Thread-safe.
 */
public final class WatchedMailbox implements MailboxType, ProducesMessageQueue<WatchedMailbox.Messages> {
    private static final String SETTINGS = "craton.watched-mailbox";
    private static final int SHOWN_FRAMES = 50;

    /** Gives an actor this mailbox. Its node is unhealthy while such an actor is stuck. */
    public static final Props PROPS = MailboxSelector.fromConfig(SETTINGS);

    private final Set<Messages> open = ConcurrentHashMap.newKeySet();

    /** Pekko requires these parameters. */
    public WatchedMailbox(ActorSystem.Settings settings, Config config) {}

    /** The actors of {@code system} that are handling a message, or have one waiting. Does not block. */
    public static List<Backlog> backlogs(org.apache.pekko.actor.typed.ActorSystem<?> system) {
        WatchedMailbox type =
                (WatchedMailbox) system.classicSystem().mailboxes().lookup(SETTINGS);
        return type.open.stream()
                .filter(Messages::hasMessages)
                .map(it -> new Backlog(Backlog.Work.ACTOR, it, it.taken.get()))
                .toList();
    }

    @Override
    public MessageQueue create(Option<ActorRef> owner, Option<ActorSystem> system) {
        Messages messages = new Messages(owner.isDefined() ? owner.get().path().toStringWithoutAddress() : "an actor");
        open.add(messages);
        return messages;
    }

    /** The messages of one actor. */
    public final class Messages implements MessageQueue {
        private final Queue<Envelope> queue = new ConcurrentLinkedQueue<>();
        private final AtomicLong taken = new AtomicLong();

        private final String actor;

        /** Set while the actor may still be handling the message that it took last. */
        private volatile @Nullable Thread handler;

        private Messages(String actor) {
            this.actor = actor;
        }

        @Override
        public void enqueue(ActorRef receiver, Envelope message) {
            queue.add(message);
        }

        @Override
        public @Nullable Envelope dequeue() {
            Envelope next = queue.poll();
            taken.incrementAndGet();
            handler = next == null ? null : Thread.currentThread();
            return next;
        }

        @Override
        public int numberOfMessages() {
            return queue.size();
        }

        /** Also true until the actor has asked for another message, which makes Pekko let it ask. */
        @Override
        public boolean hasMessages() {
            return handler != null || !queue.isEmpty();
        }

        @Override
        public void cleanUp(ActorRef owner, MessageQueue deadLetters) {
            open.remove(this);
            for (Envelope left = queue.poll(); left != null; left = queue.poll()) {
                deadLetters.enqueue(owner, left);
            }
        }

        /** The actor, and where its thread is now. It shows no message. */
        @Override
        public String toString() {
            return handler instanceof Thread thread
                    ? actor + " at "
                            + Stream.of(thread.getStackTrace())
                                    .limit(SHOWN_FRAMES)
                                    .toList()
                    : actor;
        }
    }
}
