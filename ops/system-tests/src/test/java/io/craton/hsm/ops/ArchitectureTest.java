package io.craton.hsm.ops;

import static com.tngtech.archunit.base.DescribedPredicate.describe;
import static com.tngtech.archunit.base.DescribedPredicate.not;
import static com.tngtech.archunit.core.domain.JavaClass.Predicates.equivalentTo;
import static com.tngtech.archunit.core.domain.JavaClass.Predicates.resideInAPackage;
import static com.tngtech.archunit.core.domain.JavaClass.Predicates.resideInAnyPackage;
import static com.tngtech.archunit.core.domain.properties.HasName.Predicates.nameMatching;
import static com.tngtech.archunit.lang.syntax.ArchRuleDefinition.classes;
import static com.tngtech.archunit.lang.syntax.ArchRuleDefinition.fields;
import static com.tngtech.archunit.lang.syntax.ArchRuleDefinition.noClasses;
import static com.tngtech.archunit.library.dependencies.SlicesRuleDefinition.slices;
import static org.assertj.core.api.Assertions.assertThat;

import com.tngtech.archunit.core.domain.Dependency;
import com.tngtech.archunit.core.domain.JavaClasses;
import com.tngtech.archunit.core.importer.ClassFileImporter;
import com.tngtech.archunit.core.importer.ImportOption;
import io.craton.hsm.core.Octets;
import io.craton.hsm.core.RoundRobinQueue;
import io.craton.hsm.core.Sha256;
import io.craton.hsm.core.Utf8;
import io.craton.hsm.core.file.TextInput;
import io.craton.hsm.core.hsm.HsmService;
import io.craton.hsm.core.hsm.Principal;
import io.craton.hsm.core.hsm.StageClock;
import io.craton.hsm.core.secret.SealedMaterial;
import io.craton.hsm.core.time.TimeOfDay;
import io.craton.hsm.crypto.CryptoModule;
import io.craton.hsm.keys.KeyService;
import java.io.IOException;
import java.lang.reflect.Proxy;
import java.net.InetAddress;
import java.security.SecureRandom;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** Enforces the module dependencies listed in docs/architecture.md. */
class ArchitectureTest {
    private static final String ROOT = "io.craton.hsm.";

    /** A program of its own, which issues certificates itself. No other module may use it. */
    private static final String SETUP_PROGRAM = ROOT + "ops.setup..";

    /** What turns the requests of applications and operators into calls. */
    private static final String[] ADAPTERS = Stream.of(
                    "ops.route", "ops.rest", "ops.jmx", "ops.console", "kms", "kmip", "gateway", "keys")
            .map(each -> ROOT + each + "..")
            .toArray(String[]::new);

    private static final String[] FRAMEWORKS_AND_FILES = {
        "org.apache.pekko..",
        "org.apache.ratis..",
        "org.rocksdb..",
        "com.esotericsoftware..",
        "com.amazon..",
        "org.bouncycastle..",
        "java.net..",
        "java.nio.file..",
        "java.nio.channels.."
    };

    /** A Maven module: its packages, and the modules it may use, with all that those may use. */
    record Module(String name, List<String> packages, List<Module> mayUse) {
        Module(String name, String packages, Module... mayUse) {
            this(name, Stream.of(packages.split(" ")).map(each -> ROOT + each).toList(), List.of(mayUse));
        }

        String[] ownPackages() {
            return packages.toArray(String[]::new);
        }

        String[] visiblePackages() {
            return Stream.concat(
                            packages.stream(),
                            mayUse.stream().map(Module::visiblePackages).flatMap(Stream::of))
                    .distinct()
                    .toArray(String[]::new);
        }

        @Override
        public String toString() {
            return name;
        }
    }

    private static final Module CORE = new Module("cluster-core/domain", "core..");
    private static final Module RAFT = new Module("raft", "raft..", CORE);

