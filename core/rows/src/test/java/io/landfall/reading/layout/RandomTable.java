package io.landfall.reading.layout;

import java.math.BigDecimal;
import java.nio.charset.Charset;
import java.time.LocalDate;
import java.time.LocalDateTime;
import java.time.format.DateTimeFormatter;
import java.time.temporal.TemporalAccessor;
import java.util.ArrayList;
import java.util.Collections;
import java.util.EnumMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Random;
import java.util.function.BiFunction;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** A random table of typed values, which it writes cleanly or in a random layout, with the JDK's formatters. */
final class RandomTable {
    private static final List<String> NAMES = List.of(
            "Birch & Sons",
            "Total Energy Ltd",
            "Smith, Jones",
            "Ёлка",
            "ООО \"Луг\"",
            "Северный порт",
            "pipe 1/2\"",
            "NA",
            "Summit; East");
    private static final List<String> DATES = List.of(
            "yyyy-MM-dd",
            "dd.MM.yyyy",
            "d.M.yyyy",
            "dd.MM.yy",
            "dd/MM/yyyy",
            "M/d/yyyy",
            "yyyy/MM/dd",
            "d MMMM yyyy",
            "dd-MMM-yy",
            "MMM d, yyyy",
            "EEEE, d. MMMM yyyy",
            "yyyyMMdd");
    private static final List<String> CLOCKS = List.of(" HH:mm:ss", " H:mm:ss", "'T'HH:mm:ss.SSS", " HH:mm:ss,SSSSSSS");
    private static final List<Locale> LANGUAGES = List.of(Locale.US, Locale.GERMANY, Locale.forLanguageTag("ru"));

    private final Random random;
    private final List<Field> fields = new ArrayList<>(List.of(Field.PARTNER, Field.AMOUNT));
    private final List<Map<Field, Object>> rows = new ArrayList<>();

    private enum Field {
        PARTNER("Торговый партнёр"),
        AMOUNT("Net amount"),
        DAY("Due date"),
        TIME("Время"),
        PIECES("Pieces"),
        WEIGHT("Вес, кг"),
        CODE("Zip code");

        private final String header;

        Field(String header) {
            this.header = header;
        }
    }

    RandomTable(Random random) {
        this.random = random;
        Stream.of(Field.values()).skip(2).filter(any -> random.nextBoolean()).forEach(fields::add);
        Collections.shuffle(fields, random);
        for (int count = 4 + random.nextInt(25); rows.size() < count; ) {
            Map<Field, Object> row = new EnumMap<>(Field.class);
            fields.forEach(field -> row.put(field, value(field)));
            rows.add(row);
        }
    }

    private Object value(Field field) {
        LocalDate day = LocalDate.of(2024, 1, 1).plusDays(random.nextInt(700));
        return switch (field) {
            case PARTNER -> any(NAMES);
            case AMOUNT -> BigDecimal.valueOf(random.nextInt(9_000_000) - 900_000, 2);
            case DAY -> day;
            case TIME -> day.atStartOfDay().plusSeconds(random.nextInt(86_400));
            case PIECES -> !rows.isEmpty() && random.nextInt(8) == 0 ? "" : BigDecimal.valueOf(random.nextInt(3_000));
            case WEIGHT -> BigDecimal.valueOf(10L * random.nextInt(9_000) + 1, 3);
            case CODE -> "%05d".formatted(random.nextInt(20_000));
        };
    }

    private <T> T any(List<T> choices) {
        return choices.get(random.nextInt(choices.size()));
    }

    private boolean sometimes() {
        return random.nextInt(4) == 0;
    }

    private static String plain(Object value) {
        return value instanceof LocalDateTime time
                ? DateTimeFormatter.ISO_LOCAL_DATE_TIME.format(time)
                : value.toString();
    }

    List<String> expected() {
        return rows.stream()
                .map(row ->
                        fields.stream().map(row::get).map(RandomTable::plain).collect(Collectors.joining("|")))
                .toList();
    }

    String clean() {
        return line(fields.stream().map(field -> field.header), ",") + "\n"
                + rows.stream()
                        .map(row -> line(fields.stream().map(row::get).map(RandomTable::plain), ",") + "\n")
                        .collect(Collectors.joining());
    }

    private static String line(Stream<String> cells, String delimiter) {
        return cells.map(cell ->
                        cell.contains(delimiter) || cell.contains("\"") ? '"' + cell.replace("\"", "\"\"") + '"' : cell)
                .collect(Collectors.joining(delimiter));
    }

    /** The lines of another file with the same data. */
    List<String> messy() {
        String delimiter = any(List.of(",", ";", "\t", "|"));
        String end = sometimes() ? delimiter : "";
        List<Field> order = new ArrayList<>(fields);
        Collections.shuffle(order, random);
        BiFunction<Field, Object, String> spelling = spelling();
        Function<Map<Field, Object>, String> written = row ->
                line(order.stream().map(field -> spelling.apply(field, row.getOrDefault(field, ""))), delimiter) + end;
        String header = line(
                        order.stream()
                                .map(field -> any(List.of(
                                        field.header,
                                        field.header.toUpperCase(Locale.ROOT),
                                        " " + field.header.replace(' ', '_'),
                                        field.header.replace('ё', 'е')))),
                        delimiter)
                + end;
        List<String> lines = Stream.of("sep=" + delimiter, "Отчёт за 2025 год", "Station:" + delimiter + "27612", "")
                .filter(any -> sometimes())
                .collect(Collectors.toCollection(ArrayList::new));
        lines.add(header);
        boolean subtotals = sometimes();
        int size = 2 + random.nextInt(9);
        String between = any(List.of("", header, "--------", delimiter.repeat(order.size() - 1)));
        boolean interrupted = sometimes();
        for (int from = 0; from < rows.size(); from += size) {
            List<Map<Field, Object>> group = rows.subList(from, Math.min(rows.size(), from + size));
            group.stream().map(written).forEach(lines::add);
            if (subtotals) {
                lines.add(written.apply(total(any(List.of("Subtotal", "Итого по группе", "Zwischensumme")), group)));
            }
            if (interrupted) {
                lines.add(between);
            }
        }
        if (random.nextBoolean()) {
            lines.add(written.apply(total(any(List.of("Total", "ВСЕГО:", "Summe", "Grand total")), rows)));
        }
        if (sometimes()) {
            lines.addAll(List.of("", "Source: the books", "* without tax"));
        }
        return lines;
    }

