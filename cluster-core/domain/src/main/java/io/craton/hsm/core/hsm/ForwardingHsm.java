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

/** Base class for wrappers of an {@link HsmService}. Subclasses implement {@link #ask}; all other calls are forwarded. */
public abstract class ForwardingHsm implements HsmService {
    protected final HsmService next;

    protected ForwardingHsm(HsmService next) {
        this.next = next;
    }

    @Override
    public boolean isOperational() {
        return next.isOperational();
    }

    @Override
    public boolean isInApprovedMode() {
        return next.isInApprovedMode();
    }

    @Override
    public DeviceHealth deviceHealth(DeviceBinding device) {
        return next.deviceHealth(device);
    }

    @Override
    public SecretStore secrets() {
        return next.secrets();
    }

    @Override
    public <R> Outcome<R> computeSlowly(Call call, Supplier<R> computation) {
        return next.computeSlowly(call, computation);
    }

    @Override
    public MemoryBudget requestMemory() {
        return next.requestMemory();
    }

    @Override
    public Outcome<List<ServedMechanism>> mechanisms(Call call, SlotId slot) {
        return next.mechanisms(call, slot);
    }

    @Override
    public int slots() {
        return next.slots();
    }

    @Override
    public long stamp(ApplicationId application, SlotId slot) {
        return next.stamp(application, slot);
    }

    @Override
    public boolean isLoggedIn(ApplicationId application, SlotId slot) {
        return next.isLoggedIn(application, slot);
    }

    @Override
    public Optional<KeyQuestion.Answer> cachedAnswer(
            ApplicationId application, SlotId slot, KeyQuestion question, AccessPolicy policy) {
        return next.cachedAnswer(application, slot, question, policy);
    }

    @Override
    public boolean hasSameToken(SlotId slot, long stamp) {
        return next.hasSameToken(slot, stamp);
    }

    @Override
    public int sessions(Set<ApplicationId> applications, Set<RequestId> excluded) {
        return next.sessions(applications, excluded);
    }

    @Override
    public ApplicationTicket admit(Peer peer) {
        return next.admit(peer);
    }

    @Override
    public boolean isGenuine(ApplicationTicket ticket, Peer peer) {
        return next.isGenuine(ticket, peer);
    }

    @Override
    public void applicationGone(ApplicationId application) {
        next.applicationGone(application);
    }

    @Override
    public void applicationEnded(ApplicationId application) {
        next.applicationEnded(application);
    }
}
