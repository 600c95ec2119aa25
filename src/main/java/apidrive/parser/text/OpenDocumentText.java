package apidrive.parser.text;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.IOException;
import java.io.InputStream;
import javax.xml.stream.XMLStreamException;

/** Reads the texts, spreadsheets, presentations and drawings of OpenDocument, as LibreOffice writes them. */
record OpenDocumentText(OfficeArchive archive, TextBuilder text) {
    private static final String MANIFEST = "META-INF/manifest.xml";
    private static final String CONTENT = "content.xml";
    private static final int MAX_MANIFEST_BYTES = 1 << 20;

    /** Does not parse the manifest, because that of older files is well-formed only with its DTD. */
    static boolean isEncrypted(OfficeArchive archive) throws IOException {
        try (InputStream manifest = archive.has(MANIFEST) ? archive.open(MANIFEST) : InputStream.nullInputStream()) {
            return new String(manifest.readNBytes(MAX_MANIFEST_BYTES), UTF_8).contains("encryption-data");
        }
    }

    void read() throws IOException {
        boolean hasOnlyStyles = archive.has(MANIFEST) && !archive.has(CONTENT);
        if (!hasOnlyStyles) {
            archive.read(CONTENT, root -> root.readAll("body", this::readContent));
        }
    }

    private void readContent(XmlElement element) throws XMLStreamException {
        element.readContent(this::visit, text::appendCollapsed);
    }

    private void visit(XmlElement element) throws XMLStreamException {
        switch (element.name()) {
            case "s" -> text.appendCollapsed(" ");
            case "tab" -> text.addTabs(1);
            case "line-break" -> text.endLine();
            case "p", "h", "table" -> {
                text.endParagraph();
                readContent(element);
                text.endParagraph();
            }
            case "spreadsheet" -> element.readAll("table", this::readSheet);
            case "table-row" -> readRow(element);
            case "table-cell", "covered-table-cell" -> readCell(element);
            case "frame" -> element.readChildren(this::visitInFrame);
            case "tracked-changes", "annotation", "note-citation", "page-number", "ruby-text", "binary-data",
                    "index-title-template" -> { }
            default -> readContent(element);
        }
    }

    /** Skips pictures and their descriptions. */
    private void visitInFrame(XmlElement element) throws XMLStreamException {
        if (element.name().equals("text-box") || element.name().equals("table")) {
            visit(element);
        }
    }

    private void readSheet(XmlElement sheet) throws XMLStreamException {
        text.endParagraph();
        text.append(sheet.attribute("name"));
        text.endLine();
        readContent(sheet);
    }

    /** Equal rows are stored once, with their number. Most sheets end in a million empty ones. */
    private void readRow(XmlElement row) throws XMLStreamException {
        int count = row.number("number-rows-repeated", 1);
        int start = text.length();
        row.readChildren(this::visit);
        text.endLine();
        repeat(text.since(start).replace("\n", ""), count - 1, text::endLine);
    }

    private void readCell(XmlElement cell) throws XMLStreamException {
        int count = cell.number("number-columns-repeated", 1);
        int start = text.length();
        text.startCell();
        cell.readChildren(this::visit);
        text.endCell();
        String value = text.since(start).strip();
        if (value.isEmpty()) {
            text.addTabs(count - 1);
        }
        repeat(value, count - 1, () -> text.addTabs(1));
    }

    private void repeat(String value, int count, Runnable separator) {
        for (int i = 0; i < count && !value.isEmpty(); i++) {
            text.append(value);
            separator.run();
        }
    }
}
