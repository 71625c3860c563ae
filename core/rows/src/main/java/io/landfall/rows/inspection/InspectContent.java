package io.landfall.rows.inspection;

import io.landfall.audit.Findings;
import io.landfall.contract.dataset.DatasetContract;
import io.landfall.contract.dataset.FileFormat;
import io.landfall.contract.message.Message;
import io.landfall.contract.reading.Question;
import io.landfall.contract.reading.TableLayout;
import io.landfall.format.Formats;
import io.landfall.format.container.Container;
import io.landfall.format.source.ContentLimits;
import io.landfall.format.source.Original;
import io.landfall.format.source.UnreadableFileException;
import io.landfall.reading.decision.Decisions;
import io.landfall.reading.decision.Surroundings;
import io.landfall.reading.landed.Inspection;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.time.DateTimeException;
import java.util.List;
import java.util.Map;
import java.util.NoSuchElementException;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Reads a landed file of any format, and says what it is made of. It tries the cheapest way first: head and tail of a large
 * text, then what the contract declares, then head and tail with a proof, then the search for a layout.
 */
public final class InspectContent {
    /** Reason for a file that shows a defect of Landfall. */
    public static final String DEFECT = "defect";

    private static final Logger LOG = LoggerFactory.getLogger(InspectContent.class);

    /** A shorter compressed file is rarely a large text. */
    private static final long LARGE_PACKED_BYTES = ScanInPassing.LARGE_BYTES / 16;

    private final DatasetContract contract;
    private final long rangeBytes;
    private final Map<String, String> answers;
    private final Surroundings surroundings;
    private final Predicate<LayoutProof> postponed;

    /** Inspects without answers. */
    public InspectContent(DatasetContract contract, long rangeBytes) {
        this(contract, rangeBytes, Map.of());
    }

    /** Inspects with answers, by the ids of their questions. */
    public InspectContent(DatasetContract contract, long rangeBytes, Map<String, String> answers) {
        this(contract, rangeBytes, answers, Surroundings.NONE);
    }

    /** The same with evidence beside the file. */
    public InspectContent(
            DatasetContract contract, long rangeBytes, Map<String, String> answers, Surroundings surroundings) {
        this(contract, rangeBytes, answers, surroundings, proof -> false);
    }

    private InspectContent(
            DatasetContract contract,
            long rangeBytes,
            Map<String, String> answers,
            Surroundings surroundings,
            Predicate<LayoutProof> postponed) {
        this.postponed = postponed;
        this.surroundings = surroundings;
        this.contract = contract;
        this.rangeBytes = rangeBytes;
        this.answers = Map.copyOf(answers);
    }

    /** The same, but it may leave the proof of a declared layout to the caller. The result is then valid only once that proof holds. */
    public InspectContent postponing(Consumer<LayoutProof> caller) {
        return new InspectContent(contract, rangeBytes, answers, surroundings, proof -> {
            caller.accept(proof);
            return true;
        });
    }

    /**
     * Reads the file, and finds its layout.
     *
     * @throws UnreadableFileException with a question, or if no reading fits the contract
     * @throws IOException if HDFS fails
     */
    public Inspection inspect(Original original) throws IOException {
        try {
            return inspect(original, Decisions.Asker.WAIT);
        } catch (UnreadableFileException e) {
            throw e.question()
                            .filter(question -> !JudgedAnswers.judges(question, original))
                            .isPresent()
                    ? new UnreadableFileException(Previews.added(e.question().get(), contract, original, answers))
                    : e;
        }
    }

    /** The same, with another way to handle questions. */
    public Inspection inspect(Original original, Decisions.Asker asker) throws IOException {
        InspectContent trial = new InspectContent(contract, Long.MAX_VALUE, answers, surroundings);
        return unjudged(
                original, new JudgedAnswers(contract, original, assumed -> trial.unjudged(original, assumed), asker));
    }

    /** Passes each question to the asker as the search raises it. */
    Inspection unjudged(Original original, Decisions.Asker asker) throws IOException {
        // These would reject each line of any content, and refuse none.
        boolean takesAnything = contract.format() == FileFormat.JSON_LINES
                || (contract.format() == FileFormat.CSV
                        && !contract.csv().header().present());
        Optional<UnreadableFileException> foreign = takesAnything ? foreign(original) : Optional.empty();
        if (foreign.isPresent()) {
            throw foreign.get();
        }
        try {
            return read(original, asker);
        } catch (UnreadableFileException e) {
            throw e.question().isPresent() ? e : foreign(original).orElse(e);
        }
    }

