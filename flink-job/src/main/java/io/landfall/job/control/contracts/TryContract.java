package io.landfall.job.control.contracts;

import io.landfall.contract.command.Argument;
import io.landfall.contract.dataset.DatasetContract;
import io.landfall.contract.edit.Attributes;
import io.landfall.contract.edit.ContractEditor;
import io.landfall.contract.edit.Edit;
import io.landfall.contract.edit.EditWords;
import io.landfall.contract.edit.Edits;
import io.landfall.contract.internal.history.Change;
import io.landfall.contract.internal.history.History;
import io.landfall.contract.internal.history.Version;
import io.landfall.contract.internal.proposal.Forecast;
import io.landfall.contract.internal.refusal.RefusedException;
import io.landfall.contract.internal.total.TotalRules;
import io.landfall.contract.ledger.RejectedLine;
import io.landfall.contract.message.Message;
import io.landfall.contract.store.ProposedContract;
import io.landfall.engine.hdfs.Hdfs;
import io.landfall.engine.history.rows.MovedMonths;
import io.landfall.engine.trial.ContractEffects;
import io.landfall.job.config.JobContracts;
import io.landfall.job.control.order.Answer;
import io.landfall.job.control.order.Handler;
import io.landfall.job.control.order.Order;
import io.landfall.job.ledger.Commits;
import io.landfall.job.ledger.OutdatedRows;
import java.io.IOException;
import java.time.Clock;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** {@code try}: reports what the contract in force, or an edit of it, would change for the newest files, and for the rows that count; and what accepting a proposal gives. Changes no contract. */
public final class TryContract implements Handler {
    private static final int FILES = 10;
    private static final int MAX_LINES = 15;

    /** Larger files take minutes, and memory that running files need. */
    private static final long MAX_BYTES = 64L << 20;

    private final Hdfs hdfs;
    private final ContractChanges changes;
    private final ProposeAgain drafting;
    private final ForecastProposal forecasts;
    private final PreviewFormula formulas;

    /** Takes its parts. */
    public TryContract(JobContracts contracts, Hdfs hdfs, String inbox, Clock clock) {
        this.hdfs = hdfs;
        this.changes = new ContractChanges(contracts, hdfs, clock);
        this.forecasts = new ForecastProposal(hdfs, inbox);
        this.formulas = new PreviewFormula(hdfs, inbox, clock);
        this.drafting = new ProposeAgain(hdfs, inbox, clock);
    }

    @Override
    public Answer carryOut(Order order) throws IOException, RefusedException {
        Optional<ProposedContract> proposed = new ProposedContracts(hdfs).find(order.required(Argument.DATASET));
        if (order.find(Argument.PREVIEW).isPresent()) {
            return formulas.carryOut(
                    order, proposed.isPresent() ? proposed.get().document() : changes.document(order), proposed);
        }
        if (order.find(Argument.CHANGES).isEmpty()) {
            return Answer.done(
                    proposed.isPresent()
                            ? forecast(proposed.get())
                            : effects(new ContractEditor(changes.document(order)).contract()));
        }
        byte[] document = proposed.isPresent() ? proposed.get().document() : changes.document(order);
        Attributes before = new Attributes(document);
        List<Edit> edits = ContractChanges.edits(order, before.contract());
        ContractEditor editor = new ContractEditor(document);
        Edits.apply(edits, editor);
        Attributes after = new Attributes(editor.document());
        List<Message> words = EditWords.between(before, after);
        if (words.isEmpty()) {
            return Answer.refused(Message.of("edit.same"));
        }
        changes.checkSql(after.contract());
        List<Message> lines = new ArrayList<>(words.subList(0, Math.min(MAX_LINES, words.size())));
        if (words.size() > MAX_LINES) {
            lines.add(Message.of("edit.more").with("count", words.size() - MAX_LINES));
        }
        return Answer.done(Message.of("edit.preview")
                .with("changes", lines)
                .with(
                        "effects",
                        proposed.isPresent()
                                ? effects(drafting.tried(order, proposed.get().withEdit(edits)))
                                : withStoredRows(before.contract(), after.contract())));
    }

    private Message forecast(ProposedContract proposed) throws IOException, RefusedException {
        Forecast forecast = forecasts.of(proposed.dataset());
        return Message.of("draft.forecast")
                .with("files", forecast.files())
                .with("all", proposed.paths().size())
                .with("rows", forecast.allRows())
                .with("rejected", forecast.rejected())
                .with("lacking", forecast.lacking().size());
    }

    /** The first line is the effect of the change that saving commits. */
    private Message withStoredRows(DatasetContract old, DatasetContract contract) throws IOException, RefusedException {
        Commits commits = Commits.of(hdfs);
        Change change = commits.preview(contract, List.of());
        List<Message> lines = new ArrayList<>();
        lines.add(Message.of("try.counting").with("effect", change.effect().inWords()));
        if (!TotalRules.of(old)
                .zone()
                .normalized()
                .equals(TotalRules.of(contract).zone().normalized())) {
            MovedMonths.between(hdfs, History.read(hdfs, old.dataset()).state(), old, contract)
                    .ifPresent(lines::add);
        }
        long doubted = doubted(change.versions()) - doubted(change.before());
        if (doubted > 0) {
            lines.add(Message.of("try.doubted").with("files", doubted));
        }
        int outdated = new OutdatedRows(hdfs, commits).under(contract).size();
        if (outdated > 0) {
            lines.add(Message.of("try.read-again").with("files", outdated));
        }
        lines.add(effects(contract));
        return Message.of("common.lines").with("lines", lines);
    }

    private static long doubted(List<Version> versions) {
        return versions.stream()
                .filter(version -> version.decision().doubt().isPresent())
                .count();
    }

    private Message effects(DatasetContract contract) throws IOException {
        return new ContractEffects(hdfs).compare(contract, FILES, MAX_BYTES);
    }

    private static Message effects(ProposedContract tried) {
        Message rows = Message.of("command.propose.done")
                .with("passing", tried.passing())
                .with("rows", tried.rows());
        return Message.of("common.lines")
                .with(
                        "lines",
                        Stream.concat(
                                        Stream.of(rows),
                                        tried.rejects().stream().limit(3).map(RejectedLine::withPlace))
                                .toList());
    }
}
