package apidrive.parser.text;

import java.io.IOException;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import javax.xml.stream.XMLStreamException;

/** Reads an Excel file: the name of each sheet, and then its rows. A formula appears as its last result. */
final class WorkbookText {
    private static final int LETTERS = 26;

    private final OfficeArchive archive;
    private final TextBuilder text;
    private final List<String> sharedStrings = new ArrayList<>();
    private final Map<String, String> sheetNames = new LinkedHashMap<>();
    private final NumberFormats numbers;
    private int lastColumn;

    WorkbookText(OfficeArchive archive, TextBuilder text, NumberFormats numbers) {
        this.archive = archive;
        this.text = text;
        this.numbers = numbers;
    }

    void read(String main) throws IOException {
        archive.read(main, root -> root.readChildren(this::readWorkbookSection));
        for (String part : archive.related(main, "sharedStrings")) {
            archive.read(part, root -> root.readAll("si", item -> sharedStrings.add(valueOf(item))));
        }
        for (String part : archive.related(main, "styles")) {
            archive.read(part, numbers::readStyles);
        }
        Map<String, OfficeArchive.Relationship> parts = archive.relationships(main);
        sheetNames.keySet().retainAll(parts.keySet());
        for (Map.Entry<String, String> sheet : sheetNames.entrySet()) {
            text.endParagraph();
            text.append(sheet.getValue());
            archive.read(parts.get(sheet.getKey()).part(), root -> root.readAll("row", this::readRow));
        }
    }

    private void readWorkbookSection(XmlElement section) throws XMLStreamException {
        if (section.name().equals("workbookPr") && section.attribute("date1904").matches("1|true")) {
            numbers.countDaysFrom1904();
        }
        section.readAll("sheet", sheet -> sheetNames.put(sheet.relationshipId(), sheet.attribute("name")));
    }

    private void readRow(XmlElement row) throws XMLStreamException {
        text.endLine();
        lastColumn = 0;
        row.readAll("c", cell -> {
            int column = Math.max(lastColumn + 1, columnOf(cell.attribute("r")));
            text.addTabs(column - lastColumn - 1);
            lastColumn = column;
            text.startCell();
            text.append(textOf(cell));
            text.endCell();
        });
    }

    private String textOf(XmlElement cell) throws XMLStreamException {
        String type = cell.attribute("t");
        int style = cell.number("s", 0);
        String value = valueOf(cell);
        return value.isEmpty() ? value : switch (type) {
            case "s" -> sharedStrings.get(Integer.parseInt(value.strip()));
            case "b" -> value.equals("0") ? "FALSE" : "TRUE";
            case "", "n" -> numbers.format(value, style);
            default -> value;
        };
    }

    /** Joins the runs of a cell or shared string, without formulas and pronunciations. */
    private static String valueOf(XmlElement element) throws XMLStreamException {
        StringBuilder value = new StringBuilder();
        element.readChildren(child -> {
            switch (child.name()) {
                case "v", "t" -> child.readText(value::append);
                case "is", "r" -> value.append(valueOf(child));
                default -> { }
            }
        });
        return value.toString().replace("_x000D_", "");  // Excel's escape for a carriage return
    }

    /** Returns 1 for A7 and 27 for AA7; 0 for an empty reference. */
    private static int columnOf(String reference) {
        return reference.chars().takeWhile(Character::isLetter)
                .reduce(0, (column, letter) -> column * LETTERS + letter - 'A' + 1);
    }
}
