package io.craton.hsm.core.usage;

import java.util.ArrayList;
import java.util.List;

/** The uses on the latest {@value UsageLimits#MAX_DAYS} days that had any, oldest first. */
public record DailyCounts(List<Day> days) {
    public static final DailyCounts NONE = new DailyCounts(List.of());

    /** @param number the day in UTC, counted from the epoch */
    public record Day(int number, long uses) {}

    public DailyCounts {
        days = List.copyOf(days);
    }

    DailyCounts plus(UseTally count) {
        int day = count.last().day();
        List<Day> next = new ArrayList<>(days);
        int at = next.size();
        while (at > 0 && next.get(at - 1).number() > day) {
            at--;
        }
        if (at > 0 && next.get(at - 1).number() == day) {
            next.set(at - 1, new Day(day, UseTally.sum(next.get(at - 1).uses(), count.uses())));
        } else {
            next.add(at, new Day(day, count.uses()));
        }
        return new DailyCounts(next.subList(Math.max(0, next.size() - UsageLimits.MAX_DAYS), next.size()));
    }

    /** The uses from {@code firstDay} to {@code lastDay}, both included. */
    public long between(int firstDay, int lastDay) {
        long uses = 0;
        for (Day day : days) {
            uses = day.number() >= firstDay && day.number() <= lastDay ? UseTally.sum(uses, day.uses()) : uses;
        }
        return uses;
    }

    int lastDay() {
        return days.isEmpty() ? 0 : days.getLast().number();
    }
}
