package io.craton.hsm.kms.restriction;

import static io.craton.hsm.kms.restriction.KeyClient.Interface.AWS;
import static io.craton.hsm.kms.restriction.KeyClient.Interface.AZURE;
import static io.craton.hsm.kms.restriction.KeyClient.Interface.KMIP;
import static io.craton.hsm.kms.restriction.KeyClient.Interface.NATIVE;
import static io.craton.hsm.kms.restriction.KeyClient.Interface.OPERATOR;
import static io.craton.hsm.kms.restriction.KeyClient.Interface.PKCS11;
import static io.craton.hsm.kms.restriction.KeyClient.Interface.VAULT;
import static io.craton.hsm.kms.restriction.KeyClient.Interface.XKS;
import static org.assertj.core.api.Assertions.assertThat;

import io.craton.hsm.kms.restriction.KeyClient.Interface;
import io.craton.hsm.kms.restriction.KeyModel.Placed;
import io.craton.hsm.kms.restriction.KeyModel.Step;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Phaser;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * The life of one key, compared with {@link KeyModel}. In each round, one or several callers make a call each, at
 * the same time. The answers must be those of the model for some order of these calls. That order can remain unknown, so
 * the history keeps all states that explain the answers so far, and fails if none is left.
 */
final class KeyHistory {
    static final List<Restriction> RESTRICTIONS = List.of(
            Restriction.KEY_DISABLE,
            Restriction.AWS_DISABLE,
            Restriction.AZURE_DISABLE,
            Restriction.KMIP_ARCHIVE,
            Restriction.KEY_SUSPEND,
            Restriction.KMIP_REVOKE,
            Restriction.AZURE_EXPIRY,
            Restriction.KMIP_PROCESS_START,
            Restriction.VAULT_MIN_ENCRYPTION,
            Restriction.VAULT_MIN_DECRYPTION,
            Restriction.AWS_DELETION,
            Restriction.AZURE_DELETION,
            Restriction.VAULT_PROTECTION);

    /** Not EKM, whose mechanism most of these keys do not allow. */
    private static final List<Interface> ENCRYPTING = List.of(NATIVE, VAULT, AWS, XKS, AZURE, KMIP, PKCS11);

    private static final List<Interface> MANAGING = List.of(NATIVE, VAULT, AWS, AZURE, KMIP, OPERATOR);

    private record Call(Step step, Interface through) {}

    private record Answer(Step step, boolean isDone) {}

    private record Ciphertext(Interface through, KeyClient.Output output) {}

    private final List<Clients> callers;

    /** Places and lifts all restrictions, because no application lifts those of another. */
    private final Clients keeper;

    private final ExecutorService threads;
    private final Random random;
    private final Map<Integer, Ciphertext> ciphertexts = new ConcurrentSkipListMap<>();
    private final List<String> log = Collections.synchronizedList(new ArrayList<>());
    private final Set<String> acknowledged;
    private Set<KeyModel> possible = Set.of(KeyModel.NEW);
    private volatile String name;
    private int numbers;

    /** @param acknowledged receives the kinds of calls that were acknowledged */
    KeyHistory(long seed, List<Clients> callers, Clients keeper, ExecutorService threads, Set<String> acknowledged) {
        this.callers = callers;
        this.keeper = keeper;
        this.threads = threads;
        this.acknowledged = acknowledged;
        this.random = new Random(new SplittableRandom(seed).nextLong());
        this.name = "key-" + seed;
        log.add("seed " + seed);
    }

    /** Places two restrictions on the first of two versions, and lifts only the second. */
    void runPair(Restriction staying, Restriction lifted) {
        create();
        play(List.of(encryption(1)));
        play(List.of(new Call(new Step.Rotate(), oneOf(MANAGING))));
        play(List.of(placing(on(staying, 1))));
        play(List.of(placing(on(lifted, 1))));
        play(List.of(lifting(on(lifted, 1))));
        decryptAll();
        play(List.of(encryption(1)));
        play(List.of(destruction()));
    }

    private static Placed on(Restriction restriction, int version) {
        return new Placed(restriction, restriction.scope == Restriction.Scope.KEY ? 0 : version);
    }

    private void create() {
        Interface creator = oneOf(List.of(NATIVE, VAULT, AWS, AZURE, KMIP, PKCS11, OPERATOR));
        log.add("created through " + creator);
        callers.getFirst().through(creator).create(name);
        Restriction.VAULT_PROTECTION.lift(callers.getFirst(), name, 0);
    }