    private static final Module CRYPTOKI = new Module("crypto-backend/cryptoki", "cryptoki..", CORE);
    private static final Module CRYPTO = new Module("crypto-backend/module", "crypto..", CRYPTOKI);
    private static final Module AUTH = new Module("auth", "auth..", CORE);
    private static final Module FORMATS = new Module("cluster-core/formats", "formats..", CORE);
    private static final Module API = new Module("ops/api", "ops.api..", FORMATS);
    private static final Module LISTENER = new Module("cluster-core/listener", "listener..", CORE);
    private static final Module ACTORS = new Module("token-actors/cluster", "actors..", CRYPTO);
    private static final Module KEYS = new Module("token-actors/keys", "keys..", CRYPTO, FORMATS);
    private static final Module GATEWAY = new Module("pkcs11-gateway/server", "gateway..", AUTH);
    private static final Module KMS = new Module("pkcs11-gateway/kms", "kms..", AUTH, KEYS, LISTENER);
    private static final Module KMIP = new Module("pkcs11-gateway/kmip", "kmip..", KMS);
    private static final Module KUBERNETES = new Module("pkcs11-gateway/kubernetes", "kubernetes.. kms.rpc.v1", CORE);
    private static final Module AUDIT = new Module("token-actors/audit", "audit..", ACTORS, AUTH, FORMATS);
    private static final Module PROGRAM = new Module("ops/program", "ops.program..", CORE);
    private static final Module CLI = new Module("ops/cli", "ops.cli..", PROGRAM, CRYPTO, API);
    private static final Module CLUSTER = new Module(
            "ops/cluster",
            "ops.config.. ops.members.. ops.keyring.. ops.backup.. ops.upgrade.. ops.applications.. ops.devices..",
            RAFT,
            CRYPTOKI,
            AUDIT);
    private static final Module UPGRADE = new Module("ops/upgrade", "ops.conversion..", CLUSTER);
    private static final Module ADMIN = new Module(
            "ops/admin",
            "ops.admin.. ops.alerts.. ops.monitor.. ops.route.. ops.rest.. ops.approvals.. ops.operators.. "
                    + "ops.http.. ops.attest.. ops.jmx.. ops.metrics..",
            CLUSTER,
            KEYS,
            API,
            LISTENER);
    private static final Module CONSOLE = new Module("ops/console", "ops.console..", ADMIN);
    private static final Module CERTIFICATION = new Module("ops/certification", "ops.cert..", PROGRAM, CLUSTER);
    private static final Module SETUP = new Module("ops/setup", "ops.setup..", CLI);
    private static final Module NODE = new Module(
            "ops/node", "ops ops.node.. ops.status.. ops.hardening..", GATEWAY, KMIP, PROGRAM, CONSOLE, UPGRADE);

    private static final Module DEV = new Module("ops/dev", "ops.dev..", NODE, SETUP);

    static List<Module> modules() {
        return List.of(
                CORE,
                RAFT,
                CRYPTO,
                CRYPTOKI,
                AUTH,
                FORMATS,
                API,
                LISTENER,
                ACTORS,
                KEYS,
                GATEWAY,
                KMS,
                KMIP,
                PROGRAM,
                KUBERNETES,
                AUDIT,
                CLI,
                CLUSTER,
                UPGRADE,
                ADMIN,
                CONSOLE,
                CERTIFICATION,
                SETUP,
                NODE,
                DEV);
    }

    private static JavaClasses classes;

    @BeforeAll
    static void importClasses() {
        classes = new ClassFileImporter()
                .withImportOption(ImportOption.Predefined.DO_NOT_INCLUDE_TESTS)
                .withImportOption(location -> !location.contains("-tests.jar"))
                .importPackages("io.craton.hsm");
    }

    @Test
    void letsTheKeyRoutesAndTheKmsAdaptersReachTokensOnlyThroughTheKeyService() {
        noClasses()
                .that()
                .resideInAnyPackage(ROOT + "ops.route.key..", ROOT + "kms..", ROOT + "kmip..")
                .should()
                .dependOnClassesThat()
                .haveNameMatching(".*\\.(HsmRequest|KeyRequest|Template|AttributeType)(\\$.*)?")
                .check(classes);
    }

