package io.landfall.history.comparison;

import io.landfall.contract.dataset.DatasetContract;
import io.landfall.contract.internal.total.FormFormulas;
import io.landfall.reading.check.FormCells;
import io.landfall.rows.batch.TypedBatch;
import io.landfall.rows.stored.Block;
import io.landfall.rows.stored.Cells;
import io.landfall.rows.stored.Micros;
import io.landfall.rows.stored.MonthSums;
import io.landfall.rows.stored.RowShape;
import java.math.BigDecimal;
import java.time.YearMonth;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.IntStream;

/** Collects the stored rows of a file as forms: one for each period and title, with all its sections. */
public final class StoredForms {
    private final RowShape shape;
    private final FormFormulas formulas;
    private final Map<Key, Map<String, FormCells.Line>> forms = new LinkedHashMap<>();

    private record Key(long time, String title) {}

    public StoredForms(RowShape shape, FormFormulas formulas) {
        this.shape = shape;
        this.formulas = formulas;
    }

    /** Takes rows from a part. */
    public void add(Block block) {
        add(block, block.rowNumbers());
    }

    /** Takes rows that are not stored yet. */
    public void add(TypedBatch batch) {
        add(
                shape.block(batch),
                IntStream.range(0, batch.selected())
                        .mapToLong(n -> batch.rowNumber(batch.selectedRow(n)))
                        .toArray());
    }

    private void add(Block block, long[] rowNumbers) {
        DatasetContract contract = formulas.rules().contract();
        List<String> numbers = FormFormulas.numbers(contract);
        List<Cells> values = shape.cells(block, numbers);
        List<Cells> names =
                shape.cells(block, formulas.rules().form().orElseThrow().by());
        List<Cells> titles = shape.cells(block, contract.reading().fromTitle().keySet());
        long[] times = shape.times(block);
        for (int row = 0; row < block.size(); row++) {
            Map<String, BigDecimal> figures = new HashMap<>();
            for (int column = 0; column < numbers.size(); column++) {
                if (!values.get(column).missing[row]) {
                    figures.put(numbers.get(column), MonthTotals.number(values.get(column), row));
                }
            }
            String line = formulas.declared(MonthSums.unit(names, row));
            forms.computeIfAbsent(new Key(times[row], MonthSums.unit(titles, row)), any -> new HashMap<>())
                    .merge(line, new FormCells.Line(rowNumbers[row], figures), FormCells.Line::and);
        }
    }

    /** Takes the {@link FormCells#factors} of the file. */
    public List<FormCells> result(long rejected, Map<String, BigDecimal> factors) {
        List<FormCells> all = new ArrayList<>();
        forms.forEach((key, lines) -> all.add(new FormCells(
                Optional.of(key.time())
                        .filter(time -> time != Micros.NONE)
                        .map(Micros::time)
                        .map(YearMonth::from),
                lines,
                rejected,
                factors)));
        return all;
    }
}
