package io.landfall.bot.notice.receipt;

import io.landfall.bot.state.dataset.Datasets;
import io.landfall.bot.state.file.FileView;
import io.landfall.bot.state.file.ShownState;
import io.landfall.bot.state.totals.FileTotals;
import io.landfall.bot.state.totals.KeptFileTotals;
import io.landfall.bot.text.Texts;
import io.landfall.contract.internal.check.CheckList;
import io.landfall.contract.internal.history.Decision;
import io.landfall.contract.internal.history.FileStatus;
import io.landfall.contract.internal.summary.FixedForm;
import io.landfall.contract.internal.total.Measure;
import io.landfall.contract.internal.total.TotalRules;
import io.landfall.contract.ledger.RowCounts;
import io.landfall.contract.message.Message;
import io.landfall.contract.reading.Statement;
import io.landfall.contract.total.UnitTotals;
import io.landfall.totals.statement.ShownStatement;
import java.math.BigDecimal;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** Writes receipts. One says nothing about files of other senders: a file that looks unusual beside others is simply stored. */
public final class ReceiptWriter {
    private static final int MAX_LINES = 10;

    private final Datasets datasets;
    private final KeptFileTotals totals;

    public ReceiptWriter(Datasets datasets, KeptFileTotals totals) {
        this.datasets = datasets;
        this.totals = totals;
    }

    /** The receipt of a file as it is now. Never waits. */
    public Receipt of(FileView file, Texts texts) {
        Optional<Decision.Returned> returned = file.known().returned();
        if (returned.isPresent()) {
            return new Receipt(
                    texts.get("return.headline"),
                    Optional.empty(),
                    List.of(),
                    List.of(returned.get().comment()),
                    true);
        }
        ShownState outcome = outcome(file);
        List<Receipt.Line> lines = new ArrayList<>();
        List<Message> remarks = new ArrayList<>(List.of(file.message()));
        boolean isComplete = true;
        Optional<ShownStatement> statement = file.known().statement().filter(ReceiptWriter::needsReading);
        if (outcome.is(ShownState.STORED, ShownState.PARTLY, ShownState.EMPTY)) {
            if (statement.isEmpty()) {
                lines.addAll(counts(file, texts));
            }
            remarks.addAll(wrongCells(file));
            remarks.addAll(file.notes());
            Optional<FileTotals> known = totals(file);
            isComplete = known.isPresent();
            // Totals of only some rows would be wrong, and would show which keys other files have.
            known.filter(sums -> sums.rows() == file.rows().stored())
                    // The lines of a form would push its wrong cells out of sight.
                    .filter(any -> wrongCells(file).isEmpty())
                    .ifPresent(sums -> lines.addAll(figures(file, sums, texts)));
            statement.ifPresent(shown -> lines.removeAll(totalsIn(shown, texts)));
        }
        List<String> sentences = Stream.concat(
                        statement.flatMap(ShownStatement::loss).map(any -> texts.get("receipt.lost.advice")).stream(),
                        remarks.stream().flatMap(OwnMessages::in).map(texts::said))
                .distinct()
                .map(ReceiptWriter::sentence)
                .toList();
        return new Receipt(
                headline(file, texts),
                statement,
                lines,
                sentences.isEmpty() && outcome.is(ShownState.FAILED, ShownState.WAITING)
                        ? List.of(texts.get("receipt.ask"))
                        : sentences,
                isComplete);
    }

    private static String headline(FileView file, Texts texts) {
        if (!wrongCells(file).isEmpty()) {
            return texts.get("receipt.wrong-cells");
        }
        // Without its reasons: a peak may be computed from another dataset.
        String verdict = file.known()
                .runVerdict()
                .filter(any -> file.counts())
                .map(run -> texts.said(run.title()) + ". ")
                .orElse("");
        boolean hasLoss = outcome(file) == ShownState.STORED
                && file.known().statement().flatMap(ShownStatement::loss).isPresent();
        return verdict
                + (hasLoss
                        ? texts.get("receipt.lost")
                        : texts.get(
                                "receipt." + outcome(file).word(), file.rows().quarantined()));
    }

    /** Rejected rows have their own place in a receipt, and proven sums need only one line. */
    private static boolean needsReading(ShownStatement shown) {
        return shown.statement().items().stream().anyMatch(item -> ShownStatement.canBeTakenBack(item.kind()));
    }

    /** The totals that would repeat the last line of a statement. */
    private static List<Receipt.Line> totalsIn(ShownStatement shown, Texts texts) {
        List<BigDecimal> counted =
                shown.balance().get(shown.balance().size() - 1).amounts();
        return IntStream.range(0, Math.min(counted.size(), ReceiptText.MAX_AMOUNTS))
                .mapToObj(column -> new Receipt.Line(
                        texts.get("receipt.total", shown.statement().columns().get(column)),
                        texts.number(counted.get(column))))
                .toList();
    }

