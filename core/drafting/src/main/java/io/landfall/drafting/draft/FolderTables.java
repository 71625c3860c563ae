package io.landfall.drafting.draft;

import io.landfall.contract.dataset.CsvDialect;
import io.landfall.contract.dataset.DatasetContract;
import io.landfall.contract.internal.mark.Mark;
import io.landfall.contract.layout.InboxNames;
import io.landfall.contract.message.Message;
import io.landfall.drafting.column.DraftHeaders;
import io.landfall.drafting.draft.FolderDraft.Unfit;
import io.landfall.drafting.sample.FileKind;
import io.landfall.drafting.sample.FileSample;
import io.landfall.drafting.sample.LaterParts;
import io.landfall.drafting.sample.Questions;
import io.landfall.drafting.sample.SampleSize;
import io.landfall.drafting.sample.SortedFiles;
import io.landfall.drafting.series.DraftDates;
import io.landfall.drafting.trial.ContractTrial.SourceFile;
import io.landfall.format.source.UnreadableFileException;
import io.landfall.reading.header.ColumnNames;
import io.landfall.rows.inspection.ChecksumFile;
import java.io.IOException;
import java.io.InputStream;
import java.io.InterruptedIOException;
import java.nio.channels.Channels;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.ListIterator;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Future;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The files of a folder, sorted by the kinds of their tables. It reads every header, and of the values 4 MB in all, but at least 8 KB
 * and 120 lines of each file. Of a single file, all rows count.
 *
 * @param kinds the one with the most files first
 * @param unfit the files that should be tables, and can't be read
 * @param others the paths of descriptions, companions and the like
 */
public record FolderTables(List<Kind> kinds, List<Unfit> unfit, List<String> others) {
    private static final Logger LOG = LoggerFactory.getLogger(FolderTables.class);

    private static final int MAX_FIRST_LINE = 8 << 10;

    /** The files with one kind of table. */
    public static final class Kind {
        private final List<FileSample> samples;

        private Kind(List<FileSample> samples) {
            this.samples = samples;
        }

        /** The oldest first. */
        public List<SourceFile> files() {
            return samples.stream().map(FileSample::file).toList();
        }

        /** The smallest file, of those with a date in their paths if there are any: the contract may refuse the others. */
        public SourceFile smallest() {
            return Collections.min(
                            samples,
                            Comparator.comparing((FileSample file) ->
                                            file.dateOfPath().isEmpty())
                                    .thenComparingLong(
                                            file -> file.file().original().length()))
                    .file();
        }

        /** The file whose spelling the contract declares: the oldest in the most frequent format and dialect. */
        public SourceFile lead() {
            return leadSample().file();
        }

        private FileSample leadSample() {
            Map<List<Object>, Integer> counts = new HashMap<>();
            samples.forEach(file -> counts.merge(spelling(file), 1, Integer::sum));
            return Collections.max(
                    samples,
                    Comparator.comparing((FileSample file) -> file.rows() > 0)
                            .thenComparing(file -> counts.getOrDefault(spelling(file), 0))
                            .thenComparing(FileSample::hasOwnHeader)
                            .thenComparing(file -> file.dateOfPath().isPresent()));
        }

        private static List<Object> spelling(FileSample file) {
            return List.of(file.found().format(), file.found().dialect());
        }

        /** What most of its files are called, to distinguish it from other kinds; empty if their paths have only dates. */
        public String name() {
            Map<String, Long> counts = samples.stream()
                    .map(file -> FileKind.family(file.name().replaceFirst("(?s).*/", "")))
                    .collect(Collectors.groupingBy(name -> name, Collectors.counting()));
            String name = Collections.max(
                            counts.entrySet(),
                            Map.Entry.<String, Long>comparingByValue().thenComparing(Map.Entry.comparingByKey()))
                    .getKey();
            String path = samples.get(0).name();
            String folder = path.substring(0, path.indexOf('/') + 1);
            boolean hasFolder = !folder.isEmpty()
                    && samples.stream()
                            .allMatch(file -> file.name().startsWith(folder)
                                    && file.series().startsWith(folder));
            return hasFolder ? folder.substring(0, folder.length() - 1) : name;
        }

