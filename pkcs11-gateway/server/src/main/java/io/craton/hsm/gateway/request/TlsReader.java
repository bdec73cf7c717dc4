package io.craton.hsm.gateway.request;

import io.craton.hsm.core.mechanism.Hash;
import io.craton.hsm.core.mechanism.MechanismParameters;
import io.craton.hsm.gateway.wire.MalformedFrameException;
import io.craton.hsm.gateway.wire.Wire;
import io.craton.hsm.gateway.wire.WireReader;
import org.jspecify.annotations.Nullable;

/** Reads TLS 1.2 parameters. Returns null if they name an unsupported hash or the PRF of older TLS versions. */
final class TlsReader {
    private TlsReader() {}

    static @Nullable MechanismParameters master(WireReader in) throws MalformedFrameException {
        Wire.TlsMasterParameters master = Wire.TlsMasterParameters.decode(in);
        Hash hash = HashNumbers.ofMechanism(master.hash());
        return hash == null ? null : new MechanismParameters.TlsMaster(hash, MechanismReader.octets(master.seed()));
    }

    static @Nullable MechanismParameters extendedMaster(WireReader in) throws MalformedFrameException {
        Wire.TlsMasterParameters master = Wire.TlsMasterParameters.decode(in);
        Hash hash = HashNumbers.ofMechanism(master.hash());
        return hash == null
                ? null
                : new MechanismParameters.TlsExtendedMaster(hash, MechanismReader.octets(master.seed()));
    }

    static @Nullable MechanismParameters keys(WireReader in) throws MalformedFrameException {
        Wire.TlsKeysParameters keys = Wire.TlsKeysParameters.decode(in);
        Hash hash = HashNumbers.ofMechanism(keys.hash());
        return hash == null
                ? null
                : new MechanismParameters.TlsKeys(
                        hash, MechanismReader.octets(keys.randoms()), keys.macBytes(), keys.keyBytes(), keys.ivBytes());
    }

    static @Nullable MechanismParameters export(WireReader in) throws MalformedFrameException {
        Wire.TlsExportParameters export = Wire.TlsExportParameters.decode(in);
        Hash hash = HashNumbers.ofMechanism(export.hash());
        return hash == null
                ? null
                : new MechanismParameters.TlsExport(
                        hash,
                        MechanismReader.octets(export.label()),
                        MechanismReader.octets(export.randoms()),
                        export.hasContext() ? MechanismReader.octets(export.context()) : null);
    }

    static @Nullable MechanismParameters finished(WireReader in) throws MalformedFrameException {
        Wire.TlsFinishedParameters finished = Wire.TlsFinishedParameters.decode(in);
        Hash hash = HashNumbers.ofMechanism(finished.hash());
        return hash == null ? null : new MechanismParameters.TlsFinished(hash, finished.bytes(), finished.byServer());
    }
}
