package io.craton.hsm.ops.cli.cluster;

import com.fasterxml.jackson.databind.JsonNode;
import io.craton.hsm.core.admin.AdminOperation;
import io.craton.hsm.ops.cli.client.RequestBody;
import io.craton.hsm.ops.cli.command.AdminCommand;
import io.craton.hsm.ops.cli.command.Confirmation;
import io.craton.hsm.ops.program.CliException;
import io.craton.hsm.ops.program.ExitCode;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** The {@code node} commands, which change the cluster's membership. */
@Command(
        name = "node",
        description = "List, add, remove, replace, drain and wait for the nodes of a running cluster.",
        subcommands = {
            NodeCommands.ListAll.class,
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
                + " Its audit log is on no other node: run 'audit export' for it first, or keep its directory 'audit'.";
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

        @Option(names = "--raft-port", required = true, paramLabel = "PORT", description = "Raft port of the new node.")
        private int raftPort;

        @Option(
                names = "--actor-port",
                required = true,
                paramLabel = "PORT",
                description = "Actor port of the new node.")
        private int actorPort;
    }

    /** Base class of the membership changes. They wait for completion unless {@code --no-wait} is set. */
    abstract static class MembershipChange extends AdminCommand {
        @Option(names = "--no-wait", description = "Do not wait for the change to complete.")
        private boolean noWait;

        final void add(String name, Address address) throws CliException {
            progress("Adding " + name + "...");
            try (RequestBody body = new RequestBody()
                    .put("name", name)
                    .put("host", address.host)
                    .put("raftPort", address.raftPort)
                    .put("actorPort", address.actorPort)) {
                progress(client().send(AdminOperation.NODE_ADD, body)
                        .path("words")
                        .asText());
            }
        }

        final void remove(String name, boolean force) throws CliException {
            progress("Removing " + name + "...");
            try (RequestBody body = new RequestBody().put("force", force)) {
                progress(client().send(AdminOperation.NODE_REMOVE, body, name)
                        .path("words")
                        .asText());
            }
        }

        /**
         * @param done message once the goal is reached
         * @param started message for {@code --no-wait}
         */
        final int finish(String name, MembersWatch.Goal goal, String done, String started) throws CliException {
            return noWait
                    ? done(client().call(AdminOperation.CLUSTER_SHOW), started)
                    : done(new MembersWatch(this, name, goal).await(), done);
        }
    }

    @Command(name = "list", description = "Show each node's role and replication lag in each Raft group.")
    static final class ListAll extends AdminCommand {
        @Override
        public Integer call() throws CliException {
            JsonNode cluster = client().call(AdminOperation.CLUSTER_SHOW);
            print(cluster, () -> MembersText.of(cluster));
            return ExitCode.OK;
        }
    }

    @Command(
            name = "add",
            description = {
                "Add a running node. It first copies all data, then becomes a voter in each group.",
                "It is safe to run this command again."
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
                "Remove a running or stopped node. A running node disconnects its applications, hands"
                        + " over leadership and shuts down.",
                "It is safe to run this command again."
            })
    static final class Remove extends MembershipChange {
        @Parameters(paramLabel = "NODE", description = "Node name.")
        private String name = "";

        @Option(
                names = "--force",
                description = "Remove the node even if the remaining cluster cannot tolerate a node failure.")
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
                "Add a running node, wait until it is a voter, then remove the old node.",
                "If interrupted, run this command again to resume."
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

    @Command(name = "drain", description = "Move all leadership away from a node, for example before you stop it.")
    static final class Drain extends AdminCommand {
        @Parameters(paramLabel = "NODE", description = "Node name.")
        private String node = "";

        @Option(names = "--off", description = "Allow the node to accept leadership again.")
        private boolean off;

        @Override
        public Integer call() throws CliException {
            progress("Contacting " + node + "...");
            try (RequestBody body = new RequestBody().put("draining", !off)) {
                return done(
                        client().send(AdminOperation.NODE_DRAIN, body, node),
                        off
                                ? node + " accepts leadership again."
                                : node + " is draining: leadership is moving to other nodes.");
            }
        }
    }
}