    /** These classes are public only because the packages of the key service share them. */
    @Test
    void keepsTheInternalsOfTheKeyServiceFromOtherModules() {
        noClasses()
                .that(not(resideInAPackage(ROOT + "keys..")))
                .should()
                .dependOnClassesThat(nameMatching(
                        ROOT + "keys\\..*\\b(TokenAccess|TokenKeyAccess|TokenRefusals|KeyCreator|VersionOperation)"))
                .orShould()
                .callMethod(KeyService.class, "token")
                .check(classes);
    }

    @Test
    void assignsEveryClassToAModule() {
        String[] known =
                modules().stream().flatMap(module -> module.packages().stream()).toArray(String[]::new);

        classes().should().resideInAnyPackage(known).check(classes);
    }

    @ParameterizedTest
    @MethodSource("modules")
    void enforcesModuleDependencies(Module module) {
        var visible = resideInAnyPackage(module.visiblePackages());
        Map<String, Dependency> byPackage = new TreeMap<>();
        classes.that(resideInAnyPackage(module.ownPackages()))
                .forEach(it -> it.getDirectDependenciesFromSelf()
                        .forEach(dependency -> byPackage.putIfAbsent(
                                dependency.getTargetClass().getPackageName(), dependency)));

        assertThat(byPackage.values())
                .isNotEmpty()
                .filteredOn(it -> it.getTargetClass().getPackageName().startsWith(ROOT))
                .allMatch(it -> visible.test(it.getTargetClass()));
    }

    @Test
    void keepsFrameworksAndProvidersOutOfTheCore() {
        noClasses()
                .that(resideInAPackage(ROOT + "core..")
                        .and(not(resideInAnyPackage(
                                ROOT + "core.tls..", ROOT + "core.outbound..", ROOT + "core.file.."))))
                // Only benchmarks make it write its file.
                .and(not(equivalentTo(StageClock.class)))
                .should()
                .dependOnClassesThat(resideInAnyPackage(FRAMEWORKS_AND_FILES).and(not(equivalentTo(InetAddress.class))))
                // Certificates contain IP addresses. Parsing a literal needs no network.
                .orShould()
                .callMethodWhere(describe(
                        "a name is resolved",
                        call -> call.getTargetOwner().isEquivalentTo(InetAddress.class)
                                && !call.getName().matches("ofLiteral|getAddress")))
                .allowEmptyShould(true)
                .check(classes);
    }

    /** Only a deadline covers name resolution, writes, and a peer that sends one byte at a time. */
    @Test
    void makesOutboundCallsOnlyUnderADeadline() {
        String connects = "java.net.Socket.(connect\\(|<init>\\(java.(lang.String|net.InetAddress)).*"
                + "|javax.net.(ssl.SSLSocket.connect\\(|(ssl.SSL)?SocketFactory.createSocket\\(java.(lang.String|net.InetAddress)).*"
                + "|java.net.(URL.open\\w+|http.HttpClient.new\\w+)\\(.*|java.lang.(ProcessBuilder.start|Runtime.exec)\\(.*";
        String allowed = "Deadline|BoundedHttp"
                // They pass the connection or the process to a Deadline or a ProgramResult.
                + "|ApiTransport|TpmTools|Systemd|CleanBuild"
                // They start processes that keep running.
                + "|DeviceProcess|Invitation"
                // It only connects, within a few milliseconds.
                + "|LeaderWatch";
        noClasses()
                .that(not(nameMatching(".*\\.(" + allowed + ")(\\$.*)?")))
                .should()
                .accessTargetWhere(describe(
                        "it connects or starts a program",
                        access -> access.getTarget().getFullName().matches(connects)))
                .check(classes);
    }

