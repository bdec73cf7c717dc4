package io.craton.hsm.ops.cli.apply;

import io.craton.hsm.core.Wording;
import io.craton.hsm.core.object.rules.TokenPolicy;
import io.craton.hsm.ops.api.Empty;
import io.craton.hsm.ops.api.Pin;
import io.craton.hsm.ops.api.token.SlotView;
import io.craton.hsm.ops.api.token.TokenApi;
import io.craton.hsm.ops.api.token.UnattendedApi;
import io.craton.hsm.ops.cli.client.AdminClient;
import io.craton.hsm.ops.cli.client.TokenTarget;
import io.craton.hsm.ops.program.CliException;
import io.craton.hsm.ops.program.ExitCode;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The cluster's tokens by label, and their PINs. */
final class Tokens {
    private final AdminClient client;
    private final Secrets secrets;
    private final List<SlotView> slots;
    private final Map<String, Plan.Change> creations = new HashMap<>();
    private final Map<String, Integer> createdSlots = new HashMap<>();

    /** The tokens that are attended before or after the plan. */
    private final Set<String> attended = new HashSet<>();

    Tokens(AdminClient client, Secrets secrets) throws CliException {
        this.client = client;
        this.secrets = secrets;
        this.slots = read(client);
        slots.stream().filter(it -> !it.isUnattended()).forEach(it -> attended.add(it.label()));
    }

    private static List<SlotView> read(AdminClient client) throws CliException {
        List<SlotView> slots = AdminClient.whileLimited(() -> client.call(TokenApi.LIST, new Empty()))
                .value()
                .slots();
        if (!slots.stream().allMatch(SlotView::answers)) {
            throw new CliException(
                    ExitCode.UNAVAILABLE, "not all tokens answer, so nothing was changed; see 'craton-admin status'");
        }
        return slots.stream().filter(SlotView::hasToken).toList();
    }

    List<SlotView> all() {
        return slots;
    }

    Optional<SlotView> find(String label) throws CliException {
        List<SlotView> found =
                slots.stream().filter(it -> it.label().equals(label)).toList();
        if (found.size() > 1) {
            throw new CliException(
                    ExitCode.FAILED,
                    "several tokens have the label " + Wording.quote(label) + "; use 'craton-admin token rename'");
        }
        return found.stream().findFirst();
    }

    /** Whether the token exists, or the plan creates it. If not, adds a conflict to the subject that needs it. */
    boolean isAvailable(String label, Plan.Subject subject) throws CliException {
        if (find(label).isEmpty() && !creations.containsKey(label)) {
            subject.conflict("there is no " + name(label) + "; check its label, or apply the section tokens first");
            return false;
        }
        return true;
    }

    /** The change that creates the token, if any. */
    List<Plan.Change> creation(String label) {
        Plan.Change creation = creations.get(label);
        return creation == null ? List.of() : List.of(creation);
    }

    /** Of a token that exists by now. */
    int slot(String label) throws CliException {
        Integer created = createdSlots.get(label);
        return created != null ? created : find(label).orElseThrow().slot();
    }

    static String name(String label) {
        return "token " + Wording.quote(label);
    }

    String name(int slot) {
        return Stream.concat(
                        slots.stream().filter(it -> it.slot() == slot).map(SlotView::label),
                        createdSlots.entrySet().stream()
                                .filter(it -> it.getValue() == slot)
                                .map(Map.Entry::getKey))
                .findFirst()
                .map(Tokens::name)
                .orElse("slot " + slot);
    }

