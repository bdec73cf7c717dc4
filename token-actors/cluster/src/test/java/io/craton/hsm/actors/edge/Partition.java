package io.craton.hsm.actors.edge;

import io.craton.hsm.actors.system.NodeSystem;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.apache.pekko.actor.Address;
import org.apache.pekko.actor.typed.javadsl.Adapter;
import org.apache.pekko.remote.RARP;
import org.apache.pekko.remote.RemoteTransport;
import org.apache.pekko.remote.transport.ThrottlerTransportAdapter;
import org.apache.pekko.remote.transport.ThrottlerTransportAdapter.Direction;
import org.apache.pekko.remote.transport.ThrottlerTransportAdapter.ThrottleMode;
import scala.jdk.javaapi.FutureConverters;

/** Loses the messages between an actor system of this process and others, both ways. */
final class Partition {
    private Partition() {}

    static void cut(NodeSystem node, List<String> others) {
        throttle(node, others, ThrottlerTransportAdapter.Blackhole$.MODULE$);
    }

    static void heal(NodeSystem node, List<String> others) {
        throttle(node, others, ThrottlerTransportAdapter.Unthrottled$.MODULE$);
    }

    private static void throttle(NodeSystem node, List<String> others, ThrottleMode mode) {
        RemoteTransport transport =
                ((RARP) RARP.apply(Adapter.toClassic(node.system()))).provider().transport();
        for (String other : others) {
            if (!other.equals(node.settings().self())) {
                Address address = node.settings().addressOf(other).orElseThrow();
                order(transport, new ThrottlerTransportAdapter.SetThrottle(address, bothDirections(), mode));
            }
        }
    }

    private static void order(RemoteTransport transport, ThrottlerTransportAdapter.SetThrottle order) {
        try {
            FutureConverters.asJava(transport.managementCommand(order))
                    .toCompletableFuture()
                    .get(10, TimeUnit.SECONDS);
        } catch (Exception e) {
            throw new IllegalStateException("the transport cannot be cut", e);
        }
    }

    /** This Scala object is not accessible by name from Java. */
    private static Direction bothDirections() {
        try {
            return (Direction) Class.forName(Direction.class.getName() + "$Both$")
                    .getField("MODULE$")
                    .get(null);
        } catch (ReflectiveOperationException e) {
            throw new IllegalStateException(e);
        }
    }
}
