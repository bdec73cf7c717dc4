package io.craton.hsm.ops.cli.apply;

import io.craton.hsm.ops.cli.client.AdminClient;
import io.craton.hsm.ops.program.CliException;
import io.craton.hsm.ops.program.ExitCode;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;

/** The differences between a file and the cluster, in the order in which they are resolved. Not thread-safe. */
final class Plan {
    enum Action {
        add('+'),
        change('~'),
        remove('-'),
        /** A difference that {@code apply} must not resolve. It prevents all changes. */
        conflict('!');

        private final char sign;

        Action(char sign) {
            this.sign = sign;
        }
    }

    enum State {
        planned,
        done,
        pending,
        waiting,
        failed
    }

    /** A change as {@code -o json} shows it. */
    record Entry(Section section, String subject, Action action, String description, State state, String detail) {}

    /** @param notCompared what the operator's roles do not show */
    record Report(String cluster, List<Entry> changes, List<String> notCompared) {}

    record Line(Action action, String description) {}

    /** One request to the cluster. */
    static final class Change {
        private final Subject subject;
        private final List<Line> lines;
        private final AdminClient.Attempt<?> request;
        private final List<Change> prerequisites = new ArrayList<>();
        private State state = State.planned;
        private String detail = "";

        private Change(Subject subject, List<Line> lines, AdminClient.Attempt<?> request) {
            this.subject = subject;
            this.lines = List.copyOf(lines);
            this.request = request;
        }

        /** Makes this change only after these earlier ones are done. */
        void after(List<Change> others) {
            prerequisites.addAll(others);
        }

        private void execute() throws CliException {
            if (prerequisites.stream().anyMatch(it -> it.state != State.done)) {
                state = State.waiting;
                return;
            }
            try {
                AdminClient.whileLimited(request);
                state = State.done;
            } catch (CliException e) {
                detail = String.valueOf(e.getMessage());
                state = e.exitCode() == ExitCode.APPROVAL_PENDING ? State.pending : State.failed;
                if (state == State.failed) {
                    throw e;
                }
            }
        }
    }

    /** A token, key, application or other thing in a file, to which a planner adds changes. */
    final class Subject {
        private final Section section;
        private final String name;
        private final List<String> warnings = new ArrayList<>();
        private final List<Change> own = new ArrayList<>();
        private final List<Change> prerequisites = new ArrayList<>();

        private Subject(Section section, String name) {
            this.section = section;
            this.name = name;
        }

        Change add(Action action, String description, AdminClient.Attempt<?> request) {
            return add(List.of(new Line(action, description)), request);
        }

        /** One request that does all of this. */
        Change add(List<Line> lines, AdminClient.Attempt<?> request) {
            Change change = new Change(this, lines, request);
            change.after(prerequisites);
            own.add(change);
            changes.add(change);
            return change;
        }

        /** Its further changes wait for those that it has so far. */
        void barrier() {
            prerequisites.addAll(own);
            own.clear();
        }

        /** Shown in the plan, above its changes. */
        void warn(String warning) {
            warnings.add("  Warning: " + warning);
        }

        /** Notes that the operator cannot see whether this part of it matches. */
        void notCompared(String part) {
            notCompared.add(name + ": " + part);
        }

        void conflict(String description) {
            add(Action.conflict, description, () -> {
                throw new IllegalStateException("a plan with a conflict is not executed");
            });
        }
    }

    private final List<Change> changes = new ArrayList<>();
    private final List<String> notCompared = new ArrayList<>();

    Subject subject(Section section, String name) {
        return new Subject(section, name);
    }

    /** The changes that these sections have so far. */
    List<Change> changes(Section... sections) {
        List<Section> wanted = List.of(sections);
        return changes.stream()
                .filter(it -> wanted.contains(it.subject.section))
                .toList();
    }

    List<String> notCompared() {
        return List.copyOf(notCompared);
    }

    List<Entry> entries() {
        return changes.stream()
                .flatMap(it -> it.lines.stream()
                        .map(line -> new Entry(
                                it.subject.section,
                                it.subject.name,
                                line.action(),
                                line.description(),
                                it.state,
                                it.detail)))
                .toList();
    }

    /** The changes, grouped by their subjects. */
    List<String> lines() {
        List<String> lines = new ArrayList<>();
        String previous = null;
        for (Change change : changes) {
            if (!change.subject.name.equals(previous)) {
                lines.add(change.subject.name);
                lines.addAll(change.subject.warnings);
            }
            change.lines.forEach(line -> lines.add("  " + line.action().sign + " " + line.description()));
            previous = change.subject.name;
        }
        return lines;
    }

    /**
     * Continues after a change that needs approval, but stops at the first failure: a wrong PIN must not be tried again.
     *
     * @param progress gets a line for each change
     */
    void execute(Consumer<String> progress) throws CliException {
        for (Change change : changes) {
            try {
                change.execute();
            } finally {
                change.lines.forEach(line -> progress.accept(
                        "%-8s %s: %s".formatted(change.state, change.subject.name, line.description())));
            }
            if (change.state == State.pending) {
                progress.accept(" ".repeat(9) + change.detail);
            }
        }
    }
}
