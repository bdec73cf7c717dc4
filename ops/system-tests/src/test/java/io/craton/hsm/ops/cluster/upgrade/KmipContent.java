package io.craton.hsm.ops.cluster.upgrade;

import static java.nio.charset.StandardCharsets.UTF_8;
import static java.util.Objects.requireNonNull;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.craton.hsm.kmip.KmipClient;
import io.craton.hsm.kmip.ttlv.MaskBit;
import io.craton.hsm.kmip.ttlv.Tag;
import io.craton.hsm.kmip.ttlv.Ttlv;
import io.craton.hsm.kmip.ttlv.value.BlockCipherMode;
import io.craton.hsm.kmip.ttlv.value.CryptographicAlgorithm;
import io.craton.hsm.kmip.ttlv.value.CryptographicUsageMask;
import io.craton.hsm.kmip.ttlv.value.KeyFormatType;
import io.craton.hsm.kmip.ttlv.value.ObjectType;
import io.craton.hsm.kmip.ttlv.value.Operation;
import io.craton.hsm.kmip.ttlv.value.SecretDataType;
import io.craton.hsm.ops.cluster.KmipApplication;
import io.craton.hsm.ops.cluster.Signer;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/** KMIP objects with their identifiers: an AES key with a ciphertext, a revoked key pair, and a password. */
final class KmipContent implements Content {
    private static final byte[] PASSWORD = "s3cret".getBytes(UTF_8);

    private final Shop shop;
    private final Map<String, Ttlv> identifiers = new LinkedHashMap<>();
    private final List<Ttlv> decryption = new ArrayList<>();

    KmipContent(Shop shop) {
        this.shop = shop;
    }

    private KmipApplication connect(String node) {
        return KmipApplication.of(
                shop.application().cluster(),
                node,
                shop.application().certificate().resolve("client"));
    }

    @Override
    public void create(String node) throws Exception {
        KmipApplication kmip = connect(node);
        Ttlv aes = kmip.call(
                        Operation.CREATE,
                        ObjectType.SYMMETRIC_KEY.item(),
                        Tag.ATTRIBUTES.of(
                                KmipClient.name("kmip-aes"),
                                CryptographicAlgorithm.AES.item(),
                                Tag.CRYPTOGRAPHIC_LENGTH.of(256),
                                Tag.CRYPTOGRAPHIC_USAGE_MASK.of(
                                        MaskBit.mask(CryptographicUsageMask.ENCRYPT, CryptographicUsageMask.DECRYPT))))
                .get(Tag.UNIQUE_IDENTIFIER);
        kmip.call(Operation.ACTIVATE, aes);
        Ttlv encrypted = kmip.encrypt("kmip-aes");
        decryption.addAll(List.of(
                aes,
                Tag.CRYPTOGRAPHIC_PARAMETERS.of(BlockCipherMode.GCM.item(), Tag.TAG_LENGTH.of(16)),
                encrypted.get(Tag.DATA),
                encrypted.get(Tag.IV_COUNTER_NONCE),
                encrypted.get(Tag.AUTHENTICATED_ENCRYPTION_TAG)));
        Ttlv rsa = kmip.createRsa("kmip-revoked");
        kmip.revoke(rsa);
        Ttlv password = kmip.call(
                        Operation.REGISTER,
                        ObjectType.SECRET_DATA.item(),
                        Tag.ATTRIBUTES.of(KmipClient.name("kmip-password")),
                        Tag.SECRET_DATA.of(
                                SecretDataType.PASSWORD.item(),
                                Tag.KEY_BLOCK.of(
                                        KeyFormatType.OPAQUE.item(), Tag.KEY_VALUE.of(Tag.KEY_MATERIAL.of(PASSWORD)))))
                .get(Tag.UNIQUE_IDENTIFIER);
        identifiers.putAll(Map.of("kmip-aes", aes, "kmip-revoked", rsa, "kmip-password", password));
    }

    @Override
    public void check(String node) throws Exception {
        KmipApplication kmip = connect(node);
        for (Map.Entry<String, Ttlv> object : identifiers.entrySet()) {
            assertThat(kmip.locate(object.getKey())).as(object.getKey()).contains(object.getValue());
        }
        assertThat(kmip.call(Operation.DECRYPT, decryption.toArray(Ttlv[]::new))
                        .get(Tag.DATA)
                        .bytes())
                .isEqualTo(new byte[16]);
        assertThat(kmip.call(Operation.GET, requireNonNull(identifiers.get("kmip-password")))
                        .get(Tag.SECRET_DATA)
                        .get(Tag.KEY_BLOCK)
                        .get(Tag.KEY_VALUE)
                        .get(Tag.KEY_MATERIAL)
                        .bytes())
                .isEqualTo(PASSWORD);
        assertThatThrownBy(() -> kmip.sign(requireNonNull(identifiers.get("kmip-revoked")), "message"))
                .isInstanceOf(Signer.RefusedException.class);
    }
}
