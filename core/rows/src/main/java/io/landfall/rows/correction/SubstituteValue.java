package io.landfall.rows.correction;

import io.landfall.contract.dataset.DatasetContract;
import io.landfall.contract.dataset.Replacement;
import io.landfall.contract.message.Message;
import io.landfall.rows.batch.RejectedRow.Fault;
import io.landfall.rows.manifest.Corrections;
import java.io.IOException;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;

/**
 * Replaces a value, or a part of values, in all rejected cells of a column. It is kept as one rule, however many rows it
 * mends. Only cells that a key or SQL rejected are kept row by row, since stored rows may have the same value.
 */
public final class SubstituteValue implements Correction {
    private static final int MAX_KEPT_CELLS = 1_000_000;

    private final Replacement replacement;
    private final boolean isLasting;
    private final int column;
    private final String title;
    private final Map<Long, Map<String, String>> rows = new HashMap<>();
    private Message problem = Message.NONE;
    private boolean isTooMany;
    private long byRule;
    private long invalid;

    /** The column must be one of the contract. A lasting replacement is meant for later files too. */
    public SubstituteValue(DatasetContract contract, Replacement replacement, boolean isLasting) {
        this.replacement = replacement;
        this.isLasting = isLasting;
        this.column = contract.indexOf(replacement.column());
        this.title = contract.titleOf(replacement.column());
    }

    @Override
    public Result applyTo(RejectedRecords rejects) throws IOException {
        rejects.each(this::see);
        return result(rejects.corrections());
    }

    private void see(Reject reject) {
        for (Fault fault : reject.why().faults()) {
            if (fault.column().equals(replacement.column())) {
                replacement.applyTo(reject.value(fault)).ifPresent(text -> replace(reject, fault, text));
            }
        }
    }

    private void replace(Reject reject, Fault fault, String text) {
        Optional<Message> wrong = reject.isOfCell(fault) || reject.hasCell(column)
                ? reject.cells().problem(column, text)
                : Optional.of(Message.of("correction.no-cell").with("column", title));
        if (wrong.isPresent()) {
            problem = invalid == 0 ? wrong.get() : problem;
            invalid++;
        } else if (reject.isOfCell(fault)) {
            byRule++;
        } else if ((long) rows.size() * reject.texts().size() >= MAX_KEPT_CELLS) {
            isTooMany = true;
        } else {
            Map<String, String> texts = reject.byName();
            texts.put(replacement.column(), reject.cells().spelled(column, text));
            rows.put(reject.why().row(), texts);
        }
    }

    private Result result(Corrections earlier) {
        if (replacement.text().equals(replacement.by())) {
            return Result.refused(Message.of("correction.same-text"));
        }
        if (byRule == 0 && rows.isEmpty()) {
            return Result.refused(
                    invalid == 0
                            ? Message.of("correction.no-such-value")
                                    .with("column", title)
                                    .with("text", replacement.text())
                            : Message.of("correction.none").with("reason", problem));
        }
        if (isLasting && !rows.isEmpty()) {
            return Result.refused(Message.of("correction.not-lasting"));
        }
        if (isTooMany) {
            return Result.refused(Message.of("correction.too-many").with("max", rows.size()));
        }
        Message done = Message.of("correction.note.replaced")
                .with("replacement", replacement.inWords(title))
                .with("rows", byRule + rows.size());
        return Result.done(
                (byRule > 0 ? earlier.with(replacement) : earlier).with(rows),
                invalid == 0
                        ? done
                        : Message.of("correction.partly")
                                .with("done", done)
                                .with("rows", invalid)
                                .with("reason", problem));
    }
}
