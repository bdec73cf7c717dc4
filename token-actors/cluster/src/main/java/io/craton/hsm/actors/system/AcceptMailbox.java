package io.craton.hsm.actors.system;

import com.typesafe.config.Config;
import io.craton.hsm.core.outbound.Deadline;
import io.craton.hsm.core.tls.AcceptQueue;
import java.net.Socket;
import org.apache.pekko.actor.ActorRef;
import org.apache.pekko.actor.ActorSystem;
import org.apache.pekko.dispatch.Envelope;
import org.apache.pekko.dispatch.MailboxType;
import org.apache.pekko.dispatch.MessageQueue;
import org.apache.pekko.dispatch.ProducesMessageQueue;
import org.apache.pekko.dispatch.UnboundedMailbox;
import org.apache.pekko.io.SelectionHandler.WorkerForCommand;
import org.apache.pekko.io.TcpListener.RegisterIncoming;
import org.apache.pekko.io.TcpMessage;
import scala.Option;

/**
 * The mailbox of Pekko's TCP selector, to which the listener of the actor port sends each socket that it has accepted.
 * Pekko shows these sockets nowhere else. The mailbox holds such a message back until the socket's turn in the {@link
 * AcceptQueue}. Pekko creates one instance for each actor system, by class name. Thread-safe.
 */
public final class AcceptMailbox implements MailboxType, ProducesMessageQueue<AcceptMailbox.Messages> {
    private record Admitted(Envelope original) {}

    private final AcceptQueue accepted;

    /** Pekko requires these parameters. */
    public AcceptMailbox(ActorSystem.Settings settings, Config config) {
        this.accepted =
                settings.setup().get(ActorPortAdmission.class).orElseThrow().accepted();
    }

    @Override
    public MessageQueue create(Option<ActorRef> owner, Option<ActorSystem> system) {
        return new Messages();
    }

    /** The messages of the selector. */
    public final class Messages extends UnboundedMailbox.MessageQueue {
        private Messages() {}

        @Override
        public void enqueue(ActorRef selector, Envelope envelope) {
            if (envelope.message() instanceof WorkerForCommand work
                    && work.apiCommand() instanceof RegisterIncoming incoming) {
                Socket socket = incoming.channel().socket();
                // Only a message to the actor makes Pekko run it.
                accepted.add(
                        socket.getInetAddress(),
                        () -> selector.tell(new Admitted(envelope), ActorRef.noSender()),
                        () -> Deadline.abort(socket));
                // The listener would otherwise wait for this socket, and a flood would fill the kernel's backlog.
                work.commander().tell(TcpMessage.resumeAccepting(1), ActorRef.noSender());
            } else {
                add(envelope.message() instanceof Admitted(Envelope original) ? original : envelope);
            }
        }

        @Override
        public void cleanUp(ActorRef selector, MessageQueue deadLetters) {
            accepted.close();
            super.cleanUp(selector, deadLetters);
        }
    }
}
