package io.craton.hsm.actors.edge.object;

import io.craton.hsm.actors.edge.operation.DataPlane;
import io.craton.hsm.actors.edge.session.ObjectResolver;
import io.craton.hsm.core.fault.Fault;
import io.craton.hsm.core.fault.Outcome;
import io.craton.hsm.core.hsm.Call;
import io.craton.hsm.core.hsm.OperationSpec;
import io.craton.hsm.core.hsm.TlsKeys;
import io.craton.hsm.core.id.SessionHandle;
import io.craton.hsm.core.mechanism.MechanismParameters;
import io.craton.hsm.core.mechanism.Operation;
import io.craton.hsm.core.object.AttributeType;
import io.craton.hsm.core.object.Attributes;
import io.craton.hsm.core.object.Template;
import io.craton.hsm.core.object.rules.ObjectRules;
import io.craton.hsm.core.secret.Secret;
import io.craton.hsm.crypto.CryptoModule;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;

/**
 * The TLS 1.2 derivations that return more than one key or value (PKCS#11 3.2, sections 6.40.4 and 6.40.6).
 * Thread-safe.
 */
public final class TlsKeyDerivation {
    /** RFC 5246, section 7.4.7.1: an RSA premaster secret begins with the client's version. */
    private static final int VERSION_BYTES = 2;

    private final ObjectResolver access;
    private final DataPlane data;
    private final ObjectFactory factory;
    private final KeyTransport transport;
    private final CryptoModule crypto;

    public TlsKeyDerivation(
            ObjectResolver access, DataPlane data, ObjectFactory factory, KeyTransport transport, CryptoModule crypto) {
        this.access = access;
        this.data = data;
        this.factory = factory;
        this.transport = transport;
        this.crypto = crypto;
    }

    public Outcome<TlsKeys> derive(Call call, SessionHandle session, OperationSpec use, Template template) {
        if (use.parameters() instanceof MechanismParameters.TlsKeys lengths) {
            return connection(call, session, use, lengths, template);
        }
        return switch (use.mechanism()) {
            case TLS12_MASTER_KEY_DERIVE, TLS12_EXTENDED_MASTER_KEY_DERIVE -> master(call, session, use, template);
            // A Diffie-Hellman secret has no version prefix, so its first bytes must stay secret.
            default -> Outcome.refused(Fault.MECHANISM_INVALID);
        };
    }

    private Outcome<TlsKeys> master(Call call, SessionHandle session, OperationSpec use, Template template) {
        return access.openKey(call, session, use.key())
                .flatMap(premaster -> transport
                        .derive(call, session, use, template)
                        .map(master -> new TlsKeys(List.of(master), version(premaster))));
    }

    /** Any key of 48 bytes can be passed as a premaster secret, so one that cannot be read always has TLS 1.2. */
    private byte[] version(ObjectResolver.Resolved premaster) {
        if (!premaster.object().isReadable() || !access.mayUseValue(premaster.object())) {
            return new byte[] {3, 3};
        }
        try (Secret value = premaster.object().material().orElseThrow()) {
            return value.withBytes(bytes -> Arrays.copyOf(bytes, VERSION_BYTES));
        }
    }

    /**
     * A retry computes the same key block and finds the first attempt's keys. The IVs are not stored, because they
     * follow from the master secret.
     */
    private Outcome<TlsKeys> connection(
            Call call,
            SessionHandle session,
            OperationSpec use,
            MechanismParameters.TlsKeys lengths,
            Template template) {
        return access.openKey(call, session, use.key())
                .flatMap(master -> ObjectRules.tlsKeys(master.object().attributes(), template, lengths))
                .flatMap(attributes -> data.withKey(
                                call,
                                session,
                                Operation.DERIVE,
                                use,
                                key -> crypto.derive(key, use.mechanism(), use.parameters(), List.of(), 0))
                        .flatMap(block -> {
                            try (block) {
                                List<Secret> values = cut(block, attributes);
                                byte[] vectors = block.withBytes(bytes ->
                                        Arrays.copyOfRange(bytes, bytes.length - 2 * lengths.ivBytes(), bytes.length));
                                return factory.receive(call, session, attributes, values)
                                        .map(keys -> new TlsKeys(keys, vectors));
                            }
                        }));
    }

    private List<Secret> cut(Secret block, List<Attributes> keys) {
        List<Secret> values = new ArrayList<>();
        int from = 0;
        for (Attributes key : keys) {
            int start = from;
            int end = start + key.number(AttributeType.VALUE_LEN).orElseThrow().intValue();
            values.add(crypto.secrets().take(block.withBytes(bytes -> Arrays.copyOfRange(bytes, start, end))));
            from = end;
        }
        return values;
    }
}
