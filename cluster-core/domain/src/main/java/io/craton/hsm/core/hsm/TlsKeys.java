package io.craton.hsm.core.hsm;

import io.craton.hsm.core.id.ObjectHandle;
import java.util.List;

/**
 * The result of a TLS 1.2 derivation that returns more than one key or value.
 *
 * @param keys the master secret, or a connection's keys: MAC keys first, if any, and the client's before the server's
 * @param open the version at the start of the premaster secret, or the client and server IVs, or empty
 */
public record TlsKeys(List<ObjectHandle> keys, byte[] open) {}
