package io.landfall.job.contracts;

import io.landfall.contract.dataset.ArrivalRules.Folder;
import io.landfall.contract.dataset.Companion;
import io.landfall.contract.edit.Attribute;
import io.landfall.contract.edit.ContractEditor;
import io.landfall.contract.internal.mark.Mark;
import io.landfall.contract.internal.proposal.Survey;
import io.landfall.contract.internal.upgrade.dataset.NewProperties;
import io.landfall.contract.ledger.LedgerFiles;
import io.landfall.contract.message.Message;
import io.landfall.contract.store.ProposedContract;
import io.landfall.drafting.draft.ContractDraft;
import io.landfall.drafting.draft.FolderTables;
import io.landfall.drafting.draft.FolderTables.Kind;
import io.landfall.drafting.draft.MarkedDraft;
import io.landfall.drafting.draft.ProposedHeaders;
import io.landfall.drafting.sample.ChosenAnswers;
import io.landfall.drafting.trial.ContractTrial.SourceFile;
import io.landfall.format.source.UnreadableFileException;
import io.landfall.job.config.JobContracts;
import io.landfall.rows.hdfs.Hdfs;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Instant;
import java.time.LocalDate;
import java.time.ZoneOffset;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Stream;

/** Drafts proposals from the files that wait in the inbox. */
public final class DraftFromInbox {
    /** A larger file is tried only if the others are no smaller. */
    private static final long MAX_TRIED_BYTES = 16 << 20;

    private static final int MAX_REMARKS = 100;

    private final LedgerFiles hdfs;
    private final DeletedFolders deleted;

    public DraftFromInbox(Path inbox, LedgerFiles hdfs) {
        this.hdfs = hdfs;
        this.deleted = new DeletedFolders(new JobContracts(() -> hdfs), hdfs, inbox);
    }

    /** Waiting files, and their tables. */
    record Read(WaitingFiles files, FolderTables tables) {
        List<String> paths(Kind kind) {
            return kind.files().stream().map(file -> files.file(file).path()).toList();
        }

        LocalDate modified(String name) {
            return LocalDate.ofInstant(
                    Objects.requireNonNull(files.byName().get(name)).modified(), ZoneOffset.UTC);
        }

        /** How many files a proposal and a kind have in common. */
        long shared(Kind kind, ProposedContract proposed) {
            return paths(kind).stream()
                    .filter(Set.copyOf(proposed.paths())::contains)
                    .count();
        }

        /** The kind with most of a proposal's files. */
        Optional<Kind> kindOf(ProposedContract proposed) {
            return tables.kinds().stream()
                    .filter(each -> shared(each, proposed) > 0)
                    .max(Comparator.comparingLong(each -> shared(each, proposed)));
        }

        /** The paths below the folder of the files of all other kinds and datasets. */
        List<String> foreign(Kind kind) {
            return Stream.concat(
                            files.claimed().stream(),
                            tables.kinds().stream()
                                    .filter(other -> !other.equals(kind))
                                    .flatMap(other -> names(other).stream()))
                    .toList();
        }

        /** Empty for files in the inbox itself, whose names give it. */
        String title(Kind kind) {
            if (files.folder().isEmpty()) {
                return "";
            }
            return files.claimed().isEmpty() || kind.name().isEmpty()
                    ? tables.title(files.folder(), kind)
                    : files.folder() + " - " + kind.name();
        }
    }

    static List<String> names(Kind kind) {
        return kind.files().stream().map(SourceFile::name).toList();
    }

    /** Reads the files that wait with the one at a path below the inbox. Those of a proposal with marks are read with them. */
    Read read(String path, List<ProposedContract> proposals, Instant arrivedAt) throws IOException {
        WaitingFiles files = deleted.waitingWith(path);
        List<SourceFile> rest = new ArrayList<>(files.sources(arrivedAt));
        List<Kind> kinds = new ArrayList<>();
        for (ProposedContract proposed : proposals) {
            List<Mark> marks = MarkedDraft.marks(
                    proposed.edits().stream().flatMap(List::stream).toList());
            if (!marks.isEmpty()
                    && rest.stream()
                            .map(file -> files.file(file).path())
                            .anyMatch(Set.copyOf(proposed.paths())::contains)) {
                new Read(files, FolderTables.read(rest, marks)).kindOf(proposed).ifPresent(kinds::add);
                kinds.forEach(kind -> rest.removeAll(Set.copyOf(kind.files())));
            }
        }
        FolderTables plain = FolderTables.read(rest);
        kinds.addAll(plain.kinds());
        return new Read(
                files,
                new FolderTables(
                        kinds,
                        plain.unfit().stream()
                                .filter(file ->
                                        kinds.isEmpty() || !plain.others().contains(file.name()))
                                .toList(),
                        plain.others()));
    }

