package io.landfall.bot.state.dataset;

import io.landfall.bot.state.database.Database;
import io.landfall.bot.state.database.Transaction;
import io.landfall.bot.state.event.EventReaction;
import io.landfall.bot.state.person.Person;
import io.landfall.bot.worker.Signal;
import io.landfall.contract.dataset.DatasetContract;
import io.landfall.contract.event.EventData.Dataset;
import io.landfall.contract.event.EventData.DatasetsChanged;
import io.landfall.contract.event.StageEvent;
import io.landfall.contract.form.saved.FormVersion;
import io.landfall.contract.internal.comparison.OlderContracts;
import io.landfall.contract.internal.deletion.Deletion;
import io.landfall.contract.internal.history.Version;
import io.landfall.contract.internal.recording.Recording;
import io.landfall.contract.internal.total.Days;
import io.landfall.contract.json.Json;
import io.landfall.contract.ledger.LedgerFiles;
import io.landfall.contract.sender.Senders;
import java.io.IOException;
import java.time.Instant;
import java.time.LocalDate;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Supplier;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The datasets that have a contract, by the newest event that names them. */
public final class Datasets implements EventReaction {
    /** The condition for SQL over the rows of all datasets. */
    public static final String NOT_DELETED = " dataset not in (select name from deleted_dataset) ";

    /** The samples that every installation gets. With another title, one is no sample any more. */
    private static final List<Dataset> SAMPLES = List.of(
            new Dataset("climate-daily", "Daily climate"),
            new Dataset("climate-hourly", "Hourly climate normals"),
            new Dataset("vehicle-recording", "Vehicle recording"));

    private final Database database;
    private final Signal changes = new Signal();

    private final OlderContracts older = new OlderContracts();
    private volatile Known known;
    private volatile Map<String, Deletion> deleted;
    private volatile List<DatasetContract> contracts = List.of();
    private volatile List<FormVersion> forms = List.of();

    /** Reads what was known before. */
    public Datasets(Database database) {
        this.database = database;
        this.deleted = database
                .inTransaction(transaction -> transaction.query(
                        "select name, mark from deleted_dataset",
                        row -> Map.entry(row.getString(1), Json.read(row.getString(2), Deletion.class))))
                .stream()
                .collect(Collectors.toUnmodifiableMap(Map.Entry::getKey, Map.Entry::getValue));
        this.known = database.inTransaction(transaction -> transaction
                .first("select body from known_datasets", row -> Json.read(row.getString("body"), Known.class))
                .orElse(new Known(Instant.EPOCH, List.of())));
    }

    /** What an event said. */
    private record Known(Instant since, List<Dataset> datasets) {}

    @Override
    public void react(Transaction transaction, StageEvent event) {
        if (event.data() instanceof DatasetsChanged changed && !event.time().isBefore(known.since())) {
            Known now = new Known(event.time(), changed.datasets());
            transaction.update("delete from known_datasets");
            transaction.update("insert into known_datasets (body) values (?)", Json.text(now));
            known = now;
            changes.raise();
        }
    }

    public List<Dataset> all() {
        return known.datasets().stream()
                .filter(each -> !isDeleted(each.dataset()))
                .toList();
    }

    /** The deleted datasets, also those that are erased. */
    public Map<String, Deletion> deleted() {
        return deleted;
    }

    public boolean isDeleted(String dataset) {
        return deleted.containsKey(dataset);
    }

    /** Takes the newest version of each saved form. */
    public void followForms(List<FormVersion> newest) {
        forms = newest.stream().filter(FormVersion::exists).toList();
    }

    /** The saved forms of a dataset as they were read last, so that offering them needs no HDFS. */
    public List<FormVersion> forms(String dataset) {
        return forms.stream().filter(form -> form.dataset().equals(dataset)).toList();
    }

    /** Takes the marks of the newest set of contracts. */
    public void followDeleted(Map<String, Deletion> marks) {
        database.change(transaction -> {
            transaction.update("delete from deleted_dataset");
            marks.forEach((name, mark) ->
                    transaction.update("insert into deleted_dataset values (?, ?)", name, Json.text(mark)));
        });
        deleted = Map.copyOf(marks);
        changes.raise();
    }

    /** Like {@link #seenBy(Transaction, Person)}, outside of a transaction. */
    public List<Dataset> seenBy(Person person) {
        return database.inTransaction(transaction -> seenBy(transaction, person));
    }