    void run(int rounds) {
        create();
        for (int round = 0; round < rounds && model().exists(); round++) {
            play(randomCalls());
            observe();
        }
        decryptAll();
        liftAll();
        decryptAll();
        play(List.of(destruction()));
        decryptAll();
    }

    /** One of the possible states. They all have the same versions. */
    private KeyModel model() {
        return possible.iterator().next();
    }

    private List<Call> randomCalls() {
        if (random.nextInt(25) == 0) {
            // Key Vault's creation is a rotation.
            return List.of(new Call(new Step.CreateAgain(), oneOf(List.of(NATIVE, VAULT, AWS, KMIP, OPERATOR))));
        }
        Stream<Call> rename =
                random.nextInt(10) == 0 ? Stream.of(new Call(new Step.Rename(name + "x"), OPERATOR)) : Stream.empty();
        List<Call> calls = Stream.concat(rename, Stream.generate(this::randomCall))
                .limit(1 + random.nextInt(callers.size()))
                .toList();
        // ReKey copies the dates in a second change, so a new restriction could make it fail after it has rotated the
        // key.
        return calls.contains(new Call(new Step.Rotate(), KMIP))
                ? calls.stream().filter(it -> !(it.step instanceof Step.Place)).toList()
                : calls;
    }

    private Call randomCall() {
        KeyModel key = model();
        List<Placed> liftable = liftable();
        int dice = random.nextInt(100);
        if (dice < 10) {
            return encryption();
        } else if (dice < 20 && !ciphertexts.isEmpty()) {
            return decryption(oneOf(List.copyOf(ciphertexts.keySet())));
        } else if (dice < 34) {
            return new Call(new Step.Rotate(), oneOf(MANAGING));
        } else if (dice < 44) {
            return new Call(
                    new Step.Tag("tag" + random.nextInt(3), "value" + ++numbers), oneOf(List.of(AWS, OPERATOR)));
        } else if (dice < 51 && key.oldest() < key.current()) {
            Interface through = oneOf(List.of(NATIVE, PKCS11, OPERATOR));
            return new Call(new Step.DestroyOldest(key.oldest(), through == OPERATOR), through);
        } else if (dice == 51) {
            return destruction();
        } else if (dice < 75 && !liftable.isEmpty()) {
            return lifting(oneOf(liftable));
        }
        Placed placed = randomRestriction(key);
        // Lifting what is not placed must not lift anything else.
        return dice >= 95 && placed.restriction().life == Restriction.Life.LIFTABLE ? lifting(placed) : placing(placed);
    }

    private Placed randomRestriction(KeyModel key) {
        // The model does not know that ReKey copies a Process Start Date, or that one which has passed cannot change.
        Restriction chosen = oneOf(RESTRICTIONS.stream()
                .filter(it -> it != Restriction.KMIP_PROCESS_START)
                .toList());
        return switch (chosen.scope) {
            case KEY -> new Placed(chosen, 0);
            case VERSION -> new Placed(chosen, random.nextInt(key.oldest(), key.current() + 1));
            case OLDER_VERSIONS ->
                key.oldest() < key.current()
                        ? new Placed(chosen, random.nextInt(key.oldest(), key.current()))
                        : randomRestriction(key);
        };
    }

    private List<Placed> liftable() {
        return possible.stream()
                .flatMap(it -> it.restrictions().stream())
                .filter(it -> it.restriction().life == Restriction.Life.LIFTABLE)
                .distinct()
                .sorted(Comparator.comparing(Placed::restriction).thenComparing(Placed::version))
                .toList();
    }

    private Call encryption() {
        KeyModel key = model();
        return random.nextInt(3) == 0
                ? encryption(random.nextInt(1, key.current() + 1))
                : new Call(new Step.Encrypt(++numbers, KeyClient.CURRENT), oneOf(ENCRYPTING));
    }

    private Call encryption(int version) {
        return new Call(new Step.Encrypt(++numbers, version), oneOf(List.of(VAULT, AZURE, KMIP, PKCS11)));
    }

    private Call decryption(int ciphertext) {
        return new Call(new Step.Decrypt(ciphertext), ciphertexts.get(ciphertext).through);
    }

    private Call destruction() {
        Interface through = oneOf(List.of(NATIVE, VAULT, OPERATOR));
        return new Call(new Step.Destroy(through == OPERATOR), through);
    }

    private static Call placing(Placed placed) {
        return new Call(new Step.Place(placed), placed.restriction().through);
    }

    private static Call lifting(Placed placed) {
        return new Call(new Step.Lift(placed), placed.restriction().through);
    }

