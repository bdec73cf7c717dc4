package io.craton.hsm.core.keyring;

import java.util.Collection;
import java.util.Collections;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * The key file protection that the cluster has agreed on, and each node's progress in applying it. Immutable.
 *
 * @param reports by node
 */
public record ProtectionState(KeyProtection wanted, SortedMap<String, Report> reports) {
    public static final ProtectionState BLANK = new ProtectionState(KeyProtection.NONE, new TreeMap<>());
    public static final int MAX_PROBLEM_CHARACTERS = 300;

    /**
     * @param generation the protection that the node has tried to apply
     * @param method what its key file has now
     * @param problem why it failed; empty if it succeeded
     */
    public record Report(long generation, ProtectionMethod method, String problem) {
        public Report {
            problem = problem.substring(0, Math.min(problem.length(), MAX_PROBLEM_CHARACTERS));
        }
    }

    /** The only event. The state is small and rarely changes. */
    public record Replaced(ProtectionState state) {}

    public ProtectionState {
        reports = Collections.unmodifiableSortedMap(new TreeMap<>(reports));
    }

    public ProtectionState after(Replaced event) {
        return event.state();
    }

    public ProtectionState switchedTo(ProtectionMethod method, Optional<KeyLock> lock) {
        return new ProtectionState(new KeyProtection(wanted.generation() + 1, method, lock), reports);
    }

    /** A key file is ahead of the state after a restore. The restore must not bring back an earlier secret. */
    public ProtectionState notBehind(KeyProtection ofFile) {
        return ofFile.generation() > wanted.generation() ? new ProtectionState(ofFile, reports) : this;
    }

    /** Also drops the reports of former members. */
    public ProtectionState reported(String node, Report report, Collection<String> members) {
        SortedMap<String, Report> next = new TreeMap<>(reports);
        next.keySet().retainAll(members);
        next.put(node, report);
        return new ProtectionState(wanted, next);
    }

    /** Whether the node's key file is known to have the wanted protection. */
    public boolean isAppliedBy(String node) {
        Report report = reports.get(node);
        return wanted.generation() == 0
                || (report != null
                        && report.generation() == wanted.generation()
                        && report.problem().isEmpty());
    }

    /** Why the node could not apply the wanted protection. */
    public Optional<String> problemOf(String node) {
        return Optional.ofNullable(reports.get(node))
                .filter(report -> report.generation() == wanted.generation())
                .map(Report::problem)
                .filter(problem -> !problem.isEmpty());
    }

    /** A node that has never reported counts as having a plain file. */
    public ProtectionMethod methodOf(String node) {
        Report report = reports.get(node);
        return report == null ? ProtectionMethod.FILE : report.method();
    }
}