        /** The share of the newest file's headers that a contract knows; 0 if it is for another kind of table. */
        public double likeness(DatasetContract contract) {
            List<String> headers = samples.get(samples.size() - 1).tables().get(0).columns().stream()
                    .map(column -> column.header)
                    .filter(header -> !header.isBlank())
                    .toList();
            ColumnNames names = new ColumnNames(contract);
            int common = names.count(headers);
            return TableKinds.areAlike(common, headers.size(), names.inFile().size())
                    ? common / (double) headers.size()
                    : 0;
        }

        /** Drafts their contract, without trying it. This can be done once. */
        public ContractDraft draft(String dataset, String title, Questions questions) throws IOException {
            FileSample lead = leadSample();
            List<FileSample> files = Stream.concat(
                            Stream.of(lead), samples.stream().filter(file -> !file.equals(lead)))
                    .toList();
            return TableDraft.of(files, dataset, title, questions);
        }
    }

    /** Reads files whose names are their paths below the folder. One that can't be read stops nothing. */
    public static FolderTables read(List<SourceFile> all) throws InterruptedIOException {
        return read(all, List.of());
    }

    /** The same with marks for all files. A draft does not declare them. */
    public static FolderTables read(List<SourceFile> all, List<Mark> marks) throws InterruptedIOException {
        List<SourceFile> files = new ArrayList<>();
        List<String> others = new ArrayList<>();
        for (SourceFile file :
                all.stream().sorted(Comparator.comparing(SourceFile::name)).toList()) {
            if (FileKind.isDocument(file.name())) {
                others.add(file.name());
            } else if (ChecksumFile.Kind.of(file.name()).isEmpty()
                    && Stream.of(file.name().split("/", -1)).noneMatch(InboxNames::isIgnored)) {
                files.add(file);
            }
        }
        List<Unfit> unfit = new ArrayList<>();
        List<FileSample> samples = samples(files, marks, unfit);
        if (files.isEmpty()) {
            samples(
                    all.stream().filter(file -> others.contains(file.name())).toList(),
                    marks,
                    unfit); // says why they are none
        }
        if (samples.stream().anyMatch(file -> !isProse(file))) {
            samples.stream().filter(FolderTables::isProse).forEach(file -> others.add(file.name()));
            samples.removeIf(FolderTables::isProse);
        }
        nameSorted(samples, unfit);
        LaterParts.name(samples);
        DraftHeaders.dropGroups(samples);
        DraftDates.settleOrder(samples);
        return new FolderTables(TableKinds.of(samples).stream().map(Kind::new).toList(), unfit, others);
    }

    private static void nameSorted(List<FileSample> samples, List<Unfit> unfit) {
        SortedFiles sorted = new SortedFiles(samples);
        for (ListIterator<FileSample> files = samples.listIterator(); files.hasNext(); ) {
            FileSample file = files.next();
            try {
                files.set(sorted.named(file));
            } catch (IOException e) {
                files.remove();
                unfit.add(new Unfit(file.name(), reason(file.name(), new ExecutionException(e))));
            }
        }
    }

    private static boolean isProse(FileSample file) {
        return FileKind.of(file.name()).extension().matches("(?i)txt|log|")
                && file.found().names().size() == 1;
    }