    /** The table at the top of one sheet. */
    WrittenBook cleanBook() {
        WrittenBook book = new WrittenBook()
                .sheet("Data")
                .row(fields.stream().map(field -> field.header).toArray());
        rows.forEach(row -> book.row(fields.stream().map(row::get).toArray()));
        return book;
    }

    /** A workbook with the same data on one sheet or several, in which some values are texts. */
    WrittenBook messyBook() {
        WrittenBook book = new WrittenBook();
        if (sometimes()) {
            book.sheet("Титул").row("Отчёт").row("Station", 27_612);
        }
        int size = sometimes() ? 3 + random.nextInt(9) : rows.size();
        for (int from = 0; from < rows.size(); from += size) {
            messySheet(book.sheet("Week " + from), rows.subList(from, Math.min(rows.size(), from + size)));
        }
        return book;
    }

    private void messySheet(WrittenBook book, List<Map<Field, Object>> part) {
        List<Field> order = new ArrayList<>(fields);
        Collections.shuffle(order, random);
        int left = random.nextInt(4);
        Consumer<Function<Field, Object>> line = cell -> book.row(Stream.concat(
                        Collections.nCopies(left, "").stream(), order.stream().map(cell))
                .toArray());
        BiFunction<Field, Object, String> spelling = spelling();
        boolean hasTexts = sometimes();
        boolean hasGroups = order.size() > 2 && sometimes();
        if (random.nextBoolean()) {
            book.row("Отчёт за 2025 год").row("Made:", LocalDate.of(2025, 1, 9)).row();
        }
        line.accept(field -> any(List.of(field.header, field.header.replace(' ', '\n'))));
        if (order.size() > 2 && sometimes()) {
            line.accept(field -> order.indexOf(field) + 1);
        }
        for (int from = 0; from < part.size(); from += 5) {
            List<Map<Field, Object>> group = part.subList(from, Math.min(part.size(), from + 5));
            if (hasGroups) {
                line.accept(field -> field == order.get(0) ? "Склад " + book.lines() : "");
                book.merge(
                        "%c%d:%c%d".formatted('A' + left, book.lines(), 'A' + left + order.size() - 1, book.lines()));
            }
            group.forEach(row -> line.accept(
                    field -> hasTexts && sometimes() ? spelling.apply(field, row.get(field)) : row.get(field)));
            if (hasGroups) {
                line.accept(field -> total("Итого по складу", group).getOrDefault(field, ""));
            }
        }
        if (random.nextBoolean()) {
            line.accept(field -> total("Total", part).getOrDefault(field, ""));
        }
        if (sometimes()) {
            book.row().row("Директор", "", "__________").row("М.П.");
        }
    }

    private static Map<Field, Object> total(String label, List<Map<Field, Object>> group) {
        return Map.of(
                Field.PARTNER,
                label,
                Field.AMOUNT,
                group.stream().map(row -> (BigDecimal) row.get(Field.AMOUNT)).reduce(BigDecimal.ZERO, BigDecimal::add));
    }

    private BiFunction<Field, Object, String> spelling() {
        String date = any(DATES);
        String clock = any(CLOCKS);
        Locale language = any(LANGUAGES);
        String signs = any(List.of(".", ",", ".,", ",.", ", ", ",\u00A0", ".'"));
        String money = any(List.of("%s", "%s руб.", "$%s", "EUR %s"));
        String negative = any(List.of("-%s", "−%s", "(%s)", "%s-"));
        String missing = any(List.of("", "n/a", "-"));
        String code = any(List.of("%s", "=\"%s\""));
        return (field, value) -> {
            if (value instanceof BigDecimal number) {
                String digits = String.format(Locale.US, "%,." + number.scale() + "f", number.abs())
                        .replace(",", "_")
                        .replace('.', signs.charAt(0))
                        .replace("_", signs.substring(1));
                String signed = number.signum() < 0 ? negative.formatted(digits) : digits;
                return field == Field.AMOUNT ? money.formatted(signed) : signed;
            }
            if (value instanceof TemporalAccessor time) {
                return DateTimeFormatter.ofPattern(field == Field.DAY ? date : date + clock, language)
                        .format(time);
            }
            return field == Field.PIECES
                    ? missing
                    : field == Field.CODE && !value.equals("") ? code.formatted(value) : value.toString();
        };
    }

    byte[] encoded(List<String> lines) {
        String end = any(List.of("\n", "\r\n", "\r"));
        String text = String.join(end, lines) + end + (sometimes() ? "\032" : "");
        return text.getBytes(any(Stream.of("UTF-8", "UTF-16", "UTF-16LE", "windows-1251", "IBM866", "KOI8-R")
                .map(Charset::forName)
                .filter(charset -> charset.newEncoder().canEncode(text))
                .toList()));
    }
}
