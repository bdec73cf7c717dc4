package io.craton.hsm.kms.azure;

import com.fasterxml.jackson.databind.PropertyNamingStrategies.SnakeCaseStrategy;
import com.fasterxml.jackson.databind.annotation.JsonNaming;
import io.craton.hsm.core.fault.Refusal;
import io.craton.hsm.core.key.KeySpec;
import io.craton.hsm.core.mechanism.KeyType;
import io.craton.hsm.core.secret.SecretStore;
import io.craton.hsm.keys.lifecycle.SuppliedKey;
import java.math.BigInteger;
import java.util.List;
import java.util.Objects;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** A JSON Web Key to be imported. The token computes the members that follow from the others. Closing it wipes it. */
@JsonNaming(SnakeCaseStrategy.class)
record SuppliedWebKey(
        @Nullable String kty,
        @Nullable List<String> keyOps,
        @Nullable String crv,
        @Nullable Base64Url n,
        @Nullable Base64Url e,
        @Nullable Base64Url d,
        @Nullable Base64Url p,
        @Nullable Base64Url q,
        @Nullable Base64Url k,
        @Nullable Base64Url keyHsm)
        implements AutoCloseable {
    /** Bounds the arithmetic. It is enough for 8,192 bits and a leading zero. */
    private static final int MAX_NUMBER_BYTES = 1_025;

    KeySpec spec() {
        int bits = n == null
                ? Base64Url.orEmpty(k).length * Byte.SIZE
                : number("key.n", n).bitLength();
        KeySpec spec = WebKey.spec(kty, bits == 0 ? null : bits, crv, WebKey.operations(keyOps));
        if (spec.type().isSecret() && n != null) {
            throw Refusal.malformed("The field key.n is only for RSA keys.");
        }
        if (spec.type() == KeyType.EC) {
            AzureCall.require("key.crv", crv);
        }
        return spec;
    }

    SuppliedKey material(SecretStore secrets) {
        KeySpec spec = spec();
        if (spec.type() != KeyType.RSA) {
            Base64Url value = spec.type().isSecret() ? AzureCall.require("key.k", k) : AzureCall.require("key.d", d);
            return SuppliedKey.ofValue(spec, value.bytes(), secrets);
        }
        BigInteger first = number("key.p", p);
        BigInteger second = number("key.q", q);
        if (!first.multiply(second).equals(number("key.n", n))) {
            throw Refusal.malformed("The field key.n must be the product of key.p and key.q.");
        }
        return SuppliedKey.ofRsa(number("key.e", e), number("key.d", d), first, second, secrets);
    }

    private static BigInteger number(String field, @Nullable Base64Url value) {
        byte[] bytes = AzureCall.require(field, value).bytes();
        if (bytes.length > MAX_NUMBER_BYTES) {
            throw Refusal.malformed("The field " + field + " is too long.");
        }
        return new BigInteger(1, bytes);
    }

    @Override
    public void close() {
        Stream.of(d, p, q, k).filter(Objects::nonNull).forEach(Base64Url::close);
    }
}
