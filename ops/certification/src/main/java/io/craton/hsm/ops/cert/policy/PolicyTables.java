package io.craton.hsm.ops.cert.policy;

import io.craton.hsm.auth.Role;
import io.craton.hsm.core.mechanism.Mechanism;
import io.craton.hsm.core.mechanism.MechanismPolicy;
import io.craton.hsm.core.mechanism.ModeRestriction;
import io.craton.hsm.core.token.TokenLimits;
import io.craton.hsm.crypto.ModuleState;
import io.craton.hsm.crypto.random.TestableEntropy;
import io.craton.hsm.crypto.selftest.KnownAnswer;
import io.craton.hsm.crypto.selftest.KnownAnswers;
import io.craton.hsm.ops.cert.policy.ModuleInformation.Access;
import io.craton.hsm.ops.cert.policy.ModuleInformation.Authentication;
import io.craton.hsm.ops.cert.policy.ModuleInformation.Component;
import io.craton.hsm.ops.cert.policy.ModuleInformation.ConditionalTest;
import io.craton.hsm.ops.cert.policy.ModuleInformation.EntropySource;
import io.craton.hsm.ops.cert.policy.ModuleInformation.ErrorState;
import io.craton.hsm.ops.cert.policy.ModuleInformation.Mode;
import io.craton.hsm.ops.cert.policy.ModuleInformation.OtherAlgorithm;
import io.craton.hsm.ops.cert.policy.ModuleInformation.OtherService;
import io.craton.hsm.ops.cert.policy.ModuleInformation.Port;
import io.craton.hsm.ops.cert.policy.ModuleInformation.RoleAccess;
import io.craton.hsm.ops.cert.policy.ModuleInformation.Service;
import io.craton.hsm.ops.cert.policy.ModuleInformation.StartTest;
import io.craton.hsm.ops.program.ProgramVersion;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The policy tables that are derived from the code's catalogues. */
final class PolicyTables {
    static final String USER = "User";
    static final String TOKEN_OFFICER = "Security officer of a token";

    private static final String PIN_METHOD = "PIN";
    private static final String OPERATOR_METHOD = "Sign-in";
    private static final String INDICATOR =
            "C_GetSessionValidationFlags returns 1; craton-fips-approved in responses; fips_approved in the audit log";
    private static final String NO_INDICATOR = "None";
    private static final String PERIOD = "Daily and on demand";
    private static final String PERIODIC_METHOD = "crypto.self-test-hours; craton-admin fips test";

    private PolicyTables() {}

    static List<Component> components() {
        return List.of(new Component(
                "The node's jar and every jar on its class path, libcraton_hsm.so, the provider jars",
                ProgramVersion.number(),
                "Approved mode, enabled by crypto.profile = fips",
                "HMAC-SHA2-256 of each file"));
    }

    static List<Mode> modes() {
        return List.of(
                new Mode(
                        "Approved mode",
                        "crypto.profile = fips: non-approved algorithms are refused",
                        "Approved",
                        INDICATOR),
                new Mode(
                        "Standard mode",
                        "All mechanisms that the algorithms settings allow are available",
                        "Non-Approved",
                        "C_GetSessionValidationFlags returns 0"));
    }

    /** The algorithms that approved mode refuses entirely, with the reasons. */
    static List<OtherAlgorithm> otherAlgorithms() {
        return Arrays.stream(Mechanism.values())
                .filter(mechanism -> mechanism.operations().stream()
                        .noneMatch(operation -> MechanismPolicy.APPROVED.serves(mechanism, operation)))
                .collect(Collectors.groupingBy(SecurityFunctions::refusedName, LinkedHashMap::new, Collectors.toList()))
                .entrySet()
                .stream()
                .map(entry -> new OtherAlgorithm(entry.getKey(), refusal(entry.getValue())))
                .toList();
    }

    private static String refusal(List<Mechanism> mechanisms) {
        return mechanisms.stream()
                .flatMap(mechanism -> mechanism.operations().stream()
                        .flatMap(operation -> MechanismPolicy.blockedInApprovedMode(mechanism, operation).stream()))
                .distinct()
                .map(ModeRestriction::reason)
                .collect(Collectors.joining("; "));
    }

    static List<EntropySource> entropySources() {
        int counted = TestableEntropy.healthTests().bitsPerSample();
        return List.of(new EntropySource(
                "Linux getrandom(2)",
                "No ESV certificate: no assurance of the minimum strength of generated SSPs",
                "Linux",
                TestableEntropy.SAMPLE_BITS + " bits",
                counted + " bits are credited",
                "None in the module"));
    }

    static List<Port> ports() {
        return List.of(
                new Port("N/A", List.of("Data Input"), "Arguments of PKCS#11 calls; API request bodies"),
                new Port("N/A", List.of("Data Output"), "Results of PKCS#11 calls; API response bodies"),
                new Port(
                        "N/A",
                        List.of("Control Input"),
                        "Function calls and their mechanisms; configuration; operator commands"),
                new Port("N/A", List.of("Control Output"), "Messages to other nodes of the cluster"),
                new Port(
                        "N/A",
                        List.of("Status Output"),
                        "Return values, validation flags, status socket, health, metrics, logs"));
    }