    /** A file of a kind that Landfall does not read is refused for that, and not for its first symptom. */
    private Optional<UnreadableFileException> foreign(Original original) throws IOException {
        try (Container container = Container.open(original, ContentLimits.DEFAULT)) {
            List<Container.Entry> tables = ZipContent.likelyTables(container.entries());
            if (tables.size() != 1) {
                return Optional.empty();
            }
            int entry = tables.get(0).number();
            boolean isRead = Formats.of(container, entry) == FileFormat.XLS
                    && (contract.format() == FileFormat.XLS || !contract.readsOnlyDeclared());
            return isRead ? Optional.empty() : Formats.foreign(contract.format(), container, entry);
        } catch (UnreadableFileException e) {
            return Optional.empty(); // reading reports the damaged archive, in the words of its format
        }
    }

    private Inspection read(Original original, Decisions.Asker asker) throws IOException {
        if (contract.readsOnlyDeclared()) {
            return again(original, Optional.empty());
        }
        try (Container container = Container.open(original, ContentLimits.DEFAULT)) {
            ZipContent zip = new ZipContent(contract);
            List<Container.Entry> data = zip.data(container);
            Decisions decisions = new Decisions(answers, asker, surroundings).under(contract);
            Optional<Inspection> large = sampled(original, container, data, decisions);
            Inspection found = large.isPresent() ? large.get() : whole(original, container, data, decisions);
            return zip.around(found).needing(found.growth());
        } catch (UncheckedIOException e) {
            throw Objects.requireNonNull(e.getCause());
        } catch (IllegalArgumentException
                | IndexOutOfBoundsException
                | NoSuchElementException
                | ArithmeticException
                | DateTimeException e) {
            throw defect(contract, e);
        }
    }

    /** Reports a defect, and refuses only its file. The same bytes would fail again after each restart, and hold up all other files. */
    static UnreadableFileException defect(DatasetContract contract, Exception e) {
        LOG.error("the search for a layout failed in dataset {}", contract.dataset(), e);
        UnreadableFileException refusal =
                new UnreadableFileException(DEFECT, Message.of("reading.defect").with("error", e));
        refusal.initCause(e);
        return refusal;
    }

    /**
     * Audits a file by a pinned layout, as an earlier release may have stored it. The statement has the rows as they are read, without corrections.
     * Empty where there are no lines to lose: under a strict contract, without a layout, and for records that name their fields.
     */
    public Optional<Findings> audit(Original original, Optional<TableLayout> layout) throws IOException {
        if (contract.readsOnlyDeclared() || layout.filter(FileAudit::hasLines).isEmpty()) {
            return Optional.empty();
        }
        try (Container container = Container.open(original, ContentLimits.DEFAULT)) {
            Inspection pinned = TableRanges.pinned(contract, container, layout.get(), Long.MAX_VALUE);
            Findings found = new FileAudit(contract, original, container, pinned, decided(container)).run();
            return Optional.of(new Findings(
                    found.faults(),
                    found.checks(),
                    found.statement()
                            .plus(Previews.rows(contract, original, pinned).items())));
        }
    }

    /** A layout does not say which of its lines people left out, so a search applies their marks and answers again. */
    private Decisions decided(Container container) throws IOException {
        Decisions decisions = new Decisions(answers, Decisions.Asker.ASSUME, surroundings).under(contract);
        if (!answers.isEmpty()
                || !decisions.marks().isEmpty()
                || contract.csv().trailer().isPresent()) {
            try {
                new LayoutSearch(contract, container, Long.MAX_VALUE, decisions)
                        .inspect(new ZipContent(contract).data(container));
            } catch (UnreadableFileException e) {
                LOG.info(
                        "marks and answers no longer apply to a file of dataset {}: {}",
                        contract.dataset(),
                        e.getMessage());
            }
        }
        return decisions;
    }

    /** Reads the file by a pinned layout; without one, as its contract declares. */
    public Inspection again(Original original, Optional<TableLayout> layout) throws IOException {
        try (Container container = Container.open(original, ContentLimits.DEFAULT)) {
            ZipContent zip = new ZipContent(contract);
            List<Container.Entry> data = zip.data(container);
            return zip.around(
                    layout.isPresent()
                            ? TableRanges.pinned(contract, container, layout.get(), rangeBytes)
                                    .withRowDigest(layout.get().rowDigest())
                            : new DeclaredContent(contract, rangeBytes).inspect(container, data));
        }
    }

