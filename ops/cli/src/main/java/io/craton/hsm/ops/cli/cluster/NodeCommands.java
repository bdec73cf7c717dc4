package io.craton.hsm.ops.cli.cluster;

import io.craton.hsm.ops.api.cluster.ClusterApi;
import io.craton.hsm.ops.api.cluster.NodeApi;
import io.craton.hsm.ops.cli.command.AdminCommand;
import io.craton.hsm.ops.cli.command.Confirmation;
import io.craton.hsm.ops.program.CliException;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** The {@code node} commands, which change the cluster's membership. */
@Command(
        name = "node",
        description = "Add, remove, replace and drain nodes. To list them, use 'status'.",
        subcommands = {
            NodeCommands.Add.class,
            NodeCommands.Remove.class,
            NodeCommands.Replace.class,
            NodeCommands.Drain.class,
            NodeWaitCommand.class
        })
public final class NodeCommands {
    private NodeCommands() {}

    private static String removal(String node) {
        return "This removes " + node
                + " from the cluster. Its key is revoked: it can join again only with a new certificate and without its data."
                + " Its audit log is on no other node: run 'audit export' for it first, or keep its directory 'audit'."
                + " Also save any backups that are stored on it.";
    }

    private static String keepLog(String node) {
        return " Keep the directory 'audit' of " + node + ": no other node has its audit log.";
    }

    /** Address options of a new node. */
    static final class Address {
        @Option(
                names = "--host",
                required = true,
                paramLabel = "HOST",
                description = "Address at which the other nodes reach the new node.")
        private String host = "";

        @Option(
                names = "--raft-port",
                required = true,
                paramLabel = "PORT",
                description = "Raft port of the new node, usually 7101.")
        private int raftPort;

        @Option(
                names = "--actor-port",
                required = true,
                paramLabel = "PORT",
                description = "Actor port of the new node, usually 7102.")
        private int actorPort;
    }

    /** Base class of the membership changes. They wait for completion unless {@code --no-wait} is set. */
    abstract static class MembershipChange extends AdminCommand {
        @Option(names = "--no-wait", description = "Do not wait for the change to complete.")
        private boolean noWait;

        final void add(String name, Address address) throws CliException {
            progress("Adding " + name + "...");
            var request = new NodeApi.AddRequest(name, address.host, address.raftPort, address.actorPort);
            progress(client().call(NodeApi.ADD, request).value().words());
        }

        final void remove(String name, boolean force) throws CliException {
            progress("Removing " + name + "...");
            progress(client().call(NodeApi.REMOVE, new NodeApi.RemoveRequest(force), name)
                    .value()
                    .words());
        }

        /**
         * @param done message once the goal is reached
         * @param started message for {@code --no-wait}
         */
        final int finish(String name, MembersWatch.Goal goal, String done, String started) throws CliException {
            return noWait
                    ? done(client().call(ClusterApi.SHOW), started)
                    : done(new MembersWatch(this, name, goal).await(), done);
        }
    }

    @Command(
            name = "add",
            description = {
                "Add a running node to the cluster.",
                "The node first copies all data. You can safely repeat the command.",
                "",
                "Example:",
                "  craton-admin node add n4 --host 192.0.2.14 --raft-port 7101 --actor-port 7102"
            })
    static final class Add extends MembershipChange {
        @Parameters(paramLabel = "NODE", description = "Node name.")
        private String name = "";

        @Mixin
        private Address address = new Address();

        @Override
        public Integer call() throws CliException {
            add(name, address);
            return finish(
                    name, MembersWatch.Goal.VOTER, name + " is a voter in every group.", name + " is being added.");
        }
    }

    @Command(
            name = "remove",
            description = {
                "Remove a running or stopped node from the cluster.",
                "A running node disconnects its applications and shuts down. You can safely repeat the command."
            })
    static final class Remove extends MembershipChange {
        @Parameters(paramLabel = "NODE", description = "Node name.")
        private String name = "";

        @Option(
                names = "--force",
                description = "Proceed even if the remaining cluster cannot tolerate a node failure.")
        private boolean force;

        @Mixin
        private Confirmation confirmation = new Confirmation();

        @Override
        public Integer call() throws CliException {
            confirmation.require(() -> removal(name) + (force ? " The cluster may then tolerate no failure." : ""));
            remove(name, force);
            return finish(
                    name,
                    MembersWatch.Goal.REMOVED,
                    name + " has been removed from every group." + keepLog(name),
                    name + " is being removed." + keepLog(name));
        }
    }

    @Command(
            name = "replace",
            description = {
                "Add a running node, then remove an old one.",
                "If the command is interrupted, run it again.",
                "",
                "Example:",
                "  craton-admin node replace n2 n5 --host 192.0.2.15 --raft-port 7101 \\",
                "      --actor-port 7102"
            })
    static final class Replace extends MembershipChange {
        @Parameters(index = "0", paramLabel = "OLD", description = "Node to remove.")
        private String old = "";

        @Parameters(index = "1", paramLabel = "NEW", description = "Node to add.")
        private String name = "";

        @Mixin
        private Address address = new Address();

        @Mixin
        private Confirmation confirmation = new Confirmation();

        @Override
        public Integer call() throws CliException {
            confirmation.require(() -> removal(old));
            add(name, address);
            new MembersWatch(this, name, MembersWatch.Goal.VOTER).await();
            remove(old, false);
            return finish(
                    old,
                    MembersWatch.Goal.REMOVED,
                    name + " is a voter in every group; " + old + " has been removed." + keepLog(old),
                    name + " is a voter in every group; " + old + " is being removed." + keepLog(old));
        }
    }

    @Command(name = "drain", description = "Prepare a node for maintenance by moving all leadership to other nodes.")
    static final class Drain extends AdminCommand {
        @Parameters(paramLabel = "NODE", description = "Node name.")
        private String node = "";

        @Option(names = "--off", description = "Allow the node to accept leadership again.")
        private boolean off;

        @Override
        public Integer call() throws CliException {
            progress("Contacting " + node + "...");
            return done(
                    client().call(NodeApi.DRAIN, new NodeApi.DrainRequest(!off), node),
                    off
                            ? node + " accepts leadership again."
                            : node + " is draining: leadership is moving to other nodes.");
        }
    }
}
