package io.craton.hsm.ops.cert.policy;

import static org.assertj.core.api.Assertions.assertThat;

import io.craton.hsm.core.Golden;
import io.craton.hsm.core.Repository;
import io.craton.hsm.core.hsm.HsmRequest;
import io.craton.hsm.core.hsm.HsmService;
import io.craton.hsm.core.mechanism.MechanismPolicy;
import io.craton.hsm.core.mechanism.Operation;
import io.craton.hsm.core.mechanism.ServedMechanism;
import io.craton.hsm.core.token.TokenLimits;
import io.craton.hsm.crypto.CryptoModule;
import io.craton.hsm.crypto.TestableModule;
import io.craton.hsm.crypto.selftest.KnownAnswers;
import io.craton.hsm.crypto.selftest.SelfTestResult;
import io.craton.hsm.ops.cert.CmvpSchema;
import io.craton.hsm.ops.cert.TestableModules;
import io.craton.hsm.ops.cert.evidence.Validation;
import io.craton.hsm.ops.cert.policy.ModuleInformation.Parameter;
import io.craton.hsm.ops.cert.policy.ModuleInformation.Policy;
import io.craton.hsm.ops.config.NodeFiles;
import io.craton.hsm.ops.rest.Api;
import io.craton.hsm.ops.route.Access;
import io.craton.hsm.ops.route.FakeNode;
import io.craton.hsm.ops.route.Route;
import java.io.IOException;
import java.lang.reflect.Method;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.Set;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class SecurityPolicyTest {
    /** The sections that SP 800-140B requires. Sections 7, 8 and 12 need no subsections because nothing is claimed. */
    private static final List<String> REQUIRED = List.of(
            "1", "1.1", "1.2", "2", "2.1", "2.2", "2.3", "2.4", "2.5", "2.6", "2.7", "2.8", "2.9", "2.10", "2.11", "3",
            "3.1", "4", "4.1", "4.2", "4.3", "4.4", "4.5", "5", "5.1", "5.2", "6", "6.1", "7", "8", "9", "9.1", "9.2",
            "9.3", "9.4", "9.5", "10", "10.1", "10.2", "10.3", "10.4", "11", "11.1", "11.2", "11.3", "12");

    private final SecurityPolicy policy = new SecurityPolicy(Validation.NONE);

    @Test
    void isTheOneInTheDocuments() {
        Golden.verify(Repository.resolve("docs/fips/security-policy.md"), policy.markdown());
    }

    @Test
    void isValidByTheSchemaOfTheCmvp() throws Exception {
        CmvpSchema.verify("SchemaMis-2.8.4-Modified", policy.json());
    }

    @Test
    void hasEveryRequiredSectionInOrderAndNoneEmpty() {
        String text = policy.markdown();
        List<MatchResult> headings = Pattern.compile("(?m)^##+ ([0-9.]+) .+\n\n(?=(.))")
                .matcher(text)
                .results()
                .toList();
        assertThat(headings).extracting(found -> found.group(1)).containsSubsequence(REQUIRED);
        assertThat(headings)
                .filteredOn(found -> found.group(1).contains("."))
                .allSatisfy(found -> assertThat(found.group(2)).isNotEqualTo("#"));
    }

    @Test
    void listsExactlyTheApplicationServices() {
        List<String> told = Arrays.stream(ApplicationService.values())
                .flatMap(service -> service.calls().stream())
                .toList();
        Set<String> offered = Stream.concat(
                        Arrays.stream(HsmService.class.getMethods())
                                .map(Method::getName)
                                .filter(name -> !name.equals("ask")),
                        Arrays.stream(HsmRequest.class.getPermittedSubclasses()).map(Class::getSimpleName))
                .collect(Collectors.toSet());

        assertThat(told).doesNotHaveDuplicates().containsExactlyInAnyOrderElementsOf(offered);
    }

    @Test
    void listsExactlyTheOperatorServices(@TempDir Path directory) throws Exception {
        assertThat(Api.routes(
                                new NodeFiles(directory).load(),
                                new FakeNode(),
                                () -> new Route.Text("text/plain", "numbers"),
                                "test")
                        .stream()
                        .map(Route::access)
                        .flatMap(access ->
                                access instanceof Access.Needs(var permission) ? Stream.of(permission) : Stream.of())
                        .collect(Collectors.toSet()))
                .containsExactlyInAnyOrderElementsOf(OperatorService.ALL.stream()
                        .map(OperatorService::permission)
                        .toList());
    }

    @Test
    void namesNothingThatItDoesNotDescribe() {
        Policy tables = policy.policy();
        List<String> parameters = tables.sspList().stream().map(Parameter::name).toList();
        List<String> functions = tables.secFunImplList().stream()
                .map(ModuleInformation.SecurityFunction::name)
                .toList();
        List<String> roles =
                tables.roleList().stream().map(ModuleInformation.Role::name).toList();

        assertThat(tables.approvedServiceList()).allSatisfy(service -> {
            assertThat(functions).containsAll(service.secFunImplList());
            assertThat(service.roleSspAccessList()).isNotEmpty().allSatisfy(access -> {
                assertThat(roles).contains(access.roleName());
                assertThat(access.sspAccessList()).allMatch(ssp -> parameters.contains(ssp.sspName()));
            });
        });
        assertThat(tables.sspList()).allSatisfy(ssp -> {
            assertThat(functions).containsAll(ssp.usedByList()).containsAll(ssp.generatedByList());
            assertThat(parameters)
                    .containsAll(ssp.relatedSspList().stream()
                            .map(ModuleInformation.Related::sspName)
                            .toList());
            assertThat(ssp.zeroizationList()).isNotEmpty();
        });
        assertThat(tables.secFunImplList())
                .flatMap(ModuleInformation.SecurityFunction::algorithmList)
                .allMatch(algorithm -> algorithm.certName().equals(SecurityFunctions.NO_CERTIFICATE));
    }

    @Test
    void everySecurityFunctionIsUsedByAService() {
        List<String> used = policy.policy().approvedServiceList().stream()
                .flatMap(service -> service.secFunImplList().stream())
                .toList();
        assertThat(used)
                .containsAll(policy.policy().secFunImplList().stream()
                        .map(ModuleInformation.SecurityFunction::name)
                        .toList());
    }

    @Test
    void listsExactlyTheSelfTestsThatTheModuleRuns() {
        CryptoModule module = TestableModules.of(TestableModule.Subject.BCFIPS).module();
        assertThat(module.repeatSelfTests()).isTrue();

        assertThat(policy.policy().condSelfTestList())
                .filteredOn(test -> test.type().equals("CAST"))
                .extracting(ModuleInformation.ConditionalTest::algorithmOrTest)
                .containsExactlyInAnyOrderElementsOf(module.backends().getFirst().tests().stream()
                        .map(SelfTestResult::name)
                        .toList());
    }

    /** Wrapping is encryption, and encapsulation is built on encryption or key agreement. */
    @Test
    void everyDirectionOfAnApprovedServiceHasASelfTest() {
        Set<Operation> directions = Set.of(
                Operation.ENCRYPT,
                Operation.DECRYPT,
                Operation.SIGN,
                Operation.VERIFY,
                Operation.DIGEST,
                Operation.DERIVE);
        for (ServedMechanism served : MechanismPolicy.APPROVED_WITH_PREHASHED.served()) {
            assertThat(KnownAnswers.all())
                    .as("%s", served.mechanism())
                    .filteredOn(test ->
                            test.mechanism().algorithm() == served.mechanism().algorithm())
                    .satisfies(tests -> assertThat(served.operations())
                            .filteredOn(directions::contains)
                            .allMatch(it -> tests.stream().anyMatch(test -> test.direction() == it)));
        }
    }

    @Test
    void agreesWithTheOtherPagesAndTheBuild() throws IOException {
        String gaps = Files.readString(Repository.resolve("docs/fips/gap-analysis.md"));
        String guide = Files.readString(Repository.resolve("docs/fips/submission.md"));
        String version = Files.readString(Repository.resolve("pom.xml")).split("</?bcfips.version>", -1)[1];

        assertThat(List.of(policy.markdown(), gaps, guide)).allMatch(page -> page.contains("BC-FJA " + version));
        assertThat(List.of(policy.markdown(), gaps))
                .allMatch(page -> page.contains("at least " + TokenLimits.MIN_PIN_BYTES + " bytes"));
    }

    @Test
    void isHtmlToo() {
        assertThat(policy.html())
                .contains(
                        "<h2>1 General</h2>",
                        "<p>Pre-validation evidence; no CMVP certificate.</p>",
                        "<td>AES-GCM</td>")
                .doesNotContain("{");
    }
}
