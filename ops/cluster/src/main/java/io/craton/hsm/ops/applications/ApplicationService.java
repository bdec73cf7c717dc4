package io.craton.hsm.ops.applications;

import io.craton.hsm.actors.agreed.AgreedKind;
import io.craton.hsm.actors.agreed.AgreedState;
import io.craton.hsm.actors.agreed.AgreedState.Change;
import io.craton.hsm.actors.agreed.AgreedState.UnavailableException;
import io.craton.hsm.actors.agreed.AgreedStates;
import io.craton.hsm.actors.agreed.RevisionActor;
import io.craton.hsm.actors.journal.PersistedType;
import io.craton.hsm.actors.message.Consensus;
import io.craton.hsm.actors.system.NodeSystem;
import io.craton.hsm.audit.OperatorTrail;
import io.craton.hsm.auth.application.AccessKeys;
import io.craton.hsm.auth.application.AdmissionControl;
import io.craton.hsm.auth.application.ApiTokens;
import io.craton.hsm.auth.application.ApplicationAuthenticator;
import io.craton.hsm.auth.application.IssuedSecret;
import io.craton.hsm.auth.application.RegistryAuthenticator;
import io.craton.hsm.auth.application.SignInTokens;
import io.craton.hsm.core.Octets;
import io.craton.hsm.core.access.AccessPolicy;
import io.craton.hsm.core.access.Right;
import io.craton.hsm.core.application.ApplicationCodec;
import io.craton.hsm.core.application.ApplicationCommand;
import io.craton.hsm.core.application.ApplicationEvent;
import io.craton.hsm.core.application.ApplicationMachine;
import io.craton.hsm.core.application.ApplicationMachine.Decision;
import io.craton.hsm.core.application.ApplicationRegistry;
import io.craton.hsm.core.application.Credential;
import io.craton.hsm.core.application.RegisteredApplication;
import io.craton.hsm.core.application.RegisteredApplication.Author;
import io.craton.hsm.core.application.SecretKind;
import io.craton.hsm.core.id.SlotId;
import io.craton.hsm.core.object.Attributes;
import io.craton.hsm.core.time.TimeOfDay;
import io.craton.hsm.crypto.random.ModuleRandom;
import io.craton.hsm.crypto.seal.ClusterKey;
import io.craton.hsm.crypto.seal.Purpose;
import io.craton.hsm.crypto.seal.Sealer;
import io.craton.hsm.ops.members.AgreedJournal;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import javax.net.ssl.X509TrustManager;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Reads and changes the registry of applications, and keeps this node's gateway in step with it. Thread-safe. */
public final class ApplicationService implements AutoCloseable {
    public static final AgreedKind<ApplicationRegistry, ApplicationEvent> KIND = new AgreedKind<>(
            7,
            "applications",
            ApplicationRegistry.BLANK,
            ApplicationRegistry::after,
            new PersistedType<>(
                    "applications.state",
                    ApplicationRegistry.class,
                    ApplicationCodec::encode,
                    ApplicationCodec::decode),
            new PersistedType<>(
                    "applications.event",
                    ApplicationEvent.class,
                    ApplicationCodec::encodeEvent,
                    ApplicationCodec::decodeEvent));

    /** How long a node that has missed a change may still use keys for applications. */
    public static final Duration VALIDITY = AdmissionControl.VALIDITY;

    private static final Logger LOG = LoggerFactory.getLogger(ApplicationService.class);

    /** Longer than an election, and shorter than the validity of what is read. */
    private static final Duration TIMEOUT = Duration.ofSeconds(5);

    /** How long a change waits for a node to confirm it. A healthy node needs milliseconds. */
    private static final Duration CONFIRMATION_TIMEOUT = Duration.ofSeconds(2);

    /** The same for a node whose link is known to be broken. It may still learn of the change from the leader. */
    private static final Duration LOST_NODE_TIMEOUT = Duration.ofMillis(500);

    /** Keeps one change small. The replacement of the cluster key repeats it until nothing is left. */
    static final int MAX_RESEALED = 64;

