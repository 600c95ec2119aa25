package apidrive.drive.preview;

import static apidrive.parser.text.TestDocuments.completeOpenDocument;
import static apidrive.testing.TestFiles.createLink;
import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.io.IOException;
import java.net.InetSocketAddress;
import java.nio.channels.ServerSocketChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Stream;

import apidrive.app.TestNode;
import apidrive.common.job.Threads;
import apidrive.drive.Pictures;
import apidrive.parser.picture.OfficePdfTask;
import apidrive.testing.Reply;
import apidrive.testing.TestAccounts;
import apidrive.testing.TestClient;
import apidrive.testing.TestFiles;
import org.apache.pdfbox.Loader;
import org.apache.pdfbox.pdmodel.PDDocument;
import org.apache.pdfbox.text.PDFTextStripper;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Needs bubblewrap, and LibreOffice with Writer, Calc and Impress. */
class OfficePdfsIT {
    private static final String FRAME = "<drawing:frame svg-compatible:width='9cm' svg-compatible:height='3cm'>";

    private static TestNode node;
    private static TestClient ada;
    private static TestClient files;

    @TempDir
    private static Path folder;

    @BeforeAll
    static void start() throws IOException {
        node = TestNode.start();
        ada = TestAccounts.invite(TestAccounts.administrator(node), "ada");
        files = ada.under(TestFiles.FILES + "ada/");
        Files.write(folder.resolve("a.odt"), completeOpenDocument("text", "<text:p>Lake</text:p>"));
        Files.write(folder.resolve("a.ods"), completeOpenDocument("spreadsheet", sheet("A", 1, cells("Lake", 1))));
        Files.write(folder.resolve("a.odp"), completeOpenDocument("presentation", "<drawing:page>" + FRAME
                + "<drawing:text-box><text:p>Lake</text:p></drawing:text-box></drawing:frame></drawing:page>"));
    }

    @AfterAll
    static void stop() {
        node.close();
    }

    @ParameterizedTest
    @CsvSource({"odt, docx", "odt, doc", "ods, xlsx", "ods, xls", "odp, pptx", "odp, ppt"})
    void converts_the_formats_of_microsoft(String source, String format) throws Exception {
        Reply stored = files.put("a." + format, saveAs("a." + source, format)).is(201);

        assertThat(stored.one("HasThumbnail")).isEqualTo("true");
        assertThat(textOf(files.get("a." + format + "?pdf"))).contains("Lake");
    }

    @Test
    void converts_each_version_once_and_stores_it_encrypted() throws IOException {
        files.put("letter.rtf", "{\\rtf1 First}").ok();
        files.put("letter.rtf", "{\\rtf1 Second}").ok();

        Reply old = files.get("letter.rtf?pdf&version=1");
        TestClient cache = files.with("If-None-Match", old.header("ETag"));

        assertThat(textOf(old)).contains("First");
        assertThat(textOf(cache.get("letter.rtf?pdf"))).contains("Second");
        cache.get("letter.rtf?pdf&version=1").is(304);
        assertThat(files.get("letter.rtf?pdf&version=1").bytes()).as("with its time").isEqualTo(old.bytes());
        assertThat(node.directory().number(
                "SELECT count(*) FROM directory.thumbnail WHERE position('%PDF-' IN picture) > 0")).isZero();
    }

    @Test
    void a_link_gives_the_pdf_unless_it_limits_downloads() throws IOException {
        files.put("linked.rtf", "{\\rtf1 Offer}").ok();
        TestClient stranger = TestClient.of(node);

        assertThat(textOf(stranger.get(createLink(ada, "ada/linked.rtf", "HidesDownload", true) + "?pdf")))
                .contains("Offer");
        stranger.get(createLink(ada, "ada/linked.rtf", "MaxDownloads", 1) + "?pdf").is(404);
    }