    private static List<FileSample> samples(List<SourceFile> files, List<Mark> marks, List<Unfit> unfit)
            throws InterruptedIOException {
        SampleSize size = SampleSize.amongFiles(files.size());
        ExecutorService threads = FileThreads.start();
        try {
            List<Future<FileSample>> reading = start(files, size, marks, threads);
            List<FileSample> samples = new ArrayList<>();
            for (int i = 0; i < files.size(); i++) {
                try {
                    samples.add(reading.get(i).get());
                } catch (ExecutionException e) {
                    unfit.add(new Unfit(files.get(i).name(), reason(files.get(i).name(), e)));
                }
            }
            return samples;
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new InterruptedIOException("the draft was stopped");
        } finally {
            threads.shutdownNow();
        }
    }

    /** The search for a header takes most of the time, so only the first of the files with one first line gets it. */
    private static List<Future<FileSample>> start(
            List<SourceFile> files, SampleSize size, List<Mark> marks, ExecutorService threads) {
        List<String> lines = files.stream().map(FolderTables::firstLine).toList();
        Map<String, Integer> firsts = new HashMap<>();
        Map<Integer, Future<FileSample>> reading = new TreeMap<>();
        for (int i = 0; i < files.size(); i++) {
            SourceFile file = files.get(i);
            if (lines.get(i).isEmpty() || firsts.putIfAbsent(lines.get(i), i) == null) {
                reading.put(i, threads.submit(() -> FileSample.read(file, CsvDialect.FIND_CHARSET, size, marks)));
            }
        }
        for (int i = 0; i < files.size(); i++) {
            if (!reading.containsKey(i)) {
                SourceFile file = files.get(i);
                Future<FileSample> first = Objects.requireNonNull(reading.get(firsts.get(lines.get(i))));
                reading.put(i, threads.submit(() -> after(first, file, size, marks)));
            }
        }
        return List.copyOf(reading.values());
    }

    private static FileSample after(Future<FileSample> first, SourceFile file, SampleSize size, List<Mark> marks)
            throws IOException, InterruptedException {
        try {
            return first.get().alike(file);
        } catch (ExecutionException e) { // that file is listed with its reason
            return FileSample.read(file, CsvDialect.FIND_CHARSET, size, marks);
        }
    }

    /** Its bytes; empty unless the file is a text with a short one. */
    private static String firstLine(SourceFile file) {
        if (!FileThreads.isText(file)) {
            return "";
        }
        try (InputStream in = Channels.newInputStream(file.original().open())) {
            String start = new String(in.readNBytes(MAX_FIRST_LINE), StandardCharsets.ISO_8859_1);
            return start.substring(0, start.indexOf('\n') + 1);
        } catch (IOException e) {
            return ""; // reading it reports that
        }
    }

    private static Message reason(String file, ExecutionException failure) {
        Throwable cause = failure.getCause();
        if (cause instanceof Error error) {
            throw error;
        }
        if (cause instanceof UnreadableFileException unreadable) {
            return unreadable.coded();
        }
        if (cause instanceof IOException) {
            return Message.of("draft.unreadable").with("error", String.valueOf(cause));
        }
        LOG.error("the search for the table of {} failed", file, cause);
        return Message.of("reading.defect").with("error", String.valueOf(cause));
    }

    /** If the files of a kind have no header: the first file that has one, and the same kinds of values. */
    Optional<String> lookalike(Kind kind) {
        FileSample part = kind.leadSample();
        return kinds.stream()
                .flatMap(other -> other.samples.stream())
                .filter(first -> LaterParts.mayContinue(part, first))
                .map(FileSample::name)
                .findFirst();
    }

    /** The title for a kind: that of the folder, and with several kinds what distinguishes it from the others. */
    public String title(String folder, Kind kind) {
        if (kinds.size() == 1
                || (kind.equals(kinds.get(0))
                        && kind.samples.size() > 2 * kinds.get(1).samples.size())) {
            return folder;
        }
        boolean isClear = !kind.name().isEmpty()
                && kinds.stream()
                                .filter(other -> other.name().equalsIgnoreCase(kind.name()))
                                .count()
                        == 1;
        return isClear ? folder + " - " + kind.name() : folder + " " + (kinds.indexOf(kind) + 1);
    }
}
