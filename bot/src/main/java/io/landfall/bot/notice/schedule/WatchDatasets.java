package io.landfall.bot.notice.schedule;

import io.landfall.bot.chat.outgoing.OutgoingEvents;
import io.landfall.bot.state.contact.Contacts;
import io.landfall.bot.state.database.Database;
import io.landfall.bot.state.database.DatabaseException;
import io.landfall.bot.state.dataset.Datasets;
import io.landfall.bot.state.file.FileStates;
import io.landfall.bot.state.person.Persons;
import io.landfall.bot.state.totals.KeptTotals;
import io.landfall.contract.dataset.DatasetContract;
import io.landfall.contract.dataset.InvalidContractException;
import io.landfall.contract.form.saved.FormStore;
import io.landfall.contract.hdfs.WebHdfsFiles;
import io.landfall.contract.store.ContractSet;
import io.landfall.contract.store.ContractStore;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Looks again and again what is due by the contracts in force. */
public final class WatchDatasets {
    private static final Logger LOG = LoggerFactory.getLogger(WatchDatasets.class);
    private static final Duration PAUSE = Duration.ofSeconds(5);

    private final Database database;
    private final Datasets known;
    private final ContractStore store;
    private final FormStore forms;
    private final NewSenders senders;
    private final Runnable onChange;
    private final Moments moments = new Moments();
    private final AutomaticReports reports;
    private final MissingFiles missing;
    private final CopyForReports copies;
    private final Persons persons;
    private final Clock clock;
    private int set;
    private volatile boolean hasRead;
    private List<DatasetContract> contracts = List.of();

    /** Reads contracts from these files, and calls {@code onChange} when it has others. */
    public WatchDatasets(
            Database database,
            Datasets known,
            Persons persons,
            WebHdfsFiles hdfs,
            KeptTotals totals,
            Runnable onChange,
            OutgoingEvents events,
            FileStates files,
            Clock clock) {
        this.database = database;
        this.known = known;
        this.store = new ContractStore(hdfs);
        this.forms = new FormStore(hdfs);
        this.onChange = onChange;
        this.senders = new NewSenders(events, moments);
        this.reports = new AutomaticReports(events, files, moments);
        this.missing = new MissingFiles(events, files, totals, reports, moments);
        this.persons = persons;
        this.copies = new CopyForReports(hdfs.hdfs());
        this.clock = clock;
    }

    /** Looks once; returns when to look again. */
    public Duration look() {
        readContracts();
        hasRead = true;
        for (DatasetContract contract : contracts) {
            Instant now = clock.instant();
            try {
                database.change(transaction -> {
                    reports.scheduled(transaction, contract, now);
                    senders.look(transaction, contract, now);
                    Contacts.forgetOthers(transaction, contract);
                    NewSenders.followRenames(transaction, contract);
                    missing.look(transaction, contract, now);
                    reports.changed(transaction, contract, now);
                    copies.excuses(transaction, contract.dataset());
                });
            } catch (RuntimeException e) {
                if (e instanceof DatabaseException failure && !failure.isRefusal()) {
                    throw e;
                }
                LOG.error("can't see what is due of {}; the other datasets go on", contract.dataset(), e);
            }
        }
        List<String> datasets = contracts.stream().map(DatasetContract::dataset).toList();
        database.change(transaction -> missing.forgetOthers(transaction, datasets, clock.instant()));
        followSavedForms(datasets);
        return PAUSE;
    }

    /** Whether the contracts were read since the start. */
    public boolean hasRead() {
        return hasRead;
    }

    private void followSavedForms(List<String> datasets) {
        try {
            known.followForms(forms.newest());
            copies.rights(
                    forms.log(),
                    Stream.concat(
                            persons.bySettings().stream(),
                            database.inTransaction(transaction -> persons.letIn(transaction)).stream()));
            forms.newest().stream()
                    .filter(form ->
                            form.exists() && !form.schedule().cron().isEmpty() && datasets.contains(form.dataset()))
                    .forEach(form ->
                            database.change(transaction -> reports.scheduled(transaction, form, clock.instant())));
        } catch (IOException e) {
            throw new UncheckedIOException("the saved forms can't be read", e);
        }
    }

    private void readContracts() {
        try {
            Optional<ContractSet> newer = store.newerThan(set);
            if (newer.isPresent()) {
                List<DatasetContract> read = new ArrayList<>();
                for (Map.Entry<String, String> one : newer.get().contracts().entrySet()) {
                    try {
                        read.add(store.contract(one.getKey(), one.getValue()));
                    } catch (InvalidContractException e) {
                        LOG.warn(
                                "the schedule of {} is not followed, because its contract can't be read",
                                one.getKey(),
                                e);
                    }
                }
                contracts = List.copyOf(read);
                known.follow(contracts);
                set = newer.get().number();
                onChange.run();
            }
        } catch (IOException e) {
            throw new UncheckedIOException("the contracts in force can't be read", e);
        }
    }
}
