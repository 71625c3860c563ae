package io.landfall.reading.form;

import io.landfall.format.record.Row;
import io.landfall.format.sheet.Sheet;
import java.io.IOException;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.stream.IntStream;

/** Recognises a form on sheets that are too large to be searched. As a plain table, it would lose sections or mix their columns. */
public final class LargeSheets {
    /** Captions and line codes stand at the left. */
    private static final int COLUMNS = 20;

    /** Enough for a section of the greatest length, and the head of the next one. */
    private static final int ROWS = 300;

    private LargeSheets() {}

    /** Refuses a workbook with several captioned tables that have line codes, if one of them begins on such a sheet. */
    public static void refuseForm(FormBook book) throws IOException {
        Set<String> captions = new HashSet<>();
        book.parts().stream()
                .filter(part ->
                        PartRows.namesSection(part.name()) && part.code().isPresent())
                .forEach(part -> captions.add(part.name()));
        for (Sheet sheet : book.tooLong()) {
            if (captions.addAll(captionsOn(sheet)) && captions.size() > 1) {
                throw FormBook.tooLarge(sheet);
            }
        }
    }

    private static Set<String> captionsOn(Sheet sheet) throws IOException {
        Set<String> captions = new HashSet<>();
        String caption = "";
        for (Row row :
                sheet.grid(IntStream.range(0, COLUMNS).toArray(), 1, false).first(ROWS, Integer.MAX_VALUE)) {
            List<String> texts = row.texts();
            if (texts.size() == 1 && PartRows.namesSection(texts.get(0))) {
                caption = texts.get(0);
            } else if (!caption.isEmpty() && texts.stream().anyMatch(PartRows::namesLineCodes)) {
                captions.add(caption);
            }
        }
        return captions;
    }
}