    /** Everything else reads {@link TimeOfDay}, so that one wrong clock decides nothing. */
    @Test
    void letsANodeReadTheClockOfItsMachineOnlyInTheListedClasses() {
        String reads = "java.lang.System.currentTimeMillis\\(\\)|java.time.\\w+.now\\((java.time.ZoneId)?\\)"
                + "|java.time.(Clock|InstantSource).(system|tick[A-Z])\\w*\\(.*|java.util.(Date|GregorianCalendar).<init>\\(\\)"
                + "|java.util.Calendar.getInstance\\(.*|java.security.cert.X509Certificate.checkValidity\\(\\)"
                + "|javax.net.ssl.TrustManagerFactory.getInstance\\(.*";
        String allowed = "TimeOfDay|DatedTrust|TrustedTls"
                // They pass the clock to the vote, or compare it with the result.
                + "|ServingParts|ClockCheck|ClockMetrics"
                // They work with times that the operating system has set.
                + "|LocalNode|DirectoryStore|TokenBackupFiles|CheckedFile"
                // They only note the time.
                + "|CryptoStart|BackendTests|ModuleRandom|NodeBundle";
        noClasses()
                .that(not(resideInAnyPackage(
                        ROOT + "ops.cli..", ROOT + "ops.cert..", ROOT + "kubernetes..", SETUP_PROGRAM)))
                .and(not(nameMatching(".*\\.(DeviceServer|" + allowed + ")(\\$.*)?")))
                .should()
                .accessTargetWhere(describe(
                        "it reads the clock of the machine",
                        access -> access.getTarget().getFullName().matches(reads)))
                .check(classes);
    }

    /** All modules read PEM files through the same code. */
    @Test
    void keepsEverythingButTheJdkOutOfTlsMaterial() {
        classes()
                .that(resideInAPackage(ROOT + "core.tls.."))
                .should()
                .onlyDependOnClassesThat(resideInAnyPackage(ROOT + "core.tls..", "java..", "javax..", "org.jspecify..")
                        // It only wraps the JDK's digest.
                        .or(equivalentTo(Sha256.class))
                        .or(equivalentTo(RoundRobinQueue.class))
                        // They only encode certificates.
                        .or(resideInAPackage(ROOT + "core.x509"))
                        .or(equivalentTo(Octets.class))
                        // All text files have one reader.
                        .or(equivalentTo(TextInput.class))
                        .or(equivalentTo(Utf8.class))
                        .or(equivalentTo(TimeOfDay.class)))
                .check(classes);
    }

    @Test
    void keepsRatisInTheRaftModuleAndItsOwner() {
        noClasses()
                .that(not(resideInAPackage(ROOT + "raft..")))
                .should()
                .dependOnClassesThat(resideInAnyPackage("org.apache.ratis..", "org.rocksdb.."))
                .allowEmptyShould(true)
                .check(classes);
    }

    /** Other modules open only their own records, for codecs and for the audit log. */
    @Test
    void opensPrivateMembersOnlyInTheListedClasses() {
        noClasses()
                .that(
                        not(
                                nameMatching(
                                        ROOT
                                                + "(raft.workaround.PrivateMember|actors.wire.Record(Part|Shape)|ops.route.RequestText)(\\$.*)?")))
                .should()
                .accessTargetWhere(describe(
                        "it opens a private member",
                        access -> access.getName().matches("setAccessible|trySetAccessible|privateLookupIn")))
                .check(classes);
    }

    @Test
    void usesDynamicProxiesOnlyAroundRatisAndJmx() {
        noClasses()
                .that(not(resideInAPackage(ROOT + "raft.workaround")))
                .and()
                .doNotHaveFullyQualifiedName(ROOT + "ops.jmx.CallGuard")
                .should()
                .dependOnClassesThat(equivalentTo(Proxy.class))
                .check(classes);
    }

    @Test
    void keepsPackagesFreeOfCycles() {
        slices().matching(ROOT + "(**)").should().beFreeOfCycles().check(classes);
    }

