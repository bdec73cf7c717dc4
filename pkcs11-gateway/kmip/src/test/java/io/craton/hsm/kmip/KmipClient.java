package io.craton.hsm.kmip;

import io.craton.hsm.kmip.server.KmipAdapter;
import io.craton.hsm.kmip.ttlv.MaskBit;
import io.craton.hsm.kmip.ttlv.ProtocolVersion;
import io.craton.hsm.kmip.ttlv.ResultReason;
import io.craton.hsm.kmip.ttlv.Tag;
import io.craton.hsm.kmip.ttlv.Ttlv;
import io.craton.hsm.kmip.ttlv.TtlvCodec;
import io.craton.hsm.kmip.ttlv.value.CryptographicAlgorithm;
import io.craton.hsm.kmip.ttlv.value.CryptographicUsageMask;
import io.craton.hsm.kmip.ttlv.value.NameType;
import io.craton.hsm.kmip.ttlv.value.ObjectType;
import io.craton.hsm.kmip.ttlv.value.Operation;
import io.craton.hsm.kms.KmsFixture;
import java.io.EOFException;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.io.UncheckedIOException;
import java.net.Socket;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;

/** A KMIP client for tests. It throws the failure of an operation as a {@code KmipError}. */
public record KmipClient(UnaryOperator<byte[]> transport, ProtocolVersion version) {
    /** The owner, in KMIP 2.1. */
    public static KmipClient of(KmsFixture fixture) {
        return of(fixture, KmsFixture.OWNER);
    }

    public static KmipClient of(KmsFixture fixture, String bearerToken) {
        return of(fixture, bearerToken, "/kmip");
    }

    public static KmipClient of(KmsFixture fixture, String bearerToken, String path) {
        KmsFixture withKmip = fixture.with(KmipAdapter::new);
        Map<String, String> headers =
                Map.of("authorization", "Bearer " + bearerToken, "content-type", "application/octet-stream");
        return new KmipClient(
                message -> withKmip.send(KmsFixture.request("POST", path, headers, message))
                        .body(),
                ProtocolVersion.V2_1);
    }

    /** A client of the KMIP port. */
    public static KmipClient of(Socket socket) {
        try {
            return of(socket.getInputStream(), socket.getOutputStream());
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    public static KmipClient of(InputStream input, OutputStream output) {
        return new KmipClient(
                message -> {
                    try {
                        output.write(message);
                        output.flush();
                        return read(input);
                    } catch (IOException e) {
                        throw new UncheckedIOException(e);
                    }
                },
                ProtocolVersion.V2_1);
    }

    /** Reads one message. */
    public static byte[] read(InputStream input) throws IOException {
        byte[] head = input.readNBytes(8);
        if (head.length < 8) {
            throw new EOFException("the server has closed the connection");
        }
        byte[] rest = input.readNBytes(ByteBuffer.wrap(head).getInt(4));
        return ByteBuffer.allocate(8 + rest.length).put(head).put(rest).array();
    }

    public KmipClient in(ProtocolVersion other) {
        return new KmipClient(transport, other);
    }

    /** Returns the ResponsePayload. */
    public Ttlv call(Operation operation, Ttlv... payload) {
        Ttlv result = batch(List.of(), item(operation, payload)).getFirst();
        if (result.has(Tag.RESULT_REASON)) {
            throw result.get(ResultReason.class)
                    .because(result.get(Tag.RESULT_MESSAGE).text());
        }
        return result.get(Tag.RESPONSE_PAYLOAD);
    }

    /** The reason of an operation that must fail. */
    public ResultReason refused(Operation operation, Ttlv... payload) {
        return batch(List.of(), item(operation, payload)).getFirst().get(ResultReason.class);
    }

    /** Returns the batch items of the response. */
    public List<Ttlv> batch(List<Ttlv> options, Ttlv... items) {
        return send(message(options, items)).all(Tag.BATCH_ITEM);
    }

    public Ttlv send(Ttlv message) {
        return TtlvCodec.decode(transport.apply(TtlvCodec.encode(message)));
    }

    public Ttlv message(List<Ttlv> options, Ttlv... items) {
        List<Ttlv> header = new ArrayList<>(options);
        header.addFirst(version.item());
        header.add(Tag.BATCH_COUNT.of(items.length));
        return Tag.REQUEST_MESSAGE.of(Stream.concat(Stream.of(Tag.REQUEST_HEADER.of(header)), Stream.of(items))
                .toList());
    }

    public static Ttlv item(Operation operation, Ttlv... payload) {
        return Tag.BATCH_ITEM.of(operation.item(), Tag.REQUEST_PAYLOAD.of(payload));
    }

    /** Attributes, or a TemplateAttribute. */
    public Ttlv attributes(Ttlv... attributes) {
        return group(Tag.ATTRIBUTES, attributes);
    }

    public static Ttlv name(String name) {
        return Tag.NAME.of(Tag.NAME_VALUE.of(name), NameType.UNINTERPRETED_TEXT_STRING.item());
    }

    /** Creates a pre-active AES key that encrypts and decrypts, and returns its UniqueIdentifier. */
    public Ttlv createAes(Ttlv... attributes) {
        return call(Operation.CREATE, aes(attributes)).get(Tag.UNIQUE_IDENTIFIER);
    }

    /** The payload of {@link #createAes}. */
    public Ttlv[] aes(Ttlv... attributes) {
        Stream<Ttlv> usual = Stream.of(
                CryptographicAlgorithm.AES.item(),
                Tag.CRYPTOGRAPHIC_LENGTH.of(256),
                Tag.CRYPTOGRAPHIC_USAGE_MASK.of(
                        MaskBit.mask(CryptographicUsageMask.ENCRYPT, CryptographicUsageMask.DECRYPT)));
        return new Ttlv[] {
            ObjectType.SYMMETRIC_KEY.item(),
            attributes(Stream.concat(usual, Stream.of(attributes)).toArray(Ttlv[]::new))
        };
    }

    /** All attributes of an object, as the Attributes of 2.x. */
    public Ttlv attributesOf(Ttlv identifier) {
        return Tag.ATTRIBUTES.of(KmipAttributes.read(call(Operation.GET_ATTRIBUTES, identifier)));
    }

    /** A group such as COMMON_ATTRIBUTES, which is a template attribute in 1.x. */
    public Ttlv group(Tag group, Ttlv... attributes) {
        Tag template = Tag.valueOf(group.name().replace("ATTRIBUTES", "TEMPLATE_ATTRIBUTE"));
        return version.is2() ? group.of(attributes) : template.of(KmipAttributes.write(version, List.of(attributes)));
    }
}
