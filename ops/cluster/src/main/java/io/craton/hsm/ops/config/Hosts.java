package io.craton.hsm.ops.config;

import java.net.InetAddress;
import java.net.NetworkInterface;
import java.net.SocketException;
import java.net.UnknownHostException;
import java.util.Locale;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.regex.Pattern;

/**
 * What the host names and addresses of a configuration mean on one machine. Every call looks the name up again.
 *
 * @param lookup resolves a host name or parses an address; empty if the name is unknown
 * @param isLocal whether the machine has an address
 */
public record Hosts(Function<String, Optional<InetAddress>> lookup, Predicate<InetAddress> isLocal) {
    public static final Hosts SYSTEM = new Hosts(Hosts::resolve, Hosts::isOnThisMachine);

    /** On a machine with IPv6, the JDK includes the IPv6 interfaces. */
    static final String ALL_INTERFACES = "0.0.0.0";

    /** RFC 6761, section 6.3, and the aliases in the /etc/hosts of Debian and Red Hat. */
    private static final Pattern LOCALHOST =
            Pattern.compile("((.*\\.)?localhost|localhost[46]?(\\.localdomain[46]?)?|ip6-(localhost|loopback))\\.?");

    /**
     * The address to bind for a configured host. Debian maps a machine's own name to 127.0.1.1, although other machines
     * reach it by that name. A name other than localhost that resolves to a loopback address therefore stands for all
     * interfaces.
     */
    public String listenAddress(String host) {
        return !meansLoopback(host) && resolvesToLoopback(host) ? ALL_INTERFACES : host;
    }

    boolean resolvesToLoopback(String host) {
        return lookup.apply(host).filter(InetAddress::isLoopbackAddress).isPresent();
    }

    /** Whether {@code host} is a loopback address or a name for one on every machine. Looks nothing up. */
    static boolean meansLoopback(String host) {
        return literal(host).filter(InetAddress::isLoopbackAddress).isPresent()
                || LOCALHOST.matcher(host.toLowerCase(Locale.ROOT)).matches();
    }

    /** Whether {@code host} stands for all interfaces. One can listen on it, but not connect to it. */
    public static boolean isWildcard(String host) {
        return literal(host).filter(InetAddress::isAnyLocalAddress).isPresent();
    }

    private static Optional<InetAddress> literal(String host) {
        try {
            return Optional.of(InetAddress.ofLiteral(host));
        } catch (IllegalArgumentException e) {
            return Optional.empty();
        }
    }

    private static Optional<InetAddress> resolve(String host) {
        try {
            return Optional.of(InetAddress.getByName(host));
        } catch (UnknownHostException e) {
            return Optional.empty();
        }
    }

    private static boolean isOnThisMachine(InetAddress address) {
        try {
            return address.isLoopbackAddress()
                    || address.isAnyLocalAddress()
                    || NetworkInterface.getByInetAddress(address) != null;
        } catch (SocketException e) {
            // A sandbox may hide the interfaces. Binding the address will tell.
            return true;
        }
    }
}
