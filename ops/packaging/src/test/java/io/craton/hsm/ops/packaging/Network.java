package io.craton.hsm.ops.packaging;

import java.util.ArrayList;
import java.util.List;

/** Connects root file systems through a bridge in the network namespace of the first one. It ends with them. */
final class Network {
    private final RootFileSystem first;
    private int size = 1;

    /** The first system gets the address 192.0.2.11. */
    Network(RootFileSystem first) {
        this.first = first;
        ip(first, "link add bridge0 type bridge");
        configure(first, "bridge0");
    }

    /** Connects a system, and gives it the next address. */
    void add(RootFileSystem system) {
        size++;
        String pid = system.network().getName(1).toString();
        ip(first, "link add port" + size + " type veth peer name eth0 netns " + pid);
        ip(first, "link set port" + size + " master bridge0 up");
        configure(system, "eth0");
    }

    private void configure(RootFileSystem system, String device) {
        ip(system, "address add 192.0.2." + (10 + size) + "/24 dev " + device);
        ip(system, "link set " + device + " up");
    }

    private static void ip(RootFileSystem system, String arguments) {
        List<String> command = new ArrayList<>(List.of("nsenter", "--net=" + system.network(), "ip"));
        command.addAll(List.of(arguments.split(" ")));
        Result.of(new ProcessBuilder(command)).succeeds();
    }
}
