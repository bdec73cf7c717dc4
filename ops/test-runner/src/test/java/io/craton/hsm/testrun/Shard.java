package io.craton.hsm.testrun;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.function.ToDoubleFunction;

/**
 * One of several parts of a test run, for one machine. All machines must run the same revision with the same options.
 *
 * @param number from 1 to {@code count}
 */
record Shard(int number, int count) {
    static final Shard WHOLE = new Shard(1, 1);

    Shard {
        if (number < 1 || number > count) {
            throw new IllegalArgumentException("there is no shard " + number + " of " + count);
        }
    }

    /** @param text such as {@code 1/2} */
    static Shard parse(String text) {
        String[] numbers = text.split("/", 2);
        return new Shard(Integer.parseInt(numbers[0]), Integer.parseInt(numbers[1]));
    }

    /**
     * The classes of this shard. The longest class comes first, and goes to the shard that has the least work so far.
     *
     * @param seconds how long a class takes; must be the same on all machines
     */
    List<TestClass> select(List<TestClass> all, ToDoubleFunction<TestClass> seconds) {
        // A class without a known duration still takes a moment.
        ToDoubleFunction<TestClass> cost = test -> Math.max(1, seconds.applyAsDouble(test)) / test.classesAtOnce();
        List<TestClass> longestFirst = all.stream()
                .sorted(Comparator.comparingDouble(cost).reversed().thenComparing(TestClass::name))
                .toList();
        double[] work = new double[count];
        List<TestClass> own = new ArrayList<>();
        for (TestClass test : longestFirst) {
            int least = 0;
            for (int i = 1; i < count; i++) {
                least = work[i] < work[least] ? i : least;
            }
            work[least] += cost.applyAsDouble(test);
            if (least == number - 1) {
                own.add(test);
            }
        }
        return own;
    }
}
