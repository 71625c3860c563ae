package io.landfall.report.consolidation;

import io.landfall.contract.dataset.ContractKeys;
import io.landfall.report.calculation.Calculation;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import java.util.stream.StreamSupport;
import org.apache.poi.ss.usermodel.CellType;
import org.apache.poi.ss.usermodel.Sheet;
import org.apache.poi.ss.usermodel.SheetVisibility;
import org.apache.poi.ss.usermodel.Workbook;

/** One filled form of a sender: its tables, and the title pages and pictures that belong to them. */
final class SentBook {
    /** A title page has codes and dates. A sheet with more numbers has a table that was not read. */
    private static final int MAX_TITLE_NUMBERS = 12;

    private final List<SentForm> tables;
    private final List<SentForm> titlePages = new ArrayList<>();
    private final Map<Sheet, List<SheetPicture>> pictures = new HashMap<>();

    /** Takes at least one table, all of one file. */
    SentBook(List<SentForm> tables) {
        this.tables = List.copyOf(tables);
        tables.stream().flatMap(table -> table.sheet().stream()).forEach(this::readPictures);
        if (!first().contract().get(ContractKeys.FORM_SECTIONS).all().isEmpty()) {
            first().sheet().map(Sheet::getWorkbook).ifPresent(this::readTitlePages);
        }
    }

    private void readPictures(Sheet sheet) {
        pictures.computeIfAbsent(sheet, SheetPicture::on);
    }

    private void readTitlePages(Workbook workbook) {
        for (Sheet sheet : workbook) {
            long numbers = StreamSupport.stream(sheet.spliterator(), false)
                    .flatMap(row -> StreamSupport.stream(row.spliterator(), false))
                    .filter(cell -> Calculation.type(cell) == CellType.NUMERIC)
                    .count();
            if (!pictures.containsKey(sheet)
                    && numbers <= MAX_TITLE_NUMBERS
                    && workbook.getSheetVisibility(workbook.getSheetIndex(sheet)) == SheetVisibility.VISIBLE) {
                titlePages.add(first().titlePage(sheet));
                readPictures(sheet);
            }
        }
    }

    List<SentForm> tables() {
        return tables;
    }

    SentForm first() {
        return tables.get(0);
    }

    /** The sheets without a table of a form with sections. */
    List<SentForm> titlePages() {
        return titlePages;
    }

    /** The tables and title pages of another form, if there is one. Only files of one kind can be compared: the others have a row of the title in one text. */
    List<SentForm> comparable(List<SentBook> all) {
        return all.stream()
                .filter(other -> !other.equals(this)
                        && other.first().sheet().isPresent() == first().sheet().isPresent())
                .limit(1)
                .flatMap(other -> Stream.concat(other.tables.stream(), other.titlePages.stream()))
                .toList();
    }

    /** Those of a sheet that another sender's form has too, such as a logo. Any other may show a signature or old figures. */
    List<SheetPicture> sharedPictures(Sheet sheet, List<SentBook> all) {
        List<SheetPicture> ofOthers = all.stream()
                .filter(other -> !other.first().sender().equals(first().sender()))
                .flatMap(other -> other.pictures.values().stream())
                .flatMap(List::stream)
                .toList();
        return pictures.getOrDefault(sheet, List.of()).stream()
                .filter(picture -> ofOthers.stream().anyMatch(picture::showsSame))
                .toList();
    }
}
