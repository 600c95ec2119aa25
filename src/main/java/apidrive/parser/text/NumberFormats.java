package apidrive.parser.text;

import java.math.BigDecimal;
import java.math.MathContext;
import java.time.Duration;
import java.time.LocalDate;
import java.time.LocalDateTime;
import java.time.LocalTime;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;
import javax.xml.stream.XMLStreamException;

import apidrive.common.text.LowerCase;
import com.google.common.base.Splitter;
import com.google.common.primitives.Doubles;

/** Formats the numbers of an Excel file. Only its style says whether a number is a date or a percentage. */
final class NumberFormats {
    private static final MathContext PRECISION = new MathContext(15);  // digits that Excel shows
    private static final long SECONDS_PER_DAY = Duration.ofDays(1).toSeconds();
    private static final int MAX_DAYS = 2_958_465;  // the end of the year 9999
    private static final Pattern LITERALS = Pattern.compile("\"[^\"]*\"|\\[[^]\\[]*+]|[\\\\_*].");
    private static final Pattern DATE_LETTER = Pattern.compile("[ymdhsYMDHS]");
    /** The ids of built-in formats (ECMA-376, part 1, 18.8.30). */
    private static final Pattern DATE_IDS = Pattern.compile("1[4-9]|2[0-27-9]|3[0-6]|4[57]|5[0-8]");
    private static final Set<String> PERCENTAGE_IDS = Set.of("9", "10");
    /** The built-in formats that are the same in all countries. */
    private static final Map<String, String> BUILT_IN = Splitter.on('|').withKeyValueSeparator('=').split(
            "1=0|2=0.00|3=#,##0|4=#,##0.00|9=0%|10=0.00%|11=0.00E+00|15=d-mmm-yy|16=d-mmm|17=mmm-yy|18=h:mm AM/PM"
            + "|19=h:mm:ss AM/PM|20=h:mm|21=h:mm:ss|37=#,##0;(#,##0)|38=#,##0;(#,##0)|39=#,##0.00;(#,##0.00)"
            + "|40=#,##0.00;(#,##0.00)|45=mm:ss|46=[h]:mm:ss|47=mm:ss.0|48=##0.0E+0");

    private final boolean isFormatted;
    private final Map<String, Style> formats = new HashMap<>();
    private final List<Style> styles = new ArrayList<>();
    private LocalDate dayZero = LocalDate.parse("1899-12-30");

    private enum Kind { NUMBER, PERCENTAGE, DATE }

    private record Style(Kind kind, FormatCode code) {
    }

    /** Unless {@code isFormatted}, all numbers are plain, as people type them into a search. */
    NumberFormats(boolean isFormatted) {
        this.isFormatted = isFormatted;
    }

    /** Older versions of Excel for the Mac count days this way. */
    void countDaysFrom1904() {
        dayZero = LocalDate.parse("1904-01-01");
    }

    void readStyles(XmlElement root) throws XMLStreamException {
        root.readChildren(section -> {
            if (section.name().equals("numFmts")) {
                section.readChildren(format -> {
                    String code = format.attribute("formatCode");
                    formats.put(format.attribute("numFmtId"), new Style(kindOfCode(code), new FormatCode(code)));
                });
            } else if (section.name().equals("cellXfs")) {
                section.readAll("xf", style -> styles.add(formats.computeIfAbsent(style.attribute("numFmtId"),
                        id -> new Style(kindOfId(id), new FormatCode(BUILT_IN.getOrDefault(id, ""))))));
            }
        });
    }

    /** Returns a formatted number, or a plain one such as 0.3, 25% or 2026-12-27 14:00; any other value unchanged. */
    String format(String value, int style) {
        Double number = Doubles.tryParse(value);
        if (number == null || !Double.isFinite(number)) {
            return value;
        }
        BigDecimal rounded = new BigDecimal(number, PRECISION).stripTrailingZeros();
        Optional<Style> found = style < styles.size() ? Optional.of(styles.get(style)) : Optional.empty();
        Optional<String> formatted =
                found.filter(_ -> isFormatted).flatMap(one -> one.code().format(rounded, dayZero.atStartOfDay()));
        return formatted.orElseGet(() -> switch (found.map(Style::kind).orElse(Kind.NUMBER)) {
            case NUMBER -> rounded.toPlainString();
            case PERCENTAGE -> rounded.movePointRight(2).toPlainString() + "%";
            case DATE -> number >= 0 && number <= MAX_DAYS ? date(number) : value;
        });
    }

    private String date(double days) {
        LocalDateTime time = dayZero.atStartOfDay().plusSeconds(Math.round(days * SECONDS_PER_DAY));
        if (days < 1) {
            return time.toLocalTime().toString();
        }
        return time.toLocalDate() + (time.toLocalTime().equals(LocalTime.MIDNIGHT) ? "" : " " + time.toLocalTime());
    }

    private static Kind kindOfId(String id) {
        if (DATE_IDS.matcher(id).matches()) {
            return Kind.DATE;
        }
        return PERCENTAGE_IDS.contains(id) ? Kind.PERCENTAGE : Kind.NUMBER;
    }

    private static Kind kindOfCode(String code) {
        String symbols = LITERALS.matcher(code).replaceAll("");
        boolean isDuration = LowerCase.of(code).contains("[h");
        if (!isDuration && DATE_LETTER.matcher(symbols).find()) {
            return Kind.DATE;
        }
        return symbols.contains("%") ? Kind.PERCENTAGE : Kind.NUMBER;
    }
}
