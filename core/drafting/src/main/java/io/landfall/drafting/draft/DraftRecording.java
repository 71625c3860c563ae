package io.landfall.drafting.draft;

import io.landfall.contract.dataset.DatasetContract;
import io.landfall.contract.dataset.FileFormat;
import io.landfall.contract.edit.Attribute;
import io.landfall.contract.edit.Edit;
import io.landfall.contract.internal.recording.TimeBase;
import io.landfall.contract.internal.recording.TimeBase.Unit;
import io.landfall.contract.reading.Question;
import io.landfall.drafting.column.DraftColumns;
import io.landfall.drafting.column.DraftYaml;
import io.landfall.drafting.sample.DraftChannels;
import io.landfall.drafting.sample.FileSample;
import io.landfall.drafting.sample.FoundRun;
import io.landfall.drafting.sample.Questions;
import io.landfall.drafting.sample.TimeField;
import io.landfall.drafting.value.ClockParts;
import io.landfall.drafting.value.ColumnDraft;
import io.landfall.reading.question.DraftQuestions;
import io.landfall.rows.sql.SqlCheck;
import java.math.BigDecimal;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * What a draft declares for a recording.
 *
 * @param columns with the types and units of channels
 * @param roles the columns that its forms read; no time if it has a rate
 * @param plots empty if no channel varies
 * @param clock the columns of {@link ClockParts}; empty if it has another time
 */
record DraftRecording(
        List<ColumnDraft> columns,
        Map<String, String> roles,
        List<String> plots,
        Optional<BigDecimal> rate,
        List<String> clock) {
    private static final String PHASE = "phase|faza|rezhim|etap";
    private static final String SPEED = "speed|airspeed|ias|skorost|vpr";
    private static final String HEIGHT = "height|altitude|vysota|hbar|nbar";
    private static final int MAX_RANKED_TABLES = 3;

    /** Empty if the files are tables. */
    static Optional<DraftRecording> of(
            List<FileSample> files, DraftColumns columns, List<ColumnDraft> drafts, Questions questions) {
        return FoundRun.among(files).flatMap(run -> {
            FileFormat format = run.table().found().format();
            boolean hasTypes = format == FileFormat.PARQUET || format == FileFormat.AVRO;
            Map<String, String> roles = new LinkedHashMap<>();
            Map<String, List<DraftChannels.Field>> channels = new LinkedHashMap<>();
            List<ColumnDraft> typed = new ArrayList<>();
            run.time().flatMap(time -> columns.nameOf(time.column())).ifPresent(name -> roles.put("time", name));
            run.time().flatMap(TimeField::date).flatMap(columns::nameOf).ifPresent(name -> roles.put("date", name));
            List<String> clock = run.time().stream()
                    .flatMap(time -> time.parts().stream())
                    .flatMap(part -> columns.nameOf(part).stream())
                    .toList();
            for (ColumnDraft draft : drafts) {
                if (clock.contains(draft.name())) {
                    typed.add(draft.as("number", draft.unit())); // also with zeros in front, as in 08
                    continue;
                }
                if (draft.name().equals(roles.get("time"))) {
                    typed.add(asTime(draft, run.time().orElseThrow(), questions));
                    continue;
                }
                ColumnDraft channel = columns.merged(draft.name())
                        .filter(any -> !hasTypes)
                        .map(column -> DraftChannels.typed(draft, column))
                        .orElse(draft);
                typed.add(channel);
                if (channel.type().logicalType().matches("number|integer")) {
                    channels.put(draft.name(), fields(files, columns, draft.name()));
                }
            }
            named(typed, "string", PHASE).ifPresent(name -> roles.put("phase", name));
            named(typed, "number|integer", SPEED).ifPresent(name -> roles.put("speed", name));
            named(typed, "number|integer", HEIGHT).ifPresent(name -> roles.put("height", name));
            return Optional.of(new DraftRecording(typed, roles, DraftChannels.plots(channels), run.rate(), clock))
                    .filter(any -> roles.containsKey("time") || run.rate().isPresent());
        });
    }

    private static List<DraftChannels.Field> fields(List<FileSample> files, DraftColumns columns, String name) {
        return files.stream()
                .flatMap(file -> file.tables().stream())
                .flatMap(table ->
                        columns.in(table, name).map(field -> new DraftChannels.Field(field, table.rows())).stream())
                .limit(MAX_RANKED_TABLES)
                .toList();
    }

    private static ColumnDraft asTime(ColumnDraft draft, TimeField time, Questions questions) {
        if (time.isClock() || (draft.type().logicalType().equals("timestamp") && time.isSince1970())) {
            return draft;
        }
        Unit unit = time.isUnitGuessed() ? askForUnit(time, questions) : time.unit();
        boolean keepsSpelling = !time.isSince1970() && Unit.of(draft.unit()).isPresent();
        // A double would round nanoseconds since 1970.
        boolean isInteger =
                unit.divisor() > 1 && time.isSince1970() && !time.column().sizes().hasFractions;
        return draft.as(
                isInteger ? "integer" : "number",
                keepsSpelling
                        ? draft.unit()
                        : new TimeBase.Elapsed(draft.name(), unit, time.isSince1970()).declaredUnit());
    }

    private static Unit askForUnit(TimeField time, Questions questions) {
        List<Unit> units = Stream.concat(Stream.of(time.unit()), Stream.of(Unit.values()))
                .distinct()
                .toList();
        Question question = DraftQuestions.timeUnit(
                time.column().header, Math.round(time.times().step()), units);
        return units.get(Integer.parseInt(questions.settle(question)));
    }

    private static Optional<String> named(List<ColumnDraft> columns, String types, String names) {
        return columns.stream()
                .filter(column -> column.type().logicalType().matches(types))
                .map(ColumnDraft::name)
                .filter(name -> name.matches("(flight_)?(" + names + ")(_polyota|_poleta)?"))
                .findFirst();
    }

    /** A document with the column of the time, if that is computed from a rate or from parts. */
    String withTime(String yaml, DatasetContract plain) {
        List<Edit> edits = clock.isEmpty()
                ? rate.map(rows -> Edit.of("", Attribute.RECORDING, Map.of("rate", rows))).stream()
                        .toList()
                : ClockParts.edits(plain, clock, roles.getOrDefault("date", ""));
        return edits.isEmpty() || SqlCheck.hasEngine()
                ? DraftYaml.edited(yaml, edits)
                : yaml + ContractDraft.LACKS_TIME;
    }
}
