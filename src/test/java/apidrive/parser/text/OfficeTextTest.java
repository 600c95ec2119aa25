package apidrive.parser.text;

import static apidrive.parser.text.TestDocuments.RELATIONSHIPS;
import static apidrive.parser.text.TestDocuments.openDocument;
import static apidrive.parser.text.TestDocuments.openXml;
import static apidrive.parser.text.TestDocuments.relationships;
import static apidrive.parser.text.TestDocuments.word;
import static apidrive.parser.text.TestDocuments.zip;
import static apidrive.parser.text.TextFormat.OFFICE;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;

import com.google.common.primitives.Bytes;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

class OfficeTextTest extends TextFixture {
    @Test
    void joins_the_runs_of_word_and_skips_deleted_text() throws IOException {
        byte[] file = word("""
                <p><pPr><tabs><tab/></tabs></pPr><r><t>Bud</t></r><del><r><t>dy</t></r></del><r><t>get</t></r></p><p/>
                <tbl><tr><tc><p><t>a</t></p><p><t>b</t></p></tc><tc/><tc><p><t>c</t></p></tc></tr></tbl>
                <p><r><instrText>PAGE</instrText><t>R&amp;D</t><br/><t>end</t></r></p>""");

        assertThat(textOf(OFFICE, file)).isEqualTo("Budget\n\na b\t\tc\n\nR&D\nend");
    }

    @Test
    void writes_the_rows_of_excel_with_strings_and_dates() throws IOException {
        byte[] file = openXml("xl/workbook.xml",
                "<workbook xmlns:r='" + RELATIONSHIPS + "'><sheets><sheet name='Costs' r:id='1'/></sheets></workbook>",
                Map.of("xl/_rels/workbook.xml.rels", relationships("worksheet 1", "sharedStrings /xl/s", "styles f"),
                        "xl/s", "<sst><si><t>unused</t></si><si><r><t>Re</t></r><r><t>nt</t></r></si></sst>",
                        "xl/f", "<s><cellXfs><xf numFmtId='0'/><xf numFmtId='14'/><xf numFmtId='9'/></cellXfs></s>",
                        "xl/1", """
                        <worksheet><sheetData>
                        <row><c r='A1' t='s'><v>1</v></c><c r='C1'><f>0.1+0.2</f><v>0.30000000000000004</v></c></row>
                        <row><c s='1'><v>46383</v></c><c s='2'><v>0.25</v></c><c t='inlineStr'><is><t>x</t></is></c>
                        </row></sheetData></worksheet>"""));

        assertThat(textOf(OFFICE, file)).isEqualTo("Costs\nRent\t\t0.3\n2026-12-27\t25%\tx");
    }

    @Test
    @Timeout(value = 10, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
    void a_number_format_of_open_brackets_costs_little() throws IOException {
        byte[] file = TestDocuments.excel("0.25", "[Red]0%" + "[".repeat(200_000));

        assertThat(textOf(OFFICE, file)).isEqualTo("Costs\n25%");
    }

    @Test
    void reads_slides_in_the_order_of_the_show() throws IOException {
        assertThat(textOf(OFFICE, slides("<sldId id='7' r:id='2'/><sldId id='8' r:id='1'/>", "<t>Thanks</t>")))
                .isEqualTo("Welcome\n\nThanks");
    }

    @Test
    void reads_the_paragraphs_and_slides_of_open_document() throws IOException {
        assertThat(textOf(OFFICE, openDocument("<text><h>Plan</h><p>Bud<span>get</span><s/>2027</p></text>")))
                .isEqualTo("Plan\n\nBudget 2027");
        assertThat(textOf(OFFICE, openDocument("<page><frame><text-box><p>Hello</p></text-box></frame></page>")))
                .isEqualTo("Hello");
    }

    @Test
    void repeats_cells_with_text_and_skips_billions_of_empty_ones() throws IOException {
        byte[] file = openDocument("""
                <spreadsheet><table name='Costs'><table-row number-rows-repeated='2'>
                <table-cell/><table-cell number-columns-repeated='2'><p>7</p></table-cell></table-row>
                <table-row number-rows-repeated='2147483647'><table-cell number-columns-repeated='2147483647'/>
                </table-row></table></spreadsheet>""");

        assertThat(textOf(OFFICE, file)).isEqualTo("Costs\n\t7\t7\n\t7\t7");
    }

    @Test
    void stops_repeating_a_cell_at_the_limit() throws IOException {
        byte[] file = openDocument("<table-cell number-columns-repeated='2147483647'><p>bomb</p></table-cell>");

        assertThat(extract(OFFICE, file).isComplete()).isFalse();
    }

    @Test
    void refuses_a_zip_bomb_although_each_part_is_small() throws IOException {
        assertRefused(OFFICE, slides("<sldId r:id='1'/>".repeat(10_000), " ".repeat(1 << 20)), "too large");
    }

    @Test
    void expands_no_entity_and_opens_no_other_file(@TempDir Path folder) throws IOException {
        Path secret = Files.writeString(folder.resolve("secret"), "secret");
        for (String entity : List.of("'laugh'", "SYSTEM '" + secret.toUri() + "'")) {
            String xml = "<!DOCTYPE d [<!ENTITY e " + entity + ">]><d><body>&e;</body></d>";

            assertRefused(OFFICE, zip(Map.of("content.xml", xml)), "damaged");
        }
    }

    @Test
    void refuses_files_that_are_cut_malformed_or_too_deep() throws IOException {
        assertRefused(OFFICE, Arrays.copyOf(word("<t>text</t>"), 200), "damaged");
        assertRefused(OFFICE, word("<t>text"), "damaged");
        assertRefused(OFFICE, word("<p>".repeat(100_000) + "</p>".repeat(100_000)), "damaged");
        assertRefused(OFFICE, zip(Map.of("other", "")), "damaged");
    }

    @Test
    void says_that_a_file_is_old_encrypted_or_empty() throws IOException {
        byte[] old = HexFormat.of().parseHex("d0cf11e0a1b11ae1");

        assertRefused(OFFICE, old, "old Office format");
        assertRefused(OFFICE, Bytes.concat(old, "EncryptedPackage".getBytes("UTF-16LE")), "password");
        assertRefused(OFFICE, zip(Map.of("META-INF/manifest.xml", "<m><f><encryption-data/></f></m>")), "password");
        assertRefused(OFFICE, word("<p/>"), "no text");
    }

    private static byte[] slides(String order, String slideOne) throws IOException {
        return openXml("ppt/presentation.xml", "<p xmlns:r='" + RELATIONSHIPS + "'>" + order + "</p>",
                Map.of("ppt/_rels/presentation.xml.rels", relationships("slide 1", "slide 2"),
                        "ppt/1", "<sld><p>" + slideOne + "</p></sld>", "ppt/2", "<sld><p><t>Welcome</t></p></sld>"));
    }
}
