package apidrive.parser.text;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import java.util.zip.DeflaterOutputStream;
import java.util.zip.ZipEntry;
import java.util.zip.ZipOutputStream;

import org.apache.pdfbox.cos.COSName;
import org.apache.pdfbox.pdmodel.PDDocument;
import org.apache.pdfbox.pdmodel.PDPage;
import org.apache.pdfbox.pdmodel.PDPageContentStream;
import org.apache.pdfbox.pdmodel.common.PDStream;
import org.apache.pdfbox.pdmodel.encryption.AccessPermission;
import org.apache.pdfbox.pdmodel.encryption.StandardProtectionPolicy;
import org.apache.pdfbox.pdmodel.font.PDType1Font;
import org.apache.pdfbox.pdmodel.font.Standard14Fonts;

/** Small documents, which have only the parts that their text needs. */
public final class TestDocuments {
    static final String RELATIONSHIPS = "http://schemas.openxmlformats.org/officeDocument/2006/relationships";

    private TestDocuments() {
    }

    /** Returns a Word file with this XML in its body. */
    public static byte[] word(String body) throws IOException {
        return openXml("word/document.xml", "<document><body>" + body + "</body></document>", Map.of());
    }

    static byte[] openXml(String main, String xml, Map<String, String> otherParts) throws IOException {
        Map<String, String> parts = new HashMap<>(otherParts);
        parts.put("_rels/.rels", relationships("officeDocument " + main));
        parts.put(main, xml);
        return zip(parts);
    }

    /** Each argument is a type and a target, which is also the id. */
    static String relationships(String... references) {
        return Stream.of(references).map(reference -> reference.split(" "))
                .map(words -> "<Relationship Type='%s/%s' Id='%s' Target='%<s'/>"
                        .formatted(RELATIONSHIPS, words[0], words[1]))
                .collect(Collectors.joining("", "<Relationships>", "</Relationships>"));
    }

    static byte[] openDocument(String body) throws IOException {
        return zip(Map.of("META-INF/manifest.xml", "<!DOCTYPE m:m SYSTEM 'Manifest.dtd'><m:m/>",
                "content.xml", "<document-content><body>" + body + "</body></document-content>"));
    }

    /** Returns an OpenDocument file that LibreOffice opens. The kind is text, spreadsheet or presentation. */
    public static byte[] completeOpenDocument(String kind, String body) throws IOException {
        String type = "application/vnd.oasis.opendocument." + kind;
        String namespaces = Stream.of("office", "text", "table", "drawing", "svg-compatible", "manifest")
                .map("xmlns:%s='urn:oasis:names:tc:opendocument:xmlns:%<s:1.0' "::formatted)
                .collect(Collectors.joining()) + "xmlns:xlink='http://www.w3.org/1999/xlink' "
                + "xmlns:of='urn:oasis:names:tc:opendocument:xmlns:of:1.2'";
        return zip(Map.of("mimetype", type, "META-INF/manifest.xml", """
                <manifest:manifest %s><manifest:file-entry manifest:full-path='/' manifest:media-type='%s'/>
                <manifest:file-entry manifest:full-path='content.xml' manifest:media-type='text/xml'/>
                </manifest:manifest>""".formatted(namespaces, type), "content.xml", """
                <office:document-content %s><office:body><office:%s>%s</office:%2$s></office:body>
                </office:document-content>""".formatted(namespaces, kind, body)));
    }

    /** Returns an Excel file, which only the text parser reads, with one cell in a number format. */
    public static byte[] excel(String number, String format) throws IOException {
        return openXml("xl/workbook.xml",
                "<workbook xmlns:r='" + RELATIONSHIPS + "'><sheets><sheet name='Costs' r:id='1'/></sheets></workbook>",
                Map.of("xl/_rels/workbook.xml.rels", relationships("worksheet 1", "styles f"),
                        "xl/f", "<s><numFmts><numFmt numFmtId='200' formatCode='" + format.replace("<", "&lt;")
                                + "'/></numFmts><cellXfs><xf numFmtId='200'/></cellXfs></s>",
                        "xl/1", "<worksheet><row><c s='0'><v>" + number + "</v></c></row></worksheet>"));
    }

    static byte[] zip(Map<String, String> parts) throws IOException {
        ByteArrayOutputStream bytes = new ByteArrayOutputStream();
        try (ZipOutputStream zip = new ZipOutputStream(bytes)) {
            for (Map.Entry<String, String> part : new TreeMap<>(parts).entrySet()) {  // the same in every run
                zip.putNextEntry(new ZipEntry(part.getKey()));
                zip.write(part.getValue().getBytes(UTF_8));
            }
        }
        return bytes.toByteArray();
    }

    /** Returns a PDF with one line on each page. With an empty password, it opens without one. */
    static byte[] pdf(String password, String... pages) throws IOException {
        try (PDDocument document = new PDDocument()) {
            for (String line : pages) {
                PDPage page = new PDPage();
                document.addPage(page);
                try (PDPageContentStream content = new PDPageContentStream(document, page)) {
                    content.beginText();
                    content.setFont(new PDType1Font(Standard14Fonts.FontName.HELVETICA), 12);
                    content.showText(line);
                    content.endText();
                }
            }
            document.protect(new StandardProtectionPolicy("owner", password, new AccessPermission()));
            return bytesOf(document);
        }
    }

    /** Returns a PDF of 400 kB with a string of 400 MB. */
    static byte[] pdfBomb() throws IOException {
        try (PDDocument document = new PDDocument()) {
            PDStream content = new PDStream(document);
            try (OutputStream out = new DeflaterOutputStream(content.getCOSObject().createRawOutputStream())) {
                byte[] megabyte = "(".repeat(1_000_000).getBytes(UTF_8);
                for (int i = 0; i < 400; i++) {
                    out.write(megabyte);
                }
            }
            content.setFilters(List.of(COSName.FLATE_DECODE));
            document.addPage(new PDPage());
            document.getPage(0).setContents(content);
            return bytesOf(document);
        }
    }

    private static byte[] bytesOf(PDDocument document) throws IOException {
        ByteArrayOutputStream bytes = new ByteArrayOutputStream();
        document.save(bytes);
        return bytes.toByteArray();
    }
}