    /** The datasets that lists offer to a person. A sample is among them once it has a file, or if it was given to that person. */
    public List<Dataset> seenBy(Transaction transaction, Person person) {
        List<String> used =
                transaction.query("select dataset from file_count where in_all > 0", row -> row.getString(1));
        return all().stream()
                .filter(known -> person.sees(known.dataset()))
                .filter(known -> !SAMPLES.contains(known) || used.contains(known.dataset()) || !person.seesAll())
                .toList();
    }

    /** The other datasets that a person's formulas may read. */
    public List<DatasetContract> othersSeenBy(Person person, DatasetContract own) {
        return seenBy(person).stream()
                .filter(other -> !other.dataset().equals(own.dataset()))
                .flatMap(other -> contract(other.dataset()).stream())
                .toList();
    }

    /** What people call a dataset: its title, or its name if it has none; external text. */
    public String title(String dataset) {
        return all().stream()
                .filter(known ->
                        known.dataset().equals(dataset) && !known.title().isEmpty())
                .map(Dataset::title)
                .findFirst()
                .orElse(dataset);
    }

    /** Raised when other contracts are in force. */
    public Signal changes() {
        return changes;
    }

    /** Takes the contracts in force. They are read in the background, so that no message waits for HDFS. */
    public void follow(List<DatasetContract> inForce) {
        contracts = List.copyOf(inForce);
    }

    /** The contract of a dataset, once it was read. */
    public Optional<DatasetContract> contract(String dataset) {
        return contracts.stream()
                .filter(contract -> contract.dataset().equals(dataset) && !isDeleted(dataset))
                .findFirst();
    }

    /** Whether people see the files of a dataset as runs. What is collected from an API or a topic is cut at random. */
    public static boolean hasRuns(DatasetContract contract) {
        return contract.arrival().source().isEmpty() && Recording.of(contract).isPresent();
    }

    /** Whether a version's verdict or looked-up values are out of date, as far as that was read in the background. */
    public boolean isOutdated(Version version) {
        return evaluating(version.stored().file().dataset())
                .filter(today -> older.isOutdated(version.stored(), today))
                .isPresent();
    }

    /** Reads what {@link #isOutdated} needs. */
    void readOlder(LedgerFiles hdfs, String dataset, Supplier<List<Version>> counting) throws IOException {
        Optional<DatasetContract> today = evaluating(dataset);
        if (today.isPresent()) {
            older.readWithLookups(hdfs, today.get(), counting.get());
        }
    }

    private Optional<DatasetContract> evaluating(String dataset) {
        return contract(dataset)
                .filter(contract -> hasRuns(contract)
                        || !contract.evaluation().limits().isEmpty()
                        || !contract.evaluation().datasets().isEmpty());
    }

    /** The name of a dataset's folder in the inbox; external text. */
    public String folder(String dataset) {
        return contract(dataset).map(DatasetContract::folder).orElse(dataset);
    }

    /** The datasets that take files from a folder of the inbox. */
    public List<String> inFolder(String folder) {
        return contracts.stream()
                .filter(contract -> contract.folder().equals(folder))
                .map(DatasetContract::dataset)
                .toList();
    }

    /** Returns what people call a column, by its name; external text. */
    public UnaryOperator<String> columnTitles(String dataset) {
        return name -> contract(dataset).map(contract -> contract.titleOf(name)).orElse(name);
    }

    /** The days that rows with these dates are about. A fixed form has the last day of its months as its date. */
    public Days covered(String dataset, LocalDate first, LocalDate last) {
        boolean areMonthEnds = Stream.of(first, last).allMatch(day -> day.getDayOfMonth() == day.lengthOfMonth());
        return new Days(
                contract(dataset)
                        .flatMap(contract -> contract.overview().summaries().form())
                        .filter(any -> areMonthEnds)
                        .map(form -> form.firstDay(first))
                        .orElse(first),
                last);
    }

    public Optional<Dataset> named(String name) {
        return all().stream().filter(dataset -> dataset.dataset().equals(name)).findFirst();
    }

    /** The senders of a dataset; none if its contract is not known. */
    public Senders senders(String dataset) {
        return contract(dataset).map(DatasetContract::senders).orElse(Senders.NONE);
    }
}
