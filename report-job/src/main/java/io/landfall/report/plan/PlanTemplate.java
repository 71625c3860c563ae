package io.landfall.report.plan;

import io.landfall.contract.form.saved.ReportPlan;
import io.landfall.contract.message.Message;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.math.BigInteger;
import java.util.Collections;
import java.util.List;
import java.util.Objects;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.apache.poi.xwpf.usermodel.XWPFDocument;
import org.apache.poi.xwpf.usermodel.XWPFParagraph;
import org.apache.xmlbeans.XmlCursor;
import org.openxmlformats.schemas.wordprocessingml.x2006.main.CTPageSz;
import org.openxmlformats.schemas.wordprocessingml.x2006.main.CTRow;
import org.openxmlformats.schemas.wordprocessingml.x2006.main.CTTbl;
import org.openxmlformats.schemas.wordprocessingml.x2006.main.CTTc;
import org.openxmlformats.schemas.wordprocessingml.x2006.main.STPageOrientation;

/**
 * Makes a plan's template out of {@code blank.<language>.docx}. Its first table is the model: a head, a line and a total, each with a
 * cell for a name and one for a number.
 */
final class PlanTemplate {
    /** Widths are in twentieths of a point. */
    private static final int PAGE_WIDTH = 9_900;

    private static final int FIGURE_WIDTH = 1_900;
    private static final int MIN_NAME_WIDTH = 1_500;
    private static final int NARROW_WIDTH = 1_400;
    private static final int LANDSCAPE_WIDTH = 14_830;
    private static final int PERIOD_WIDTH = 1_650;

    private final ReportPlan plan;
    private final List<String> figures;
    private final int groups;
    private final int figureWidth;

    PlanTemplate(ReportPlan plan, List<String> figures) {
        this.plan = plan;
        this.figures = figures;
        this.groups = plan.groups().size();
        this.figureWidth = Math.min(FIGURE_WIDTH, (PAGE_WIDTH - MIN_NAME_WIDTH) / figures.size());
    }

    /** Takes the headers of the groups, followed by those of the figures. */
    byte[] write(String title, List<String> subtitles, List<String> headers) throws IOException {
        try (InputStream blank = Objects.requireNonNull(
                        PlanTemplate.class.getResourceAsStream("blank." + plan.language() + ".docx"));
                XWPFDocument document = new XWPFDocument(blank)) {
            document.getParagraphArray(0).getRuns().get(0).setText(title, 0);
            XWPFParagraph period = document.getParagraphArray(1);
            subtitles.forEach(text -> insert(document, period.getCTP().newCursor(), text));
            if (plan.chart() == ReportPlan.Chart.NONE) {
                document.removeBodyElement(document.getPosOfParagraph(document.getParagraphs().stream()
                        .filter(paragraph -> paragraph.getText().startsWith("{{chart."))
                        .findFirst()
                        .orElseThrow()));
            }
            if (plan.across().isPresent()) {
                fillAcross(document, headers);
            } else {
                fill(document.getTableArray(0).getCTTbl(), headers);
            }
            ByteArrayOutputStream bytes = new ByteArrayOutputStream();
            document.write(bytes);
            return bytes.toByteArray();
        }
    }

    /** Inserts a paragraph before a cursor, and closes that. */
    private static void insert(XWPFDocument document, XmlCursor cursor, String text) {
        try (cursor) {
            document.insertNewParagraph(cursor).createRun().setText(text);
        }
    }