    /** Delete such a class, or move it to the tests. */
    @Test
    void hasNoProductionClassThatOnlyTestsUse() throws IOException {
        assertThat(new ProductionSources().unreachable()).isEmpty();
    }

    @Test
    void keepsActorsAndHttpOutOfTheKeyService() {
        noClasses()
                .that(resideInAnyPackage(KEYS.ownPackages()))
                .should()
                .dependOnClassesThat(resideInAnyPackage(
                        "org.apache.pekko..", "io.javalin..", "org.eclipse.jetty..", "java.net.http.."))
                .check(classes);
    }

    @Test
    void keepsProvidersBehindTheCryptoModule() {
        noClasses()
                .that(not(resideInAnyPackage(ROOT + "crypto..")))
                .should()
                .dependOnClassesThat(resideInAnyPackage("com.amazon..", "org.bouncycastle.."))
                .allowEmptyShould(true)
                .check(classes);
    }

    /**
     * The packages of the crypto module share types that read key material or bypass its gate. Java makes those public,
     * so this rule keeps other modules from using them.
     */
    @Test
    void keepsTheInternalsOfTheCryptoModuleFromOtherModules() {
        String internal = "adapter|backend|encoding|engine|integrity|key|libcrypto|memory|selftest|stateful";
        String exported =
                "UsableKey|PartialOperation|SignedFile|SigningKey|GeneratedKeyPair|KeyImport|KeyPairParameters"
                        + "|LibcryptoSettings|SecretMemory|SecretMemoryException|BackendStatus|KnownAnswers?|SelfTestResult"
                        + "|PemBlock|KeyTemplates|SignatureScheme|EcdsaSignature|PssSalt|CryptoStartException";
        noClasses()
                // Key files are converted with the module's encodings.
                .that(not(resideInAnyPackage(ROOT + "crypto..", ROOT + "keys.file..")))
                .should()
                .dependOnClassesThat(
                        nameMatching(ROOT + "crypto.((" + internal + ")\\..*|CryptoStart(\\$.*)?|BackendLoader.*)")
                                .and(not(nameMatching(".*\\.(" + exported + ")(\\$.*)?"))))
                .check(classes);
    }

    /**
     * The edge and backups use the crypto module only for work that needs no key of a token. {@code begin} is limited to
     * digests, because they cannot get a loaded key.
     */
    @Test
    void letsTheEdgeReachKeyMaterialOnlyThroughTheCustodian() {
        String keyless = "(random|secrets|pass|pinWrap|isInApprovedMode|digest|begin)\\(.*|checkValue\\(\\[B\\)";
        String software = "UsableKey|KeyImport|GeneratedKeyPair|Encapsulation|KeyFingerprint|SoftwareCustodian";
        noClasses()
                .that(resideInAnyPackage(ROOT + "actors.edge..", ROOT + "ops.backup.."))
                .should()
                .accessTargetWhere(describe(
                        "it is a key operation of the crypto module",
                        access -> access.getTargetOwner().isEquivalentTo(CryptoModule.class)
                                && !access.getTarget().getFullName().matches(".*\\.CryptoModule\\.(" + keyless + ")")))
                .orShould()
                .dependOnClassesThat(nameMatching(ROOT + "crypto\\.(.*\\.)?(" + software + ")"))
                .check(classes);
    }

    /** The self-tests occupy the common pool, so nothing else in a node may wait for it. */
    @Test
    void keepsNodesOffTheCommonPool() {
        noClasses()
                .that(not(resideInAnyPackage(ROOT + "ops.setup..", ROOT + "ops.cert..")))
                .and(not(nameMatching(ROOT + "actors.message.Asks")))
                .should()
                .accessTargetWhere(describe("it uses the common pool", access -> {
                    String target = access.getTarget().getFullName();
                    return target.contains(".AskPattern.")
                            || (target.matches("java.util.concurrent.Complet\\w+\\.(\\w+Async|delayedExecutor)\\(.*")
                                    && !target.endsWith("Executor)"));
                }))
                .check(classes);
    }

