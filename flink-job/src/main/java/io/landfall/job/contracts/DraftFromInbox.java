package io.landfall.job.contracts;

import io.landfall.contract.dataset.CsvDialect;
import io.landfall.contract.edit.ContractEditor;
import io.landfall.contract.edit.Edits;
import io.landfall.contract.internal.preset.NewProperties;
import io.landfall.contract.ledger.LedgerFiles;
import io.landfall.contract.store.ProposedContract;
import io.landfall.engine.draft.ChosenAnswers;
import io.landfall.engine.draft.CleanNames;
import io.landfall.engine.draft.ContractDraft;
import io.landfall.engine.draft.FileKind;
import io.landfall.engine.draft.Questions;
import io.landfall.engine.trial.ContractTrial.SourceFile;
import io.landfall.engine.trial.LocalFile;
import io.landfall.format.source.UnreadableFileException;
import io.landfall.job.arrival.FileNameCodec;
import io.landfall.job.landing.copy.MoveIntoFolder;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.FileSystemException;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Drafts contracts from files in the inbox. */
public final class DraftFromInbox {
    private static final Logger LOG = LoggerFactory.getLogger(DraftFromInbox.class);
    private static final int MAX_RELATED = 1_000;

    private final Path inbox;
    private final LedgerFiles hdfs;

    /** Reads files in this inbox. */
    public DraftFromInbox(Path inbox, LedgerFiles hdfs) {
        this.hdfs = hdfs;
        this.inbox = inbox;
    }

    /**
     * Drafts a contract for the files of a new dataset.
     *
     * @param path of one of them below the inbox
     * @param arrivedAt decides the century of two-digit years
     * @throws IOException if it can't be read, or not as any supported format
     */
    ContractDraft draft(String dataset, String path, Instant arrivedAt, Questions questions) throws IOException {
        List<SourceFile> source = source(path, arrivedAt);
        ContractDraft draft = ContractDraft.of(source, dataset, CsvDialect.FIND_CHARSET, questions);
        if (!NewProperties.areAllowed(hdfs)) {
            return draft.withoutSeries();
        }
        try {
            return draft.withSeries(
                    source,
                    related(path).stream()
                            .flatMap(other -> source(other, arrivedAt).stream())
                            .toList(),
                    questions);
        } catch (UnreadableFileException | FileSystemException e) {
            LOG.info("the files beside {} can't show their series; additions are proposed", path, e);
            return draft;
        }
    }

    /** A file and those with its ending that would come into its dataset with it. */
    private List<String> related(String path) throws IOException {
        MoveIntoFolder folders = new MoveIntoFolder(inbox.toString());
        String ending = path.substring(path.lastIndexOf('.') + 1);
        String family = FileKind.family(path);
        String dataset = CleanNames.dataset(FileKind.stem(path));
        Stream<String> others = path.contains("/")
                ? folders.filesIn(path.substring(0, path.indexOf('/'))).stream()
                : folders.looseFiles().stream()
                        .filter(other -> FileKind.family(other).equalsIgnoreCase(family)
                                || CleanNames.dataset(FileKind.stem(other)).equals(dataset));
        return Stream.concat(
                        Stream.of(path),
                        others.filter(other -> other.endsWith(ending)).sorted())
                .distinct()
                .limit(MAX_RELATED)
                .toList();
    }

    private List<SourceFile> source(String path, Instant arrivedAt) {
        return List.of(new SourceFile(
                path.substring(path.indexOf('/') + 1),
                new LocalFile(FileNameCodec.path(inbox, path)),
                arrivedAt,
                Map.of(),
                ""));
    }

    /**
     * Drafts a proposed contract once more.
     *
     * @param answers places of the answers to its questions
     * @param names what columns are called instead of what their headers give
     */
    public ProposedContract again(
            ProposedContract before, List<Integer> answers, Map<String, String> names, Instant now) throws IOException {
        ChosenAnswers questions = new ChosenAnswers(answers, names);
        ContractDraft draft = draft(before.dataset(), before.source(), now, questions);
        if (!before.edits().isEmpty()) {
            ContractEditor editor = new ContractEditor(draft.yaml().getBytes(StandardCharsets.UTF_8));
            before.edits().forEach(edits -> Edits.apply(edits, editor));
            draft = ContractDraft.tried(
                    new String(editor.document(), StandardCharsets.UTF_8), source(before.source(), now));
        }
        return draft.proposed(before.source(), questions.asked(), names, before.files())
                .withEdits(before.edits());
    }
}
