package io.landfall.contract.internal.comparison;

import io.landfall.contract.dataset.Column;
import io.landfall.contract.dataset.ColumnType;
import io.landfall.contract.dataset.ContractKeys;
import io.landfall.contract.dataset.ContractReader;
import io.landfall.contract.dataset.ContractSql;
import io.landfall.contract.dataset.DatasetContract;
import io.landfall.contract.dataset.InvalidContractException;
import io.landfall.contract.dataset.OverviewColumns;
import io.landfall.contract.dataset.PreprocessStep;
import io.landfall.contract.internal.history.Version;
import io.landfall.contract.internal.recording.Recording;
import io.landfall.contract.internal.recording.TimeBase;
import io.landfall.contract.layout.Layout;
import io.landfall.contract.ledger.LedgerFiles;
import java.io.IOException;
import java.math.BigDecimal;
import java.time.ZoneId;
import java.util.Collection;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Stream;

/** The contracts that made the rows of a dataset, and whether their values mean the same as today's. Safe for several threads. */
public final class OlderContracts {

    private final Map<String, Optional<DatasetContract>> known = new ConcurrentHashMap<>();
    private final Set<String> unsupported = ConcurrentHashMap.newKeySet();
    private final Map<List<String>, Boolean> areAlike = new ConcurrentHashMap<>();
    private final Map<String, AddedConditions> added = new ConcurrentHashMap<>();
    private final ChangedLookups lookups = new ChangedLookups();

    /** Reads those of some versions, each only once. One that is not stored can't be compared. */
    public void read(LedgerFiles files, DatasetContract today, Collection<Version> versions) throws IOException {
        for (Version version : versions) {
            String sha256 = version.stored().contract();
            if (!sha256.equals(today.sha256()) && !known.containsKey(sha256)) {
                try {
                    known.put(
                            sha256,
                            files.read(Layout.contract(today.dataset(), sha256))
                                    .map(document ->
                                            ContractReader.read(today.dataset() + ContractReader.SUFFIX, document)));
                } catch (InvalidContractException e) { // of a later release that was rolled back; any column may differ
                    unsupported.add(sha256);
                    known.put(sha256, Optional.empty());
                }
            }
        }
    }

    /** Reads all that {@link #isOutdated} needs. */
    public void readWithLookups(LedgerFiles files, DatasetContract today, Collection<Version> versions)
            throws IOException {
        read(files, today, versions);
        lookups.read(files, today, versions);
    }

    /** Whether rows were made by other formulas, steps, rules, limits or times than today's, or by looked-up rows that have changed. */
    public boolean isOutdated(Version.Stored rows, DatasetContract today) {
        return unsupported.contains(rows.contract())
                || lookups.outdate(rows, today)
                || addedConditions(today).outdate(rows)
                || find(rows.contract())
                        .filter(older -> !areAlike.computeIfAbsent(
                                List.of(rows.contract(), today.sha256()), any -> SameEvaluation.of(older, today)))
                        .isPresent();
    }

    /** Those of a contract, found only once. */
    public AddedConditions addedConditions(DatasetContract today) {
        return added.computeIfAbsent(today.sha256(), any -> AddedConditions.of(today));
    }

    /** Whether one of some datasets has changed since rows looked values up in it. */
    public boolean hasOldLookups(Version.Stored rows, List<String> datasets) {
        return lookups.outdate(rows, datasets);
    }

    /** Whether the contract with a hash gave a column another type, unit or formula, or changed a key that needs reprocessing. */
    public boolean differs(String sha256, DatasetContract today, String column) {
        return unsupported.contains(sha256)
                || find(sha256).filter(older -> differs(older, today, column)).isPresent();
    }

    static boolean differs(DatasetContract older, DatasetContract today, String column) {
        return hasOtherFormula(older, today, column) || hasOtherMeaning(older, today, column);
    }

    /** Whether it converted a column with another factor or offset, so that its values are surely in another unit. */
    public boolean scalesOtherwise(String sha256, DatasetContract today, String column) {
        return find(sha256).filter(older -> hasOtherScale(older, today, column)).isPresent();
    }

    /** One that was {@linkplain #read read}; empty if it is not stored, or of a later release. */
    public Optional<DatasetContract> find(String sha256) {
        return known.getOrDefault(sha256, Optional.empty());
    }

    private static boolean hasOtherMeaning(DatasetContract older, DatasetContract today, String name) {
        if (older.indexOf(name) < 0 || today.indexOf(name) < 0) {
            return false;
        }
        Column before = older.columns().get(older.indexOf(name));
        Column now = today.columns().get(today.indexOf(name));
        return (before.unit().isPresent()
                        && now.unit().isPresent()
                        && !before.unit().equals(now.unit()))
                || !(now.type() instanceof ColumnType.Text || kind(before).equals(kind(now)));
    }

    /** Types of one kind hold each other's values. */
    private static String kind(Column column) {
        if (column.type() instanceof ColumnType.Timestamp time) {
            return "Date" + (time.zone().isEmpty() ? "" : ZoneId.of(time.zone()).normalized());
        }
        return OverviewColumns.numbers(List.of(column)).isEmpty()
                ? column.type().getClass().getSimpleName()
                : "Number";
    }

    private static boolean hasOtherFormula(DatasetContract older, DatasetContract today, String column) {
        Set<String> inputs = new HashSet<>(today.evaluation().withInputs(column));
        if (today.evaluation().usesTime(column)) {
            Optional<TimeBase> time = Recording.timeOf(today);
            if (!time.equals(Recording.timeOf(older))) {
                return true;
            }
            time.map(TimeBase::column).map(today.evaluation()::withInputs).ifPresent(inputs::addAll);
        }
        return inputs.stream().anyMatch(input -> hasOtherDefinition(older, today, input));
    }

    private static boolean hasOtherDefinition(DatasetContract older, DatasetContract today, String column) {
        return hasOtherScale(older, today, column)
                || (older.indexOf(column) >= 0
                        && ContractKeys.REPROCESSED.stream().anyMatch(key -> key.differs(older, today, column)))
                || !formula(older, column).equals(formula(today, column))
                || !older.evaluation()
                        .definitionOf(column)
                        .equals(today.evaluation().definitionOf(column));
    }

    private static boolean hasOtherScale(DatasetContract older, DatasetContract today, String column) {
        return older.indexOf(column) >= 0
                && !(scale(older, column).equals(scale(today, column))
                        && !ContractKeys.SIGN.differs(older, today, column));
    }

    private static List<BigDecimal> scale(DatasetContract contract, String column) {
        return contract.preprocess().stream()
                .flatMap(step -> step instanceof PreprocessStep.Scale scale
                                && scale.column().equals(column)
                        ? Stream.of(scale.factor(), scale.offset())
                        : Stream.empty())
                .map(BigDecimal::stripTrailingZeros)
                .toList();
    }

    /** Its term, and the dataset's SQL if that may set it. */
    private static List<String> formula(DatasetContract contract, String column) {
        return contract.sql().stream()
                .flatMap(sql -> Stream.concat(
                        sql.columns().stream()
                                .filter(computed -> computed.name().equals(column))
                                .map(ContractSql.Computed::term),
                        Stream.of(sql.text()).filter(text -> sql.mayAdd(column))))
                .map(text -> text.replaceAll("(?m)^\\s*--.*$", "")
                        .replaceAll("\\s+", " ")
                        .strip())
                .toList();
    }
}