    @Test
    void a_wide_sheet_has_one_page_and_a_long_one_says_where_it_ends() throws IOException {
        String wide = sheet("Wide", 1, cells("x", 29) + cells("last", 1));
        try (PDDocument pdf = Loader.loadPDF(convert("wide.ods", completeOpenDocument("spreadsheet", wide)).bytes())) {
            assertThat(pdf.getNumberOfPages()).isOne();
            assertThat(new PDFTextStripper().getText(pdf)).contains("Wide", "last");
        }
        assertThat(textOf(convert("long.ods", completeOpenDocument("spreadsheet", sheet("L", 2_500, cells("y", 1))))))
                .contains("only the first 2000 of 2500 rows");
    }

    @Test
    void a_document_reaches_neither_files_nor_the_network() throws IOException {
        Path text = Files.writeString(folder.resolve("secret.txt"), "SECRET");
        Path picture = Files.writeString(folder.resolve("secret.svg"),
                "<svg xmlns='http://www.w3.org/2000/svg' width='200' height='50'><text y='30'>SECRET</text></svg>");
        try (ServerSocketChannel port = ServerSocketChannel.open().bind(new InetSocketAddress("127.0.0.1", 0))) {
            port.configureBlocking(false);
            String url = "http://127.0.0.1:" + port.socket().getLocalPort() + "/a.svg";
            List<byte[]> documents = List.of("""
                    {\\rtf1 {\\field{\\*\\fldinst INCLUDETEXT "%s"}{\\fldrslt old}}
                    {\\field{\\*\\fldinst INCLUDEPICTURE "%s" \\\\d}{\\fldrslt }}
                    {\\field{\\*\\fldinst INCLUDEPICTURE "%s" \\\\d}{\\fldrslt }}}"""
                    .formatted(text, picture.toUri(), url).getBytes(UTF_8),
                    completeOpenDocument("text", """
                    <text:section text:name='s'><text:section-source xlink:href='%s' text:filter-name='Text'/>
                    <text:p>old</text:p></text:section>""".formatted(text.toUri())),
                    completeOpenDocument("presentation", """
                    <drawing:page>%s<drawing:image xlink:href='%s'/></drawing:frame></drawing:page>"""
                    .formatted(FRAME, picture.toUri())),
                    completeOpenDocument("spreadsheet", sheet("A", 1, """
                    <table:table-cell table:formula='of:=WEBSERVICE("%s")'/>
                    <table:table-cell table:formula='of:=COM.MICROSOFT.WEBSERVICE("%s")'/>
                    <table:table-cell table:formula="of:=['%1$s'#$Sheet1.A1]"/>""".formatted(text.toUri(), url))));

            for (byte[] document : documents) {
                assertThat(textOf(convert("hostile", document))).doesNotContain("SECRET");
            }
            assertThat(port.accept()).isNull();
        }
    }

    @Test
    void runs_no_macro_of_a_document() throws Exception {
        Files.writeString(folder.resolve("macro.fodt"), """
                <office:document xmlns:office='urn:oasis:names:tc:opendocument:xmlns:office:1.0'
                 xmlns:text='urn:oasis:names:tc:opendocument:xmlns:text:1.0' xmlns:xlink='http://www.w3.org/1999/xlink'
                 xmlns:script='urn:oasis:names:tc:opendocument:xmlns:script:1.0' office:version='1.2'
                 xmlns:ooo='http://openoffice.org/2004/office' xmlns:dom='http://www.w3.org/2001/xml-events'
                 office:mimetype="application/vnd.oasis.opendocument.text"><office:scripts>
                <office:script script:language='ooo:Basic'><ooo:libraries><ooo:library-embedded ooo:name='Standard'>
                <ooo:module ooo:name='M'><ooo:source-code>Sub Go
                ThisComponent.Text.String = "Changed"
                End Sub</ooo:source-code></ooo:module></ooo:library-embedded></ooo:libraries></office:script>
                <office:event-listeners><script:event-listener script:language='ooo:script'
                 script:event-name='dom:load' xlink:type='simple'
                 xlink:href='vnd.sun.star.script:Standard.M.Go?language=Basic&amp;location=document'/>
                </office:event-listeners></office:scripts>
                <office:body><office:text><text:p>Original</text:p></office:text></office:body></office:document>""");

        assertThat(textOf(convert("macro.odt", saveAs("macro.fodt", "odt")))).contains("Original");
    }