    /**
     * Drafts a proposal for one kind of table, with what people have changed in an earlier one.
     *
     * @param names what columns are called instead of what their headers give
     */
    ProposedContract draft(
            Read read,
            Kind kind,
            String dataset,
            Optional<ProposedContract> before,
            List<Integer> answers,
            Map<String, String> names)
            throws IOException {
        Map<String, String> matches =
                before.flatMap(ProposedContract::survey).map(Survey::matches).orElse(Map.of());
        ChosenAnswers questions = new ChosenAnswers(
                        answers,
                        names,
                        matches,
                        before.filter(any -> answers.isEmpty())
                                .map(earlier -> earlier.questions().subList(0, earlier.answered()))
                                .orElse(List.of()))
                .shownAs(before.map(ProposedContract::questions).orElse(List.of()));
        ContractDraft plain = kind.draft(dataset, read.title(kind), questions);
        boolean isAllowed = NewProperties.areAllowed(hdfs);
        boolean staysInFolder = isAllowed && Folder.isName(read.files().folder());
        ContractDraft draft = (isAllowed ? plain : plain.withoutNewProperties()).edited(editor -> {
            if (staysInFolder) {
                declareFolder(editor, read, kind, plain);
            }
            before.ifPresent(earlier -> MarkedDraft.apply(earlier.edits(), editor));
        });
        SourceFile tried = kind.lead().original().length() <= MAX_TRIED_BYTES ? kind.lead() : kind.smallest();
        List<String> moving = read.paths(kind).stream()
                .filter(path -> !path.startsWith(draft.contract().folder() + "/"))
                .toList();
        boolean areRulesChosen = before.stream()
                .flatMap(earlier -> earlier.edits().stream().flatMap(List::stream))
                .anyMatch(edit -> edit.set() == Attribute.RULES);
        // The rules that it finds reject no row, so the trial needs no process for SQL.
        ContractDraft shown = draft.triedOn(List.of(withOthers(tried)));
        ProposedContract proposed = (isAllowed && !areRulesChosen ? shown.withRules() : shown)
                .proposed(read.files().file(tried).path(), questions.asked(), names, moving)
                .withEdits(before.map(ProposedContract::edits).orElse(List.of()))
                .withAnswered(questions.answered());
        return proposed.with(survey(read, kind, draft, matches));
    }

    /** Formulas may look values up in other datasets. */
    private SourceFile withOthers(SourceFile file) {
        return hdfs instanceof Hdfs store
                ? new SourceFile(file.name(), file.original(), file.arrivedAt(), file.parameters(), store.root())
                : file;
    }

    /** The folder stays the dataset's. Its descriptions are left out, and the files of other kinds are not taken. */
    private static void declareFolder(ContractEditor editor, Read read, Kind kind, ContractDraft draft) {
        String folder = read.files().folder();
        List<String> foreign = read.foreign(kind);
        if (!foreign.isEmpty()) {
            editor.setProperty(editor.root(), Folder.PROPERTY, new TreeMap<>(Map.of("name", folder, "shared", true)));
        } else if (!folder.equals(draft.contract().dataset())) {
            editor.setProperty(editor.root(), Folder.PROPERTY, folder);
        }
        if (PathPatterns.takesAny(draft.contract().arrival().include(), foreign)) {
            editor.setProperty(editor.root(), "landfall.filePattern", PathPatterns.of(names(kind), foreign));
        }
        editor.setProperty(editor.root(), "landfall.exclude", PathPatterns.exactly(descriptions(read, draft)));
    }

    /** The files that are no tables, and no companions either. */
    private static List<String> descriptions(Read read, ContractDraft draft) {
        List<String> suffixes = Stream.concat(
                        Stream.of(".yaml", ".yml"),
                        draft.contract().arrival().companions().stream().map(Companion::suffix))
                .toList();
        return read.tables().others().stream()
                .filter(name -> suffixes.stream().noneMatch(name::endsWith))
                .toList();
    }

    private Survey survey(Read read, Kind kind, ContractDraft draft, Map<String, String> matches) throws IOException {
        return new Survey(
                read.files().folder(),
                read.paths(kind),
                read.files().stamp(kind.files()),
                Stream.concat(
                                read.tables().unfit().stream()
                                        .map(file -> new Survey.Remark(file.name(), file.reason())),
                                read.tables().others().stream()
                                        .filter(name -> !name.matches("(?s).*\\.ya?ml"))
                                        .map(name -> new Survey.Remark(name, Message.of("draft.description"))))
                        .limit(MAX_REMARKS)
                        .toList(),
                read.tables().kinds().stream()
                        .filter(other -> !other.equals(kind))
                        .map(read::title)
                        .filter(title -> !title.isEmpty())
                        .limit(MAX_REMARKS)
                        .toList(),
                Optional.empty(),
                ProposedHeaders.timeline(draft, read::modified),
                matches,
                deleted.leftOver(read.paths(kind)));
    }

    /**
     * Drafts a proposed contract once more, from the files that wait now.
     *
     * @param answers places of the answers to its questions; with none, the questions that come again keep theirs
     * @param names what columns are called instead of what their headers give
     */
    public ProposedContract again(
            ProposedContract before, List<Integer> answers, Map<String, String> names, Instant now) throws IOException {
        Read read = read(before.source(), List.of(before), now);
        Kind kind = read.kindOf(before)
                .orElseThrow(() -> new UnreadableFileException("vanished", Message.of("draft.files-gone")));
        return draft(read, kind, before.dataset(), Optional.of(before), answers, names);
    }
}
