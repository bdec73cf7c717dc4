package io.craton.hsm.ops.cluster.kms;

import com.nimbusds.jose.JOSEException;
import com.nimbusds.jose.JWSAlgorithm;
import com.nimbusds.jose.JWSHeader;
import com.nimbusds.jose.crypto.ECDSASigner;
import com.nimbusds.jose.jwk.Curve;
import com.nimbusds.jose.jwk.ECKey;
import com.nimbusds.jose.jwk.JWKSet;
import com.nimbusds.jose.jwk.gen.ECKeyGenerator;
import com.nimbusds.jwt.JWTClaimsSet;
import com.nimbusds.jwt.SignedJWT;
import io.craton.hsm.ops.cluster.AdminProgram;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.Date;

/** A JWT issuer that the cluster trusts for one application, and that has its name. */
final class RegisteredIssuer {
    private final ECKey key;
    private final String url;

    RegisteredIssuer(AdminProgram admin, String application, Path directory) throws IOException, JOSEException {
        key = new ECKeyGenerator(Curve.P_256).generate();
        url = "https://" + application + ".invalid";
        Path keys = Files.writeString(directory.resolve("jwks.json"), new JWKSet(key).toString());
        admin.done("application jwt-issuer set " + application + " --issuer " + url + " --audience craton --jwks-file "
                + keys);
        admin.done("application set " + application + " --add-credential jwt:" + application + ",sub=web");
    }

    /** @param remaining negative for a JWT that has expired */
    String jwt(Duration remaining) throws JOSEException {
        JWTClaimsSet claims = new JWTClaimsSet.Builder()
                .issuer(url)
                .audience("craton")
                .subject("web")
                .expirationTime(Date.from(Instant.now().plus(remaining)))
                .build();
        SignedJWT jwt = new SignedJWT(new JWSHeader(JWSAlgorithm.ES256), claims);
        jwt.sign(new ECDSASigner(key));
        return jwt.serialize();
    }
}