    /** With a sealer, the bytes of sealed material would reveal a key without its custodian. */
    @Test
    void keepsSealedMaterialOpaque() {
        noClasses()
                .that(not(resideInAnyPackage(ROOT + "core.secret", ROOT + "core.codec", ROOT + "crypto.custody")))
                .should()
                .accessTargetWhere(describe(
                        "it reads or makes sealed material",
                        access -> access.getTargetOwner().isEquivalentTo(SealedMaterial.class)
                                && !access.getName().matches("length|entry")))
                .check(classes);
    }

    /** Other modules may use the crypto module's random generator, but must not create their own. */
    @Test
    void keepsTheMakingOfRandomBytesInTheCryptoModule() {
        noClasses()
                .that(not(resideInAnyPackage(ROOT + "crypto.random..", SETUP_PROGRAM)))
                .and()
                .doNotHaveFullyQualifiedName(ROOT + "ops.cli.cluster.NewShares")
                .and()
                // Generates a PIN on the operator's machine, as the setup program does.
                .doNotHaveFullyQualifiedName(ROOT + "ops.cli.application.OnboardCommand")
                .and()
                // Presents the generator of the validated module as a SecureRandom.
                .doNotHaveFullyQualifiedName(ROOT + "crypto.libcrypto.LibcryptoBackend")
                .should()
                .callCodeUnitWhere(describe(
                        "a SecureRandom is made",
                        call -> call.getTargetOwner().isAssignableTo(SecureRandom.class)
                                && (call.getName().equals("<init>")
                                        || call.getName().startsWith("getInstance"))))
                .check(classes);
    }

    /**
     * A byte-by-byte comparison leaks the length of the matching prefix through timing. Known answers are not secret.
     */
    @Test
    void comparesBytesInConstantTimeWhereSecretsAre() {
        noClasses()
                .that(resideInAnyPackage(
                        ROOT + "crypto..", ROOT + "keys.file..", ROOT + "auth..", ROOT + "kms..", ROOT + "kmip.."))
                .and()
                .haveSimpleNameNotEndingWith("Answers")
                .should()
                .callMethod(Arrays.class, "equals", byte[].class, byte[].class)
                .check(classes);
    }

    @Test
    void keepsTheServicesBehindTheAuditLogInTheWiring() {
        noClasses()
                .that(not(nameMatching(".*\\.(HsmNode|Edge|ServingParts|NodeAudit)")))
                .should()
                .accessTargetWhere(describe(
                        "a part of the chain is obtained or made",
                        access -> access.getName().equals("service")
                                ? access.getTargetOwner().getName().matches(".*\\.(HsmNode|Edge)")
                                : access.getName().equals("<init>")
                                        && access.getTargetOwner().isAssignableTo(HsmService.class)
                                        && !access.getOriginOwner().isAssignableTo(HsmService.class)))
                .check(classes);
    }

    @Test
    void keepsAdaptersFromTheEdgeAndTheTokenActors() {
        noClasses()
                .that(resideInAnyPackage(ADAPTERS))
                .should()
                .dependOnClassesThat(
                        nameMatching(
                                ROOT
                                        + "actors\\.(HsmNode|message.Consensus|(edge|token|session|shard|protocol|crypto|system)\\..*)"))
                .check(classes);
    }

