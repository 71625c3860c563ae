package io.landfall.job.ledger;

import io.landfall.contract.answer.LastingAnswers;
import io.landfall.contract.dataset.Column;
import io.landfall.contract.dataset.ColumnType;
import io.landfall.contract.dataset.DatasetContract;
import io.landfall.contract.dataset.InvalidContractException;
import io.landfall.contract.internal.columns.CodeQuestion;
import io.landfall.contract.internal.history.Place;
import io.landfall.contract.internal.refusal.RefusedException;
import io.landfall.contract.layout.FileRef;
import io.landfall.contract.ledger.LedgerEntry;
import io.landfall.contract.reading.Question;
import io.landfall.job.landing.Claim;
import io.landfall.job.landing.generation.ReprocessFile;
import io.landfall.job.landing.generation.ReprocessFile.Terms;
import io.landfall.rows.hdfs.Hdfs;
import io.landfall.rows.hdfs.PinnedContracts;
import java.io.FileNotFoundException;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Predicate;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Finds waiting files whose question a newer contract answers: the order of day and month, or that a column holds codes. */
final class OutdatedQuestions {
    private static final Logger LOG = LoggerFactory.getLogger(OutdatedQuestions.class);

    /** So many claims fit into one record. The janitor starts the next ones. */
    private static final int MAX_FILES = 10_000;

    private final Hdfs hdfs;
    private final Commits commits;
    private final PinnedContracts contracts;

    OutdatedQuestions(Hdfs hdfs, Commits commits) {
        this.hdfs = hdfs;
        this.commits = commits;
        this.contracts = new PinnedContracts(hdfs);
    }

    /** Claims a new generation for each such file at the given paths, so that the job reads it again. */
    List<Claim> claim(DatasetContract contract, Predicate<String> paths) throws IOException {
        List<FileRef> asking = !contract.grows()
                ? List.of()
                : commits.read(
                        contract.dataset(),
                        state -> state.places().stream()
                                .filter(place -> place.outcome() == Place.Outcome.ASKS)
                                .map(Place::file)
                                .filter(file -> paths.test(file.fileId()))
                                .toList());
        KnownFiles files = new KnownFiles(hdfs);
        List<Claim> claims = new ArrayList<>();
        for (FileRef file : asking) {
            try {
                if (claims.size() < MAX_FILES && isAnsweredBy(files.entry(file), contract)) {
                    claims.add(claim(file, contract));
                }
            } catch (RefusedException | FileNotFoundException | InvalidContractException e) {
                LOG.warn("the file {} of {} goes on waiting: {}", file.key(), contract.dataset(), e.getMessage());
            }
        }
        return claims;
    }

    private Claim claim(FileRef file, DatasetContract contract) throws IOException, RefusedException {
        LastingAnswers lasting = LastingAnswers.read(hdfs, contract.dataset());
        return new ReprocessFile(hdfs)
                .claimAfter(
                        file,
                        "settled by the contract " + file.key(),
                        entry ->
                                Terms.anew(contract.sha256(), entry, entry.allAnswers(), lasting.forFile(file.name())));
    }

    private boolean isAnsweredBy(LedgerEntry entry, DatasetContract now) throws IOException {
        if (entry.question().isEmpty() || entry.contractSha256().equals(now.sha256())) {
            return false;
        }
        Question question = entry.question().get();
        if (CodeQuestion.hasId(question.id())) {
            return now.columns().stream()
                    .anyMatch(column ->
                            column.name().equals(question.subject()) && column.type() instanceof ColumnType.Text);
        }
        return question.kind() == Question.Kind.DATE_ORDER
                && question.subject().isEmpty()
                && !dateSettings(now).equals(dateSettings(contracts.of(now.dataset(), entry.contractSha256())));
    }

    private static List<Object> dateSettings(DatasetContract contract) {
        return List.of(
                contract.reading().open().contains(Question.Kind.DATE_ORDER.topic("")),
                contract.columns().stream()
                        .map(Column::type)
                        .filter(ColumnType::hasDate)
                        .toList());
    }
}
