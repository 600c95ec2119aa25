package apidrive.drive;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.stream.IntStream;
import java.util.stream.Stream;

import apidrive.common.text.LowerCase;
import apidrive.testing.MaxProcessorTime;
import org.junit.jupiter.api.Test;

class ZipNamesTest {
    private final ZipNames names = new ZipNames();

    @Test
    void no_name_leaves_the_folder_or_names_a_device() {
        assertThat(Stream.of("/etc/passwd", "..\\..\\a", "C:/a", ".. /a", "NUL.txt", "a\nb", "null", "Café/")
                .map(names::assign))
                .containsExactly("_/etc/passwd", ".._.._a", "C_/a", ".._/a", "_NUL.txt", "a_b", "null", "Café/");
    }

    @Test
    void knows_rare_devices_and_letters_with_two_lower_cases() {
        assertThat(Stream.of("COM¹", "conout$", "ας", "ασ").map(names::assign))
                .containsExactly("_COM¹", "_conout$", "ας", "ασ (2)");
    }

    @Test
    @MaxProcessorTime(seconds = 60)
    void names_that_differ_only_where_a_number_cuts_them_take_linear_time() {
        String start = "é".repeat(509);

        assertThat(IntStream.range(10_000, 20_000).mapToObj(n -> List.of("a" + n, "A" + n)).flatMap(List::stream)
                .map(end -> LowerCase.of(names.assign(start + end))).distinct().count()).isEqualTo(20_000);
    }

    @Test
    void names_that_would_collide_get_a_number() {
        assertThat(Stream.of("A.txt", "a (2).txt", "a.txt", "b", "b/", "b/c?", "b/c*").map(names::assign))
                .containsExactly("A.txt", "a (2).txt", "a (3).txt", "b", "b (2)/", "b (2)/c_", "b (2)/c_ (2)");
    }
}