    private static final Change<ApplicationEvent, Result> OVERTAKEN = new Change<>(
            List.of(),
            new Result.Refused(new Decision.Refused(
                    ApplicationMachine.Reason.CONFLICT,
                    "Nothing was changed: another change of the application came first. Repeat the request.")));

    /** The result of {@link #change}. */
    public sealed interface Result {
        /**
         * The change is committed.
         *
         * @param unconfirmed the nodes that may not know it yet; see {@link #VALIDITY}
         */
        record Changed(ApplicationRegistry registry, List<String> unconfirmed) implements Result {}

        record Refused(Decision.Refused refusal) implements Result {}
    }

    private final AgreedState<ApplicationRegistry, ApplicationEvent> state;
    private final Consensus consensus;
    private final RegistryFollower follower;
    private final RevisionActor revisions;
    private final Runnable unsubscribe;
    private final ClusterKey key;
    private final AccessKeys accessKeys;
    private final Clock clock;

    /**
     * Starts following the registry. The caller still owns the arguments.
     *
     * @param subscribe registers a listener for the changes that the local replica of meta applies, and returns the
     *     action that removes it
     * @param refused counts a refused connection of a revoked application
     */
    public ApplicationService(
            NodeSystem system,
            Consensus consensus,
            AgreedStates agreed,
            ClusterKey key,
            Function<Runnable, Runnable> subscribe,
            Consumer<String> refused,
            Clock clock) {
        this.state = agreed.state(KIND);
        this.consensus = consensus;
        this.key = key;
        Sealer sealer = key.sealer(Purpose.ACCESS_KEY);
        this.accessKeys = new AccessKeys(sealer::seal, sealer::open);
        this.clock = clock;
        this.follower = new RegistryFollower(
                () -> state.refresh(TIMEOUT), inReplica(consensus), () -> isWithoutMajority(consensus), refused);
        this.revisions = new RevisionActor(system, KIND.name(), follower::reached);
        this.unsubscribe = subscribe.apply(state.onlyOwnChanges(follower::mayHaveChanged));
        follower.start();
    }

    /** It may be outdated. If it cannot be read, nobody is admitted. */
    private static ApplicationRegistry inReplica(Consensus consensus) {
        try {
            return KIND.inReplica(consensus);
        } catch (RuntimeException e) {
            LOG.debug("cannot read the applications from the local replica: {}", e.toString());
            return ApplicationRegistry.BLANK;
        }
    }

    /** Without a majority in any token group, all key leases have ended, and only public data can be served. */
    private static boolean isWithoutMajority(Consensus consensus) {
        return IntStream.rangeClosed(1, consensus.tokenGroups()).allMatch(consensus::isWithoutMajority);
    }

    public static AgreedJournal<ApplicationRegistry, ApplicationEvent> journal(AgreedStates agreed, ClusterKey key) {
        Sealer sealer = key.sealer(Purpose.ACCESS_KEY);
        return new AgreedJournal<>(
                agreed.state(KIND), KIND, registry -> reseal(registry, sealer), _ -> new ApplicationEvent.Renewed());
    }

    static List<ApplicationEvent> reseal(ApplicationRegistry registry, Sealer sealer) {
        Function<Credential.Generated, Octets> again = it -> it.kind() == SecretKind.ACCESS_KEY
                        && sealer.isFormer(it.verifier())
                ? sealer.reseal(it.verifier(), AccessKeys.context(it.id())).orElse(it.verifier())
                : it.verifier();
        return registry.applications().stream()
                .flatMap(before -> Stream.of(before.withVerifiers(again)).filter(after -> !after.equals(before)))
                .limit(MAX_RESEALED)
                .<ApplicationEvent>map(ApplicationEvent.Stored::new)
                .toList();
    }

    /** A new secret. It is valid once a {@link #change} has added its credential to an application. */
    public IssuedSecret issue(SecretKind kind, Instant expires) {
        return switch (kind) {
            case API_TOKEN -> ApiTokens.issue(ModuleRandom.secure(), expires);
            case ACCESS_KEY -> accessKeys.issue(ModuleRandom.secure(), expires);
        };
    }

    /** See {@link AccessKeys#chosen}. */
    public Credential chosenAccessKey(String id, String secret, Instant expires) {
        return accessKeys.chosen(id, secret, expires);
    }

