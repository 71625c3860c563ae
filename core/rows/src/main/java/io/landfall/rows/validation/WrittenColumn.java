package io.landfall.rows.validation;

import io.landfall.contract.dataset.Column;
import io.landfall.contract.dataset.ColumnType;
import io.landfall.contract.dataset.CsvDialect;
import io.landfall.contract.dataset.DatasetContract;
import io.landfall.contract.dataset.ReadingRules.Percent;
import io.landfall.contract.internal.recording.Recording;
import io.landfall.contract.reading.Conversion;
import io.landfall.contract.reading.Spelling;
import io.landfall.format.value.TimeTypes;
import io.landfall.format.value.WrittenTime;
import io.landfall.rows.batch.ColumnVector;
import io.landfall.rows.validation.value.ThousandsSeparator;
import java.nio.charset.Charset;
import java.nio.charset.CharsetEncoder;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.Stream;

/**
 * A column as one file writes it: format and dialect are those of most of its values, so that the fast parsers read them.
 *
 * @param spelling for the other values; empty if only what is declared is read
 * @param isOfRun whether it is a converted channel of a recording
 */
public record WrittenColumn(Column column, CsvDialect dialect, Optional<Spelling> spelling, boolean isOfRun) {

    static WrittenColumn of(DatasetContract contract, Column column, CsvDialect dialect, Optional<Spelling> spelling) {
        // A name may have letters that the charset of the file lacks.
        CsvDialect file = column.fromName().isPresent() ? dialect.in("UTF-8") : dialect;
        Spelling own = spelling.orElse(Spelling.of(List.of(), List.of()));
        CharsetEncoder encoder = Charset.forName(file.charset()).newEncoder();
        List<String> missing = Stream.of(file.nullWords(), contract.reading().nullWordsOf(column), own.missing())
                .flatMap(List::stream)
                .filter(encoder::canEncode)
                .toList();
        char decimal = own.decimal().isEmpty()
                ? file.decimalSeparator()
                : own.decimal().charAt(0);
        boolean isFraction = contract.reading().percents().get(column.name()) == Percent.FRACTION;
        List<String> symbols = file.numberSymbols().stream()
                .filter(symbol -> encoder.canEncode(symbol) && !(isFraction && symbol.equals("%")))
                .toList();
        return new WrittenColumn(
                own.format().isEmpty()
                        ? column
                        : column.writtenAs(
                                column.source(), column.position(), TimeTypes.withFormat(column.type(), own.format())),
                file.withValues(
                        decimal,
                        decimal == file.thousandsSeparator() ? CsvDialect.NONE : file.thousandsSeparator(),
                        symbols,
                        missing),
                spelling,
                spelling.flatMap(Spelling::conversion).isPresent()
                        && Recording.of(contract).isPresent());
    }

    Optional<Conversion> conversion() {
        return spelling.flatMap(Spelling::conversion);
    }

    /** The characters that certainly separate groups of three digits: the declared ones, or those that the spelling reads. */
    List<byte[]> groupSeparators() {
        Charset charset = Charset.forName(dialect.charset());
        if (dialect.thousandsSeparator() != CsvDialect.NONE) {
            return ThousandsSeparator.encoded(String.valueOf(dialect.thousandsSeparator()), charset);
        }
        Stream<String> spelled = spelling.stream().flatMap(own -> switch (own.decimal()) {
            case "." -> Stream.of(" ", ",");
            case "," -> Stream.of(" ", ".");
            default -> Stream.of(" ");
        });
        return spelled.flatMap(sign -> ThousandsSeparator.encoded(sign, charset).stream())
                .toList();
    }

    /** Whether a text is a value of the column's type, or a missing one, as the contract declares it. */
    public static Predicate<String> declared(DatasetContract contract, Column column) {
        Column bare = Column.of(
                column.name(),
                column.source(),
                column.type().arrivedIn(WrittenTime.ANY_FIRST_YEAR + 99 - ColumnType.YEARS_AHEAD));
        ColumnRules rules = new ColumnRules(of(contract, bare, contract.csv().in("UTF-8"), Optional.empty()));
        ColumnVector nowhere = rules.vector();
        nowhere.begin(1, new byte[0]);
        return text -> {
            byte[] bytes = text.getBytes(StandardCharsets.UTF_8);
            return rules.take(bytes, 0, bytes.length, nowhere, 0).equals(ColumnRules.HOLDS);
        };
    }
}