    /** On landscape pages, a table for each block of periods. In it each figure has a title, its lines and its totals. */
    private void fillAcross(XWPFDocument document, List<String> headers) {
        CTPageSz page = document.getDocument().getBody().getSectPr().getPgSz();
        Object height = page.getH();
        page.setH(page.getW());
        page.setW(height);
        page.setOrient(STPageOrientation.LANDSCAPE);
        CTTbl table = document.getTableArray(0).getCTTbl();
        document.getTableArray(0).setWidth(LANDSCAPE_WIDTH);
        insert(document, table.newCursor(), "{{#blocks}}");
        for (String text : List.of("{{/blocks}}", "")) { // Word joins tables that have no paragraph between them
            XmlCursor below = table.newCursor();
            below.toNextSibling();
            insert(document, below, text);
        }
        CTRow head = take(table);
        CTRow line = take(table);
        CTRow total = take(table);
        List<String> periods = Stream.concat(
                        AcrossQueries.PLACES.stream()
                                .map(place -> "{{|place" + place + "}}{{blocks.period_" + place + "}}"),
                        Stream.of(Message.of("figures.all-periods").in(plan.language())))
                .toList();
        setColumns(table, periods.size());
        add(table, head, headers.get(0), periods);
        for (int i = 0; i < figures.size(); i++) {
            List<String> columns = AcrossQueries.columns(figures.get(i));
            add(table, total, headers.get(groups + i), Collections.nCopies(columns.size(), ""))
                    .getTcList()
                    .forEach(cell -> cell.getPArray(0).getPPr().addNewKeepNext());
            add(table, line, "{{across.name}}", marks("across", columns));
            add(table, total, "{{across_totals.name}}", marks("across_totals", columns));
        }
    }

    private void setColumns(CTTbl table, int numbers) {
        table.getTblGrid().getGridColList().clear();
        IntStream.rangeClosed(0, numbers)
                .forEach(column -> table.getTblGrid().addNewGridCol().setW(width(column)));
    }

    /** With two groups, each of the first is a bold row with its own figures above its lines. */
    private void fill(CTTbl table, List<String> headers) {
        CTRow head = take(table);
        CTRow line = take(table);
        CTRow total = take(table);
        setColumns(table, figures.size());
        add(table, head, String.join(" / ", headers.subList(0, groups)), headers.subList(groups, headers.size()));
        if (groups == 1) {
            add(table, line, "{{groups.name}}", marks("groups"));
        } else {
            List<String> empty = Collections.nCopies(figures.size(), "");
            add(table, line, "{{#groups}}", empty);
            add(table, total, "{{groups.name}}", marks("groups"))
                    .getTcList()
                    .forEach(cell -> cell.getPArray(0).getPPr().addNewKeepNext());
            add(table, line, "{{lines.name}}", marks("lines"))
                    .getTcArray(0)
                    .getPArray(0)
                    .getPPr()
                    .addNewInd()
                    .setLeft(BigInteger.valueOf(170));
            add(table, line, "{{/groups}}", empty);
        }
        add(table, total, "{{" + PlanQueries.UNIT_TOTALS + ".name}}", marks(PlanQueries.UNIT_TOTALS));
        add(table, total, Message.of("builder.total").in(plan.language()), marks("total"));
    }

    private static CTRow take(CTTbl table) {
        CTRow row = (CTRow) table.getTrArray(0).copy();
        table.removeTr(0);
        return row;
    }

    private List<String> marks(String query) {
        return marks(query, figures);
    }

    private static List<String> marks(String query, List<String> columns) {
        return columns.stream()
                .map(column -> "{{" + query + "." + column + "}}")
                .toList();
    }

    private CTRow add(CTTbl table, CTRow model, String name, List<String> values) {
        CTRow row = table.addNewTr();
        row.setTrPr(model.getTrPr());
        for (int column = 0; column <= values.size(); column++) {
            CTTc cell = row.addNewTc();
            cell.set(model.getTcArray(Math.min(column, 1)));
            cell.getTcPr().getTcW().setW(width(column));
            cell.getPArray(0).getRArray(0).getTArray(0).setStringValue(column == 0 ? name : values.get(column - 1));
        }
        return row;
    }

    /** Sums have the most digits. */
    private int width(ReportPlan.Figure figure) {
        return figure.aggregate() == ReportPlan.Aggregate.SUM ? figureWidth : NARROW_WIDTH;
    }

    private BigInteger width(int column) {
        if (plan.across().isPresent()) {
            return BigInteger.valueOf(
                    column == 0 ? LANDSCAPE_WIDTH - (AcrossQueries.PLACES.size() + 1L) * PERIOD_WIDTH : PERIOD_WIDTH);
        }
        int width = column == 0
                ? PAGE_WIDTH - plan.figures().stream().mapToInt(this::width).sum()
                : width(plan.figures().get(column - 1));
        return BigInteger.valueOf(width);
    }
}