    private void observe() {
        play(List.of(encryption()));
        if (!ciphertexts.isEmpty()) {
            play(List.of(decryption(oneOf(List.copyOf(ciphertexts.keySet())))));
        }
        if (model().exists()) {
            Map<String, String> tags = callers.getFirst().aws().tags(name);
            log.add("tags " + tags);
            keep(possible.stream().filter(it -> it.tags().equals(tags)));
        }
    }

    private void decryptAll() {
        ciphertexts.keySet().forEach(it -> play(List.of(decryption(it))));
    }

    /** Some restrictions can be lifted only after others. */
    private void liftAll() {
        for (int pass = 0; pass < 3; pass++) {
            liftable().forEach(it -> play(List.of(lifting(it))));
        }
    }

    private void play(List<Call> calls) {
        log.add("--");
        String addressed = name;
        Phaser start = new Phaser(calls.size());
        int first = random.nextInt(callers.size());
        List<Answer> answers = IntStream.range(0, calls.size())
                .mapToObj(i -> CompletableFuture.supplyAsync(
                        () -> {
                            start.arriveAndAwaitAdvance();
                            return answer(callers.get((first + i) % callers.size()), addressed, calls.get(i));
                        },
                        threads))
                .toList()
                .stream()
                .map(it -> it.orTimeout(2, TimeUnit.MINUTES).join())
                .toList();
        // A call that comes after a rename is refused because it has the old name.
        List<Answer> toExplain = name.equals(addressed)
                ? answers
                : answers.stream().filter(Answer::isDone).toList();
        keep(possible.stream().flatMap(it -> explaining(it, toExplain, calls.size() == 1)));
    }

    /** The states after each order of the calls in which the model gives these answers. */
    private static Stream<KeyModel> explaining(KeyModel key, List<Answer> answers, boolean isAlone) {
        if (answers.isEmpty()) {
            return Stream.of(key);
        }
        return answers.stream()
                .filter(it -> it.isDone ? key.allows(it.step) : !key.requires(it.step, isAlone))
                .flatMap(next -> {
                    List<Answer> rest = new ArrayList<>(answers);
                    rest.remove(next);
                    return explaining(next.isDone ? key.after(next.step) : key, rest, isAlone);
                });
    }

    private void keep(Stream<KeyModel> states) {
        Set<KeyModel> left = states.collect(Collectors.toSet());
        assertThat(left)
                .withFailMessage(() -> "%s%nNo state explains the last answers. Before them: %s"
                        .formatted(String.join("\n", log), possible))
                .isNotEmpty();
        possible = left;
    }

    private Answer answer(Clients caller, String key, Call call) {
        try {
            if (call.step instanceof Step.Place || call.step instanceof Step.Lift) {
                synchronized (keeper) {
                    send(keeper, key, call);
                }
            } else {
                send(caller, key, call);
            }

            log.add(call.through + " " + call.step);
            acknowledged.add(call.step.getClass().getSimpleName());
            return new Answer(call.step, true);
        } catch (KeyClient.Refused refused) {
            log.add(call.through + " " + call.step + " was refused: " + refused.getMessage());
            return new Answer(call.step, false);
        } catch (RuntimeException | AssertionError e) {
            throw new AssertionError(String.join("\n", log) + "\n" + call + " failed", e);
        }
    }

    private void send(Clients caller, String key, Call call) {
        KeyClient client = caller.through(call.through);
        switch (call.step) {
            case Step.Encrypt(int number, int version) -> {
                KeyClient.Output made =
                        version == KeyClient.CURRENT ? client.encrypt(key) : client.encrypt(key, version);
                ciphertexts.put(number, new Ciphertext(call.through, made));
            }
            case Step.Decrypt(int number) -> ciphertexts.get(number).output.check(key);
            case Step.Rotate _ -> client.rotate(key);
            case Step.Place(Placed placed) -> placed.restriction().place(caller, key, placed.version());
            case Step.Lift(Placed placed)
            when placed.restriction() == Restriction.AWS_DELETION ->
                caller.aws().call("CancelKeyDeletion", key, "");
            case Step.Lift(Placed placed) -> placed.restriction().lift(caller, key, placed.version());
            case Step.Rename(String newName) -> {
                client.rename(key, newName);
                name = newName;
            }
            case Step.Tag(String tag, String value) -> client.tag(key, tag, value);
            case Step.CreateAgain _ -> client.create(key);
            case Step.DestroyOldest(int version, boolean _) -> client.destroyOldest(key, version);
            case Step.Destroy _ -> client.destroy(key);
        }
    }

    private <T> T oneOf(List<T> choices) {
        return choices.get(random.nextInt(choices.size()));
    }
}
