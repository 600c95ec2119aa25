package apidrive.parser.text;

import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import javax.xml.stream.XMLStreamException;

/** Reads the files of Word and PowerPoint, which use the same names for paragraphs and tables (ECMA-376). */
record OpenXmlText(OfficeArchive archive, TextBuilder text) {
    private static final List<String> PARTS_AFTER_BODY = List.of("footnotes", "endnotes", "header", "footer");

    void readDocument(String main) throws IOException {
        archive.read(main, this::visit);
        for (String type : PARTS_AFTER_BODY) {
            readRelated(main, type);
        }
    }

    /** Reads the slides in the order of the show, each with its notes. */
    void readSlides(String main) throws IOException {
        Map<String, OfficeArchive.Relationship> parts = archive.relationships(main);
        List<String> ids = new ArrayList<>();
        archive.read(main, root -> root.readAll("sldId", slide -> ids.add(slide.relationshipId())));
        ids.retainAll(parts.keySet());
        for (String id : ids) {
            archive.read(parts.get(id).part(), this::visit);
            readRelated(parts.get(id).part(), "notesSlide");
        }
    }

    private void readRelated(String part, String type) throws IOException {
        for (String related : archive.related(part, type)) {
            archive.read(related, this::visit);
        }
    }

    private void visit(XmlElement element) throws XMLStreamException {
        switch (element.name()) {
            case "t" -> element.readText(text::append);
            case "tab", "ptab" -> text.addTabs(1);
            case "br", "cr" -> text.endLine();
            case "noBreakHyphen" -> text.append("-");
            case "p", "tbl" -> {
                text.endParagraph();
                element.readChildren(this::visit);
                text.endParagraph();
            }
            case "tr" -> {
                element.readChildren(this::visit);
                text.endLine();
            }
            case "tc" -> {
                text.startCell();
                element.readChildren(this::visit);
                text.endCell();
            }
            // Tab stops, removed text, slide numbers, pronunciations, and the second copy of a text box.
            case "pPr", "del", "moveFrom", "fld", "rt", "Fallback" -> { }
            default -> element.readChildren(this::visit);
        }
    }
}
