package io.craton.hsm.kms.restriction;

import static org.assertj.core.api.Assertions.assertThat;

import com.esotericsoftware.kryo.io.Output;
import io.craton.hsm.core.key.Key;
import io.craton.hsm.core.object.ObjectClass;
import io.craton.hsm.kmip.KmipClient;
import io.craton.hsm.kmip.ttlv.ResultReason;
import io.craton.hsm.kmip.ttlv.Tag;
import io.craton.hsm.kmip.ttlv.Ttlv;
import io.craton.hsm.kmip.ttlv.value.BlockCipherMode;
import io.craton.hsm.kmip.ttlv.value.Operation;
import io.craton.hsm.kmip.ttlv.value.RevocationReasonCode;
import io.craton.hsm.kmip.ttlv.value.ValidityIndicator;
import java.time.Instant;
import java.util.List;
import java.util.stream.Stream;

/** KMIP 2.1. */
record KmipKeys(KmipClient client, OperatorKeys directory) implements KeyClient {
    private static final Ttlv GCM =
            Tag.CRYPTOGRAPHIC_PARAMETERS.of(BlockCipherMode.GCM.item(), Tag.TAG_LENGTH.of(16), Tag.RANDOM_IV.of(true));
    private static final Ttlv CBC = Tag.CRYPTOGRAPHIC_PARAMETERS.of(BlockCipherMode.CBC.item(), Tag.RANDOM_IV.of(true));

    private Ttlv call(Operation operation, Ttlv... payload) {
        Ttlv result =
                client.batch(List.of(), KmipClient.item(operation, payload)).getFirst();
        if (result.has(Tag.RESULT_REASON)) {
            String message = result.get(Tag.RESULT_MESSAGE).text();
            assertThat(result.get(ResultReason.class)).as(message).isNotEqualTo(ResultReason.GENERAL_FAILURE);
            throw new Refused(message);
        }
        return result.get(Tag.RESPONSE_PAYLOAD);
    }

    /** Calls an operation on the private key, secret key or secret of a version. */
    Ttlv on(String name, int version, Operation operation, Ttlv... more) {
        Ttlv id = id(directory.version(name, version).main());
        return call(operation, Stream.concat(Stream.of(id), Stream.of(more)).toArray(Ttlv[]::new));
    }

    private Ttlv id(Key.Part part) {
        return Tag.UNIQUE_IDENTIFIER.of(directory.uniqueId(part));
    }

    void set(String name, int version, Ttlv attribute) {
        on(name, version, Operation.SET_ATTRIBUTE, Tag.NEW_ATTRIBUTE.of(attribute));
    }

    void revoke(String name, int version, RevocationReasonCode reason) {
        on(name, version, Operation.REVOKE, Tag.REVOCATION_REASON.of(reason.item()));
    }

    @Override
    public void create(String name) {
        call(
                Operation.CREATE,
                client.aes(
                        KmipClient.name(name),
                        Tag.ACTIVATION_DATE.of(Instant.now().minusSeconds(60))));
    }

    @Override
    public Output encrypt(String name) {
        return encrypt(name, CURRENT);
    }

    @Override
    public Output encrypt(String name, int version) {
        Ttlv made = on(name, version, Operation.ENCRYPT, GCM, Tag.DATA.of(DATA));
        Ttlv[] payload = {
            made.get(Tag.UNIQUE_IDENTIFIER),
            GCM,
            made.get(Tag.DATA),
            made.get(Tag.IV_COUNTER_NONCE),
            made.get(Tag.AUTHENTICATED_ENCRYPTION_TAG)
        };
        return _ -> assertThat(call(Operation.DECRYPT, payload).get(Tag.DATA).bytes())
                .isEqualTo(DATA);
    }

    @Override
    public void encryptWithCbc(String name) {
        on(name, CURRENT, Operation.ENCRYPT, CBC, Tag.DATA.of(DATA));
    }

    @Override
    public Output sign(String name) {
        Ttlv publicKey = id(
                directory.version(name, CURRENT).first(ObjectClass.PUBLIC_KEY).orElseThrow());
        Ttlv signature = on(name, CURRENT, Operation.SIGN, Tag.DATA.of(DATA)).get(Tag.SIGNATURE_DATA);
        return _ -> assertThat(call(Operation.SIGNATURE_VERIFY, publicKey, Tag.DATA.of(DATA), signature)
                        .get(ValidityIndicator.class))
                .isEqualTo(ValidityIndicator.VALID);
    }

    @Override
    public void export(String name) {
        on(name, 1, Operation.GET);
    }

    @Override
    public void read(String name) {
        on(name, 1, Operation.GET);
    }

    @Override
    public void rotate(String name) {
        on(name, CURRENT, Operation.REKEY);
    }

    /** KMIP destroys no active key. */
    @Override
    public void destroy(String name) {
        revoke(name, CURRENT, RevocationReasonCode.CESSATION_OF_OPERATION);
        on(name, CURRENT, Operation.DESTROY);
    }
}
