package io.landfall.report.query.source;

import io.landfall.contract.dataset.Column;
import io.landfall.contract.dataset.ColumnType;
import io.landfall.contract.dataset.DatasetContract;
import io.landfall.contract.dataset.PublishRules.SameKey;
import io.landfall.contract.dataset.ReportBinding;
import io.landfall.contract.dataset.ReportNames;
import io.landfall.contract.event.ReportField;
import io.landfall.contract.form.FormCheck;
import io.landfall.contract.form.FormFile.Kind;
import io.landfall.contract.form.FormFile.Option;
import io.landfall.contract.form.FormFolder;
import io.landfall.contract.internal.history.Version;
import io.landfall.contract.internal.recording.Recording;
import io.landfall.contract.internal.recording.RunDate;
import io.landfall.contract.internal.total.Days;
import io.landfall.contract.internal.total.TotalRules;
import io.landfall.contract.internal.total.WaitingPeriod;
import io.landfall.contract.ledger.LedgerEntry;
import io.landfall.contract.message.Message;
import io.landfall.contract.message.Phrases;
import io.landfall.report.curated.ElapsedTime;
import io.landfall.report.curated.StoredRows;
import io.landfall.report.form.ReportRefusedException;
import io.landfall.report.ledger.DatasetFiles;
import io.landfall.report.ledger.SourceFile;
import io.landfall.report.upgrade.LedgerKeys;
import java.time.LocalDate;
import java.time.ZoneOffset;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * What a report is made of.
 *
 * @param form its form
 * @param contract the dataset's contract
 * @param binding what the contract says of the form
 * @param files those that there are, whatever became of them
 * @param extent what of them it covers
 * @param language of the report
 * @param typed what people have typed into the fields of the form
 */
