package io.landfall.bot.receipt;

import io.landfall.bot.dataset.Datasets;
import io.landfall.bot.file.FileView;
import io.landfall.bot.file.ShownState;
import io.landfall.bot.text.Texts;
import io.landfall.bot.totals.FileTotals;
import io.landfall.bot.totals.KeptFileTotals;
import io.landfall.contract.internal.check.CheckList;
import io.landfall.contract.internal.history.Decision;
import io.landfall.contract.internal.history.FileStatus;
import io.landfall.contract.internal.total.Measure;
import io.landfall.contract.internal.total.TotalRules;
import io.landfall.contract.ledger.RowCounts;
import io.landfall.contract.message.Message;
import io.landfall.contract.total.UnitTotals;
import java.math.BigDecimal;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Writes receipts. One says nothing about files of other senders: a file that looks unusual beside others is simply stored. */
public final class ReceiptWriter {
    private static final int MAX_LINES = 10;

    private final Datasets datasets;
    private final KeptFileTotals totals;

    /** Takes its parts. */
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
                    List.of(),
                    List.of(returned.get().comment()),
                    true);
        }
        ShownState outcome = outcome(file);
        List<Receipt.Line> lines = new ArrayList<>();
        List<Message> remarks = new ArrayList<>(List.of(file.message()));
        boolean isComplete = true;
        if (outcome.is(ShownState.STORED, ShownState.PARTLY, ShownState.EMPTY)) {
            lines.addAll(counts(file.rows(), texts));
            remarks.addAll(wrongCells(file));
            remarks.addAll(file.notes());
            Optional<FileTotals> known = totals(file);
            isComplete = known.isPresent();
            // Totals of only some rows would be wrong, and would show which keys other files have.
            known.filter(sums -> sums.rows() == file.rows().stored())
                    // The lines of a form would push its wrong cells out of sight.
                    .filter(any -> wrongCells(file).isEmpty())
                    .ifPresent(sums -> lines.addAll(figures(file, sums, texts)));
        }
        List<String> sentences = remarks.stream()
                .flatMap(OwnMessages::in)
                .map(texts::said)
                .distinct()
                .map(ReceiptWriter::sentence)
                .toList();
        // Without its reasons: a peak may be computed from another dataset.
        String verdict = file.known()
                .runVerdict()
                .filter(any -> file.counts())
                .map(run -> texts.said(run.title()) + ". ")
                .orElse("");
        return new Receipt(
                wrongCells(file).isEmpty()
                        ? verdict
                                + texts.get(
                                        "receipt." + outcome.word(), file.rows().quarantined())
                        : texts.get("receipt.wrong-cells"),
                lines,
                sentences.isEmpty() && outcome.is(ShownState.FAILED, ShownState.WAITING)
                        ? List.of(texts.get("receipt.ask"))
                        : sentences,
                isComplete);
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

    private static List<Receipt.Line> counts(RowCounts rows, Texts texts) {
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
        return lines;
    }

    /** The period and the totals of a file. */
    public List<Receipt.Line> figures(FileView file, FileTotals sums, Texts texts) {
        List<Receipt.Line> lines = new ArrayList<>();
        String period = Stream.concat(sums.first().stream(), sums.last().stream())
                .distinct()
                .map(texts::day)
                .collect(Collectors.joining(" – "));
        if (!period.isEmpty()) {
            lines.add(new Receipt.Line(texts.get("receipt.period"), period));
        }
        UnaryOperator<String> titles = datasets.columnTitles(file.file().dataset());
        if (!sums.sums().isEmpty()
                && datasets.contract(file.file().dataset())
                        .flatMap(contract -> TotalRules.of(contract).form())
                        .isPresent()) {
            String column = sums.sums().get(0).getKey();
            sums.units().getOrDefault(column, UnitTotals.NONE).parts().stream()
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
