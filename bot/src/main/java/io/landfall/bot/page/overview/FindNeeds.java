package io.landfall.bot.page.overview;

import io.landfall.bot.notice.schedule.MissingFiles;
import io.landfall.bot.question.OpenQuestions;
import io.landfall.bot.state.database.Transaction;
import io.landfall.bot.state.dataset.Datasets;
import io.landfall.bot.state.dataset.Histories;
import io.landfall.bot.state.file.Attention;
import io.landfall.bot.state.file.DigestFiles;
import io.landfall.bot.state.file.FileView;
import io.landfall.bot.state.file.ShownQuestion;
import io.landfall.bot.state.file.ShownState;
import io.landfall.bot.upgrade.audit.FollowAudits;
import io.landfall.contract.internal.history.DatasetState;
import io.landfall.contract.reading.Question;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** Collects the open decisions of a dataset, for the home page and the overview. */
public final class FindNeeds {
    private static final int MAX_LISTED = 10;

    /** Files that share a decision take one place, so more are read than listed. */
    private static final int MAX_READ = 30;

    private final Datasets datasets;
    private final OpenQuestions questions;
    private final Histories histories;
    private final FollowAudits audits;
    private final Attention attention;

    public FindNeeds(Datasets datasets, OpenQuestions questions, Histories histories, FollowAudits audits) {
        this.datasets = datasets;
        this.questions = questions;
        this.histories = histories;
        this.audits = audits;
        this.attention = new Attention(datasets);
    }

    Histories histories() {
        return histories;
    }

    Needs of(Transaction transaction, String dataset, Optional<OverviewTable> table) {
        List<String> senders = datasets.senders(dataset).names();
        int count = attention.count(transaction, dataset);
        List<Needs.AboutFiles> files = new ArrayList<>();
        for (Needs.AboutFiles each : count == 0 ? List.<Needs.AboutFiles>of() : files(transaction, dataset)) {
            if (each.file().state() == ShownState.PROPOSED
                    && datasets.contract(dataset).isPresent()) {
                count -= Math.toIntExact(each.count()); // Accepted already; the job has not come to these files yet.
            } else {
                files.add(each);
            }
        }
        return new Needs(
                dataset,
                datasets.title(dataset),
                senders,
                files,
                count,
                attention.undecided(transaction, dataset, MAX_LISTED),
                senders.isEmpty() ? List.of() : attention.withoutSender(transaction, dataset, MAX_LISTED),
                datasets.contract(dataset)
                        .map(contract -> MissingFiles.byName(transaction, contract))
                        .orElse(Map.of()),
                histories.read(dataset, DatasetState::held).orElse(List.of()),
                histories.read(dataset, DatasetState::closed).orElse(List.of()),
                audits.of(dataset),
                !DigestFiles.inProgress(transaction, dataset::equals, histories::hasSeen)
                        .isEmpty(),
                table);
    }

    private List<Needs.AboutFiles> files(Transaction transaction, String dataset) {
        Map<String, FileView> bySubject = new LinkedHashMap<>();
        attention.first(transaction, dataset, MAX_READ).forEach(file -> bySubject.putIfAbsent(subject(file), file));
        return bySubject.values().stream()
                .sorted(Needs.BY_EFFECT)
                .limit(MAX_LISTED)
                .map(file -> decision(transaction, file))
                .toList();
    }

    private static String subject(FileView file) {
        return file.state() == ShownState.PROPOSED
                ? file.file().dataset()
                : file.known()
                        .openQuestion()
                        .map(Question::id)
                        .orElse(file.file().key());
    }

    private Needs.AboutFiles decision(Transaction transaction, FileView file) {
        if (file.state() == ShownState.PROPOSED) {
            return new Needs.AboutFiles(
                    file, Attention.waiting(transaction, file.file().dataset()), Optional.empty());
        }
        Optional<ShownQuestion> asked = questions
                .sharedBy(transaction, file.known())
                .filter(shared -> shared.count() > 1)
                .or(() -> ShownQuestion.of(file.known()));
        return new Needs.AboutFiles(file, asked.map(ShownQuestion::count).orElse(1L), asked);
    }
}
