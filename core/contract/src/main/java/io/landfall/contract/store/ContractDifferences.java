package io.landfall.contract.store;

import io.landfall.contract.dataset.ArrivalRules;
import io.landfall.contract.dataset.ArrivalRules.Checksum;
import io.landfall.contract.dataset.Column;
import io.landfall.contract.dataset.Column.Presence;
import io.landfall.contract.dataset.ColumnType;
import io.landfall.contract.dataset.ColumnType.Decimal;
import io.landfall.contract.dataset.ColumnType.Float64;
import io.landfall.contract.dataset.ColumnType.Int64;
import io.landfall.contract.dataset.Companion;
import io.landfall.contract.dataset.ContractKey;
import io.landfall.contract.dataset.ContractKeys;
import io.landfall.contract.dataset.DatasetContract;
import io.landfall.contract.dataset.FileRules;
import io.landfall.contract.dataset.FileRules.EmptyFile;
import io.landfall.contract.dataset.FileRules.UnexpectedColumns;
import io.landfall.contract.dataset.ReadingRules;
import io.landfall.contract.internal.series.SeriesRules;
import java.math.BigDecimal;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * What a new version of a contract changes.
 *
 * @param breaking changes after which files that were accepted may be refused, or stored rows no longer fit
 * @param compatible all others
 */
record ContractDifferences(List<String> breaking, List<String> compatible) {
    private static final int NAMED = 5;

    static ContractDifferences between(DatasetContract old, DatasetContract now) {
        ContractDifferences differences = new ContractDifferences(new ArrayList<>(), new ArrayList<>());
        differences.columns(old, now);
        differences.reading(old, now);
        differences.arrival(old.arrival(), now.arrival());
        differences.fileRules(old.fileRules(), now.fileRules());
        if (old.sql().isPresent() != now.sql().isPresent()
                || old.sql().filter(sql -> !sql.isSame(now.sql().get())).isPresent()) {
            differences.compatible.add("its SQL is another one");
        }
        if (!old.series().equals(now.series())) {
            differences.compatible.add("its files relate in another way");
        }
        if (!old.senders().all().equals(now.senders().all())) {
            differences.compatible.add("it has other senders");
        }
        if (old.columns().equals(now.columns()) && !old.overview().equals(now.overview())) {
            differences.compatible.add("it is summed up by other columns");
        }
        if (!old.report().equals(now.report()) || !old.title().equals(now.title())) {
            differences.compatible.add("its title or report is another one");
        }
        return differences;
    }

    private void columns(DatasetContract old, DatasetContract now) {
        Map<String, Column> next = new HashMap<>();
        now.columns().forEach(column -> next.put(column.name(), column));
        for (Column column : old.columns()) {
            Column successor = next.remove(column.name());
            if (successor == null) {
                breaking.add(column.name() + " is gone");
            } else {
                column(
                        column,
                        successor,
                        !origin(column, old).equals(origin(successor, now))
                                || ContractKeys.SOURCES.stream().anyMatch(key -> key.differs(old, now, column.name())));
            }
        }
        for (Column column : now.columns()) {
            if (next.containsKey(column.name())) {
                add(
                        column.presence() == Presence.MANDATORY,
                        column.name() + " is new" + (column.presence() == Presence.MANDATORY ? " and required" : ""));
            }
        }
    }

    /** What decides where the values of a column come from, besides {@link ContractKeys#SOURCES}. */
    private static List<Object> origin(Column column, DatasetContract contract) {
        ReadingRules reading = contract.reading();
        Optional<String> name = Optional.of(column.name());
        return List.of(
                column.source(),
                column.position(),
                column.fromName(),
                contract.series()
                        .filter(series -> series.dateColumn().equals(name))
                        .map(SeriesRules::date),
                reading.fromSheet().contains(column.name()),
                contract.senders().columns().contains(column.name()),
                reading.unpivot().map(ReadingRules.Unpivot::period).equals(name),
                reading.unpivot().map(ReadingRules.Unpivot::value).equals(name));
    }

    private void add(boolean breaks, String difference) {
        (breaks ? breaking : compatible).add(difference);
    }

    private void column(Column old, Column now, boolean hasOtherOrigin) {
        String name = now.name();
        if (!old.type().equals(now.type())) {
            add(!isWider(old.type(), now.type()), name + " has another type or format");
        }
        if (hasOtherOrigin) {
            breaking.add(name + " is read from another field");
        }
        if (old.required() != now.required()) {
            add(now.required(), name + (now.required() ? " is required" : " may be empty"));
        }
        if (old.presence() != now.presence() && old.required() == now.required()) {
            add(
                    now.presence() == Presence.MANDATORY,
                    name + " may be " + (now.presence() == Presence.MANDATORY ? "no longer " : "") + "absent");
        }
        if (!old.pattern().equals(now.pattern())) {
            add(
                    now.pattern().isPresent(),
                    name + " has " + (now.pattern().isPresent() ? "another" : "no") + " pattern");
        }
        limit(name + " has another minimum", old.minimum(), now.minimum(), -1);
        limit(name + " has another maximum", old.maximum(), now.maximum(), 1);
        if (!old.minimumFrom().equals(now.minimumFrom()) || !old.maximumFrom().equals(now.maximumFrom())) {
            add(
                    now.minimumFrom().isPresent() || now.maximumFrom().isPresent(),
                    name + " has other limits from companions");
        }
        if (!old.allowed().equals(now.allowed())) {
            boolean looser = now.allowed().isEmpty()
                    || (!old.allowed().isEmpty() && now.allowed().containsAll(old.allowed()));
            add(!looser, name + " has other valid values");
        }
        if (!old.unit().equals(now.unit()) || !old.title().equals(now.title())) {
            compatible.add(name + " has another title or unit");
        }
    }