    static List<Authentication> authentications() {
        int digits = TokenLimits.MIN_PIN_BYTES;
        return List.of(
                new Authentication(
                        PIN_METHOD,
                        "The user or security officer PIN of a token, at least " + digits + " bytes",
                        "Memorised secret",
                        "1/10^" + digits + " or better",
                        TokenLimits.MAX_PIN_TRIES + "/10^" + digits + " by default, and at most "
                                + TokenLimits.MAX_UNSETTLED_PIN_TRIES + "/10^" + digits + "; the PIN is then locked"),
                new Authentication(
                        OPERATOR_METHOD,
                        "Client certificate, directory, OpenID provider or break-glass account, with a one-time code",
                        "Multi-factor",
                        "Depends on the certificate or password; 3/10^6 for the code alone",
                        "10 attempts; the operator is then locked"));
    }

    static List<ModuleInformation.Role> roles() {
        return Stream.concat(
                        Stream.of(
                                new ModuleInformation.Role(USER, "Role", "User", List.of(PIN_METHOD)),
                                new ModuleInformation.Role(
                                        TOKEN_OFFICER, "Role", "Crypto-Officer", List.of(PIN_METHOD))),
                        Arrays.stream(Role.values())
                                .map(role -> new ModuleInformation.Role(
                                        operator(role), "Identity", "Crypto-Officer", List.of(OPERATOR_METHOD))))
                .toList();
    }

    private static String operator(Role role) {
        return "Operator: " + role.label();
    }

    static List<Service> services() {
        List<Service> services = new ArrayList<>();
        for (ApplicationService service : ApplicationService.values()) {
            if (service.isServedInApprovedMode()) {
                services.add(new Service(
                        service.title(),
                        service.purpose(),
                        service.hasIndicator() ? INDICATOR : NO_INDICATOR,
                        "PKCS#11 call",
                        "Return value and results",
                        SecurityFunctions.names(service.operations()),
                        service.roles().stream()
                                .map(role -> new RoleAccess(role, access(service.access())))
                                .toList()));
            }
        }
        OperatorService.ALL.forEach(service -> services.add(new Service(
                service.title(),
                "Operators " + service.permission().meaning(),
                service.operations().isEmpty()
                        ? NO_INDICATOR
                        : "craton-fips-approved in responses; fips_approved in the audit log",
                "API request",
                "API response",
                SecurityFunctions.names(service.operations()),
                service.roles().stream()
                        .map(role -> new RoleAccess(operator(role), access(service.access())))
                        .toList())));
        return services;
    }

    private static List<Access> access(Map<Ssp, String> access) {
        return Arrays.stream(Ssp.values())
                .filter(access::containsKey)
                .map(ssp -> new Access(
                        ssp.title(), List.of(access.getOrDefault(ssp, "").split(""))))
                .toList();
    }

    /** The services that are available only in standard mode. */
    static List<OtherService> otherServices() {
        return Arrays.stream(ApplicationService.values())
                .filter(service ->
                        !SecurityFunctions.others(service.operations()).isEmpty())
                .map(service -> new OtherService(
                        service.title(), service.purpose(), SecurityFunctions.others(service.operations()), USER))
                .toList();
    }

    static List<StartTest> startTests() {
        return List.of(new StartTest(
                "HMAC-SHA2-256",
                "256 bits",
                "KAT, then the MAC of each file",
                "SW/FW Integrity",
                "POST: integrity=OK in the log; otherwise the node does not start",
                "Every class path and provider jar is verified against its .hmac file",
                "Each start",
                "Restart"));
    }

    /** The known-answer tests of the approved mode backend, and the other conditional tests. */
    static List<ConditionalTest> tests() {
        return Stream.concat(
                        KnownAnswers.all().stream()
                                .filter(test ->
                                        test.appliesTo(it -> it.backends().contains("bcfips")))
                                .map(PolicyTables::knownAnswer),
                        Stream.of(
                                other("Key pairs", "PCT", "Sign and verify", "Each key pair generation"),
                                other("Entropy", "RCT", "SP 800-90B, section 4.4.1", "Each byte of the source"),
                                other("Entropy", "APT", "SP 800-90B, section 4.4.2", "Each byte of the source")))
                .toList();
    }

    private static ConditionalTest knownAnswer(KnownAnswer test) {
        boolean isRoundTrip = test.source().equals(KnownAnswer.ROUND_TRIP);
        return new ConditionalTest(
                test.name(),
                isRoundTrip ? "" : test.source(),
                isRoundTrip ? "Round trip" : "KAT",
                "CAST",
                "Error state",
                isRoundTrip ? "Fixed key; checked by the opposite direction" : "Known answer",
                test.atStart() ? "Each start" : "Before the first use",
                List.of(SecurityFunctions.algorithm(test.mechanism())),
                "",
                PERIOD,
                PERIODIC_METHOD);
    }

    private static ConditionalTest other(String what, String method, String details, String when) {
        return new ConditionalTest(
                what,
                "",
                method,
                method.equals("PCT") ? "PCT" : "Health test",
                "Error state",
                details,
                when,
                List.of(),
                "",
                when,
                "Always");
    }

    static List<ErrorState> errorStates() {
        return List.of(new ErrorState(
                ModuleState.ERROR.name(),
                "All services except status are refused",
                List.of(
                        "A known-answer test fails",
                        "A file does not match its MAC",
                        "A pairwise consistency test fails",
                        "An entropy health test or the embedded module's generator fails"),
                "Restart the node",
                "CKR_DEVICE_ERROR; health, status and log name the test"));
    }
}