    /** Adds the changes of one token, without its keys. */
    void plan(Plan plan, String label, DesiredState.Token wanted) throws CliException {
        Plan.Subject subject = plan.subject(Section.tokens, name(label));
        SlotView.Token present = find(label).map(SlotView::token).orElse(null);
        if (present == null) {
            planCreation(subject, label, wanted);
        } else {
            if (wanted.device() != null
                    && (present.device() == null || !present.device().name().equals(wanted.device()))) {
                subject.conflict("its keys are not in the device " + Wording.quote(wanted.device())
                        + ", and cannot be moved there");
            }
            Differences policy = new Differences();
            Integer length = policy.of("min-pin-length", present.minPinLength(), wanted.minPinLength());
            if (length != null) {
                subject.add(
                        Plan.Action.change,
                        policy.toString(),
                        () -> client.call(TokenApi.SET_PIN_POLICY, new TokenApi.PinPolicyRequest(length), slot(label)));
            }
        }
        planPolicy(
                subject, label, present == null ? SlotView.Policy.of(TokenPolicy.DEFAULT) : present.policy(), wanted);
        Boolean unattended = wanted.unattended();
        if (Boolean.FALSE.equals(unattended)) {
            attended.add(label);
        }
        if (unattended != null && present != null && unattended != present.unattended()) {
            secrets.need(() -> userPin(label));
            subject.add(
                    Plan.Action.change,
                    unattended
                            ? "make unattended: the cluster key with a disk or a backup then opens its keys"
                            : "make attended: this removes the PINs of applications, and only PKCS#11 can use it",
                    () -> client.call(
                            UnattendedApi.SET_MODE,
                            new UnattendedApi.ModeRequest(unattended, userPin(label)),
                            slot(label)));
        }
    }

    private void planPolicy(Plan.Subject subject, String label, SlotView.Policy present, DesiredState.Token wanted) {
        List<String> allowed = Objects.requireNonNullElse(wanted.allow(), present.allow());
        List<String> allow = allowed.stream()
                .distinct()
                .filter(it -> !present.allow().contains(it))
                .toList();
        List<String> forbid =
                present.allow().stream().filter(it -> !allowed.contains(it)).toList();
        Differences differences = new Differences();
        String keyPolicy = differences.of("key-policy", present.keyPolicy(), wanted.keyPolicy());
        String words = Stream.of(
                        Stream.ofNullable(keyPolicy).map(_ -> differences.toString()),
                        allow.stream().map(it -> "allow " + it),
                        forbid.stream().map(it -> "forbid " + it))
                .flatMap(Function.identity())
                .collect(Collectors.joining(", "));
        if (!words.isEmpty()) {
            var request = new TokenApi.PolicyRequest(keyPolicy, allow, forbid);
            subject.add(Plan.Action.change, words, () -> client.call(TokenApi.SET_POLICY, request, slot(label)));
        }
    }

    private void planCreation(Plan.Subject subject, String label, DesiredState.Token wanted) {
        Differences settings = new Differences();
        Integer length = settings.of("min-pin-length", null, wanted.minPinLength());
        String device = settings.of("device", null, wanted.device());
        Boolean unattended = settings.of("unattended", null, Boolean.FALSE.equals(wanted.unattended()) ? false : null);
        secrets.need(() -> soPin(label));
        secrets.need(() -> userPin(label));
        Plan.Change creation = subject.add(Plan.Action.add, settings.after("create"), () -> {
            var request =
                    new TokenApi.CreateRequest(label, soPin(label), userPin(label), null, length, device, unattended);
            TokenApi.TokenChanged created =
                    client.call(TokenApi.CREATE, request).value();
            createdSlots.put(label, created.slot());
            return created;
        });
        // Each request is for the first empty slot, so one creation would outdate the approvals of the others.
        creation.after(List.copyOf(creations.values()));
        creations.put(label, creation);
        subject.barrier();
    }

    /** Before the first change: checks that no token was replaced while the operator read the plan. */
    void requireUnchanged() throws CliException {
        if (!identities(read(client)).containsAll(identities(slots))) {
            throw new CliException(
                    ExitCode.FAILED,
                    "a token was renamed or replaced in the meantime, so nothing was changed; try again");
        }
    }

    private static List<String> identities(List<SlotView> slots) {
        return slots.stream()
                .map(it -> it.slot() + " " + Objects.requireNonNull(it.token()).serial() + " " + it.label())
                .toList();
    }

    /** For the key operations of a token that exists by now. */
    TokenTarget target(String label) throws CliException {
        return new TokenTarget(slot(label), attended.contains(label) ? userPin(label) : null, false);
    }

    private Pin userPin(String label) throws CliException {
        return pin(label, "user");
    }

    private Pin soPin(String label) throws CliException {
        return pin(label, "SO");
    }

    private Pin pin(String label, String kind) throws CliException {
        String suffix = "." + kind.toLowerCase(Locale.ROOT) + ".pin";
        return secrets.read(label, suffix, kind + " PIN of " + name(label), creations.containsKey(label));
    }

    /** Refuses a label that several tokens have. */
    void requireUnique(String label) throws CliException {
        find(label);
    }
}
