package io.craton.hsm.gateway.request;

import io.craton.hsm.core.Octets;
import io.craton.hsm.core.Sha256;
import io.craton.hsm.core.Slice;
import io.craton.hsm.core.object.AttributeType;
import io.craton.hsm.gateway.wire.Ckm;
import io.craton.hsm.gateway.wire.Request;
import io.craton.hsm.gateway.wire.Wire;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.security.MessageDigest;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * A digest of a change request. It is stored with the result, so that a different request with the same number is not
 * mistaken for a retry. PINs and passwords are omitted, because a digest would allow guessing them. For key material,
 * values of data objects and nested templates, only the length is included. Not thread-safe.
 */
public final class RequestContent {
    /** Long enough, because an application that finds a collision only affects itself. */
    private static final int BYTES = 16;

    private final ByteBuffer scratch = ByteBuffer.allocate(Long.BYTES);
    private final int type;

    /** Created on first use, because most requests are not changes. */
    private @Nullable MessageDigest digest;

    private RequestContent(int type) {
        this.type = type;
    }

    private MessageDigest digest() {
        if (digest == null) {
            digest = Sha256.newDigest();
            digest.update(scratch.putLong(0, type).array());
        }
        return digest;
    }

    /** Empty for a read-only request, whose result is not stored. */
    public static Optional<Octets> of(Request request) {
        RequestContent content = new RequestContent(request.type());
        return content.hasAdded(request)
                ? Optional.of(Octets.wrap(Arrays.copyOf(content.digest().digest(), BYTES)))
                : Optional.empty();
    }

    private boolean hasAdded(Request request) {
        switch (request) {
            case Request.InitToken r ->
                number(r.slot()).bytes(Slice.of(r.label().getBytes(StandardCharsets.UTF_8)));
            case Request.InitPin r -> number(r.session());
            case Request.SetPin r -> number(r.session());
            case Request.OpenSession r -> number(r.slot()).number(r.readWrite() ? 1 : 0);
            case Request.CloseSession r -> number(r.session());
            case Request.CloseAllSessions r -> number(r.slot());
            case Request.Login r ->
                number(r.session()).number(r.userType()).number(r.key()).number(r.use());
            case Request.Logout r -> number(r.session());
            case Request.CreateObject r -> number(r.session()).template(r.template());
            case Request.CopyObject r -> number(r.session()).number(r.object()).template(r.template());
            case Request.DestroyObject r -> number(r.session()).number(r.object());
            case Request.SetAttributes r ->
                number(r.session()).number(r.object()).template(r.template());
            case Request.GenerateKey r ->
                number(r.session()).mechanism(r.mechanism()).template(r.template());
            case Request.GenerateKeyPair r ->
                number(r.session())
                        .mechanism(r.mechanism())
                        .template(r.publicTemplate())
                        .template(r.privateTemplate());
            case Request.PasswordKey r ->
                number(r.session())
                        .number(r.prf())
                        .bytes(r.salt())
                        .number(r.iterations())
                        .template(r.template());
            case Request.UnwrapKey r ->
                number(r.session())
                        .mechanism(r.mechanism())
                        .number(r.unwrappingKey())
                        .bytes(r.data())
                        .template(r.template());
            case Request.DeriveKey r ->
                number(r.session()).mechanism(r.mechanism()).number(r.baseKey()).template(r.template());
            case Request.DeriveTlsKeys r ->
                number(r.session()).mechanism(r.mechanism()).number(r.baseKey()).template(r.template());
            case Request.EncapsulateKey r ->
                number(r.session())
                        .mechanism(r.mechanism())
                        .number(r.publicKey())
                        .template(r.template());
            case Request.DecapsulateKey r ->
                number(r.session())
                        .mechanism(r.mechanism())
                        .number(r.privateKey())
                        .bytes(r.ciphertext())
                        .template(r.template());
            case Request.Handshake _,
                    Request.Ping _,
                    Request.Goodbye _,
                    Request.Gateways _,
                    Request.PresentReceipts _,
                    Request.SlotList _,
                    Request.TokenInfo _,
                    Request.MechanismList _,
                    Request.SessionInfo _,
                    Request.ParkSession _,
                    Request.ResumeSession _,
                    Request.GetObjectSize _,
                    Request.GetAttributes _,
                    Request.FindObjects _,
                    Request.KeyFacts _,
                    Request.WrapKey _,
                    Request.Sign _,
                    Request.Verify _,
                    Request.Encrypt _,
                    Request.Decrypt _,
                    Request.Digest _,
                    Request.SignRecover _,
                    Request.VerifyRecover _,
                    Request.CheckUse _,
                    Request.ValidationFlags _,
                    Request.OperationBegin _,
                    Request.OperationUpdate _,
                    Request.OperationKey _,
                    Request.OperationFinish _,
                    Request.OperationCancel _,
                    Request.GenerateRandom _,
                    Request.SeedRandom _ -> {
                return false;
            }
        }
        return true;
    }

    private RequestContent number(long value) {
        digest().update(scratch.putLong(0, value).array());
        return this;
    }

    private RequestContent bytes(Slice value) {
        number(value.length());
        digest().update(value.array(), value.offset(), value.length());
        return this;
    }

    private RequestContent mechanism(Wire.MechanismUse use) {
        number(use.type());
        return isPartOfTheKey(use) ? number(use.parameters().length()) : bytes(use.parameters());
    }

    /** Whether the parameters become part of the new key's value. */
    private static boolean isPartOfTheKey(Wire.MechanismUse use) {
        return use.type() == Ckm.CONCATENATE_BASE_AND_DATA
                || use.type() == Ckm.CONCATENATE_DATA_AND_BASE
                || use.type() == Ckm.XOR_BASE_AND_DATA;
    }

    private RequestContent template(List<Wire.Attribute> template) {
        number(template.size());
        for (Wire.Attribute attribute : template) {
            number(attribute.type());
            if (isPlain(ObjectNumbers.attribute(attribute.type()))) {
                bytes(attribute.value());
            } else {
                number(attribute.value().length());
            }
        }
        return this;
    }

    /** Whether the values may go into the digest. Labels and IDs must, or the audit log would record ones that no key has. */
    private static boolean isPlain(@Nullable AttributeType type) {
        return type != null
                && switch (type.kind()) {
                    case FLAG, NUMBER, CLASS, KEY_TYPE, MECHANISM, MECHANISMS -> true;
                    case BYTES -> !type.isKeyMaterial();
                    case TEMPLATE -> false;
                };
    }
}
