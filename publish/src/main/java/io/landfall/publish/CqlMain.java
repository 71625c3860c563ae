package io.landfall.publish;

import com.datastax.oss.driver.api.core.CqlSession;
import com.datastax.oss.driver.api.core.DriverException;
import com.datastax.oss.driver.api.core.cql.ColumnDefinitions;
import com.datastax.oss.driver.api.core.cql.ResultSet;
import com.datastax.oss.driver.api.core.cql.Row;
import com.datastax.oss.driver.api.core.type.DataTypes;
import io.landfall.publish.cassandra.CassandraAddress;
import io.landfall.publish.table.TextTable;
import java.io.IOException;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Set;

/** {@code ./landfall cql}: answers a question about the rows in Cassandra. */
public final class CqlMain {
    private static final int MOST_ROWS = 1_000;
    private static final int WRONG_INPUT = 2;
    private static final Set<?> NUMBERS =
            Set.of(DataTypes.BIGINT, DataTypes.INT, DataTypes.DOUBLE, DataTypes.DECIMAL, DataTypes.COUNTER);

    private CqlMain() {}

    /** Takes the command line; where Cassandra is, the script says. */
    @SuppressWarnings("SystemOut") // this is a command
    public static void main(String[] arguments) throws IOException {
        if (arguments.length == 0 || arguments[0].startsWith("-")) {
            System.out.println(
                    "Usage: ./landfall cql \"SELECT …\"\nAsks Cassandra for the rows of datasets whose contracts want"
                            + " them there.");
            System.exit(arguments.length == 0 ? WRONG_INPUT : 0);
        }
        CassandraAddress address = CassandraAddress.of(
                System.getProperty("landfall.cassandra", ""), SqlMain.login().getProperty("password"));
        PrintStream out = new PrintStream(System.out, true, StandardCharsets.UTF_8);
        try (CqlSession session = address.connect()) {
            print(session.execute(String.join(" ", arguments)), out);
        } catch (DriverException e) {
            System.err.println(e.getMessage() + "\n./landfall up cassandra starts it, if it does not run");
            System.exit(1);
        }
    }

    private static void print(ResultSet rows, PrintStream out) {
        ColumnDefinitions columns = rows.getColumnDefinitions();
        List<String> names = new ArrayList<>();
        boolean[] isNumber = new boolean[columns.size()];
        for (int i = 0; i < columns.size(); i++) {
            names.add(columns.get(i).getName().asInternal());
            isNumber[i] = NUMBERS.contains(columns.get(i).getType());
        }
        TextTable table = new TextTable(names, isNumber);
        for (Row row : rows) {
            List<String> cells = new ArrayList<>();
            for (int i = 0; i < isNumber.length; i++) {
                cells.add(Objects.toString(row.getObject(i), ""));
            }
            table.add(cells);
            if (table.rows() == MOST_ROWS) {
                break;
            }
        }
        table.print(out);
        out.println(
                table.rows() == MOST_ROWS
                        ? "the first " + MOST_ROWS + " rows"
                        : table.rows() == 1 ? "1 row" : table.rows() + " rows");
    }
}
