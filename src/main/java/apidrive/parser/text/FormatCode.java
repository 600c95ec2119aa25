package apidrive.parser.text;

import static java.util.stream.Collectors.joining;

import java.math.BigDecimal;
import java.math.MathContext;
import java.math.RoundingMode;
import java.time.Duration;
import java.time.LocalDateTime;
import java.time.format.DateTimeFormatter;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.regex.MatchResult;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

import apidrive.common.text.LowerCase;
import com.google.common.base.CharMatcher;
import com.google.common.base.Strings;

/**
 * A number format of Excel, such as {@code #,##0.00 "€";[Red]-#,##0.00 "€"} (ECMA-376, part 1, 18.8.31). Separators
 * and the names of months are English, because a file does not say which ones its author saw.
 */
final class FormatCode {
    private static final int MAX_LENGTH = 255;  // as in Excel
    private static final int MAX_DAYS = 2_958_465;  // the end of the year 9999
    private static final Pattern TOKEN = Pattern.compile(
            "(?is)\"[^\"]*\"|\\[[^]]*]|[\\\\_*].|general|am/pm|e[+-]0+|(?<=s)\\.0{1,3}|y+|m+|d+|h+|s+|.");
    private static final Pattern CONDITION = Pattern.compile("\\[([<>=]{1,2})(-?\\d+(\\.\\d+)?)]");
    private static final Pattern DATE_PART = Pattern.compile("(?i)[ymdhs]+|\\[[hms]+]");
    private static final Pattern EXPONENT = Pattern.compile("(?i)e[+-]0+");
    private static final Pattern THOUSANDS = Pattern.compile("(?<=\\d)(?=(\\d{3})++$)");
    private static final Pattern SCALE = Pattern.compile("(?<=[0#?]),++(?![0#?])");  // each comma divides by 1,000
    private static final CharMatcher PLACEHOLDER = CharMatcher.anyOf("0#?");

    /** The tokens for positive numbers, and optionally those for negative ones and for zero. */
    private final List<List<String>> sections = new ArrayList<>(List.of(new ArrayList<>()));

    FormatCode(String code) {
        TOKEN.matcher(code.length() > MAX_LENGTH ? "" : code).results().map(MatchResult::group).forEach(token -> {
            if (token.equals(";")) {
                sections.add(new ArrayList<>());
            } else {
                sections.getLast().add(token);
            }
        });
    }

    /** Returns a number as Excel shows it; empty for fractions, dates out of range and formats that show nothing. */
    Optional<String> format(BigDecimal number, LocalDateTime dayZero) {
        int index = 0;
        int last = sections.size() - (sections.getLast().contains("@") ? 2 : 1);  // @ stands for text
        while (index < last && !applies(index, number)) {
            index++;
        }
        List<String> tokens = sections.get(index);
        if (tokens.stream().anyMatch(DATE_PART.asMatchPredicate())) {
            return Optional.of(number).filter(days -> days.signum() >= 0 && days.doubleValue() <= MAX_DAYS)
                    .map(days -> date(tokens, days.doubleValue(), dayZero));
        }
        if (tokens.isEmpty() || tokens.contains("/") || tokens.contains("@")) {
            return Optional.empty();
        }
        // The section for negative numbers has its own sign or brackets.
        boolean hasOwnSign = index == 1 && condition(0).isEmpty()
                || condition(index).filter(condition -> condition.group().equals("[<0]")).isPresent();
        return Optional.of(number(tokens, number.abs())).filter(text -> !text.isEmpty())
                .map(text -> number.signum() < 0 && !hasOwnSign && text.matches(".*[1-9].*") ? "-" + text : text);
    }

    private boolean applies(int section, BigDecimal number) {
        return condition(section).map(condition -> condition.group(1)
                .indexOf("<=>".charAt(number.subtract(new BigDecimal(condition.group(2))).signum() + 1)) >= 0)
                .orElse(section == 0 ? number.signum() >= (sections.size() > 2 ? 1 : 0) : number.signum() < 0);
    }

    private Optional<Matcher> condition(int section) {
        return sections.get(section).stream().map(CONDITION::matcher).filter(Matcher::matches).findFirst();
    }

