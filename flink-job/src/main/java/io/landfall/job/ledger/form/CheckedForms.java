package io.landfall.job.ledger.form;

import io.landfall.contract.dataset.DatasetContract;
import io.landfall.contract.dataset.InvalidContractException;
import io.landfall.contract.internal.check.CheckList;
import io.landfall.contract.internal.history.DatasetState;
import io.landfall.contract.internal.history.RowSet;
import io.landfall.contract.internal.history.Version;
import io.landfall.contract.internal.summary.FormFormula;
import io.landfall.contract.internal.total.FormFormulas;
import io.landfall.contract.internal.total.Measure;
import io.landfall.contract.layout.FileRef;
import io.landfall.contract.layout.UnitRef;
import io.landfall.contract.ledger.LedgerEntry;
import io.landfall.contract.ledger.Unusual;
import io.landfall.contract.message.Message;
import io.landfall.contract.reading.Check;
import io.landfall.contract.reading.TableLayout;
import io.landfall.history.comparison.Comparing;
import io.landfall.history.comparison.StoredVersionRows;
import io.landfall.job.ledger.entry.Entries;
import io.landfall.reading.check.FormCells;
import io.landfall.reading.check.FormChecks;
import io.landfall.reading.check.YearToDateItems;
import io.landfall.rows.hdfs.BlockMissingException;
import io.landfall.rows.hdfs.Hdfs;
import io.landfall.rows.hdfs.PinnedContracts;
import java.io.FileNotFoundException;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Checks the arithmetic of a dataset's forms, or the items of its year to date, under one contract. A year to date depends on other files, so the checks in a ledger entry
 * are outdated when an earlier period arrives, changes or is withdrawn. Such a form gets a new generation, and with it a new entry.
 */
public final class CheckedForms {
    private static final Logger LOG = LoggerFactory.getLogger(CheckedForms.class);

    /** The rows that are compared are in the heap, at about 300 bytes each. */
    private static final int MAX_ITEMS = 300_000;

    private final Hdfs hdfs;
    private final PinnedContracts contracts;
    private final StoredVersionRows rows;
    private final FormFormulas formulas;
    private final boolean applies;
    private final boolean isForm;

    /** The columns with a year to date, in a table that is no form. */
    private final List<Measure> yearToDate;

    /** The generations whose entries are known to be right, with the files that they were compared with. */
    private final Map<String, Set<Other>> verified = new HashMap<>();

    private record Other(Version.Stored stored, RowSet ended) {}

    public CheckedForms(Hdfs hdfs, DatasetContract contract, StoredVersionRows rows) {
        this.hdfs = hdfs;
        this.contracts = new PinnedContracts(hdfs);
        this.rows = rows;
        this.formulas = FormFormulas.of(contract);
        this.isForm = formulas.rules().form().isPresent();
        this.yearToDate = formulas.rules().measures().stream()
                .filter(measure -> measure.isYearToDate() && !isForm)
                .toList();
        this.applies = FormChecks.applyUnder(contract) || (!yearToDate.isEmpty() && !contract.readsOnlyDeclared());
    }

    /** Whether ledger entries may have such checks. */
    public boolean hasChecks() {
        return isForm || !yearToDate.isEmpty();
    }

    /** The entries of a unit with their checks, and with the notes that make them amber. Its files are compared with each other too. */
    public List<LedgerEntry> checked(List<LedgerEntry> entries, Comparing under, DatasetState state)
            throws IOException {
        if (!hasChecks()) {
            return entries;
        }
        Map<String, Version> arriving = new HashMap<>();
        for (LedgerEntry entry : entries) {
            if (entry.status() == LedgerEntry.Status.SEALED) {
                arriving.put(entry.file().key(), Version.of(entry, under.facts(entry)));
            }
        }
        Map<String, List<Version>> bySender = Stream.concat(state.counting().stream(), arriving.values().stream())
                .collect(Collectors.groupingBy(Version::sender));
        List<LedgerEntry> checked = new ArrayList<>();
        for (LedgerEntry entry : entries) {
            Version version = arriving.get(entry.file().key());
            checked.add(version == null ? entry : with(entry, checks(entry, earlier(version, bySender, state))));
        }
        return checked;
    }

    private static LedgerEntry with(LedgerEntry entry, List<Check> checks) {
        List<Message> notes = new ArrayList<>(entry.codedNotes());
        notes.removeIf(CheckList::isReasonOfForm);
        if (!Unusual.answer(entry).equals(Unusual.FINE)) {
            notes.addAll(0, new CheckList(checks).reasons());
        }
        return Entries.sealed(entry)
                .checks(Check.combined(
                        Stream.concat(entry.checks().stream(), checks.stream()).toList()))
                .codedNotes(notes)
                .build();
    }

