package io.landfall.drafting.column;

import io.landfall.contract.dataset.Column;
import io.landfall.contract.dataset.CsvDialect;
import io.landfall.contract.dataset.DatasetContract;
import io.landfall.contract.edit.Attribute;
import io.landfall.contract.edit.Edit;
import io.landfall.contract.internal.total.ZoneNames;
import io.landfall.contract.reading.Spelling.DateOrder;
import io.landfall.drafting.sample.FileSample;
import io.landfall.drafting.sample.SampleSize;
import io.landfall.drafting.trial.ContractTrial.SourceFile;
import io.landfall.drafting.value.ColumnDraft;
import io.landfall.drafting.value.ColumnProfile;
import io.landfall.format.record.ColumnValueFormatter;
import io.landfall.format.record.Row;
import io.landfall.format.source.UnreadableFileException;
import io.landfall.format.value.WrittenTime;
import io.landfall.reading.row.HeaderKey;
import java.io.IOException;
import java.time.OffsetDateTime;
import java.time.YearMonth;
import java.time.ZoneId;
import java.time.ZoneOffset;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The offsets that files write in a column of timestamps, and the zone in which its rows stay in their written months. */
public final class WrittenOffsets {
    /** Many zones have the same rules; people expect these names. */
    private static final List<String> KNOWN_REGIONS = List.of(
            "Europe/Berlin",
            "Europe/London",
            "Europe/Helsinki",
            "Europe/Moscow",
            "America/New_York",
            "America/Chicago",
            "America/Denver",
            "America/Los_Angeles",
            "America/Anchorage",
            "America/Halifax",
            "Australia/Sydney",
            "Pacific/Auckland");

    private static final Pattern REGION = Pattern.compile("(Africa|America|Asia|Atlantic|Australia|Europe|Pacific)/.*");

    private final List<OffsetDateTime> times = new ArrayList<>();
    private final Set<Optional<ZoneId>> ofHeaders = new HashSet<>();

    WrittenOffsets() {}

    /** Samples some files of a dataset. Those that can't be read without their contract give no evidence. */
    public static WrittenOffsets of(List<SourceFile> files, DatasetContract contract, Column column)
            throws IOException {
        Set<String> headers = Stream.concat(Stream.of(column.source()), contract.reading().aliasesOf(column).stream())
                .map(HeaderKey::of)
                .collect(Collectors.toSet());
        WrittenOffsets offsets = new WrittenOffsets();
        for (SourceFile file : files) {
            for (FileSample.Table table : tables(file, SampleSize.amongFiles(Math.max(2, files.size())), contract)) {
                table.columns().stream()
                        .filter(field -> column.position() > 0
                                ? field.position == column.position()
                                : headers.contains(HeaderKey.of(field.header)))
                        .forEach(field -> offsets.add(table, field, orderOf(column)));
            }
        }
        return offsets;
    }

    private static List<FileSample.Table> tables(SourceFile file, SampleSize size, DatasetContract contract)
            throws IOException {
        try {
            return FileSample.read(
                            file,
                            CsvDialect.FIND_CHARSET,
                            size,
                            contract.reading().marks())
                    .tables();
        } catch (UnreadableFileException e) {
            return List.of();
        }
    }

    private static DateOrder orderOf(Column column) {
        String letters = ColumnValueFormatter.format(column.type()).replaceAll("[^dMy]", "");
        return letters.startsWith("M") ? DateOrder.MDY : letters.startsWith("y") ? DateOrder.YMD : DateOrder.DMY;
    }

    /** The edits that declare the zones of a draft's timestamps. UTC is the default of values with an offset. */
    public static List<Edit> edits(List<FileSample> files, List<ColumnDraft> drafts, DraftColumns columns) {
        List<Edit> edits = new ArrayList<>();
        for (ColumnDraft draft : drafts) {
            if (draft.type().logicalType().equals("timestamp")) {
                WrittenOffsets offsets = new WrittenOffsets();
                files.stream()
                        .flatMap(file -> file.tables().stream())
                        .forEach(table -> columns.in(table, draft.name())
                                .ifPresent(field -> offsets.add(table, field, field.order)));
                offsets.zone()
                        .filter(zone -> !zone.equals(ZoneOffset.UTC))
                        .or(offsets::ofHeader)
                        .map(zone -> zone.equals(ZoneOffset.UTC) ? "UTC" : zone.getId())
                        .ifPresent(zone -> edits.add(Edit.of(draft.name(), Attribute.ZONE, zone)));
            }
        }
        return edits;
    }

    /** A profile skips most values of a long table, but summer time may begin in its last rows. */
    private void add(FileSample.Table table, ColumnProfile field, DateOrder order) {
        List<Row> head = table.rows().head();
        Stream.concat(head.stream().skip(Math.max(0, head.size() - 1)), table.rows().tail().stream())
                .flatMap(row -> WrittenTime.of(row.text(field.field)).stream())
                .forEach(field.offsets::add);
        times.addAll(field.offsets.times(order));
        ofHeaders.add(ZoneNames.in(field.header + " " + field.unit));
    }

    /** The zone that all headers name, unless the values have offsets. */
    private Optional<ZoneId> ofHeader() {
        return times.isEmpty() && ofHeaders.size() == 1 ? ofHeaders.iterator().next() : Optional.empty();
    }

    /** From west to east. */
    public List<ZoneOffset> all() {
        return times.stream()
                .map(OffsetDateTime::getOffset)
                .distinct()
                .sorted(Comparator.reverseOrder())
                .toList();
    }

    /** The zone that {@link #fits}, or else the offset that moves the fewest days to other months. Empty if no value has an offset. */
    public Optional<ZoneId> zone() {
        List<ZoneOffset> offsets = all();
        if (offsets.size() < 2) {
            return offsets.stream().map(ZoneId.class::cast).findFirst();
        }
        return Stream.concat(
                        KNOWN_REGIONS.stream(),
                        ZoneId.getAvailableZoneIds().stream()
                                .filter(REGION.asMatchPredicate())
                                .sorted())
                .map(ZoneId::of)
                .filter(this::fits)
                .findFirst()
                .or(() -> offsets.stream()
                        .min(Comparator.comparingLong(this::inOtherMonths).thenComparingLong(this::withOtherOffsets)));
    }

    /** Whether each time has the offset that a zone has then. */
    public boolean fits(ZoneId zone) {
        return times.stream()
                .allMatch(time -> zone.getRules().getOffset(time.toInstant()).equals(time.getOffset()));
    }

    private long inOtherMonths(ZoneOffset offset) {
        return times.stream()
                .filter(time -> !YearMonth.from(time).equals(YearMonth.from(time.withOffsetSameInstant(offset))))
                .count();
    }

    private long withOtherOffsets(ZoneOffset offset) {
        return times.stream().filter(time -> !time.getOffset().equals(offset)).count();
    }
}
