package io.craton.hsm.crypto.engine;

import io.craton.hsm.core.Octets;
import io.craton.hsm.core.fault.Fault;
import io.craton.hsm.core.fault.Outcome;
import io.craton.hsm.core.mechanism.Hash;
import io.craton.hsm.core.mechanism.MechanismParameters;
import io.craton.hsm.crypto.memory.Secrets;
import java.io.ByteArrayOutputStream;
import java.nio.charset.StandardCharsets;
import java.security.GeneralSecurityException;
import java.security.MessageDigest;
import java.util.Arrays;
import javax.crypto.Mac;

/** The TLS 1.2 pseudorandom function (RFC 5246, section 5) and the PKCS#11 mechanisms that are based on it. */
final class TlsPrf {
    /** RFC 5246, section 8.1. */
    private static final int MASTER_BYTES = 48;

    private final Backends backends;
    private final UsableKey secret;

    private TlsPrf(Backends backends, UsableKey secret) {
        this.backends = backends;
        this.secret = secret;
    }

    private byte[] of(Hash hash, String label, byte[] seed, int bytes) throws GeneralSecurityException {
        return of(hash, label.getBytes(StandardCharsets.US_ASCII), seed, bytes);
    }

    private byte[] of(Hash hash, byte[] label, byte[] seed, int bytes) throws GeneralSecurityException {
        Mac mac = backends.mac(hash);
        mac.init(secret.key());
        byte[] labelled = Arrays.copyOf(label, label.length + seed.length);
        System.arraycopy(seed, 0, labelled, label.length, seed.length);
        byte[] output = new byte[bytes];
        byte[] link = mac.doFinal(labelled);
        for (int done = 0; done < bytes; done += mac.getMacLength()) {
            mac.update(link);
            byte[] block = mac.doFinal(labelled);
            System.arraycopy(block, 0, output, done, Math.min(block.length, bytes - done));
            Secrets.wipe(block);
            byte[] next = mac.doFinal(link);
            Secrets.wipe(link);
            link = next;
        }
        Secrets.wipe(link);
        return output;
    }

    /** Key expansion (section 6.3) puts the server random first. */
    private static byte[] serverFirst(Octets randoms) {
        byte[] both = randoms.toByteArray();
        byte[] swapped = new byte[both.length];
        int half = both.length / 2;
        System.arraycopy(both, half, swapped, 0, half);
        System.arraycopy(both, 0, swapped, half, half);
        return swapped;
    }

    /** RFC 5705, section 4. */
    private static byte[] exported(MechanismParameters.TlsExport export) {
        ByteArrayOutputStream seed = new ByteArrayOutputStream();
        seed.writeBytes(export.randoms().toByteArray());
        Octets context = export.context();
        if (context != null) {
            seed.write(context.length() >> Byte.SIZE);
            seed.write(context.length());
            seed.writeBytes(context.toByteArray());
        }
        return seed.toByteArray();
    }

    private byte[] finished(MechanismParameters parameters, byte[] data, int offset, int length)
            throws GeneralSecurityException {
        MechanismParameters.TlsFinished wanted = (MechanismParameters.TlsFinished) parameters;
        byte[] seed = Arrays.copyOfRange(data, offset, offset + length);
        return of(wanted.hash(), wanted.byServer() ? "server finished" : "client finished", seed, wanted.bytes());
    }

    /** Derives the master secret, the key block of a connection (keys and IVs), or exported keying material. */
    static final class Deriver implements Engine.Deriving {
        private final TlsPrf prf;

        Deriver(Backends backends, UsableKey key) {
            this.prf = new TlsPrf(backends, key);
        }

        @Override
        public Outcome<byte[]> derive(MechanismParameters parameters, int bytes) throws GeneralSecurityException {
            return switch ((MechanismParameters.Tls) parameters) {
                case MechanismParameters.TlsMaster(Hash hash, Octets randoms) ->
                    Outcome.done(prf.of(hash, "master secret", randoms.toByteArray(), MASTER_BYTES));
                case MechanismParameters.TlsExtendedMaster(Hash hash, Octets session) ->
                    Outcome.done(prf.of(hash, "extended master secret", session.toByteArray(), MASTER_BYTES));
                case MechanismParameters.TlsKeys keys ->
                    Outcome.done(prf.of(
                            keys.hash(),
                            "key expansion",
                            serverFirst(keys.randoms()),
                            2 * (keys.macBytes() + keys.keyBytes() + keys.ivBytes())));
                case MechanismParameters.TlsExport export ->
                    bytes == 0
                            ? Outcome.refused(Fault.KEY_SIZE_RANGE)
                            : Outcome.done(
                                    prf.of(export.hash(), export.label().toByteArray(), exported(export), bytes));
                case MechanismParameters.TlsFinished _ -> Outcome.refused(Fault.MECHANISM_PARAM_INVALID);
            };
        }
    }

    static final class Signer implements Engine.Signing {
        private final TlsPrf prf;

        Signer(Backends backends, UsableKey key) {
            this.prf = new TlsPrf(backends, key);
        }

        @Override
        public Outcome<byte[]> sign(MechanismParameters parameters, byte[] data, int offset, int length)
                throws GeneralSecurityException {
            return Outcome.done(prf.finished(parameters, data, offset, length));
        }
    }

    static final class Verifier implements Engine.Verifying {
        private final TlsPrf prf;

        Verifier(Backends backends, UsableKey key) {
            this.prf = new TlsPrf(backends, key);
        }

        @Override
        public Outcome<Outcome.Unit> verify(
                MechanismParameters parameters, byte[] data, int offset, int length, byte[] signature)
                throws GeneralSecurityException {
            byte[] expected = prf.finished(parameters, data, offset, length);
            if (signature.length != expected.length) {
                return Outcome.refused(Fault.SIGNATURE_LEN_RANGE);
            }
            return MessageDigest.isEqual(expected, signature) ? Outcome.OK : Outcome.refused(Fault.SIGNATURE_INVALID);
        }
    }
}
