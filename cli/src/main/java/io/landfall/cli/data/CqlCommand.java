package io.landfall.cli.data;

import com.datastax.oss.driver.api.core.CqlSession;
import com.datastax.oss.driver.api.core.DriverException;
import com.datastax.oss.driver.api.core.cql.ColumnDefinitions;
import com.datastax.oss.driver.api.core.cql.ResultSet;
import com.datastax.oss.driver.api.core.cql.Row;
import com.datastax.oss.driver.api.core.type.DataTypes;
import io.landfall.cli.context.Login;
import io.landfall.cli.context.VerbLine;
import io.landfall.publish.cassandra.CassandraAddress;
import io.landfall.publish.table.TextTable;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Parameters;

/** {@code ./landfall cql}: answers a question about the rows in Cassandra. */
@Command(name = "cql", description = "Asks Cassandra for the rows of datasets whose contracts want them there.")
public final class CqlCommand implements Callable<Integer> {
    private static final int MOST_ROWS = 1_000;

    private static final Set<?> NUMBERS =
            Set.of(DataTypes.BIGINT, DataTypes.INT, DataTypes.DOUBLE, DataTypes.DECIMAL, DataTypes.COUNTER);

    private final Login login;

    @Parameters(
            arity = "1..*",
            paramLabel = "query",
            parameterConsumer = VerbLine.AnyWord.class,
            description = "A SELECT in CQL.")
    private List<String> words = new ArrayList<>();

    public CqlCommand(Login login) {
        this.login = login;
    }

    @Override
    @SuppressWarnings("SystemOut") // this is a command
    public Integer call() throws Exception {
        CassandraAddress address =
                CassandraAddress.of(login.address(), login.properties().getProperty("password"));
        PrintStream out = new PrintStream(System.out, true, StandardCharsets.UTF_8);
        try (CqlSession session = address.connect()) {
            print(session.execute(String.join(" ", words)), out);
            return 0;
        } catch (DriverException e) {
            System.err.println(e.getMessage() + "\n./landfall up cassandra starts it, if it does not run");
            return 1;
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