    /** The versions that count, and whose entries have other checks than they would get now. */
    public List<Version> outdated(DatasetState state) throws IOException {
        if (!hasChecks()) {
            return List.of();
        }
        Map<String, List<Version>> bySender = state.counting().stream().collect(Collectors.groupingBy(Version::sender));
        Map<UnitRef, List<LedgerEntry>> units = new HashMap<>();
        List<Version> outdated = new ArrayList<>();
        for (Version version : state.counting()) {
            String key = version.stored().file().key();
            Set<Other> earlier = earlier(version, bySender, state);
            try {
                if (!earlier.equals(verified.get(key)) && isOutdated(version, earlier, units, state)) {
                    outdated.add(version);
                } else {
                    verified.put(key, earlier);
                }
            } catch (BlockMissingException | FileNotFoundException | InvalidContractException e) {
                // Damage to one form must not stop other files, nor its own withdrawal.
                LOG.warn("the form {} keeps its checks for now: {}", key, e.getMessage());
            }
        }
        return Collections.unmodifiableList(outdated);
    }

    private boolean isOutdated(
            Version version, Set<Other> earlier, Map<UnitRef, List<LedgerEntry>> units, DatasetState state)
            throws IOException {
        FileRef file = version.stored().file();
        UnitRef unit = new UnitRef(file.dataset(), version.stored().unit());
        if (!units.containsKey(unit)) {
            units.put(unit, Comparing.readableEntries(hdfs, unit));
        }
        Optional<LedgerEntry> entry = units.getOrDefault(unit, List.of()).stream()
                .filter(each -> each.file().key().equals(file.key()) && each.status() == LedgerEntry.Status.SEALED)
                .findFirst();
        if (entry.isEmpty()) {
            return false;
        }
        List<Check> now = checks(entry.get(), earlier);
        // What was checked stays so when the periods before it expire.
        boolean hasOutlived = earlier.isEmpty()
                && !state.expired().isEmpty()
                && now.stream().anyMatch(check -> check.state() == Check.State.NOT_CHECKED);
        return !now.equals(stated(entry.get())) && !hasOutlived && !rows.isDamaged(version);
    }

    private static List<Check> stated(LedgerEntry entry) {
        return entry.checks().stream()
                .filter(check -> FormChecks.KINDS.contains(check.kind()))
                .toList();
    }

    /** The files of a version's sender that begin before it, within a year. */
    private Set<Other> earlier(Version version, Map<String, List<Version>> bySender, DatasetState state) {
        if (!yearToDate.isEmpty()) {
            return YearToDateFiles.comparedWith(version, bySender.getOrDefault(version.sender(), List.of())).stream()
                    .map(other -> new Other(other.stored(), state.ended(other.id())))
                    .collect(Collectors.toSet());
        }
        if (formulas.all().stream().noneMatch(formula -> formula.over() == FormFormula.Over.PERIODS)) {
            return Set.of();
        }
        return version.facts().span().stream()
                .flatMap(own -> bySender.getOrDefault(version.sender(), List.of()).stream()
                        .filter(other -> other.facts()
                                .span()
                                .filter(span -> span.first().isBefore(own.first())
                                        && span.last().isAfter(own.first().minusYears(1)))
                                .isPresent()))
                .map(other -> new Other(other.stored(), state.ended(other.id())))
                .collect(Collectors.toSet());
    }

    /** A file that an earlier release has stored has no checks at all, and stays as it is. */
    private List<Check> checks(LedgerEntry entry, Set<Other> earlier) throws IOException {
        if (!applies || entry.checks().isEmpty()) {
            return List.of();
        }
        if (!isForm) {
            return checksOfItems(Version.Stored.of(entry), earlier);
        }
        List<FormCells> others = new ArrayList<>();
        for (Other other : earlier) {
            others.addAll(rows.forms(other.stored(), RowSet.ALL.minus(other.ended()), formulas));
        }
        return new FormChecks(
                        formulas,
                        entry.layout().map(TableLayout::tables).orElse(List.of()),
                        contracts.of(entry.file().dataset(), entry.contractSha256()))
                .of(rows.forms(Version.Stored.of(entry), RowSet.ALL, formulas), others);
    }

    private List<Check> checksOfItems(Version.Stored own, Set<Other> earlier) throws IOException {
        if (own.rows()
                        + earlier.stream()
                                .mapToLong(other -> other.stored().rows())
                                .sum()
                > MAX_ITEMS) {
            Message reason = Message.of("arithmetic.too-many-items").with("max", MAX_ITEMS);
            return List.of(new Check(Check.Kind.YEAR_TO_DATE, Check.State.NOT_CHECKED, reason));
        }
        List<Check> checks = new ArrayList<>();
        for (Measure measure : yearToDate) {
            List<YearToDateItems.Item> others = new ArrayList<>();
            for (Other other : earlier) {
                others.addAll(rows.items(other.stored(), RowSet.ALL.minus(other.ended()), measure));
            }
            checks.add(YearToDateItems.check(
                    formulas.title(measure.column()), rows.items(own, RowSet.ALL, measure), others));
        }
        return Check.combined(checks).stream()
                .filter(check -> check.state() != Check.State.NOT_APPLICABLE)
                .toList();
    }
}
