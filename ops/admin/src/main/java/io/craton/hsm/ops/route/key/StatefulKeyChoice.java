package io.craton.hsm.ops.route.key;

import io.craton.hsm.core.fault.ProblemKind;
import io.craton.hsm.core.mechanism.KeyType;
import io.craton.hsm.core.object.stateful.StatefulScheme;
import io.craton.hsm.ops.route.RouteResult;
import io.craton.hsm.ops.route.key.KeyResource.KeyRequest;
import java.util.Objects;
import java.util.Optional;

/** Reads the parameters of an HSS or XMSS key that an operator wants to generate. */
final class StatefulKeyChoice {
    /** About a million signatures of 5 KB. */
    private static final String DEFAULT_HSS = "H10/W4+H10/W4";

    private static final String DEFAULT_XMSS = "XMSS-SHA2_10_256";

    private StatefulKeyChoice() {}

    private static boolean isHss(KeyRequest request) {
        return request.type().equals("hss");
    }

    static String name(KeyRequest request) {
        return Objects.requireNonNullElse(request.parameters(), isHss(request) ? DEFAULT_HSS : DEFAULT_XMSS);
    }

    static RouteResult<StatefulScheme> scheme(KeyRequest request) {
        String name = name(request);
        Optional<StatefulScheme> scheme = isHss(request)
                ? StatefulScheme.named(KeyType.HSS, name)
                : StatefulScheme.named(KeyType.XMSS, name).or(() -> StatefulScheme.named(KeyType.XMSSMT, name));
        if (scheme.isEmpty()) {
            return RouteResult.refused(
                    ProblemKind.MALFORMED_REQUEST,
                    isHss(request)
                            ? "The parameters of an HSS key are one to eight levels, such as H10/W8 or " + DEFAULT_HSS
                                    + ". H is 5, 10 or 15, and W is 1, 2, 4 or 8."
                            : "The parameters of an XMSS key are the name of a set in SP 800-208, such as "
                                    + DEFAULT_XMSS + " or XMSSMT-SHA2_20/2_256.");
        }
        return scheme.get().isSupported()
                ? RouteResult.of(scheme.get())
                : RouteResult.refused(
                        ProblemKind.MALFORMED_REQUEST,
                        "Keys with the parameters " + scheme.get().name() + " are too slow or too large. Choose lower"
                                + " trees or fewer levels (docs/concepts/stateful-signatures.md).");
    }
}