public record ReportSource(
        FormFolder form,
        DatasetContract contract,
        ReportBinding binding,
        DatasetFiles files,
        Extent extent,
        String language,
        Map<String, String> typed) {
    private static final int MAX_ORIGINS = 2;
    private static final int MAX_UNDATED = 10;

    /** Checks what the contract says of the form. */
    public ReportSource {

        typed = Map.copyOf(typed);
        refuse(contract, FormCheck.problems(form, contract, binding));
    }

    /** Without typed texts. */
    public ReportSource(
            FormFolder form,
            DatasetContract contract,
            ReportBinding binding,
            DatasetFiles files,
            Extent extent,
            String language) {
        this(form, contract, binding, files, extent, language, Map.of());
    }

    /** The same for a revision with typed texts. */
    public ReportSource revised(int revision, Map<String, String> texts) {
        return new ReportSource(form, contract, binding, files, extent.revised(revision), language, texts);
    }

    /** The same with the columns that the dataset's SQL has stored. */
    public ReportSource withColumnsOf(StoredRows stored) {
        if (stored.isEmpty()) {
            return this;
        }
        DatasetContract whole = contract.writtenAs(
                contract.format(),
                contract.place(),
                Stream.concat(
                                contract.columns().stream().filter(column -> stored.has(column.name())),
                                stored.addedColumns().stream())
                        .toList());
        refuse(whole, FormCheck.problemsWithStoredColumns(form, whole, binding));
        return new ReportSource(form, whole, binding, files, extent, language, typed);
    }

    /** What the contract calls things in all its reports. */
    public ReportNames names() {
        return contract.report().map(ReportBinding::names).orElse(ReportNames.NONE);
    }

    /** The dataset's title. Where periods have reports, one of chosen files names their senders, so that it is not taken for a period's. */
    public String title() {
        String title = marked(names().titleIn(language).orElse(contract.title()));
        if (extent.files().isEmpty()
                || contract.report().filter(report -> report.when().onChange()).isEmpty()) {
            return title;
        }
        List<String> origins = sealed().stream()
                .map(file -> file.sender().isEmpty() ? file.name() : file.sender())
                .distinct()
                .sorted()
                .toList();
        return title + " (" + Phrases.first(origins, MAX_ORIGINS).in(language) + ")";
    }

    /** A title or file name that says, once, if the period is closed. */
    public String marked(String name) {
        String mark = Message.of("closing.report.mark").in(language);
        return extent.isClosed() && !name.contains(mark) ? name + " " + mark : name;
    }

    /** The fields of the form with their values. */
    public List<ReportField> fields() {
        return new FileParameters(this).fields();
    }

    private static void refuse(DatasetContract contract, List<String> problems) {
        if (!problems.isEmpty()) {
            throw new ReportRefusedException(Message.of("report.bad-binding")
                    .with("dataset", contract.dataset())
                    .with("problems", problems));
        }
    }

    /** The entries that it covers. A file whose rows have no dates takes the date of its run, or, for a table, the day of processing. */
    public List<SourceFile> entries() {
        boolean hasTime = hasTime();
        return extent.among(files.all()).stream()
                .filter(file -> (hasTime && file.hasRows()) || isWithin(file))
                .toList();
    }

    /** Among them are the names of the columns that its queries read. */
    public Set<String> wordsOfQueries() {
        return form.queries().values().stream()
                .flatMap(query -> Stream.of(query.split("\\W+", -1)))
                .collect(Collectors.toSet());
    }

    public TotalRules rules() {
        return TotalRules.of(contract);
    }

    /** Whether its rows have the dates that spans and effects go by. */
    public boolean hasDatasetDates() {
        return hasSnapshotDates()
                || (hasTime()
                        && binding.column(hasClock() ? ReportRows.DATE : ReportRows.TIME)
                                .equals(rules().time()));
    }

    private boolean hasClock() {
        return column(ReportRows.TIME)
                .filter(time -> time.type() instanceof ColumnType.Time)
                .isPresent();
    }

    private boolean hasSnapshotDates() {
        return rules().isSnapshots() && form.file().columns().containsKey(ReportRows.TIME);
    }

    /** The days that the spans of its files are within. */
    public Days days() {
        return hasDatasetDates() ? Days.of(extent.from(), extent.to()) : Days.ALL;
    }

    /** The first day that a row with this date is about. A fixed form is about its whole period. */
    public LocalDate periodStart(LocalDate date) {
        return rules().form().map(form -> form.firstDay(date)).orElse(date);
    }

    /** The same with the period before. */
    Days comparedDays() {
        Days days = days();
        return days.equals(Days.ALL) ? days : new Days(extent.beginBefore().orElse(days.first()), days.last());
    }

    /** Whether the rows of a version may be in any of its figures. */
    public boolean mayShow(Version version) {
        return isChosen(version) && rules().touches(version, comparedDays());
    }

    /** False for a file that waits with a question, and is known to be about other days. */
    public boolean mayAwait(SourceFile file) {
        return WaitingPeriod.mayTouch(file.entry(), days());
    }

    public boolean isChosen(Version version) {
        return extent.versions().isEmpty()
                ? extent.chooses().test(version.name())
                : extent.versions().contains(version.id());
    }

    /** The versions of the contracts that made its rows, in the order of their use. */
    public List<String> contractVersions() {
        TotalRules rules = rules();
        Days days = days();
        List<String> versions = sealed().stream()
                .filter(file -> rules.touches(file.version().orElseThrow(), days))
                .map(SourceFile::entry)
                .sorted(Comparator.comparing(LedgerEntry::sealedAt))
                .map(LedgerEntry::contractVersion)
                .filter(version -> !version.isEmpty())
                .distinct()
                .toList();
        return versions.isEmpty() ? List.of(contract.version()) : versions;
    }

    /** The days of files whose rows have no dates, in order: those of its runs, or else the days of processing, under which it is filed. */
    public List<LocalDate> daysOfFiles() {
        List<LocalDate> ofRuns = sealed().stream()
                .flatMap(file -> runDate(file.entry()).stream())
                .sorted()
                .toList();
        return ofRuns.isEmpty()
                ? entries().stream()
                        .map(file -> processed(file.entry()))
                        .sorted()
                        .toList()
                : ofRuns;
    }

    private static LocalDate processed(LedgerEntry entry) {
        return entry.sealedAt().atOffset(ZoneOffset.UTC).toLocalDate();
    }

    /** Whether it is of runs, and none of them has a date. */
    public boolean isUndated() {
        return lacksDates()
                && sealed().stream().allMatch(file -> runDate(file.entry()).isEmpty());
    }

    /** Names the runs that it leaves out since it is for some days, and they have no date. */
    public Optional<Message> undatedRuns() {
        List<String> names = extent.among(files.all()).stream()
                .filter(file ->
                        lacksDates() && file.hasRows() && runDate(file.entry()).isEmpty() && !isWithin(file))
                .map(SourceFile::name)
                .sorted()
                .toList();
        return names.isEmpty()
                ? Optional.empty()
                : Optional.of(Message.of("run-report.in-no-period").with("files", Phrases.first(names, MAX_UNDATED)));
    }

    private boolean lacksDates() {
        return !hasTime() && hasUndatedTimes() && Recording.of(contract).isPresent();
    }

    public Optional<LocalDate> runDate(LedgerEntry entry) {
        return hasUndatedTimes() ? RunDate.of(entry.parameters()) : Optional.empty();
    }

    private boolean isWithin(SourceFile file) {
        Days days = Days.of(extent.from(), extent.to());
        Optional<LocalDate> date = runDate(file.entry());
        boolean isRun = file.hasRows() && lacksDates();
        return isRun ? days.hasRun(date) : days.contains(date.orElse(processed(file.entry())));
    }

    /** Whether its rows have times that belong to a day. */
    public boolean hasTime() {
        return hasSnapshotDates() || (binding.column(ReportRows.TIME).isPresent() && !hasUndatedTimes());
    }

    /** Whether its rows have times of day without a date, or elapsed time. */
    public boolean hasUndatedTimes() {
        return isElapsed() || (hasClock() && binding.column(ReportRows.DATE).isEmpty());
    }

    public boolean isElapsed() {
        return column(ReportRows.TIME)
                .flatMap(ElapsedTime::of)
                .filter(time -> !time.since1970())
                .isPresent();
    }

    /** A copy of a form of recordings may have any name. */
    public boolean isRecording() {
        return Recording.isForm(form.name()) || Recording.of(contract).isPresent() || hasClock() || isElapsed();
    }

    /** The contract that made the rows of a file; empty if it can't be read. */
    public Optional<DatasetContract> contractOf(SourceFile file) {
        String sha256 = file.entry().contractSha256();
        return sha256.equals(contract.sha256())
                ? Optional.of(contract)
                : files.contracts().find(sha256);
    }

    /** What the report is made of. */
    public Provenance provenance() {
        return new Provenance(
                form.name(),
                form.version(),
                contract.version(),
                contract.sha256(),
                extent.revision(),
                Stream.concat(entries().stream(), contenders().stream())
                        .map(Provenance.Input::of)
                        .distinct()
                        .sorted(Comparator.comparing(Provenance.Input::name).thenComparing(Provenance.Input::key))
                        .toList(),
                Optional.of(files.counted().change()).filter(number -> number > 0));
    }

    /** The entries whose rows count. */
    public List<SourceFile> sealed() {
        return entries().stream().filter(SourceFile::hasRows).toList();
    }

    /** The entries of {@link #sealed}, and those of other files whose rows can replace theirs. */
    public List<SourceFile> contenders() {
        return LedgerKeys.contenders(files, contract, sealed());
    }

    Optional<SameKey> sameKey() {
        return contract.arrival()
                .publish()
                .sameKey()
                .filter(any -> contract.series().isEmpty());
    }

    /** The column that the contract names for a role of the form. */
    public Optional<Column> column(String role) {
        if (role.equals(ReportRows.TIME) && hasSnapshotDates()) {
            return Optional.of(Column.of(ReportRows.SNAPSHOT_DAY, ReportRows.SNAPSHOT_DAY, new ColumnType.Date("")));
        }
        return binding.column(role).flatMap(this::named);
    }

    /** The channels that the contract chooses for the form, or the first ones. */
    public List<Column> channels() {
        for (Map.Entry<String, Option> option : form.file().options().entrySet()) {
            String chosen = binding.options().getOrDefault(option.getKey(), "");
            if (option.getValue().type() == Kind.CHANNELS && !chosen.isEmpty()) {
                return Stream.of(chosen.split(",", -1))
                        .flatMap(name -> named(name.strip()).stream())
                        .toList();
            }
        }
        return allChannels().stream().limit(Recording.DEFAULT_PLOTS).toList();
    }

    /** All columns with numbers but the time. */
    public List<Column> allChannels() {
        String time = binding.column(ReportRows.TIME).orElse("");
        return contract.columns().stream()
                .filter(column -> Recording.isNumber(column) && !column.name().equals(time))
                .toList();
    }

    /** The same with a value for an option of the form. */
    public ReportSource withOption(String name, String value) {
        Map<String, String> options = new HashMap<>(binding.options());
        options.put(name, value);
        ReportBinding chosen = new ReportBinding(
                binding.form(),
                binding.columns(),
                options,
                binding.when(),
                binding.period(),
                binding.language(),
                binding.names());
        return new ReportSource(form, contract, chosen, files, extent, language, typed);
    }

    private Optional<Column> named(String name) {
        return contract.columns().stream()
                .filter(column -> column.name().equals(name))
                .findFirst();
    }
}
