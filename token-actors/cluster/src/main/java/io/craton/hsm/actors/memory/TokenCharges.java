package io.craton.hsm.actors.memory;

import io.craton.hsm.core.id.OwnerId;
import io.craton.hsm.core.id.SlotId;
import io.craton.hsm.core.memory.MemoryBudget;
import io.craton.hsm.core.memory.TokenFootprint;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/** What one token takes from the budgets of its group, by application. Thread-safe. */
public final class TokenCharges {
    private record Account(MemoryBudget budget, Object application) {}

    private record Entry(Account account, long bytes) {}

    private final SlotId slot;
    private final MemoryBudget objects;
    private final MemoryBudget state;
    private final MemoryBudget sessions;
    private final Map<Account, MemoryBudget.Charge> charges = new HashMap<>();

    TokenCharges(SlotId slot, MemoryBudget objects, MemoryBudget state, MemoryBudget sessions) {
        this.slot = slot;
        this.objects = objects;
        this.state = state;
        this.sessions = sessions;
    }

    /** Whether the processes of this owner have left so much in the group's tokens that they may add nothing more. */
    public boolean isOverdrawnBy(OwnerId owner) {
        return sessions.isOverdrawnBy(owner);
    }

    /** Charges all of a growth, or nothing if a part of it has no room. */
    public synchronized boolean tryAdd(TokenFootprint growth) {
        List<Entry> added = new ArrayList<>();
        for (Entry entry : entries(growth)) {
            MemoryBudget.Charge charge = charge(entry.account());
            if (!charge.tryResize(charge.bytes() + entry.bytes())) {
                added.forEach(earlier -> add(earlier.account(), -earlier.bytes()));
                return false;
            }
            added.add(entry);
        }
        return true;
    }

    /** Charges a growth whether or not there is room. */
    public synchronized void add(TokenFootprint growth) {
        entries(growth).forEach(entry -> add(entry.account(), entry.bytes()));
    }

    private void add(Account account, long bytes) {
        MemoryBudget.Charge charge = charge(account);
        charge.resize(charge.bytes() + bytes);
        if (charge.bytes() == 0) {
            charges.remove(account);
        }
    }

    private MemoryBudget.Charge charge(Account account) {
        return charges.computeIfAbsent(account, _ -> account.budget().open(account.application(), slot));
    }

    /** The token's own records are charged to the token, as if it were an application. */
    private List<Entry> entries(TokenFootprint growth) {
        List<Entry> entries = new ArrayList<>();
        growth.byCreator().forEach((creator, bytes) -> entries.add(new Entry(new Account(objects, creator), bytes)));
        if (growth.ownBytes() != 0) {
            entries.add(new Entry(new Account(objects, slot), growth.ownBytes()));
        }
        if (growth.heapBytes() != 0) {
            entries.add(new Entry(new Account(state, slot), growth.heapBytes()));
        }
        growth.byOwner().forEach((owner, bytes) -> entries.add(new Entry(new Account(sessions, owner), bytes)));
        return entries;
    }

    synchronized void close() {
        charges.values().forEach(MemoryBudget.Charge::close);
    }
}
