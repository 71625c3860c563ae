package io.landfall.rows.validation;

import io.landfall.contract.dataset.Column;
import io.landfall.contract.dataset.CsvDialect;
import io.landfall.contract.dataset.DatasetContract;
import io.landfall.contract.reading.Spelling;
import io.landfall.contract.reading.Table;
import io.landfall.reading.check.UnstoredRows;
import io.landfall.reading.landed.LandedFile;
import io.landfall.reading.layout.Findings;
import io.landfall.rows.batch.TypedBatch;
import io.landfall.rows.key.SeenKeys;
import io.landfall.rows.parsing.RangeContext;
import io.landfall.rows.parsing.SliceBatch;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** Validates each batch against the contract of its file, in the file's spelling. */
public final class Validation {
    private @Nullable Compiled compiled;
    private @Nullable OfRange range;
    private @Nullable SeenKeys earlier;
    private boolean audits = true;

    /** For any files and splits. */
    public Validation() {}

    /** For one split, which has these keys in common with earlier splits of its file. */
    public Validation(SeenKeys earlier) {
        this.earlier = earlier;
    }

    /** For rows that are only looked at, and are not going to count. */
    public static Validation withoutAudit() {
        Validation validation = new Validation();
        validation.audits = false;
        return validation;
    }

    /** Everything that the rules of a file depend on. */
    private record RulesKey(
            String contractSha256,
            CsvDialect dialect,
            Map<String, Spelling> spellings,
            Map<String, String> parameters,
            long arrival,
            boolean sampled) {}

    private record Compiled(RulesKey key, RowValidator validator, UniqueKeys keys, Optional<RowScreen> screen) {}

    /** What all batches of a range share. */
    private record OfRange(RangeContext context, Compiled rules, Optional<AuditBatch> audit) {}

    @SuppressWarnings("ReferenceEquality") // the batches of a range have one context, and comparing its content is slow
    private OfRange ofRange(RangeContext context) {
        if (range == null || range.context() != context) {
            Compiled rules = rules(context);
            range = new OfRange(
                    context,
                    rules,
                    audits && AuditBatch.applies(context)
                            ? Optional.of(
                                    new AuditBatch(context, rules.validator().cells()))
                            : Optional.empty());
        }
        return range;
    }

    private Compiled rules(RangeContext context) {
        Optional<Table> table = context.table();
        RulesKey key = new RulesKey(
                context.contract().sha256(),
                context.dialect(),
                table.map(Table::spellings).orElse(Map.of()),
                context.file().parameters(),
                arrival(context.contract(), context.file()),
                table.filter(Table::sampled).isPresent());
        Compiled current = compiled != null && compiled.key().equals(key) ? compiled : compile(key, context);
        compiled = current;
        return current;
    }

    /** The result is valid until the next call. */
    public TypedBatch validate(SliceBatch batch) {
        OfRange shared = ofRange(batch.context());
        Compiled current = shared.rules();
        Map<Integer, Long> replaced = ReplaceCells.in(
                batch, current.key().dialect(), current.validator().cells());
        TypedBatch typed = current.validator().validate(batch);
        Map<Integer, Findings.Zeros> zeros = LeadingZeros.in(batch, typed);
        Optional<UnstoredRows> unstored =
                UnstoredAmounts.in(batch, typed, current.validator().cells());
        Map<Integer, Findings.Rounded> rounded = LostDigits.in(batch, typed);
        if (!replaced.isEmpty() || !zeros.isEmpty() || unstored.isPresent() || !rounded.isEmpty()) {
            typed.found(new Findings(
                    Map.of(),
                    Optional.empty(),
                    replaced,
                    zeros,
                    unstored,
                    Optional.empty(),
                    rounded,
                    Optional.empty()));
        }
        current.screen()
                .ifPresent(screen -> typed.found(new Findings(
                        BatchSums.of(batch, typed),
                        screen.contradiction(batch, typed),
                        new UnnamedFields(batch.context()).firstValue(batch))));
        shared.audit().ifPresent(audit -> typed.found(Findings.NONE.with(audit.of(batch, typed))));
        return typed;
    }

    /** The rules for single cells of a range. */
    public CellCheck cells(RangeContext context) {
        return ofRange(context).rules().validator().cells();
    }

    /** The tables of a zip may differ in spelling, and still share their keys. */
    private Compiled compile(RulesKey key, RangeContext context) {
        DatasetContract contract = context.contract();
        List<Column> columns = context.columns();
        List<List<String>> declared = contract.fileRules().keys();
        UniqueKeys keys = compiled != null
                        && context.range().entry() > 0
                        && compiled.key().contractSha256().equals(key.contractSha256())
                ? compiled.keys()
                : new UniqueKeys(columns, declared, earlier == null ? new SeenKeys(declared) : earlier);
        List<WrittenColumn> written = columns.stream()
                .map(column -> WrittenColumn.of(
                        contract,
                        column,
                        key.dialect(),
                        Optional.ofNullable(key.spellings().get(column.name()))))
                .toList();
        return new Compiled(
                key,
                new RowValidator(key.dialect(), written, keys, SignedAmount.of(contract), true),
                keys,
                key.sampled() ? Optional.of(new RowScreen(contract, key.dialect())) : Optional.empty());
    }

    /** What the rules take from the file's arrival: only the year, unless a column says more. */
    private static long arrival(DatasetContract contract, LandedFile file) {
        return contract.columns().stream().anyMatch(Column::isLimitedByArrival)
                ? file.arrivedAt().toEpochMilli()
                : file.arrivalYear();
    }
}
