package apidrive.backup;

import java.time.DayOfWeek;
import java.time.LocalDate;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Set;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Keeps the first restore point of each of the last days, weeks and months, and all points of the last day. Only
 * periods that have a point count, as in restic, so neither a pause nor a wrong clock empties a backup.
 */
public record Retention(int daily, int weekly, int monthly) {
    /** Returns the numbers of the points to keep, given the day of each number. */
    Set<Integer> select(NavigableMap<Integer, LocalDate> days) {
        Stream<Integer> lastDay =
                days.keySet().stream().filter(number -> days.get(number).equals(days.lastEntry().getValue()));
        return Stream.of(lastDay, firsts(days, daily, day -> day),
                firsts(days, weekly, day -> day.with(DayOfWeek.MONDAY)),
                firsts(days, monthly, day -> day.withDayOfMonth(1))).flatMap(kept -> kept).collect(Collectors.toSet());
    }

    private static Stream<Integer> firsts(NavigableMap<Integer, LocalDate> days, int periods,
            UnaryOperator<LocalDate> startOfPeriod) {
        Map<LocalDate, Integer> firsts = new LinkedHashMap<>();
        days.descendingMap().forEach((number, day) -> firsts.put(startOfPeriod.apply(day), number));
        return firsts.values().stream().limit(periods);
    }
}