    /** Where a form that counts does not add up, unless the owner has confirmed it. */
    public static List<Message> wrongCells(FileView file) {
        return file.unusual().stream()
                .filter(any -> file.counts())
                .flatMap(note -> CheckList.wrongCells(note).stream())
                .toList();
    }

    /** The state of a file as its sender sees it. */
    public static ShownState outcome(FileView file) {
        if (file.counts()) {
            return ShownState.counting(file.rows());
        }
        if (file.is(FileStatus.COPY_OF_WITHDRAWN)) {
            return ShownState.WITHDRAWN;
        }
        return file.known().waitsForProposal() ? ShownState.WAITING : file.state();
    }

    private Optional<FileTotals> totals(FileView file) {
        return file.rows().stored() == 0
                ? Optional.of(FileTotals.NONE)
                : datasets.contract(file.file().dataset())
                        .flatMap(contract ->
                                totals.of(contract, file.stored(), file.since().orElse(Instant.EPOCH)));
    }

    private static List<Receipt.Line> counts(FileView file, Texts texts) {
        RowCounts rows = file.rows();
        List<Receipt.Line> lines = new ArrayList<>();
        lines.add(new Receipt.Line(
                texts.get("receipt.rows"),
                rows.stored() == rows.read()
                        ? texts.number(rows.stored())
                        : texts.get("overview.some-of", rows.stored(), rows.read())));
        if (rows.quarantined() > 0) {
            lines.add(new Receipt.Line(texts.get("receipt.rejected"), texts.number(rows.quarantined())));
        }
        if (rows.skipped() > 0) {
            lines.add(new Receipt.Line(texts.get("receipt.skipped"), texts.number(rows.skipped())));
        }
        for (Statement.Kind kind : List.of(Statement.Kind.PROVEN, Statement.Kind.OTHER_TABLES)) {
            file.known()
                    .statement()
                    .flatMap(shown -> shown.statement().item(kind))
                    .ifPresent(item -> lines.add(new Receipt.Line(
                            texts.get("receipt." + CheckList.word(kind)), texts.number(item.lines()))));
        }
        return lines;
    }

    public List<Receipt.Line> figures(FileView file, FileTotals sums, Texts texts) {
        List<Receipt.Line> lines = new ArrayList<>();
        sums.first()
                .flatMap(first ->
                        sums.last().map(last -> datasets.covered(file.file().dataset(), first, last)))
                .ifPresent(days -> lines.add(new Receipt.Line(texts.get("receipt.period"), texts.days(days))));
        UnaryOperator<String> titles = datasets.columnTitles(file.file().dataset());
        Optional<FixedForm> form = datasets.contract(file.file().dataset())
                .flatMap(contract -> TotalRules.of(contract).form());
        if (!sums.sums().isEmpty() && form.isPresent()) {
            Optional<String> headline = form.get().headlineLine();
            String column = sums.sums().get(0).getKey();
            sums.units().getOrDefault(column, UnitTotals.NONE).parts().stream()
                    .sorted(Comparator.comparing(
                            line -> headline.filter(line.spellings()::contains).isEmpty()))
                    .limit(MAX_LINES)
                    .forEach(line -> lines.add(new Receipt.Line(
                            texts.said(line.unit()) + " (" + titles.apply(column) + ")", texts.number(line.total()))));
            return lines;
        }
        sums.sums()
                .forEach(sum -> lines.add(new Receipt.Line(
                        label(file, sum.getKey(), titles.apply(sum.getKey()), texts),
                        total(sum.getValue(), sums.units().getOrDefault(sum.getKey(), UnitTotals.NONE), texts))));
        return lines;
    }

    private String label(FileView file, String column, String title, Texts texts) {
        return datasets.contract(file.file().dataset())
                .map(contract -> TotalRules.of(contract).measure(column))
                .filter(measure -> measure.summary() != Measure.Summary.SUM)
                .map(measure -> texts.said(measure.title(title)))
                .orElse(texts.get("receipt.total", title));
    }

    private static String total(BigDecimal sum, UnitTotals units, Texts texts) {
        return units.isMixed()
                ? units.parts().stream()
                        .map(part -> texts.number(part.total()) + " " + texts.said(part.unit()))
                        .collect(Collectors.joining("; "))
                : texts.number(sum);
    }

    private static String sentence(String text) {
        return text.substring(0, 1).toUpperCase(Locale.ROOT) + text.substring(1);
    }
}