    private Optional<Inspection> sampled(
            Original original, Container container, List<Container.Entry> data, Decisions decisions)
            throws IOException {
        boolean isPlain = container.kind() == Container.Kind.PLAIN;
        if (data.size() > 1
                || contract.format() != FileFormat.CSV
                || original.length() <= (isPlain ? ScanInPassing.LARGE_BYTES : LARGE_PACKED_BYTES)
                || formatOf(container, data) != FileFormat.CSV) {
            return Optional.empty();
        }
        SampledText text = new SampledText(
                contract, isPlain ? rangeBytes : Long.MAX_VALUE, isPlain ? original.length() : 0, answers);
        Optional<Inspection> found;
        try (InputStream in = container.open(data.get(0).number())) {
            found = text.read(in, data.get(0), isPlain, ScanInPassing.LARGE_BYTES);
        }
        if (found.isEmpty() || !text.needsProof()) {
            return found;
        }
        return answers.isEmpty()
                ? new SampledFit(contract, rangeBytes, postponed).prove(original, container, found.get(), decisions)
                : Optional.empty();
    }

    /**
     * The format of a file, by its first bytes.
     *
     * @throws UnreadableFileException if it is known to be no table
     */
    public FileFormat recognise(Original original) throws IOException {
        try (Container container = Container.open(original, ContentLimits.DEFAULT)) {
            List<Container.Entry> data = new ZipContent(contract).data(container);
            return Formats.recognise(
                    container, ZipContent.likelyTables(data).get(0).number());
        }
    }

    private static FileFormat formatOf(Container container, List<Container.Entry> data) throws IOException {
        return Formats.of(container, ZipContent.likelyTables(data).get(0).number());
    }

    private Optional<Inspection> provenByItsEnds(
            Original original, Container container, List<Container.Entry> data, Decisions decisions)
            throws IOException {
        return answers.isEmpty() && data.size() == 1 && formatOf(container, data) == FileFormat.CSV
                ? new SampledFit(contract, rangeBytes, postponed).check(original, container, data.get(0), decisions)
                : Optional.empty();
    }

    private Inspection whole(Original original, Container container, List<Container.Entry> data, Decisions decisions)
            throws IOException {
        DeclaredContent content = new DeclaredContent(contract, rangeBytes);
        AuditedSearch search = new AuditedSearch(contract, original, container, rangeBytes);
        FileFormat found = formatOf(container, data);
        // Release 1.0 read no other workbooks than those that a contract declares.
        boolean isNew = found.hasSheets()
                ? contract.format() != FileFormat.XLSX || found != FileFormat.XLSX || contract.findsLayout()
                : found == FileFormat.DBF
                        || found == FileFormat.XML
                        || RecordSource.readsSections(contract, found)
                        || (contract.format().hasSheets() && contract.findsLayout());
        if (isNew || contract.reading().unpivot().isPresent()) {
            return search.inspect(data, decisions);
        }
        Inspection declared;
        try {
            declared = content.inspect(container, data);
        } catch (UnreadableFileException refusal) {
            // No other reading may make a wrong count of rows right.
            if (refusal.coded().code().equals("text.trailer-rows")) {
                throw refusal;
            }
            Optional<Inspection> sampled = provenByItsEnds(original, container, data, decisions);
            if (sampled.isPresent()) {
                return sampled.get();
            }
            try {
                return search.inspect(data, decisions);
            } catch (UnreadableFileException e) {
                throw e.question().isPresent() || search.explainsBetter() ? e : refusal;
            }
        }

        // Only these answers can change values that the declaration reads.
        boolean isOverruled = Stream.of(Question.Kind.DECIMAL, Question.Kind.DATE_ORDER)
                .anyMatch(kind -> answers.keySet().stream().anyMatch(id -> id.startsWith(kind.topic(""))));
        Optional<Inspection> fitting =
                !isOverruled && contract.reading().marks().isEmpty() && !found.hasSheets()
                        ? DeclaredFit.check(contract, original, content, declared, decisions.surroundings(), postponed)
                        : Optional.empty();
        if (fitting.isPresent()) {
            return fitting.get();
        }
        if (contract.findsLayout()) {
            Optional<Inspection> sampled = provenByItsEnds(original, container, data, decisions);
            return sampled.isPresent() ? sampled.get() : search.inspect(data, decisions);
        }
        decisions.readAsDeclared();
        try {
            return search.inspect(data, decisions);
        } catch (UnreadableFileException e) {
            return declared.withNote(Message.of("reading.as-declared").with("cause", e.coded()));
        }
    }
}
