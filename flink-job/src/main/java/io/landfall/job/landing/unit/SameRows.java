package io.landfall.job.landing.unit;

import io.landfall.contract.json.Json;
import io.landfall.contract.layout.Layout;
import io.landfall.contract.ledger.LedgerEntry;
import io.landfall.contract.ledger.LedgerEntry.Failure;
import io.landfall.contract.message.Message;
import io.landfall.contract.reading.Question;
import io.landfall.engine.hdfs.Hdfs;
import io.landfall.engine.manifest.Inspection;
import io.landfall.format.source.UnreadableFileException;
import io.landfall.job.landing.Claim;
import io.landfall.job.landing.LostFile;
import io.landfall.job.landing.copy.CopiedFile;
import io.landfall.job.landing.history.FileHistory;
import io.landfall.job.landing.history.RowHolder;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Lets a file of a claim wait if another file has its rows in another format. As in {@link ContentHolders}, a file that lands alone
 * enters itself on HDFS, and those of units of many are known by their manifest and ledger.
 */
final class SameRows {
    private static final String STORE = "store";
    private static final String STAGE = "landing";

    /** The newest files that are kept for one digest. */
    private static final int MAX_ENTERED = 100;

    private final Hdfs hdfs;
    private final FileHistory history;
    private final Claim claim;
    private final List<RowHolder> others = new ArrayList<>();
    private final List<RowHolder> inThisUnit = new ArrayList<>();

    /** The files with one digest that landed alone. */
    private record Entered(List<RowHolder> holders) {}

    /** Looks up all files of a unit of many at once. Such a unit holds the content lock until its manifest is written. */
    SameRows(Hdfs hdfs, Claim claim, List<CopiedFile> files) throws IOException {
        this.hdfs = hdfs;
        this.history = new FileHistory(hdfs);
        this.claim = claim;
        lookUp(files.stream()
                .flatMap(file -> holder(file, file.inspection()).stream())
                .map(RowHolder::digest)
                .collect(Collectors.toSet()));
    }

    private static Optional<RowHolder> holder(CopiedFile file, Optional<Inspection> inspection) {
        return RowHolder.of(file.file(), file.sha256(), inspection.flatMap(Inspection::layout));
    }

    private void lookUp(Set<String> digests) throws IOException {
        if (digests.isEmpty()) {
            return;
        }
        others.addAll(history.rowHolders(claim.about(), digests));
        String folder = "content/" + claim.about();
        Set<String> names =
                digests.stream().map(digest -> digest + ".json").collect(Collectors.toCollection(TreeSet::new));
        for (String name : claim.unit().isOfMany() ? hdfs.among(folder, names) : names) {
            others.addAll(entered(hdfs, folder + "/" + name));
        }
    }

    /** The file as it is, or stopped with the question or by its answer. */
    ExaminedFile check(ExaminedFile file) throws IOException {
        Optional<RowHolder> own = holder(file.copied(), file.inspection());
        if (own.isEmpty()) {
            return file;
        }
        synchronized (history.contentLock(claim.about())) {
            ExaminedFile checked = decide(file, own.get());
            if (checked.failure().isEmpty()) {
                enter(own.get());
            }
            return checked;
        }
    }

    private ExaminedFile decide(ExaminedFile file, RowHolder own) throws IOException {
        if (claim.reprocess().isPresent()
                && history.of(claim.about(), own.file().fileId())
                        .newestSealed()
                        .filter(entry -> entry.sha256().equals(own.sha256()))
                        .isPresent()) {
            return file;
        }
        // An answer holds whatever has become of the other file since.
        Optional<String> answer = claim.ownAnswers().entrySet().stream()
                .filter(given -> given.getKey().startsWith(Question.Kind.SAME_ROWS.topic("")))
                .map(Map.Entry::getValue)
                .findFirst();
        if (answer.isPresent()) {
            return answer.get().equals(STORE)
                    ? file
                    : stopped(file, new Failure(STAGE, "refused", Message.of("answer.same-rows")));
        }
        return repeated(own)
                .map(other -> stopped(file, new UnreadableFileException(question(other)).failure(STAGE)))
                .orElse(file);
    }

    private Optional<RowHolder> repeated(RowHolder own) throws IOException {
        if (!claim.unit().isOfMany()) {
            lookUp(Set.of(own.digest()));
        }
        Predicate<RowHolder> isRepeated = other -> other.format() != own.format()
                && other.digest().equals(own.digest())
                && !other.file().fileId().equals(own.file().fileId());
        for (RowHolder other : others) {
            if (isRepeated.test(other) && history.counts(other.file(), other.sha256())) {
                return Optional.of(other);
            }
        }
        return inThisUnit.stream().filter(isRepeated).findFirst();
    }

    private static ExaminedFile stopped(ExaminedFile file, Failure why) {
        return ExaminedFile.stopped(
                file.copied(), Optional.of(why), file.companions().companions());
    }

    private static Question question(RowHolder other) {
        return new Question(
                Question.Kind.SAME_ROWS,
                "",
                other.file().fileId(),
                Message.of("question.same-rows")
                        .with("file", other.file().name())
                        .with("format", other.format().title()),
                List.of(
                        new Question.Choice(Question.REFUSE, Message.of("question.refuse")),
                        new Question.Choice(STORE, Message.of("question.same-rows.store"))));
    }

    private void enter(RowHolder own) throws IOException {
        if (claim.unit().isOfMany()) {
            inThisUnit.add(own);
            return;
        }
        String path = Layout.content(claim.about(), own.digest());
        List<RowHolder> all = Stream.concat(Stream.of(own), entered(hdfs, path).stream())
                .distinct()
                .limit(MAX_ENTERED)
                .toList();
        hdfs.write(path, Json.bytes(new Entered(all)));
    }

    /** Removes what a generation has entered. */
    static void erase(Hdfs hdfs, LedgerEntry entry) throws IOException {
        Optional<RowHolder> own = RowHolder.of(entry);
        if (own.isEmpty()) {
            return;
        }
        String path = Layout.content(entry.file().dataset(), own.get().digest());
        synchronized (new FileHistory(hdfs).contentLock(entry.file().dataset())) {
            List<RowHolder> rest = entered(hdfs, path).stream()
                    .filter(other -> !other.equals(own.get()))
                    .toList();
            if (rest.isEmpty()) {
                hdfs.delete(path);
            } else {
                hdfs.write(path, Json.bytes(new Entered(rest)));
            }
        }
    }

    private static List<RowHolder> entered(Hdfs hdfs, String path) throws IOException {
        return LostFile.read(hdfs, path, Entered.class).map(Entered::holders).orElse(List.of());
    }
}