    public AdmissionControl admission() {
        return follower.admission();
    }

    /**
     * A new authenticator for a listener.
     *
     * @param clients checks chains against the listener's current CAs and revocation lists
     */
    public ApplicationAuthenticator authenticator(X509TrustManager clients) {
        return new RegistryAuthenticator(
                admission(),
                new SignInTokens(
                        message -> key.authenticate(Purpose.APPLICATION_SIGN_IN, message),
                        (message, tag) -> key.verify(Purpose.APPLICATION_SIGN_IN, message, tag)),
                accessKeys,
                clients,
                LOG::warn,
                TimeOfDay.CLOCK);
    }

    /** Records the clients that any listener rejects in the audit log. Call it before a listener opens. */
    public void recordRejectionsIn(OperatorTrail trail) {
        admission().recordRejectionsWith(trail::refusedApplication);
    }

    /** Lets applications renew their credentials, until the result is closed. */
    public AutoCloseable startRenewals(OperatorTrail trail) {
        RegistryRenewals renewals = new RegistryRenewals(this, trail);
        admission().renewIn(renewals);
        return renewals;
    }

    /** The registry that is in effect on this node. Does not block. */
    public ApplicationRegistry current() {
        return follower.current();
    }

    /** Like {@link #current}, with every change that was acknowledged before this call. */
    public ApplicationRegistry read() throws UnavailableException {
        return state.refresh(TIMEOUT);
    }

    /** The applications that may use or export a key with these attributes, if they know the PIN. Does not block. */
    public List<RegisteredApplication> permitted(SlotId slot, Attributes key) {
        return current().applications().stream()
                .filter(application -> application.policy().permitsOneOf(Right.USE_OR_ASK, slot, key)
                        || application.policy().permitsOneOf(Set.of(Right.EXPORT), slot, key))
                .toList();
    }

    /** The policies of all applications, by name. Does not block. */
    public Map<String, AccessPolicy> policies() {
        return current().applications().stream()
                .collect(Collectors.toMap(RegisteredApplication::name, RegisteredApplication::policy));
    }

    /** What {@link #change} would decide. Changes nothing. */
    public static Decision check(ApplicationRegistry registry, ApplicationCommand command) {
        return ApplicationMachine.decide(registry, command, new Author("", TimeOfDay.CLOCK.millis()));
    }

    /** Commits a change, and waits until every node has put it into effect or has had the time to. */
    public Result change(ApplicationCommand command, String operator) throws UnavailableException {
        return change(command, operator, _ -> true);
    }

    /** @param isAllowed checks the very registry that is changed */
    public Result change(ApplicationCommand command, String operator, Predicate<ApplicationRegistry> isAllowed)
            throws UnavailableException {
        Result result = commit(command, operator, isAllowed);
        return result instanceof Result.Changed(ApplicationRegistry registry, List<String> _)
                ? new Result.Changed(registry, revisions.unconfirmed(registry.revision(), this::confirmationTimeout))
                : result;
    }

    private Duration confirmationTimeout(String node) {
        return consensus.hasLost(node) ? LOST_NODE_TIMEOUT : CONFIRMATION_TIMEOUT;
    }

    /** Does not wait for the other nodes. */
    Result commit(ApplicationCommand command, String operator, Predicate<ApplicationRegistry> isAllowed)
            throws UnavailableException {
        Author author = new Author(operator, clock.millis());
        return state.change(
                TIMEOUT, registry -> isAllowed.test(registry) ? decided(registry, command, author) : OVERTAKEN);
    }

    private static Change<ApplicationEvent, Result> decided(
            ApplicationRegistry registry, ApplicationCommand command, Author author) {
        return switch (ApplicationMachine.decide(registry, command, author)) {
            case Decision.Accepted(List<ApplicationEvent> events) ->
                new Change<>(events, new Result.Changed(registry.afterAll(events), List.of()));
            case Decision.Refused refused -> new Change<>(List.of(), new Result.Refused(refused));
        };
    }

    @Override
    public void close() {
        unsubscribe.run();
        follower.close();
    }
}
