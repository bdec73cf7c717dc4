package io.craton.hsm.core.tls;

import java.net.Inet4Address;
import java.net.InetAddress;
import java.net.UnknownHostException;
import java.util.Arrays;

/** Names the addresses that are counted together, because one client or one site usually controls them all. */
public final class AddressBlock {
    private AddressBlock() {}

    /** An IPv4 address, or the /64 prefix of an IPv6 address. */
    public static String ofClient(InetAddress address) {
        return address instanceof Inet4Address ? address.getHostAddress() : prefix(address, 64);
    }

    /** The /24 prefix of an IPv4 address, or the /48 prefix of an IPv6 address. */
    public static String ofSite(InetAddress address) {
        return prefix(address, address instanceof Inet4Address ? 24 : 48);
    }

    /**
     * Parses an address as a listener reports it. An IPv6 address may have brackets and a scope.
     *
     * @throws IllegalArgumentException if it is not an IP address
     */
    public static InetAddress parse(String address) {
        return InetAddress.ofLiteral(address.replaceAll("[\\[\\]]|%[^\\]]*", ""));
    }

    private static String prefix(InetAddress address, int bits) {
        byte[] network = address.getAddress();
        Arrays.fill(network, bits / Byte.SIZE, network.length, (byte) 0);
        try {
            return InetAddress.getByAddress(network).getHostAddress() + "/" + bits;
        } catch (UnknownHostException e) {
            throw new IllegalStateException("invalid address length", e);
        }
    }
}
