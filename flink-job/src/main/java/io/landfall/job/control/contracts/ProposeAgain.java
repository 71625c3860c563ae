package io.landfall.job.control.contracts;

import io.landfall.contract.command.Argument;
import io.landfall.contract.edit.Edit;
import io.landfall.contract.edit.InvalidEditException;
import io.landfall.contract.internal.columns.ColumnChoices;
import io.landfall.contract.internal.columns.HeaderTimeline;
import io.landfall.contract.internal.proposal.Survey;
import io.landfall.contract.internal.refusal.RefusedException;
import io.landfall.contract.json.Json;
import io.landfall.contract.layout.Layout;
import io.landfall.contract.message.Message;
import io.landfall.contract.store.ProposedContract;
import io.landfall.drafting.draft.ProposedHeaders;
import io.landfall.drafting.value.CleanNames;
import io.landfall.format.source.UnreadableFileException;
import io.landfall.job.contracts.DraftFromInbox;
import io.landfall.job.control.order.Answer;
import io.landfall.job.control.order.Handler;
import io.landfall.job.control.order.Order;
import io.landfall.rows.hdfs.Hdfs;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Clock;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** {@code propose}: drafts a proposed contract once more, with other answers to its questions, other matches of headers or another name for a column. */
public final class ProposeAgain implements Handler {
    private static final Pattern EDITS = Pattern.compile("[{,]\\s*\"set\"\\s*:");

    private final Hdfs hdfs;
    private final ProposedContracts proposed;
    private final DraftFromInbox drafts;
    private final Clock clock;

    public ProposeAgain(Hdfs hdfs, String inbox, Clock clock) {
        this.hdfs = hdfs;
        this.proposed = new ProposedContracts(hdfs);
        this.drafts = new DraftFromInbox(Path.of(inbox), hdfs);
        this.clock = clock;
    }

    @Override
    public Answer carryOut(Order order) throws IOException, RefusedException {
        String dataset = order.required(Argument.DATASET);
        ProposedContract before = proposed.required(dataset);
        Optional<String> changes = order.find(Argument.CHANGES);
        ProposedContract again = draft(order, changes.isPresent() ? changed(before, changes.get()) : before);
        return Answer.done(Message.of("command.propose.done")
                .with("passing", again.passing())
                .with("rows", again.rows()));
    }

    /** Changes are either edits, such as marks, or matches of headers. */
    private static ProposedContract changed(ProposedContract before, String changes) throws RefusedException {
        return EDITS.matcher(changes).find()
                ? before.withEdit(CleanNames.named(Edit.parse(changes), before.contract()))
                : matched(before, changes);
    }

    private static ProposedContract matched(ProposedContract before, String changes) throws RefusedException {
        Optional<ColumnChoices> chosen = ColumnChoices.parse(changes);
        Optional<HeaderTimeline> shown = before.survey().flatMap(Survey::headers);
        if (chosen.isEmpty() || shown.isEmpty()) {
            throw new RefusedException(Message.of("answer.no-matches"));
        }
        Survey survey = before.survey().orElseThrow();
        Map<String, String> matches = new TreeMap<>(survey.matches());
        try {
            matches.putAll(ProposedHeaders.matches(shown.get().spellings(), chosen.get()));
        } catch (InvalidEditException e) {
            throw new RefusedException(e.coded());
        }
        return before.with(survey.withMatches(matches));
    }

    /** Replaces a proposal by one with the answers and the name that a command gives. */
    ProposedContract draft(Order order, ProposedContract before) throws IOException, RefusedException {
        List<Integer> answers = order.find(Argument.ANSWERS)
                .map(given -> Stream.of(given.split(",")).map(Integer::valueOf).toList())
                .orElse(List.of());
        ProposedContract again = tried(before, answers, order.find(Argument.RENAME));
        hdfs.write(Layout.draft(again.dataset()), Json.bytes(again));
        return again;
    }

    /** The same, but the stored proposal stays. */
    ProposedContract tried(ProposedContract before, List<Integer> answers, Optional<String> renaming)
            throws RefusedException {
        Map<String, String> names = new TreeMap<>(before.names());
        List<List<Edit>> edits = new ArrayList<>(before.edits());
        renaming.map(given -> given.split("=", 2)).ifPresent(given -> {
            rename(names, given[0], given[1]);
            edits.replaceAll(each ->
                    each.stream().map(edit -> edit.renamed(given[0], given[1])).toList());
        });
        try {
            return drafts.again(before.withEdits(edits), answers, names, clock.instant());
        } catch (InvalidEditException e) {
            throw new RefusedException(e.coded());
        } catch (UnreadableFileException e) {
            throw new RefusedException(Message.of("command.propose.failed").with("error", e.coded()));
        } catch (IOException | RuntimeException e) { // of the file in the inbox, which may be gone or be another one
            throw new RefusedException(Message.of("command.propose.failed")
                    .with("error", Order.shortened(String.valueOf(e.getMessage()))));
        }
    }

    /** The names are kept by those that the headers give, as another answer may give them again. */
    private static void rename(Map<String, String> names, String column, String name) {
        String original = names.entrySet().stream()
                .filter(each -> each.getValue().equals(column))
                .map(Map.Entry::getKey)
                .findFirst()
                .orElse(column);
        names.put(original, name);
    }
}
