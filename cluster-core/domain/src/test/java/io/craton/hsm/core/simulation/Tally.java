package io.craton.hsm.core.simulation;

/** Counts what happened, because a simulation in which nothing happens proves nothing. */
final class Tally {
    long steps;
    long elections;
    long signatures;
    long changes;
    long revocations;
    long wrongPins;
    long fenced;
    long encryptions;
    long exhausted;
    long pauses;
    long crashes;
    long resumed;
    long expired;
    long takeOvers;
    long searches;
    long departures;
    long receipts;
    long restored;
    long suspensions;
    long rotations;
    long lateRotations;
    long limitedUses;
    long limitsReached;
    long turnedAway;
    long lostReplies;
    long batches;
    long readsDuringWrites;

    void add(Tally other) {
        steps += other.steps;
        elections += other.elections;
        signatures += other.signatures;
        changes += other.changes;
        revocations += other.revocations;
        wrongPins += other.wrongPins;
        fenced += other.fenced;
        encryptions += other.encryptions;
        exhausted += other.exhausted;
        pauses += other.pauses;
        crashes += other.crashes;
        resumed += other.resumed;
        expired += other.expired;
        takeOvers += other.takeOvers;
        searches += other.searches;
        departures += other.departures;
        receipts += other.receipts;
        restored += other.restored;
        suspensions += other.suspensions;
        rotations += other.rotations;
        lateRotations += other.lateRotations;
        limitedUses += other.limitedUses;
        limitsReached += other.limitsReached;
        turnedAway += other.turnedAway;
        lostReplies += other.lostReplies;
        batches += other.batches;
        readsDuringWrites += other.readsDuringWrites;
    }

    @Override
    public String toString() {
        return "steps " + steps + ", elections " + elections + ", signatures " + signatures + ", acknowledged changes "
                + changes + ", of these revocations " + revocations + ", wrong PINs " + wrongPins + ", fenced writes "
                + fenced + ", encryptions " + encryptions + ", refusals of exhausted keys " + exhausted + ", pauses "
                + pauses + ", crashes " + crashes + ", sessions taken over " + takeOvers + ", searches " + searches
                + ", receipts " + receipts + ", restored from receipts " + restored
                + ", parked sessions resumed " + resumed + ", expired " + expired
                + ", applications gone from a node " + departures + ", acknowledged suspensions " + suspensions
                + ", rotations " + rotations + ", rotations that came second " + lateRotations
                + ", uses of limited keys " + limitedUses + ", uses that reached a limit " + limitsReached
                + ", requests turned away " + turnedAway + ", lost replies " + lostReplies
                + ", writes of several events " + batches + ", reads during writes " + readsDuringWrites;
    }
}