    private static String number(List<String> tokens, BigDecimal number) {
        // One character for each token: a placeholder, a point, a comma, E for the exponent, or else a blank.
        String shape = tokens.stream().map(token -> "0#?.,".contains(token) ? token
                : EXPONENT.matcher(token).matches() ? "E" : " ").collect(joining());
        int point = shape.contains(".") ? shape.indexOf('.') : shape.length();
        String whole = PLACEHOLDER.retainFrom(shape.substring(0, point));
        String decimals = PLACEHOLDER.retainFrom(shape.substring(point));
        int thousands = SCALE.matcher(shape).results().mapToInt(commas -> commas.group().length()).sum();
        BigDecimal scaled = number.scaleByPowerOfTen(2 * Collections.frequency(tokens, "%") - 3 * thousands);
        int exponent = shape.contains("E") ? exponent(scaled, whole.length(), decimals.length()) : 0;
        String[] parts = (scaled.scaleByPowerOfTen(-exponent).setScale(decimals.length(), RoundingMode.HALF_UP)
                .toPlainString() + ".").split("\\.", -1);
        String digits = Strings.padStart(parts[0].equals("0") ? "" : parts[0], whole.replaceAll("^[#?]+", "").length(),
                '0');
        String before = shape.matches(".*[0#?],[0#?].*") ? THOUSANDS.matcher(digits).replaceAll(",") : digits;
        String after = Strings.padEnd(parts[1].replaceAll("0+$", ""), decimals.lastIndexOf('0') + 1, '0');

        StringBuilder text = new StringBuilder();
        String all = before + "." + after;
        int placeholders = 0;
        int written = 0;
        for (int i = 0; i < tokens.size(); i++) {
            String token = tokens.get(i);
            placeholders += PLACEHOLDER.matches(shape.charAt(i)) ? 1 : 0;
            switch (shape.charAt(i)) {
                case '0', '#', '?', '.' -> {  // the first one takes all digits for which there is no other
                    int end = before.length() + placeholders - whole.length() + (i >= point ? 1 : 0);
                    end = Math.clamp(end, written, all.length());
                    text.append(all, written, end);
                    written = end;
                }
                case 'E' -> text.append(exponent < 0 ? "E-" : token.contains("+") ? "E+" : "E")
                        .append(padded(Math.abs(exponent), token.length() - 2));
                case ',' -> { }
                default -> text.append(token.equalsIgnoreCase("general") ? number.toPlainString() : literal(token));
            }
        }
        return text.toString().strip();
    }

    /** With three places before the point, the exponent is a multiple of three. */
    private static int exponent(BigDecimal number, int places, int decimals) {
        int step = Math.max(1, places);
        BigDecimal rounded = number.round(new MathContext(step + decimals));
        return number.signum() == 0 ? 0 : step * Math.floorDiv(rounded.precision() - rounded.scale() - 1, step);
    }

    private static String date(List<String> tokens, double days, LocalDateTime dayZero) {
        boolean hasMillis = tokens.stream().anyMatch(token -> token.startsWith(".0"));
        long millis = Math.round(days * Duration.ofDays(1).toMillis());
        Duration elapsed = hasMillis ? Duration.ofMillis(millis) : Duration.ofSeconds(Math.round(millis / 1e3));
        LocalDateTime time = dayZero.plus(elapsed);
        List<String> codes = tokens.stream().map(LowerCase::of).toList();
        // The first letter of each part of a date or time: "m" means minutes after hours and before seconds.
        String letters = codes.stream().map(code -> DATE_PART.matcher(code).matches()
                ? code.replace("[", "").substring(0, 1) : " ").collect(joining());
        StringBuilder text = new StringBuilder();
        for (int i = 0; i < codes.size(); i++) {
            String code = codes.get(i);
            boolean isMinutes = letters.substring(0, i).strip().endsWith("h")
                    || letters.substring(i + 1).strip().startsWith("s");
            String pattern = switch (code) {
                case "y", "yy" -> "yy";
                case "yyy", "yyyy" -> "yyyy";
                case "m", "mm" -> isMinutes ? code : code.replace('m', 'M');
                case "mmm", "mmmm", "mmmmm" -> code.replace('m', 'M');
                case "ddd", "dddd" -> code.replace('d', 'E');
                case "h", "hh" -> codes.contains("am/pm") ? code : code.replace('h', 'H');
                case "d", "dd", "s", "ss" -> code;
                case "am/pm" -> "a";
                case ".0", ".00", ".000" -> code.replace('0', 'S');
                default -> "";
            };
            text.append(switch (code) {
                case "[h]", "[hh]" -> padded(elapsed.toHours(), code.length() - 2);
                case "[m]", "[mm]" -> padded(elapsed.toMinutes(), code.length() - 2);
                case "[s]", "[ss]" -> padded(elapsed.toSeconds(), code.length() - 2);
                default -> pattern.isEmpty() ? literal(tokens.get(i))
                        : DateTimeFormatter.ofPattern(pattern, Locale.US).format(time);
            });
        }
        return text.toString().strip();
    }

    /** Leaves out colours, conditions and padding. A currency is written as {@code [$€-407]}. */
    private static String literal(String token) {
        return switch (token.charAt(0)) {
            case '"' -> token.replace("\"", "");
            case '\\' -> token.substring(1);
            case '[' -> token.startsWith("[$") ? token.substring(2).split("[-\\]]", 2)[0] : "";
            case '_', '*' -> "";
            default -> token;
        };
    }

    private static String padded(long number, int digits) {
        return Strings.padStart(Long.toString(number), digits, '0');
    }
}