    /** Whether a type holds every value of another one. */
    private static boolean isWider(ColumnType old, ColumnType now) {
        if (old instanceof Decimal from && now instanceof Decimal to) {
            return to.scale() >= from.scale() && to.precision() - to.scale() >= from.precision() - from.scale();
        }
        return old instanceof Int64 && now instanceof Float64;
    }

    /**
     * Compares a limit.
     *
     * @param looser sign of a looser limit's difference
     */
    private void limit(String difference, Optional<BigDecimal> old, Optional<BigDecimal> now, int looser) {
        boolean same = old.isPresent() == now.isPresent()
                && (old.isEmpty() || old.get().compareTo(now.get()) == 0);
        if (!same) {
            boolean isLooser = now.isEmpty()
                    || (old.isPresent() && Integer.signum(now.get().compareTo(old.get())) == looser);
            add(
                    !isLooser,
                    difference + now.map(value -> ", " + value.toPlainString()).orElse(""));
        }
    }

    private void reading(DatasetContract old, DatasetContract now) {
        if (old.format() != now.format()
                || !old.place().equals(now.place())
                || !old.csv().equals(now.csv())) {
            breaking.add("files are read in another format");
        }
        if (!old.reading().equals(now.reading())) {
            boolean stricter = now.readsOnlyDeclared() && !old.readsOnlyDeclared();
            boolean rescaled = !now.reading()
                    .percents()
                    .entrySet()
                    .containsAll(old.reading().percents().entrySet());
            add(stricter || rescaled, "other headers or spellings are read");
        }
        for (ContractKey<?> key : ContractKeys.REPROCESSED) {
            List<String> owners = key.isOfColumn()
                    ? old.columns().stream()
                            .map(Column::name)
                            .filter(name -> now.indexOf(name) >= 0)
                            .toList()
                    : List.of("it");
            owners.stream()
                    .filter(name -> key.differs(old, now, name))
                    .forEach(name -> breaking.add(name + " " + key.difference()));
        }
        if (!old.preprocess().equals(now.preprocess())) {
            breaking.add("preprocessing is another one");
        }
    }

    private void arrival(ArrivalRules old, ArrivalRules now) {
        if (!old.equals(now)) {
            List<Companion> required =
                    now.companions().stream().filter(Companion::required).toList();
            boolean stricter = (now.checksum() != old.checksum() && now.checksum() != Checksum.OPTIONAL)
                    || !old.companions().containsAll(required);
            add(stricter, "the files that are taken, or what must come with them");
        }
    }

    private void fileRules(FileRules old, FileRules now) {
        if (!old.equals(now)) {
            boolean stricter = (now.unexpected() == UnexpectedColumns.REJECT && old.unexpected() != now.unexpected())
                    || (now.empty() == EmptyFile.FAIL && old.empty() != now.empty())
                    || now.minRows() > old.minRows()
                    || now.maxRows() < old.maxRows()
                    || !old.keys().containsAll(now.keys())
                    || (now.rejected().isPresent() && !now.rejected().equals(old.rejected()));
            add(stricter, "the rules for a whole file");
        }
    }

    /** Whether both say the same. */
    boolean isEmpty() {
        return breaking.isEmpty() && compatible.isEmpty();
    }

    /** Why a new minor version is refused, and what to do. */
    String refusal(DatasetContract old, DatasetContract now) {
        String major = ApplyContracts.major(old);
        String next = major.matches("\\d{1,8}") ? Integer.parseInt(major) + 1 + ".0.0" : "a new major version";
        return "files or rows that version " + old.version() + " accepted may no longer fit: " + named(breaking)
                + "; set version: " + next + ". Stored rows keep their columns and values until ./landfall reprocess "
                + now.dataset() + " --older-contracts";
    }

    private static String named(List<String> differences) {
        int more = differences.size() - NAMED;
        return String.join(", ", differences.subList(0, Math.min(NAMED, differences.size())))
                + (more > 0 ? " and " + more + " more" : "");
    }

    @Override
    public String toString() {
        List<String> all = new ArrayList<>(breaking);
        all.addAll(compatible);
        return all.isEmpty() ? "the same rules, written in another way" : named(all);
    }
}
