package io.landfall.drafting.sample;

import io.landfall.contract.dataset.FileFormat;
import io.landfall.format.container.Container;
import io.landfall.format.csv.TextSource;
import io.landfall.format.record.Row;
import io.landfall.format.source.ContentLimits;
import io.landfall.format.source.UnreadableFileException;
import io.landfall.reading.decision.Decisions;
import io.landfall.reading.header.TextHead;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Predicate;

/** Reads the wanted rows of a long text, wherever they are. */
public final class SomeRows {
    private static final int HEAD_BYTES = 256 << 10;

    /** Bounds the memory if many rows are equal. */
    private static final int MAX_CHARACTERS = 8 << 20;

    private SomeRows() {}

    /** Whether {@link FileSample#withMoreRows} would read only the start of a file. */
    public static boolean areNeededOf(FileSample file) {
        return file.file().original().length() > SampleSize.COMPARED.bytes();
    }

    /** Whether a file is one text without marks. */
    public static boolean canBeReadOf(FileSample file) {
        return file.found().format() == FileFormat.CSV
                && file.tables().size() == 1
                && file.marks().isEmpty();
    }

    /** Its table with these rows; empty if the file does not read in the same way again. */
    public static Optional<FileSample.Table> of(FileSample file, Predicate<Row> wanted) throws IOException {
        FileSample.Table table = file.tables().get(0);
        List<String> names = table.found().names();
        try (Container container = Container.open(file.file().original(), ContentLimits.DEFAULT)) {
            int entry = FileSample.largestTable(container, List.of());
            TextHead head = TextHead.guess(
                    new TextEnds(container, entry, HEAD_BYTES).head(),
                    table.found().dialect().charset(),
                    new Decisions(Map.of(), DraftAsker::likeliest));
            if (!head.frame().names().equals(names)) {
                return Optional.empty();
            }
            TextSource start = head.text();
            Excerpt.Builder rows = new Excerpt.Builder(MAX_CHARACTERS);
            new TextSource(() -> container.open(entry), start.charset(), start.syntax(), start.declared())
                    .grid(head.frame().bodyLine())
                    .read(row -> row.misquoted() || row.extent() > names.size() || !wanted.test(row) || rows.add(row));
            Excerpt some = new Excerpt(
                    rows.build().head(),
                    table.rows().tail(),
                    false,
                    table.rows().rows());
            return Optional.of(new FileSample.Table(table.found(), table.columns(), some));
        } catch (UnreadableFileException e) {
            return Optional.empty(); // landing reports what is wrong with the rest
        }
    }
}
