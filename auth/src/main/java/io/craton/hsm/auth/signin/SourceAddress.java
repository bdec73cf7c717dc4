package io.craton.hsm.auth.signin;

import io.craton.hsm.core.tls.AddressBlock;
import java.net.InetAddress;

/**
 * The source for which failed attempts are counted: an IPv4 address, or the /64 prefix of an IPv6 address, because one
 * client usually controls the whole prefix.
 */
public record SourceAddress(String text) {
    public static SourceAddress of(InetAddress address) {
        return new SourceAddress(AddressBlock.ofClient(address));
    }

    /**
     * Parses an address as a listener reports it. An IPv6 address may have brackets and a scope.
     *
     * @throws IllegalArgumentException if it is not an IP address
     */
    public static SourceAddress ofLiteral(String address) {
        return of(AddressBlock.parse(address));
    }
}