    @Test
    void refuses_the_other_formats_that_libreoffice_reads() {
        byte[] text = "\320\317\021\340 begins a compound file, but this is plain text.\n".getBytes(ISO_8859_1);

        assertThat(convert("text.doc", text).is(415).text()).contains("not an office file");
    }

    @Test
    void a_damaged_file_is_tried_once_and_leaves_no_process() throws IOException {
        byte[] cut = Arrays.copyOf(Files.readAllBytes(folder.resolve("a.odt")), 100);

        assertThat(convert("cut.odt", cut).is(415).text()).contains("damaged");
        node.directory().execute("UPDATE directory.thumbnail SET failure = 'From the row' WHERE failure IS NOT NULL");

        assertThat(files.get("cut.odt?pdf").is(415).text()).contains("From the row");
        assertThat(conversions()).isEmpty();
    }

    @Test
    void waiting_thumbnails_hold_up_neither_photos_nor_previews() throws Exception {
        files.put("photo.png", Pictures.of("png", 200, 100)).ok();
        List<CompletableFuture<Reply>> thumbnails = new ArrayList<>();
        for (int i = 0; i < 6; i++) {
            String name = "many" + i + ".rtf";
            files.put(name, "{\\rtf1 " + name + "}").ok();
            thumbnails.add(CompletableFuture.supplyAsync(() -> files.get(name + "?thumbnail=96"),
                    task -> Threads.start("thumbnail", task)));
        }
        String stopped = Long.toString(await().atMost(Duration.ofMinutes(2))
                .until(() -> conversions().findAny(), found -> found.isPresent()).orElseThrow().pid());
        run("kill", "-STOP", stopped);

        files.get("photo.png?thumbnail=96").is(200);
        convert("urgent.rtf", "{\\rtf1 Urgent}".getBytes(UTF_8)).is(200);

        run("kill", "-CONT", stopped);
        for (CompletableFuture<Reply> thumbnail : thumbnails) {
            assertThat(thumbnail.get().status()).isIn(200, 503);  // a slow machine may exceed the longest wait
        }
        assertThat(Pictures.read(files.get("many0.rtf?thumbnail=320").is(200).bytes()).getHeight()).isEqualTo(320);
    }

    /** Returns the Java processes in which an {@link OfficePdfTask} waits for LibreOffice. */
    private static Stream<ProcessHandle> conversions() {
        return ProcessHandle.current().descendants()
                .filter(process -> process.info().command().orElse("").endsWith("oosplash"))
                .flatMap(process -> process.parent().stream());
    }

    private static String sheet(String name, int rows, String cells) {
        return "<table:table table:name='" + name + "'><table:table-row table:number-rows-repeated='" + rows + "'>"
                + cells + "</table:table-row></table:table>";
    }

    private static String cells(String text, int count) {
        return ("<table:table-cell><text:p>" + text + "</text:p></table:table-cell>").repeat(count);
    }

    private static byte[] saveAs(String name, String format) throws Exception {
        run("soffice", "-env:UserInstallation=" + folder.resolve("profile").toUri(), "--convert-to", format, name);
        return Files.readAllBytes(folder.resolve(name.replaceFirst("[a-z]+$", format)));
    }

    private static void run(String... command) throws Exception {
        assertThat(new ProcessBuilder(command).directory(folder.toFile()).start().waitFor()).isZero();
    }

    private static Reply convert(String name, byte[] file) {
        files.put(name, file).ok();
        return files.get(name + "?pdf");
    }

    private static String textOf(Reply reply) throws IOException {
        try (PDDocument pdf = Loader.loadPDF(reply.is(200).bytes())) {
            return new PDFTextStripper().getText(pdf);
        }
    }
}
