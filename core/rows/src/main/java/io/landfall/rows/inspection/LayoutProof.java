package io.landfall.rows.inspection;

import io.landfall.contract.dataset.DatasetContract;
import io.landfall.contract.dataset.FileFormat;
import io.landfall.contract.reading.Total;
import io.landfall.format.csv.RecordRange;
import io.landfall.format.record.ColumnValueFormatter;
import io.landfall.reading.landed.LandedFile;
import io.landfall.reading.layout.Findings;
import io.landfall.reading.spelling.PathOrder;
import io.landfall.rows.batch.TypedBatch;
import io.landfall.rows.parsing.SliceBatch;
import io.landfall.rows.validation.RowScreen;
import java.nio.charset.StandardCharsets;
import java.util.Optional;
import java.util.regex.Pattern;

/** Decides, batch by batch, whether the rows of one file prove the layout that its contract declares, or that its ends gave. Use it for one pass only. */
public final class LayoutProof {
    private static final Pattern SHORT_YEAR = Pattern.compile("(?<![yu])(yy|uu)(?![yu])");

    private final PathOrder path;
    private final long rows;
    private final boolean isText;
    private final boolean isCharsetProven;
    private final boolean isSampled;
    private final Optional<Total> total;
    private Findings seen = Findings.NONE;
    private Optional<ValidRows> valid = Optional.empty();

    LayoutProof(DatasetContract contract, LandedFile file, PathOrder path) {
        RecordRange last = file.ranges().get(file.ranges().size() - 1);
        this.path = path;
        this.isSampled =
                file.layout().filter(layout -> layout.tables().get(0).sampled()).isPresent();
        this.total = file.layout().flatMap(layout -> layout.tables().get(0).total());
        this.rows = last.firstRow() + last.rows() - 1;
        this.isText = contract.format() == FileFormat.CSV;
        // A header in ASCII does not prove a charset of one byte a character.
        this.isCharsetProven = !isText
                || file.textCharset().equalsIgnoreCase("UTF-8")
                || file.header().stream().anyMatch(name -> name.chars().anyMatch(c -> c > 0x7F));
    }

    /**
     * Whether the batches that are stored can serve as the proof. A proof depends on the content alone, so no value or rule may depend on
     * a file's name, companions or arrival.
     */
    public static boolean canUseStoredRows(DatasetContract contract) {
        return contract.format() == FileFormat.CSV
                && contract.columns().stream()
                        .allMatch(column -> (column.fromName().isEmpty() || column.isComputed())
                                && column.minimumFrom().isEmpty()
                                && column.maximumFrom().isEmpty()
                                && !SHORT_YEAR
                                        .matcher(ColumnValueFormatter.format(column.type()))
                                        .find());
    }

    /**
     * Whether the next batch raises no doubt. A repeated key is one, since it hides a row that the proof must see as valid.
     *
     * @param screen for the file's contract and charset
     * @param typed not yet preprocessed
     */
    public boolean accepts(RowScreen screen, SliceBatch batch, TypedBatch typed) {
        if (valid.isEmpty()) {
            valid = Optional.of(new ValidRows(typed, rows));
            screen.begin(rows);
        }
        return (isCharsetProven || batch.isAscii())
                && typed.rejected().stream().noneMatch(row -> row.rule().equals("unique"))
                && screen.isPlain(batch, typed)
                && !contradictsPath(batch, typed)
                && (!isSampled || agreesWithEnds(typed, batch.firstRow() + batch.rows() > rows))
                && !(isText && batch.firstRow() == 1 && FirstRows.haveValuesWrittenOnce(batch))
                && !(isText && valid.get().raiseDoubt(typed, batch.firstRow() + batch.rows() > rows));
    }

    /** Each figure of a total must be the sum of its column. What a rejected row means for it, and a row of another length, are left to the search. */
    private boolean agreesWithEnds(TypedBatch typed, boolean isLast) {
        Findings ofBatch = typed.findings();
        seen = seen.plus(new Findings(ofBatch.sums(), ofBatch.doubt(), ofBatch.unnamed()));
        return seen.doubt().isEmpty()
                && seen.unnamed().isEmpty()
                && typed.rejected().stream()
                        .allMatch(row -> total.isEmpty() && !row.column().isEmpty())
                && (!isLast || total.stream().allMatch(seen::addUpTo));
    }

    private boolean contradictsPath(SliceBatch batch, TypedBatch typed) {
        int column = path.openColumn();
        for (int n = 0; path.openColumn() >= 0 && batch.context().present()[column] && n < typed.selected(); n++) {
            int row = typed.selectedRow(n);
            if (!typed.column(column).isMissing(row)) {
                long slice = batch.slices(column)[row];
                String date = new String(
                        batch.data(), SliceBatch.start(slice), SliceBatch.length(slice), StandardCharsets.ISO_8859_1);
                if (path.contradicts(date)) {
                    return true;
                }
            }
        }
        return false;
    }
}
