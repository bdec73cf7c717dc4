package io.craton.hsm.core.hsm;

import io.craton.hsm.core.access.AccessPolicy;
import io.craton.hsm.core.device.DeviceBinding;
import io.craton.hsm.core.device.DeviceHealth;
import io.craton.hsm.core.fault.Outcome;
import io.craton.hsm.core.id.ApplicationId;
import io.craton.hsm.core.id.RequestId;
import io.craton.hsm.core.id.SlotId;
import io.craton.hsm.core.key.KeyQuestion;
import io.craton.hsm.core.mechanism.ServedMechanism;
import io.craton.hsm.core.memory.MemoryBudget;
import io.craton.hsm.core.secret.SecretStore;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Supplier;

/**
 * One node's entry point to the tokens of the cluster. {@link #ask} executes requests; the other methods describe the
 * node and track the identity of applications. Thread-safe.
 */
public interface HsmService {
    /**
     * Executes a request and closes it. Blocks at most until the call's deadline. Cryptography runs on the calling
     * thread, with a crypto permit and under a valid key lease.
     *
     * <p>A change that is retried with the same sequence number, on any node, returns the first result and has no
     * further effect.
     *
     * @return the result or a fault. Any request can be refused with {@code DEVICE_ERROR} if the cluster did not answer
     *     by the deadline, with {@code NO_MAJORITY} as soon as this node knows that it cannot reach a majority, and with
     *     {@code SESSION_HANDLE_INVALID} if it names a session that the calling application does not own
     */
    <R> Outcome<R> ask(Call call, HsmRequest<R> request);

    /**
     * False once this node's cryptographic module has failed or the node is stopping. A request that is then refused
     * with {@code DEVICE_ERROR} should be retried on another node. Never blocks.
     */
    boolean isOperational();

    boolean isInApprovedMode();

    /** Never blocks. */
    DeviceHealth deviceHealth(DeviceBinding device);

    /** The store for the secrets of requests. */
    SecretStore secrets();

    /**
     * Runs a computation that an application can make long, such as deriving a key from a password, as one of its slow
     * operations. Waits for its turn at most until the call's deadline, and is refused if too many others wait.
     */
    <R> Outcome<R> computeSlowly(Call call, Supplier<R> computation);

    /** The budget for the requests and replies that callers hold in memory. */
    MemoryBudget requestMemory();

    int slots();

    /**
     * The mechanisms of a token, in catalogue order. Blocks like {@link #ask}, unless the application has a session with the token on this node.
     *
     * @return DEVICE_ERROR if the token's device has not answered since this node started
     */
    Outcome<List<ServedMechanism>> mechanisms(Call call, SlotId slot);

    /**
     * The token's version stamp for the client of an application, which drops its facts about keys when it changes. That
     * happens when an object is changed or destroyed, or the application logs in or out. The logins of others do not matter
     * to an application that is logged in. Never blocks.
     */
    long stamp(ApplicationId application, SlotId slot);

    /** Whether this node knows from its lease that the application is logged in to the token. Never blocks. */
    boolean isLoggedIn(ApplicationId application, SlotId slot);

    /**
     * The answer to an earlier lookup for a use that the application has made with these grants, if no acknowledged change
     * has altered it since. Only its counts can be out of date. Never blocks, and takes no lock.
     */
    Optional<KeyQuestion.Answer> cachedAnswer(
            ApplicationId application, SlotId slot, KeyQuestion question, AccessPolicy policy);

    /**
     * Whether this node knows from its lease that the slot has the same token as at this {@link TokenView#stamp}, with
     * the same label and policy. Changes of keys and logins do not matter for that. Never blocks.
     */
    boolean hasSameToken(SlotId slot, long stamp);

    /**
     * Counts the sessions of these applications that this node knows of, except those opened by the requests in {@code
     * excluded}. Never blocks.
     */
    int sessions(Set<ApplicationId> applications, Set<RequestId> excluded);

    /** Issues the identity of a new application. */
    ApplicationTicket admit(Peer peer);

    /**
     * Whether any node issued {@code ticket} to {@code peer}, or to a root process that now runs as {@code peer}. Runs
     * in constant time.
     */
    boolean isGenuine(ApplicationTicket ticket, Peer peer);

    /**
     * Reports that an application's last connection to this node has closed. Its sessions are closed unless it is
     * connected to another node.
     */
    void applicationGone(ApplicationId application);

    /** Reports that an application has ended. Its sessions are closed, even if it was connected to another node. */
    void applicationEnded(ApplicationId application);
}