    /** docs/internals/key-model.md says why each of these calls is outside the chain. */
    @Test
    void letsAdaptersReachATokenOutsideTheChainOnlyInTheListedWays() {
        Map<String, String> callers = Map.of(
                "AdminService.(token|applications|sessions)|TokenManager.inspect",
                ".*",
                "KeyStatisticsService.(of|busiest)",
                "KeyCall|UsageResource",
                "AdminService.evict(Application|Session)",
                "OperatorApplication|ProcessEviction|SessionEviction",
                "AdminService.unlockPin",
                "RecoveryResource",
                "AdminService.blankToken|TokenManager.changeDeletion",
                "TokenDeletionResource",
                "TokenManager.(create|configure)",
                "TokenResource",
                "TokenManager.(setUnattended|setApplicationPin|restrict)",
                "UnattendedResource|SessionEviction",
                "TokenBackups.*",
                "Token(Backup|Restore)Resource");
        noClasses()
                .that(resideInAnyPackage(ADAPTERS))
                .should()
                .accessTargetWhere(describe("it reaches a token in a way that is not listed", access -> {
                    String target = access.getTargetOwner().getSimpleName() + "." + access.getName();
                    boolean reachesToken = target.startsWith("TokenBackups.")
                            || (access.getTargetOwner().getPackageName().equals(ROOT + "actors.admin")
                                    && access.getTarget().getFullName().matches(".*\\(.*(SlotId|SessionHandle).*"));
                    return reachesToken
                            && callers.entrySet().stream()
                                    .noneMatch(way -> target.matches(way.getKey())
                                            && access.getOriginOwner()
                                                    .getName()
                                                    .matches(".*\\.(" + way.getValue() + ")(\\$.*)?"));
                }))
                .check(classes);
    }

    @Test
    void keepsTheRightsOfOperatorsAndNodesFromApplications() {
        noClasses()
                .that(not(nameMatching(".*\\.(ApiCall|Principal(\\$.*)?|AccessPolicy)")))
                .should()
                .accessTargetWhere(describe(
                        "an operator or an unrestricted policy is made",
                        access -> access.getTarget()
                                .getFullName()
                                .matches(
                                        ".*\\.(Principal\\.operator\\(.*|Principal\\$Operator\\.<init>.*|AccessPolicy\\.(UNRESTRICTED|OPERATOR)"
                                                + "|AccessPolicy\\.unrestricted\\(.*|Grant\\.everything\\(.*)")))
                .check(classes);
        noClasses()
                .that(resideInAnyPackage(
                        ROOT + "gateway..", ROOT + "auth..", ROOT + "ops.console..", ROOT + "kms..", ROOT + "kmip.."))
                .should()
                .accessField(Principal.class, "NODE")
                .orShould()
                .dependOnClassesThat(equivalentTo(Principal.Node.class))
                .check(classes);
    }

    @Test
    void confinesPkcs11NumbersToTheGatewayAndTheClientOfOtherModules() {
        fields().that()
                .haveNameMatching("CK[RAMOKFUS]_.*")
                .should()
                .beDeclaredInClassesThat(resideInAnyPackage(ROOT + "gateway..", ROOT + "cryptoki.."))
                .allowEmptyShould(true)
                .check(classes);
        classes()
                .that()
                .haveNameMatching(".*\\.Ck[ramokfus]")
                .should()
                .resideInAPackage(ROOT + "gateway..")
                .allowEmptyShould(true)
                .check(classes);
    }

    /** Nothing refers to the helper's main class, so no other program can reach the code that loads a module. */
    @Test
    void loadsPkcs11ModulesOnlyInTheHelperProcess() {
        String helper =
                ROOT + "cryptoki.(DeviceHost|OpenToken|TokenObjects|Pkcs11Module|Pkcs11Session|FunctionList)(\\$.*)?";
        noClasses()
                .that(not(nameMatching(helper)))
                .should()
                .dependOnClassesThat(nameMatching(helper))
                .check(classes);
        noClasses()
                .that(not(nameMatching(helper)))
                .and()
                .resideOutsideOfPackage(ROOT + "crypto.libcrypto..")
                .should()
                .accessTargetWhere(
                        describe(
                                "it loads a library",
                                access -> access.getTarget()
                                        .getFullName()
                                        .matches(
                                                "java.lang.(foreign.SymbolLookup.libraryLookup|(System|Runtime).load(Library)?)\\(.*")))
                .check(classes);
    }
}
