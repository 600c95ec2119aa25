package apidrive.parser.text;

import static org.assertj.core.api.Assertions.assertThat;

import java.math.BigDecimal;
import java.time.LocalDateTime;

import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class FormatCodeTest {
    private static final LocalDateTime DAY_ZERO = LocalDateTime.parse("1899-12-30T00:00");

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            495000     | #,##0.00\\ "€"                                   | 495,000.00 €
            -1234.5    | #,##0.00\\ [$€-407];[RED]\\-#,##0.00\\ [$€-407]  | -1,234.50 €
            -1234.5    | [$$-409]#,##0.00                                 | -$1,234.50
            1234.5     | #,##0.00\\ [$EUR]                                | 1,234.50 EUR
            -1234.5    | #,##0.00_);[Red](#,##0.00)                       | (1,234.50)
            0          | _-* #,##0.00 "€"_-;\\-* #,##0.00 "€"_-;_-* "-"?? "€"_-;_-@_- | - €
            -7         | _-* #,##0.00 "€"_-;\\-* #,##0.00 "€"_-;_-* "-"?? "€"_-;_-@_- | -7.00 €
            -0.001     | 0.00                                             | 0.00
            0          | #,##0                                            | 0
            2.675      | 0.00                                             | 2.68
            0.5        | #.##                                             | .5
            12.5       | .00                                              | 12.50
            0.256      | 0.0%                                             | 25.6%
            5          | 0" %"                                            | 5 %
            46383      | #,##0,"k"                                        | 46k
            2500000    | 0.0,," M"                                        | 2.5 M
            46383      | 0.00E+00                                         | 4.64E+04
            0.0009999  | 0.00E+00                                         | 1.00E-03
            46383      | ##0.0E+0                                         | 46.4E+3
            123        | 00000                                            | 00123
            123456789  | 000\\-00\\-0000                                  | 123-45-6789
            1500       | [>=1000]0.0,"k";0                                | 1.5k
            -15        | [>=1000]0.0,"k";0                                | -15
            -2.5       | General" kg"                                     | -2.5 kg
            -2.5       | 0.00;@                                           | -2.50
            46383.585  | dd\\.mm\\.yyyy\\ hh:mm                           | 27.12.2026 14:02
            46383      | m/d/yy;@                                         | 12/27/26
            46383      | [$-x-sysdate]dddd, mmmm dd, yyyy                 | Sunday, December 27, 2026
            0.585      | h:mm AM/PM                                       | 2:02 PM
            1.5        | [h]:mm:ss                                        | 36:00:00
            0.00071875 | mm:ss.0                                          | 01:02.1
            -1         | yyyy                                             | plain
            1.5        | # ?/?                                            | plain
            1.5        | ;;;                                              | plain
            1.5        | @                                                | plain
            """)
    void shows_a_number_like_excel(BigDecimal number, String code, String shown) {
        assertThat(new FormatCode(code).format(number, DAY_ZERO).orElse("plain")).isEqualTo(shown);
    }
}
