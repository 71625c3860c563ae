package io.landfall.format.xlsx;

import io.landfall.format.container.ZipParts;
import io.landfall.format.sheet.BookBuilder;
import io.landfall.format.xml.XmlPartReader;
import java.io.IOException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** An Office Open XML workbook (ECMA-376). Its parts are found by their relationships. */
final class Workbook {
    private static final String MAIN_PART = "/officeDocument";
    private static final String SHEET_PART = "/worksheet";
    private static final int MAX_SHEETS = BookBuilder.MAX_SHEETS;
    private static final int MAX_NAME_LENGTH = 500;

    private final ZipParts parts;
    private final List<SheetPart> sheets = new ArrayList<>();
    private final Map<String, String> byType = new HashMap<>();
    private final Map<String, Relation> byId = new HashMap<>();
    private boolean isBinary;

    record SheetPart(String name, boolean hidden, String part) {}

    private record Relation(String type, String target) {}

    /** Reads the list of sheets, and passes the workbook's settings to a builder. */
    Workbook(ZipParts parts, BookBuilder book) throws IOException {
        this.parts = parts;
        readSheets(book);
    }

    private void readSheets(BookBuilder book) throws IOException {
        String main = relations("").values().stream()
                .filter(relation -> relation.type().endsWith(MAIN_PART))
                .map(Relation::target)
                .findFirst()
                .orElse("xl/workbook.xml");
        byId.putAll(relations(main));
        byId.values()
                .forEach(relation -> byType.putIfAbsent(
                        relation.type().substring(relation.type().lastIndexOf('/') + 1), relation.target()));
        isBinary = main.endsWith(".bin");
        if (isBinary) {
            BinaryBook.readSheets(parts, main, this, book);
            return;
        }
        try (XmlPartReader xml = open(main)) {
            while (xml.next()) {
                if (xml.starts("workbookPr")) {
                    book.from1904(xml.flag("date1904"));
                } else if (xml.starts("calcPr")) {
                    book.recalculates(xml.flag("fullCalcOnLoad"));
                } else if (xml.starts("sheet")) {
                    addSheet(
                            xml.attribute("id").orElse(""),
                            name(xml, "name"),
                            !xml.attribute("state").orElse("visible").equals("visible"));
                }
            }
        }
    }

    /** Charts and macros are no sheets of cells. */
    void addSheet(String id, String name, boolean hidden) {
        Relation relation = byId.get(id);
        if (relation != null && relation.type().endsWith(SHEET_PART) && sheets.size() <= MAX_SHEETS) {
            sheets.add(new SheetPart(shortened(name), hidden, relation.target()));
        }
    }

    /** Whether its parts have binary records in place of XML. */
    boolean isBinary() {
        return isBinary;
    }

    private static String name(XmlPartReader xml, String attribute) {
        return shortened(xml.attribute(attribute).orElse(""));
    }

    private static String shortened(String name) {
        return name.substring(0, Math.min(name.length(), MAX_NAME_LENGTH));
    }

    /** The relationships of a part, by id. */
    private Map<String, Relation> relations(String part) throws IOException {
        int slash = part.lastIndexOf('/') + 1;
        String folder = part.substring(0, slash);
        String path = folder + "_rels/" + part.substring(slash) + ".rels";
        Map<String, Relation> relations = new HashMap<>();
        if (!parts.has(path)) {
            return relations;
        }
        try (XmlPartReader xml = open(path)) {
            while (xml.next()) {
                if (xml.starts("Relationship")
                        && !xml.attribute("TargetMode").orElse("").equals("External")
                        && relations.size() < 2 * MAX_SHEETS) {
                    relations.put(
                            name(xml, "Id"), new Relation(name(xml, "Type"), resolved(folder, name(xml, "Target"))));
                }
            }
        }
        return relations;
    }

    /** Resolves a target relative to a folder in the package. The result always names a part of the package. */
    private static String resolved(String folder, String target) {
        if (target.startsWith("/")) {
            return target.substring(1);
        }
        List<String> steps = new ArrayList<>(List.of((folder + target).split("/")));
        for (int i = 0; i < steps.size(); ) {
            if (steps.get(i).equals("..")) {
                steps.remove(i);
                if (i > 0) {
                    steps.remove(--i);
                }
            } else if (steps.get(i).equals(".") || steps.get(i).isEmpty()) {
                steps.remove(i);
            } else {
                i++;
            }
        }
        return String.join("/", steps);
    }

    List<SheetPart> sheets() {
        return sheets;
    }

    /** The name of the workbook's part of a type, such as {@code styles}. Some writers omit the relationship of the texts. */
    Optional<String> part(String type) {
        return Optional.of(byType.getOrDefault(type, type.equals("sharedStrings") ? "xl/sharedStrings.xml" : ""))
                .filter(parts::has);
    }

    XmlPartReader open(String part) throws IOException {
        return new XmlPartReader(parts.open(part));
    }
}
