package io.craton.hsm.actors.token;

import io.craton.hsm.actors.protocol.TokenMessage;
import io.craton.hsm.core.leader.Timers;
import java.time.Duration;
import java.util.concurrent.Executor;
import org.apache.pekko.actor.typed.ActorRef;
import org.apache.pekko.actor.typed.javadsl.TimerScheduler;

/**
 * Runs tasks on the thread of a token's actor. Its mailbox has no bound and the actor holds nothing back, so a task is
 * lost only if the actor stops. A task may run during a write. Only {@link #execute} is thread-safe.
 */
record Mailbox(ActorRef<TokenMessage> self, TimerScheduler<TokenMessage> timers) implements Executor, Timers {
    @Override
    public void execute(Runnable task) {
        self.tell(new TokenMessage.Internal(task));
    }

    @Override
    public long nanoTime() {
        return System.nanoTime();
    }

    @Override
    public void schedule(Duration delay, Runnable task) {
        timers.startSingleTimer(new Object(), new TokenMessage.Internal(task), delay);
    }
}
