package io.craton.hsm.ops.chaos;

import io.craton.hsm.ops.chaos.Observation.Act;
import io.craton.hsm.ops.chaos.Observation.Result;
import io.craton.hsm.ops.chaos.Step.Client;
import io.craton.hsm.ops.chaos.Step.Task;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;

/** A process that runs the task {@code probe} of {@code p11_chaos.c}. */
record Pkcs11Probe(int node, Client client, Process process, Path history) {
    /** Without the numbers of objects, which the other probes also use up. */
    List<Observation> observations() {
        return ChaosRun.read(history).stream()
                .filter(call -> call.act() != Act.NUMBER)
                .toList();
    }

    List<Step> steps() {
        return steps(node, client, observations(), System.nanoTime());
    }

    /** As {@link Probe#steps}. */
    static List<Step> steps(int node, Client client, List<Observation> calls, long now) {
        List<Step> steps = new ArrayList<>();
        long start = Long.MAX_VALUE;
        Task task = Task.UNFINISHED;
        for (Observation call : calls) {
            if (!List.of(Act.CREATE, Act.SIGN, Act.DESTROY).contains(call.act())) {
                continue;
            }
            start = Math.min(start, call.start());
            if (call.result() != Result.UNKNOWN) {
                task = task(call.act(), task);
                steps.add(new Step(node, client, task, start, call.end()));
                start = Long.MAX_VALUE;
            }
        }
        long last = steps.isEmpty() ? Long.MIN_VALUE / 2 : steps.getLast().end();
        steps.add(new Step(node, client, Task.UNFINISHED, last, now));
        return steps;
    }

    private static Task task(Act act, Task previous) {
        if (act == Act.SIGN) {
            return previous == Task.CREATE_KEY ? Task.FIRST_USE : Task.USE;
        }
        return act == Act.CREATE ? Task.CREATE_KEY : Task.REVOKE_KEY;
    }

    @Override
    public String toString() {
        return "n" + node + " " + client + " (" + history.getFileName() + ")";
    }
}
