package io.craton.hsm.actors.edge.object;

import io.craton.hsm.actors.edge.operation.DataPlane;
import io.craton.hsm.actors.edge.session.Custodians;
import io.craton.hsm.actors.edge.session.ObjectResolver;
import io.craton.hsm.core.fault.Fault;
import io.craton.hsm.core.fault.Outcome;
import io.craton.hsm.core.hsm.Call;
import io.craton.hsm.core.hsm.HsmRequest;
import io.craton.hsm.core.hsm.OperationSpec;
import io.craton.hsm.core.hsm.TlsKeys;
import io.craton.hsm.core.id.ObjectHandle;
import io.craton.hsm.core.id.SessionHandle;
import io.craton.hsm.core.mechanism.KeyType;
import io.craton.hsm.core.mechanism.MechanismParameters;
import io.craton.hsm.core.mechanism.Operation;
import io.craton.hsm.core.object.AttributeType;
import io.craton.hsm.core.object.Attributes;
import io.craton.hsm.core.object.Template;
import io.craton.hsm.core.object.rules.ObjectRules;
import io.craton.hsm.crypto.custody.KeyMaterial;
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
    private final Custodians custodians;

    public TlsKeyDerivation(
            ObjectResolver access,
            DataPlane data,
            ObjectFactory factory,
            KeyTransport transport,
            Custodians custodians) {
        this.access = access;
        this.data = data;
        this.factory = factory;
        this.transport = transport;
        this.custodians = custodians;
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
        Outcome<ObjectResolver.Resolved> opened =
                access.openKey(call, session, use.key(), ObjectResolver.Purpose.of(Operation.DERIVE, use));
        if (!(opened instanceof Outcome.Done<ObjectResolver.Resolved>(ObjectResolver.Resolved premaster))) {
            return opened.asRefusal();
        }
        Outcome<ObjectHandle> derived = transport.derive(call, new HsmRequest.DeriveKey(session, use, template));
        if (!(derived instanceof Outcome.Done<ObjectHandle>(ObjectHandle master))) {
            return derived.asRefusal();
        }
        return version(call, session, use.key(), premaster).map(version -> new TlsKeys(List.of(master), version));
    }

    /** Any key of 48 bytes can be passed as a premaster secret, so one that cannot be read always has TLS 1.2. */
    private Outcome<byte[]> version(
            Call call, SessionHandle session, ObjectHandle handle, ObjectResolver.Resolved premaster) {
        if (!premaster.object().isReadable()
                || access.modeRefusal(premaster.object()).isPresent()
                || !ObjectResolver.mayExport(
                        call, session.slot(), handle, premaster.object().attributes())) {
            return Outcome.done(new byte[] {3, 3});
        }
        try (KeyMaterial material = premaster.object().material().orElseThrow()) {
            return custodians
                    .of(session.slot())
                    .flatMap(custodian -> custodian.read(KeyType.GENERIC_SECRET, material, AttributeType.VALUE))
                    .map(value -> {
                        try (value) {
                            return value.withBytes(bytes -> Arrays.copyOf(bytes, VERSION_BYTES));
                        }
                    });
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
        Outcome<List<Attributes>> wanted = access.openKey(
                        call, session, use.key(), ObjectResolver.Purpose.of(Operation.DERIVE, use))
                .flatMap(master -> ObjectRules.tlsKeys(master.object().attributes(), template, lengths));
        if (!(wanted instanceof Outcome.Done<List<Attributes>>(List<Attributes> attributes))) {
            return wanted.asRefusal();
        }
        List<Integer> keyBytes = keyBytes(attributes);
        long bytes = keyBytes.stream().mapToLong(it -> it).sum();
        DataPlane.Check check = factory.mayStore(call, session, attributes);
        var derived = data.checked(
                call,
                session,
                Operation.DERIVE,
                use,
                bytes,
                check,
                (key, _) -> key.deriveKeyBlock(use.mechanism(), lengths, keyBytes));
        return derived.flatMap(block -> factory.receive(call, session, template, attributes, block.keys())
                .map(keys -> new TlsKeys(keys, block.vectors())));
    }

    private static List<Integer> keyBytes(List<Attributes> keys) {
        return keys.stream()
                .map(key -> key.number(AttributeType.VALUE_LEN).orElseThrow().intValue())
                .toList();
    }
}
