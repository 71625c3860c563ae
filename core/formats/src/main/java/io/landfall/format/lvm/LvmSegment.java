package io.landfall.format.lvm;

import io.landfall.format.record.RecordBuilder;
import io.landfall.format.record.ShortestDecimal;
import java.math.BigDecimal;
import java.math.MathContext;
import java.time.LocalDateTime;
import java.time.format.DateTimeParseException;
import java.time.temporal.ChronoUnit;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Pattern;

/** The columns of a segment: channels with their units, and times that are written or follow from {@code X0} and {@code Delta_X}. */
final class LvmSegment {
    static final String X = "X_Value";

    private static final String COMMENT = "Comment";
    private static final Pattern NUMBER = Pattern.compile("[-+]?\\d{1,40}([.,]\\d{1,40})?([eE][-+]?\\d{1,3})?");
    private static final Pattern START = Pattern.compile("(\\d{4})/(\\d\\d)/(\\d\\d) ([\\d:]{8}(?:\\.\\d{1,6})?)\\d*");

    /** LabVIEW prints doubles with 17 digits, of which the last are noise. */
    private static final MathContext DIGITS = new MathContext(15);

    private final Map<String, List<String>> header;
    private final Map<String, List<String>> run;
    private final Map<String, Field> fields = new LinkedHashMap<>();
    private final int width;
    private long samples;

    private record Axis(BigDecimal first, BigDecimal step) {}

    /** The axis gives the value if the cell is empty. */
    private record Field(int cell, Optional<Axis> axis, boolean isText) {}

    /** A segment from its header and its line of names, with the headers of the first segments of the file and of its run. */
    LvmSegment(
            Map<String, List<String>> header,
            List<String> names,
            Map<String, List<String>> first,
            Map<String, List<String>> run,
            boolean hasTimes) {
        this.run = run;
        this.header = header;
        this.width = names.size();
        Optional<Axis> common = axis(1, first);
        for (int cell = 0; cell < width; cell++) {
            String name = names.get(cell);
            if (name.equals(X)) {
                addAxis(
                        cell == 0 ? "" : at(names, cell + 1),
                        cell + 1,
                        new Field(cell, common.filter(any -> !hasTimes), false));
                continue;
            }
            Optional<Axis> own = axis(cell, first);
            if (!hasTimes
                    && own.isPresent()
                    && !own.equals(common)
                    && !setting(header, "Samples", cell).equals("0")) {
                addAxis(name, cell, new Field(0, own, false));
            }
            add(
                    name.isEmpty() ? "Untitled" : name,
                    setting(header, "Y_Unit_Label", cell),
                    new Field(cell, Optional.empty(), name.equals(COMMENT)));
        }
    }

    private void addAxis(String channel, int cell, Field field) {
        String dimension = setting(header, "X_Dimension", cell);
        String unit = setting(header, "X_Unit_Label", cell);
        boolean isTime = dimension.isEmpty() || dimension.equals("Time");
        add((channel + " " + (isTime ? "Time" : dimension)).strip(), isTime && unit.isEmpty() ? "s" : unit, field);
    }

    private void add(String name, String unit, Field field) {
        String suffix = unit.isEmpty() || name.endsWith("(" + unit + ")") ? "" : " (" + unit + ")";
        String unique = name;
        while (fields.putIfAbsent(unique + suffix, field) != null) {
            unique += " " + field.cell();
        }
    }

    /** Whether two segments have the same {@code X0}, so that the later one begins a run. */
    static boolean beginAlike(Map<String, List<String>> one, Map<String, List<String>> other) {
        return setting(one, "X0", 1).equals(setting(other, "X0", 1));
    }

    /** Runs begin at the same {@code X0}, and differ by their clocks. */
    private Optional<Axis> axis(int cell, Map<String, List<String>> first) {
        String written = setting(header, "X0", cell);
        long micros = start(first, cell)
                .filter(any -> setting(run, "X0", cell).equals(setting(first, "X0", cell))
                        && List.of("", "Time").contains(setting(header, "X_Dimension", cell)))
                .flatMap(from -> start(run, cell).map(to -> ChronoUnit.MICROS.between(from, to)))
                .orElse(0L);
        BigDecimal origin = number(written).orElse(BigDecimal.ZERO).add(BigDecimal.valueOf(micros, 6));
        return number(setting(header, "Delta_X", cell))
                .map(step -> new Axis(origin.stripTrailingZeros(), step.stripTrailingZeros()));
    }

    private static Optional<LocalDateTime> start(Map<String, List<String>> header, int cell) {
        String written = setting(header, "Date", cell) + " "
                + setting(header, "Time", cell).replace(',', '.');
        try {
            return Optional.of(LocalDateTime.parse(START.matcher(written).replaceFirst("$1-$2-$3T$4")));
        } catch (DateTimeParseException e) {
            return Optional.empty(); // without a clock, X0 alone counts
        }
    }

    private static String setting(Map<String, List<String>> header, String name, int cell) {
        return at(header.getOrDefault(name, List.of()), cell);
    }

    private static String at(List<String> cells, int cell) {
        return cell < cells.size() ? cells.get(cell) : "";
    }

    static Optional<BigDecimal> number(String text) {
        return NUMBER.matcher(text).matches() ? Optional.of(new BigDecimal(text.replace(',', '.'))) : Optional.empty();
    }

    int width() {
        return width;
    }

    /** Builds the record of the next sample. */
    void build(List<String> cells, RecordBuilder record) {
        record.begin();
        record.startObject();
        fields.forEach((name, field) -> {
            record.name(name);
            String text = at(cells, field.cell());
            if (text.isEmpty()) {
                field.axis().map(this::position).ifPresentOrElse(record::number, record::missing);
            } else if (field.isText()) {
                record.text(text);
            } else {
                number(text).map(BigDecimal::toString).ifPresentOrElse(record::number, () -> record.text(text));
            }
        });
        record.endObject();
        samples++;
    }

    private String position(Axis axis) {
        return ShortestDecimal.of(axis.first()
                .add(axis.step().multiply(BigDecimal.valueOf(samples)), DIGITS)
                .doubleValue());
    }
}
