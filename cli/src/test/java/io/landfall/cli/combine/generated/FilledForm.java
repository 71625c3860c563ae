package io.landfall.cli.combine.generated;

import java.io.IOException;
import java.io.OutputStream;
import java.math.BigDecimal;
import java.math.RoundingMode;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.apache.poi.ss.usermodel.Row;
import org.apache.poi.xssf.usermodel.XSSFSheet;
import org.apache.poi.xssf.usermodel.XSSFWorkbook;

/** The workbook that one sender fills in for one month. Each section has a total of its parts, and may have a column of ratios. */
final class FilledForm {
    static final int YEAR = 2025;
    private static final List<String> MONTHS = List.of("январь", "февраль", "март");

    final Layout layout;
    final int month;
    final List<Section> sections = new ArrayList<>();
    String sender;

    /** What all forms of a folder share. */
    record Layout(boolean hasSheets, boolean hasCodes, boolean isTotalFirst) {}

    /** The words of a section. Of its {@code parts}, a form uses the first ones. */
    record Topic(String name, String total, String count, String amount, String ratio, List<String> parts) {}

    /** @param line the label under which the figures belong in the totals */
    record Part(String line, String label, int code, long count, long amount) {}

    static final class Section {
        final Topic topic;
        final int code;
        final boolean hasRatio;
        final List<Part> parts = new ArrayList<>();
        boolean isInThousands;
        long errorOfSum;
        long errorOfRatio;

        Section(Topic topic, int code, boolean hasRatio) {
            this.topic = topic;
            this.code = code;
            this.hasRatio = hasRatio;
        }

        Part total() {
            return new Part(
                    topic.total(),
                    topic.total(),
                    code,
                    parts.stream().mapToLong(Part::count).sum(),
                    parts.stream().mapToLong(Part::amount).sum());
        }
    }

    FilledForm(Layout layout, String sender, int month) {
        this.layout = layout;
        this.sender = sender;
        this.month = month;
    }

    static BigDecimal ratio(BigDecimal amount, BigDecimal count) {
        return amount.divide(count, 2, RoundingMode.HALF_UP);
    }

    String fileName() {
        return "Отчёт " + sender + " " + MONTHS.get(month - 1) + " " + YEAR + ".xlsx";
    }

    void write(Path file) throws IOException {
        try (XSSFWorkbook book = new XSSFWorkbook();
                OutputStream out = Files.newOutputStream(file)) {
            XSSFSheet sheet = book.createSheet("Форма");
            add(sheet, "Сведения о работе филиала");
            add(sheet, "за " + MONTHS.get(month - 1) + " " + YEAR + " г.");
            add(sheet, "Филиал:", sender);
            add(sheet);
            for (int i = 0; i < sections.size(); i++) {
                if (i > 0 && layout.hasSheets()) {
                    sheet = book.createSheet("Раздел " + (i + 1));
                }
                if (sections.size() > 1) {
                    add(
                            sheet,
                            "Раздел " + (i + 1) + ". " + sections.get(i).topic.name());
                }
                write(sheet, sections.get(i));
                add(sheet);
            }
            add(sheet, "Руководитель", "Орлова Н. П.");
            book.write(out);
        }
    }

    private void write(XSSFSheet sheet, Section section) {
        Topic topic = section.topic;
        List<String> headers = new ArrayList<>(List.of(
                "Показатель", topic.count(), topic.amount() + (section.isInThousands ? ", тыс. руб." : ", руб.")));
        if (layout.hasCodes()) {
            headers.add(1, "Код строки");
        }
        if (section.hasRatio) {
            headers.add(topic.ratio() + ", руб.");
        }
        add(sheet, headers.toArray(String[]::new));
        if (layout.isTotalFirst()) {
            writeTotal(sheet, section, sheet.getLastRowNum() + 3);
        }
        int first = sheet.getLastRowNum() + 2;
        section.parts.forEach(part -> write(sheet, section, part, 0));
        if (!layout.isTotalFirst()) {
            writeTotal(sheet, section, first);
        }
    }

    /** @param first the number of the first part's row, from 1 */
    private void writeTotal(XSSFSheet sheet, Section section, int first) {
        Part sum = section.total();
        Part typed = new Part(sum.line(), sum.label(), sum.code(), sum.count(), sum.amount() + section.errorOfSum);
        Row row = write(sheet, section, typed, section.errorOfRatio);
        int last = first + section.parts.size() - 1;
        for (int column = counts(); column <= counts() + (section.errorOfSum == 0 ? 1 : 0); column++) {
            row.getCell(column).setCellFormula("SUM(" + letter(column) + first + ":" + letter(column) + last + ")");
        }
    }

    private Row write(XSSFSheet sheet, Section section, Part part, long errorOfRatio) {
        Row row = layout.hasCodes() ? add(sheet, part.label(), String.valueOf(part.code())) : add(sheet, part.label());
        BigDecimal amount = BigDecimal.valueOf(part.amount());
        row.createCell(counts()).setCellValue((double) part.count());
        row.createCell(counts() + 1)
                .setCellValue(
                        amount.movePointLeft(section.isInThousands ? 3 : 0).doubleValue());
        if (section.hasRatio) {
            BigDecimal ratio = ratio(amount, BigDecimal.valueOf(part.count())).add(BigDecimal.valueOf(errorOfRatio));
            row.createCell(counts() + 2).setCellValue(ratio.doubleValue());
            int number = row.getRowNum() + 1;
            if (errorOfRatio == 0) {
                row.getCell(counts() + 2)
                        .setCellFormula("ROUND(" + letter(counts() + 1) + number
                                + (section.isInThousands ? "*1000/" : "/") + letter(counts()) + number + ",2)");
            }
        }
        return row;
    }

    /** The index of the first column of figures. */
    private int counts() {
        return layout.hasCodes() ? 2 : 1;
    }

    private static String letter(int column) {
        return String.valueOf((char) ('A' + column));
    }

    private static Row add(XSSFSheet sheet, String... texts) {
        Row row = sheet.createRow(sheet.getLastRowNum() + 1);
        for (int i = 0; i < texts.length; i++) {
            row.createCell(i).setCellValue(texts[i]);
        }
        return row;
    }
}
