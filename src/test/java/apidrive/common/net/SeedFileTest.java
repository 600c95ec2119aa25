package apidrive.common.net;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

/** Seed files in the formats of SOS, and handwritten variations. */
class SeedFileTest {
    @Test
    void reads_one_url_per_line_and_skips_comments() {
        SeedFile file = SeedFile.parse(
                "# blob servers\n\n  http://one.example:3001/ \nhttps://two.example # the other\r\n#http://three\n");

        assertThat(file.urls()).containsExactly("http://one.example:3001/", "https://two.example");
        assertThat(file.errors()).isEmpty();
    }

    @Test
    void urls_with_a_higher_weight_come_first() {
        assertThat(SeedFile.parse("http://one/ 10\nhttp://two/\nhttp://three/ 200\nhttp://four/ 10").urls())
                .containsExactly("http://three/", "http://one/", "http://four/", "http://two/");
    }

    @Test
    void interleaves_the_urls_of_different_groups() {
        assertThat(SeedFile.parse("""
                [one]
                -: http://a1/
                -:http://a2/
                -: http://a3/
                [ two ]
                - : http://b1/ 1
                -: http://b2/ 5
                """).urls()).containsExactly("http://a1/", "http://b2/", "http://a2/", "http://b1/", "http://a3/");
    }

    @Test
    void plain_lines_belong_to_the_current_group() {
        assertThat(SeedFile.parse("http://first/\n[g]\nhttp://second/").urls())
                .containsExactly("http://first/", "http://second/");
    }

    @Test
    void ignores_duplicates_and_reports_invalid_lines() {
        SeedFile file = SeedFile.parse("http://a/\nftp://b/\nhttp://a/\nhttp://c/ many\n-: http://d/\n");

        assertThat(file.urls()).containsExactly("http://a/");
        assertThat(file.errors()).hasSize(3).allMatch(fault -> fault.matches("line [245] .*"));
        assertThat(SeedFile.parse("").urls()).isEmpty();
    }
}
