package io.landfall.report.excel;

import io.landfall.report.excel.RowLayout.Copy;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.UnaryOperator;
import java.util.stream.IntStream;
import org.apache.poi.ss.util.CellAddress;
import org.apache.poi.ss.util.CellRangeAddress;
import org.apache.poi.xssf.usermodel.XSSFComment;
import org.apache.poi.xssf.usermodel.XSSFDrawing;
import org.apache.poi.xssf.usermodel.XSSFSheet;
import org.apache.poi.xssf.usermodel.XSSFTable;
import org.w3c.dom.Element;
import org.w3c.dom.Node;

/** Moves what belongs to the rows of a sheet and is stored apart from them. */
final class SheetSettings {
    private final XSSFSheet sheet;
    private final RowLayout layout;
    private final References references;

    SheetSettings(XSSFSheet sheet, RowLayout layout, References references) {
        this.sheet = sheet;
        this.layout = layout;
        this.references = references;
    }

    /** Moves everything; {@code edges} fills the texts of headers and footers. */
    void move(UnaryOperator<String> edges) {
        mergedCells();
        pageBreaks();
        comments();
        visit(sheet.getCTWorksheet().getDomNode(), element -> setting(element, edges));
        for (XSSFTable table : sheet.getTables()) {
            visit(table.getCTTable().getDomNode(), element -> attribute(element, "ref", references::outside));
            table.updateReferences();
        }
        XSSFDrawing drawing = sheet.getDrawingPatriarch();
        if (drawing != null) {
            visit(drawing.getCTDrawing().getDomNode(), this::anchor);
            drawing.getCharts().forEach(chart -> visit(chart.getCTChartSpace().getDomNode(), this::series));
        }
    }

    private void mergedCells() {
        List<CellRangeAddress> merged = sheet.getMergedRegions();
        sheet.removeMergedRegions(IntStream.range(0, merged.size()).boxed().toList());
        for (CellRangeAddress cells : merged) {
            int done = -1;
            for (Copy top : layout.copies(cells.getFirstRow(), List.of())) {
                if (top.index() > done) {
                    done = layout.runs(cells.getFirstRow(), cells.getLastRow(), top.within())
                            .get(0)
                            .last();
                    CellRangeAddress copy =
                            new CellRangeAddress(top.index(), done, cells.getFirstColumn(), cells.getLastColumn());
                    if (copy.getNumberOfCells() > 1) {
                        sheet.addMergedRegionUnsafe(copy); // the safe one compares it with all others
                    }
                }
            }
        }
    }

    /** A break below a row follows each run of its copies. */
    private void pageBreaks() {
        int[] breaks = sheet.getRowBreaks();
        IntStream.of(breaks).forEach(sheet::removeRowBreak);
        IntStream.of(breaks)
                .flatMap(row -> layout.copies(row, List.of()).isEmpty()
                        ? IntStream.of(layout.last(row, List.of()))
                        : layout.runs(row, row, List.of()).stream().mapToInt(RowLayout.Run::last))
                .sorted()
                .forEach(sheet::setRowBreak);
    }

    /** POI finds a comment by its cell, so none may land on another that has not moved yet. */
    private void comments() {
        Map<CellAddress, XSSFComment> comments = sheet.getCellComments();
        comments.forEach((cell, comment) -> comment.setRow(RowLayout.LAST_ROW / 2 + cell.getRow()));
        comments.forEach((cell, comment) -> comment.setRow(layout.first(cell.getRow(), List.of())));
    }

    private void setting(Element element, UnaryOperator<String> edges) {
        switch (element.getLocalName()) {
            case "conditionalFormatting", "dataValidation", "ignoredError", "protectedRange" ->
                attribute(element, "sqref", ranges -> references.allCopies(ranges, " "));
            case "sqref" -> text(element, ranges -> references.allCopies(ranges, " "));
            case "autoFilter", "hyperlink", "sortState", "sortCondition" -> {
                attribute(element, "ref", references::outside);
                attribute(element, "location", references::outside);
            }
            case "formula", "formula1", "formula2", "f" -> text(element, references::outside);
            case "pane" -> {
                if (element.getAttribute("state").startsWith("frozen")) {
                    attribute(element, "ySplit", this::row);
                    attribute(element, "topLeftCell", references::outside);
                }
            }
            case "oddHeader", "oddFooter", "evenHeader", "evenFooter", "firstHeader", "firstFooter" ->
                text(element, edges);
            default -> {}
        }
    }

    private String row(String index) {
        return Integer.toString(layout.first((int) Double.parseDouble(index), List.of()));
    }

    /** A picture moves with its upper corner and keeps its number of rows. */
    private void anchor(Element element) {
        if (element.getLocalName().endsWith("CellAnchor")) {
            List<Element> rows = new ArrayList<>();
            visit(element, rows::add);
            rows.removeIf(part -> !part.getLocalName().equals("row"));
            int top = Integer.parseInt(rows.get(0).getFirstChild().getNodeValue());
            int distance = layout.first(top, List.of()) - top;
            rows.forEach(row -> text(row, index -> Integer.toString(Integer.parseInt(index) + distance)));
        }
    }

    /** Without the template's cached values, programs draw a chart from its cells. */
    private void series(Element element) {
        if (element.getLocalName().equals("f")) {
            text(element, range -> {
                String all = references.allCopies(range, ",");
                return all.equals(references.allCopies(range, "")) || all.startsWith("(") ? all : "(" + all + ")";
            });
        } else if (element.getLocalName().endsWith("Cache")) {
            element.getParentNode().removeChild(element);
        }
    }

    private static void attribute(Element element, String name, UnaryOperator<String> change) {
        if (element.hasAttribute(name)) {
            element.setAttribute(name, change.apply(element.getAttribute(name)));
        }
    }

    private static void text(Element element, UnaryOperator<String> change) {
        Node text = element.getFirstChild();
        if (text != null && text.getNodeType() == Node.TEXT_NODE) {
            text.setNodeValue(change.apply(text.getNodeValue()));
        }
    }

    /** Visits all elements but rows and merged cells. */
    private static void visit(Node node, Consumer<Element> visitor) {
        Node child = node.getFirstChild();
        while (child != null) {
            Node next = child.getNextSibling();
            if (child instanceof Element element
                    && !Set.of("sheetData", "mergeCells").contains(element.getLocalName())) {
                visit(element, visitor);
                visitor.accept(element);
            }
            child = next;
        }
        if (node instanceof Element root && root.getLocalName().equals("table")) {
            visitor.accept(root);
        }
    }
}
