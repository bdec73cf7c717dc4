package io.craton.hsm.ops.operators;

import io.craton.hsm.audit.MemoryTrail;
import io.craton.hsm.auth.Authenticator;
import io.craton.hsm.auth.Credentials.ClientCertificate;
import io.craton.hsm.auth.Identity;
import io.craton.hsm.auth.OperatorId;
import io.craton.hsm.auth.Role;
import io.craton.hsm.auth.RoleMapping;
import io.craton.hsm.auth.SecondFactorPolicy;
import io.craton.hsm.auth.signin.SignInService.Settings;
import io.craton.hsm.auth.state.OperatorState;
import io.craton.hsm.auth.state.SessionTimeouts;
import io.craton.hsm.crypto.seal.ClusterKey;
import java.time.Clock;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/** A sign-in service that identifies certificate holders by common name: olga, an officer, and vera, a viewer. */
public final class TestSignInService {
    private static final RoleMapping MAPPING =
            RoleMapping.of(Map.of("olga", Set.of(Role.SECURITY_OFFICER), "vera", Set.of(Role.VIEWER)));

    private TestSignInService() {}

    private static final class ByName implements Authenticator<ClientCertificate> {
        @Override
        public String provider() {
            return CertificateProvider.NAME;
        }

        @Override
        public Identification identify(ClientCertificate shown) {
            String subject = shown.chain().getFirst().getSubjectX500Principal().getName();
            String name = subject.replace("CN=", "");
            return new Identification.Identified(Identity.of(new OperatorId(provider(), name), Set.of(name)));
        }
    }

    public static CertificateProvider certificates(SecondFactorPolicy policy) {
        return new CertificateProvider(new ByName(), MAPPING, policy);
    }

    public static OperatorSignInService of(OperatorState state, CertificateProvider certificates) {
        return new OperatorSignInService(
                state,
                ClusterKey.of(new byte[ClusterKey.BYTES]),
                () -> new SignInProviders(
                        new Settings("test", SecondFactorPolicy.DEFAULT, SessionTimeouts.DEFAULT),
                        List.of(),
                        List.of(),
                        Optional.of(certificates)),
                Clock.systemUTC(),
                new MemoryTrail().operators());
    }
}
