package io.landfall.drafting.view;

import io.landfall.contract.dataset.Column;
import io.landfall.contract.dataset.ColumnType;
import io.landfall.contract.dataset.DatasetContract;
import io.landfall.contract.edit.Edit;
import io.landfall.contract.internal.sheet.SheetView;
import io.landfall.contract.message.Message;
import io.landfall.contract.reading.Question;
import io.landfall.contract.reading.Statement;
import io.landfall.contract.reading.Table;
import io.landfall.contract.reading.TableLayout;
import io.landfall.contract.text.UntrustedText;
import io.landfall.drafting.draft.ContractDraft;
import io.landfall.drafting.trial.ContractTrial;
import io.landfall.drafting.trial.ContractTrial.SourceFile;
import io.landfall.format.source.UnreadableFileException;
import io.landfall.reading.decision.Decisions;
import io.landfall.reading.landed.LandedFile;
import io.landfall.rows.batch.ColumnVector;
import io.landfall.rows.batch.TypedBatch;
import io.landfall.rows.preprocessing.Preprocessing;
import io.landfall.rows.storage.schema.SampleRows;
import java.io.IOException;
import java.math.BigDecimal;
import java.math.MathContext;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/** What a contract makes of a file, with the recommended answer to each question. */
final class Outcome {
    private static final int MAX_ROWS = 50;
    private static final int MAX_CELL_LENGTH = 200;

    private final List<Question> questions = new ArrayList<>();
    private final Map<Integer, BitSet> rejectedLines = new HashMap<>();
    private final Map<Integer, BigDecimal> sums = new HashMap<>();
    private List<Table> tables = List.of();
    private Optional<Statement> statement = Optional.empty();
    private Optional<SheetView.Result> result = Optional.empty();
    private Optional<Message> refusal = Optional.empty();
    private long stored;
    private long rejected;

    private Outcome() {}

    static Outcome refused(Message reason) {
        Outcome outcome = new Outcome();
        outcome.refusal = Optional.of(reason);
        return outcome;
    }

    /** Reads all rows. The notes stand before those of the file. */
    static Outcome of(DatasetContract contract, SourceFile file, Map<String, String> answers, List<Message> notes)
            throws IOException {
        Outcome outcome = new Outcome();
        try {
            outcome.read(
                    contract,
                    file,
                    ContractDraft.assuming(
                            contract, file, answers, outcome::assume, found -> file.landed(contract, found)),
                    notes);
        } catch (UnreadableFileException e) {
            outcome.refusal = Optional.of(e.coded()).filter(any -> outcome.questions.isEmpty());
        }
        return outcome;
    }

    private String assume(Question question) throws UnreadableFileException {
        questions.add(question);
        return Decisions.Asker.ASSUME.ask(question);
    }

    private void read(DatasetContract contract, SourceFile file, LandedFile landed, List<Message> notes)
            throws IOException {
        tables = landed.layout().map(TableLayout::tables).orElse(List.of());
        statement = landed.layout().flatMap(TableLayout::statement);
        SampleRows sample = new SampleRows(contract).keeping(MAX_ROWS);
        ContractTrial.validate(contract, file, landed, batch -> {
            TypedBatch kept = new Preprocessing().apply(batch);
            sample.add(kept);
            add(kept, contract.columns());
        });
        if (contract.overview().summaries().form().isPresent()) {
            sums.clear(); // a form has its totals among its lines, and one line is never added to another
        }
        List<SheetView.ResultColumn> columns = new ArrayList<>();
        for (Column column : contract.columns()) {
            BigDecimal sum = sums.get(columns.size());
            String type = contract.reading().isFraction(column.name()) ? "percent" : Edit.typeOf(column);
            columns.add(new SheetView.ResultColumn(
                    column.name(), column.title(), type, sum == null ? "" : sum.toPlainString()));
        }
        result = Optional.of(new SheetView.Result(
                columns,
                sample.kept().stream()
                        .map(row -> row.stream()
                                .map(cell -> shortened(cell.orElse("")))
                                .toList())
                        .toList(),
                stored,
                rejected,
                Stream.concat(notes.stream(), landed.codedNotes().stream()).toList()));
    }

    static String shortened(String cell) {
        return UntrustedText.line(cell, MAX_CELL_LENGTH);
    }

    private void add(TypedBatch batch, List<Column> columns) {
        stored += batch.selected();
        rejected += batch.rejected().size();
        BitSet lines = rejectedLines.computeIfAbsent(batch.context().range().entry(), any -> new BitSet());
        batch.rejected().forEach(row -> lines.set(Math.toIntExact(row.line())));
        for (int column = 0; column < columns.size(); column++) {
            ColumnType type = columns.get(column).type();
            if (type.isNumber()) {
                sums.merge(
                        column,
                        sum(batch, batch.column(column), type instanceof ColumnType.Decimal exact ? exact.scale() : 0),
                        BigDecimal::add);
            }
        }
    }

    private static BigDecimal sum(TypedBatch batch, ColumnVector vector, int scale) {
        BigDecimal sum = BigDecimal.ZERO;
        for (int n = 0; n < batch.selected(); n++) {
            int row = batch.selectedRow(n);
            if (vector.isMissing(row)) {
                continue;
            }
            if (vector instanceof ColumnVector.Longs longs) {
                sum = sum.add(BigDecimal.valueOf(longs.value(row), scale));
            } else if (vector instanceof ColumnVector.Doubles doubles && Double.isFinite(doubles.value(row))) {
                sum = sum.add(BigDecimal.valueOf(doubles.value(row)), MathContext.DECIMAL64);
            }
        }
        return sum;
    }

    /** Empty also if the file is read as its contract declares. */
    List<Table> tables() {
        return tables;
    }

    /** Where the lines are that the audit proves to follow from the rows. */
    List<Statement.Place> proven() {
        return statement
                .flatMap(found -> found.item(Statement.Kind.PROVEN))
                .map(Statement.Item::places)
                .orElse(List.of());
    }

    Optional<Table> table(Page page) {
        return tables.stream().filter(page::has).findFirst();
    }

    boolean reads(Page page) {
        return table(page).isPresent() || (tables.isEmpty() && result.isPresent());
    }

    BitSet rejectedLines(Page page) {
        return rejectedLines.getOrDefault(table(page).map(tables::indexOf).orElse(0), new BitSet());
    }

    List<Question> questions() {
        return questions;
    }

    Optional<SheetView.Result> result() {
        return result;
    }

    Optional<Message> refusal() {
        return refusal;
    }
}
