package io.craton.hsm.kms.restriction;

import static org.assertj.core.api.Assertions.assertThat;

import io.craton.hsm.core.Golden;
import io.craton.hsm.core.Repository;
import io.craton.hsm.kms.KmsFixture;
import io.craton.hsm.kms.restriction.KeyClient.Interface;
import io.craton.hsm.kms.restriction.Restriction.Life;
import io.craton.hsm.kms.restriction.Restriction.Scope;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.EnumSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/**
 * Places each {@link Restriction} through its interface, and tries what it stops through all interfaces, as another
 * caller. A refusal counts only if the same call has worked before, and works again once the restriction is lifted.
 * Generates {@code docs/reference/restrictions.md}.
 */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
class RestrictionTableTest {
    private final KmsFixture fixture = new KmsFixture();
    private final Clients owner = Clients.of(fixture, "keeper");
    private final Clients other = Clients.of(fixture, "other");
    private final Map<Restriction, Trial> trials = new EnumMap<>(Restriction.class);
    private int names;

    @ParameterizedTest
    @EnumSource
    void bindsEveryInterface(Restriction restriction) {
        Trial trial = trial(restriction);

        assertThat(trial.defects).isEmpty();
        assertThat(trial.refusals.keySet()).containsExactlyInAnyOrderElementsOf(restriction.stopped);
    }

    @Test
    void thePageShowsWhatWasRefused() {
        Map<Restriction, Map<Use, Set<Interface>>> refusals = new EnumMap<>(Restriction.class);
        for (Restriction restriction : Restriction.values()) {
            assertThat(trial(restriction).defects).as("%s", restriction).isEmpty();
            refusals.put(restriction, trial(restriction).refusals);
        }

        Golden.verify(Repository.resolve("docs/reference/restrictions.md"), RestrictionPage.of(refusals));
    }

    private Trial trial(Restriction restriction) {
        return trials.computeIfAbsent(restriction, Trial::new);
    }

    private record Probe(Use use, Interface through, Runnable call) {}

    private final class Trial {
        final Restriction restriction;
        final Map<Use, Set<Interface>> refusals = new EnumMap<>(Use.class);
        final List<String> defects = new ArrayList<>();

        Trial(Restriction restriction) {
            this.restriction = restriction;
            for (Use.Subject subject : Use.Subject.values()) {
                List<Use> uses = Stream.concat(restriction.stopped.stream(), restriction.left.stream())
                        .filter(it -> it.subject == subject && !it.changesKey())
                        .toList();
                if (!uses.isEmpty()) {
                    tryUses(subject, uses);
                }
            }
            restriction.stopped.stream().filter(Use::changesKey).forEach(use -> {
                for (Interface through : Interface.values()) {
                    tryChange(use, through);
                }
            });
        }

        /** The calls before the restriction also fill the caches. */
        private void tryUses(Use.Subject subject, List<Use> uses) {
            String name = created(subject);
            List<Probe> probes = probes(name, uses);
            if (restriction.scope == Scope.OLDER_VERSIONS) {
                owner.vault().rotate(name);
            }
            probes.removeIf(it -> !isOffered(it));
            if (restriction.life == Life.FROM_CREATION) {
                String restricted = restricted(name);
                probes.forEach(it -> expectRestricted(probe(it.use, it.through, restricted)));
                return;
            }
            restriction.place(owner, name, 1);
            probes.forEach(this::expectRestricted);
            if (restriction.life == Life.LIFTABLE) {
                restriction.lift(owner, name, 1);
                probes.forEach(it -> expectDone(it, "after the restriction was lifted"));
            }
        }

        /** A rotation or destruction changes the key, so the call before the restriction gets a key of its own. */
        private void tryChange(Use use, Interface through) {
            if (!isOffered(probe(use, through, created(use.subject)))) {
                return;
            }
            String name = restricted(created(use.subject));
            Probe probe = probe(use, through, name);
            expectRestricted(probe);
            if (restriction.life == Life.LIFTABLE
                    && refusals.getOrDefault(use, Set.of()).contains(through)) {
                restriction.lift(owner, name, 1);
                expectDone(probe, "after the restriction was lifted");
            }
        }

        private String created(Use.Subject subject) {
            String name = subject.name().toLowerCase(Locale.ROOT) + "-" + ++names;
            subject.create(owner, name);
            return name;
        }

        /** Returns the name of the restricted key, which is another one if the restriction is chosen at creation. */
        private String restricted(String name) {
            String restricted = restriction.life == Life.FROM_CREATION ? name + "-restricted" : name;
            restriction.place(owner, restricted, 1);
            return restricted;
        }

        private List<Probe> probes(String name, List<Use> uses) {
            List<Probe> probes = new ArrayList<>();
            for (Use use : uses) {
                for (Interface through : Interface.values()) {
                    probes.add(probe(use, through, name));
                }
            }
            return probes;
        }

        private Probe probe(Use use, Interface through, String name) {
            int version = restriction.scope == Scope.OLDER_VERSIONS ? 1 : KeyClient.CURRENT;
            try {
                return new Probe(use, through, use.prepare(other.through(through), name, version));
            } catch (KeyClient.NotOffered e) {
                return new Probe(use, through, () -> {
                    throw e;
                });
            }
        }

        private boolean isOffered(Probe probe) {
            try {
                expectDone(probe, "without the restriction");
                return true;
            } catch (KeyClient.NotOffered _) {
                return false;
            }
        }

        private void expectDone(Probe probe, String when) {
            try {
                probe.call.run();
            } catch (KeyClient.Refused refused) {
                defects.add("%s refused %s %s: %s".formatted(probe.through, probe.use, when, refused.getMessage()));
            }
        }

        private void expectRestricted(Probe probe) {
            if (!restriction.stopped.contains(probe.use) || restriction.endedBy.contains(probe.through)) {
                expectDone(probe, "although the restriction leaves it");
                return;
            }
            try {
                probe.call.run();
                defects.add("%s allowed %s".formatted(probe.through, probe.use));
            } catch (KeyClient.Refused _) {
                refusals.computeIfAbsent(probe.use, _ -> EnumSet.noneOf(Interface.class))
                        .add(probe.through);
            }
        }
    }
}
