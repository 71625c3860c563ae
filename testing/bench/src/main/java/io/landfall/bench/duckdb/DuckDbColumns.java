package io.landfall.bench.duckdb;

import io.landfall.bench.contestant.RuleSql;
import io.landfall.bench.data.MissingNumbers;
import io.landfall.contract.dataset.Column;
import io.landfall.contract.dataset.ColumnType;
import io.landfall.contract.dataset.DatasetContract;
import java.nio.charset.Charset;
import java.util.Optional;
import java.util.stream.Collectors;

/** A contract's columns and rules in DuckDB's SQL. Missing values are NULL. */
final class DuckDbColumns {
    private final DatasetContract contract;

    DuckDbColumns(DatasetContract contract) {
        this.contract = contract;
    }

    /** The reader of the files of a glob. It casts, and stores what it can't cast. */
    String read(String source) {
        String columns = contract.columns().stream()
                .map(column -> text(column.name()) + ": " + text(RuleSql.type(column.type())))
                .collect(Collectors.joining(", "));
        String latin = contract.csv().charset().equals("UTF-8") ? "" : ", encoding='latin-1'";
        String times = timestampFormat()
                .map(format -> ", timestampformat=" + text(format))
                .orElse("");
        return "read_csv(" + text(source) + ", auto_detect=false, header=true, filename=true, delim="
                + text(String.valueOf(contract.csv().delimiter())) + ", quote='\"', escape='\"', columns={" + columns
                + "}" + latin + ", nullstr=['', " + text(MissingNumbers.WORD)
                + "], store_rejects=true, rejects_limit=0, decimal_separator="
                + text(String.valueOf(contract.csv().decimalSeparator())) + times + ")";
    }

    /** Each column's value, and behind them {@code broken}: the first rule that the row breaks, or NULL. */
    String checked(String reader) {
        RuleSql rules = new RuleSql(
                Column::name,
                (value, pattern) -> "regexp_full_match(" + value + ", " + pattern + ")",
                DuckDbColumns::text);
        return "SELECT *, " + rules.broken(contract) + " AS broken FROM " + reader;
    }

    /** The columns of the good rows. */
    String goodColumns() {
        return contract.columns().stream().map(Column::name).collect(Collectors.joining(", ")) + ", filename";
    }

    /** The columns that describe a bad row: its values as text, with the letters that they have in the file's charset. */
    String badColumns() {
        String values = contract.columns().stream()
                .map(column -> "coalesce(" + column.name() + "::VARCHAR, '')")
                .collect(Collectors.joining(", "));
        String raw = letters("concat_ws(" + text(String.valueOf(contract.csv().delimiter())) + ", " + values + ")");
        return "split_part(broken, ':', 1) AS \"column\", split_part(broken, ':', 2) AS \"rule\", " + raw
                + " AS raw, filename AS file";
    }

    /** Bytes that were read as Latin-1 become the letters of Windows-1251. */
    String letters(String expression) {
        if (contract.csv().charset().equals("UTF-8")) {
            return expression;
        }
        StringBuilder from = new StringBuilder();
        StringBuilder to = new StringBuilder();
        for (int b = 0xA0; b <= 0xFF; b++) {
            String letter = new String(
                    new byte[] {(byte) b}, Charset.forName(contract.csv().charset()));
            from.append((char) b);
            to.append(letter);
        }
        return "translate(" + expression + ", " + text(from.toString()) + ", " + text(to.toString()) + ")";
    }

    private Optional<String> timestampFormat() {
        return contract.columns().stream()
                .map(Column::type)
                .filter(ColumnType.Timestamp.class::isInstance)
                .map(type -> RuleSql.strptime(((ColumnType.Timestamp) type).format(), "%g"))
                .findFirst();
    }

    /** A text in quotes. */
    static String text(String text) {
        return "'" + text.replace("'", "''") + "'";
    }
}
