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
 * Keeps all restore points of the last days, and the first of each of the last weeks and months. Only periods that
 * have a point count, as in restic, so a pause does not empty a backup.
 */
public record Retention(int daily, int weekly, int monthly) {
    /** Returns the numbers of the points to keep, given the day of each number. */
    Set<Integer> select(NavigableMap<Integer, LocalDate> days) {
        Set<LocalDate> lastDays = firsts(days, daily, day -> day).map(days::get).collect(Collectors.toSet());
        return Stream.of(days.keySet().stream().filter(number -> lastDays.contains(days.get(number))),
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
