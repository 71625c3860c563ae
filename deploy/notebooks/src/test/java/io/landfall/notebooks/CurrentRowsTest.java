package io.landfall.notebooks;

import static org.assertj.core.api.Assertions.assertThat;

import io.landfall.contract.dataset.ContractReader;
import io.landfall.contract.dataset.DatasetContract;
import io.landfall.contract.form.FormFolder;
import io.landfall.publish.RandomHistory;
import io.landfall.publish.RandomHistory.Order;
import io.landfall.publish.TestingPublisher;
import io.landfall.publish.server.PostgresServer;
import io.landfall.report.ledger.DatasetFiles;
import io.landfall.report.ledger.FollowedDataset;
import io.landfall.report.ledger.HadoopFiles;
import io.landfall.report.query.FormQueries;
import io.landfall.report.query.source.Extent;
import io.landfall.report.query.source.ReportSource;
import io.landfall.report.spark.SharedSparkSession;
import io.landfall.servers.OfficeSchemas;
import io.landfall.servers.ServerProcess;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.UUID;
import java.util.function.Predicate;
import org.apache.arrow.memory.RootAllocator;
import org.apache.arrow.vector.ipc.ArrowStreamReader;
import org.apache.hadoop.fs.FileSystem;
import org.apache.poi.ss.usermodel.Sheet;
import org.apache.poi.xssf.usermodel.XSSFWorkbook;
import org.apache.spark.connect.proto.ExecutePlanRequest;
import org.apache.spark.connect.proto.ExecutePlanResponse;
import org.apache.spark.connect.proto.Plan;
import org.apache.spark.connect.proto.Relation;
import org.apache.spark.connect.proto.SQL;
import org.apache.spark.connect.proto.SparkConnectServiceGrpc;
import org.apache.spark.connect.proto.UserContext;
import org.apache.spark.sql.SparkSession;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.sparkproject.connect.grpc.ManagedChannel;
import org.sparkproject.connect.grpc.ManagedChannelBuilder;

/**
 * PostgreSQL, monthly workbooks, reports and notebooks give the count and sum of a model, whatever happens to the files.
 * {@code -Dseed=7 -Drounds=20} tries another and longer history.
 */
@Tag("heavy")
class CurrentRowsTest {
    private static final int ROUNDS = Integer.getInteger("rounds", 2);
    private static final int STEPS = 4;
    private static final String TOTALS = "SELECT count(*) || ' rows, sum ' || coalesce(sum(amount), 0) AS totals FROM ";
    private static final String TABLE = "landfall.shop_orders";

    private final String session = UUID.randomUUID().toString();

    @TempDir
    private Path folder;

    @Test
    void allReadersSeeTheSameRows() throws Exception {
        RandomHistory history = new RandomHistory(folder.resolve("hdfs"), Long.getLong("seed", 1));
        writeForm();
        // For so few rows, compiling and adapting plans take longer than they save.
        System.setProperty("spark.sql.codegen.factoryMode", "NO_CODEGEN");
        System.setProperty("spark.sql.codegen.wholeStage", "false");
        System.setProperty("spark.sql.adaptive.enabled", "false");
        int port = ServerProcess.freePort();
        try (SharedSparkSession spark = NotebooksMain.start(Integer.toString(port));
                PostgresServer postgres = PostgresServer.start(folder.resolve("postgres"), ServerProcess.freePort());
                TestingPublisher publisher =
                        new TestingPublisher(folder.resolve("hdfs"), postgres, folder.resolve("outbox"))) {
            DatasetViews views = new DatasetViews(spark.session(), root());
            history.advance(STEPS);
            for (String rule : List.of("last", "reject", "", "first")) {
                DatasetContract contract = ContractReader.read("shop-orders.odcs.yaml", history.apply(rule));
                for (int round = 0; round < ROUNDS; round++) {
                    history.advance(round == 0 ? 0 : STEPS); // at first, only the contract changes
                    publisher.round();
                    views.refresh();

                    String all = totals(history, row -> true);
                    assertThat(askPostgres(publisher))
                            .as("PostgreSQL: %s", history)
                            .isEqualTo(all);
                    assertThat(workbooks()).as("workbooks: %s", history).isEqualTo(months(history));
                    assertThat(askAsANotebook(port)).as("notebook: %s", history).containsExactly(all);
                    if (round > 0) {
                        assertReports(spark.session(), contract, history, rule.equals("reject"));
                    }
                }
            }
        }
    }

    private void assertReports(SparkSession spark, DatasetContract contract, RandomHistory history, boolean rejects)
            throws IOException {
        FormQueries all = report(spark, contract, Extent.ALL);
        assertThat(all.result("totals").value(0, "totals"))
                .as("report: %s", history)
                .isEqualTo(totals(history, row -> true));
        int replaced = history.stored().size() - history.current().size();
        assertThat(all.result("rejects").rows()).as("rejects: %s", history).hasSize(rejects ? replaced : 0);
        assertThat(all.result("omitted_rows").rows())
                .as("omitted rows: %s", history)
                .map(row -> row.getString(0) + " " + row.getLong(1))
                .isEqualTo(replaced == 0 ? List.of() : List.of("replaced " + replaced));

        Extent may = new Extent(
                Optional.of(RandomHistory.MAY), Optional.of(RandomHistory.MAY.withDayOfMonth(31)), Optional.empty(), 1);
        assertThat(report(spark, contract, may).result("totals").value(0, "totals"))
                .as("report of May: %s", history)
                .isEqualTo(totals(history, row -> row.month().equals("2026-05")));

        Extent some = new Extent(Optional.empty(), Optional.empty(), Optional.of("a*"), 1);
        assertThat(report(spark, contract, some).result("totals").value(0, "totals"))
                .as("report of the files a*: %s", history)
                .isEqualTo(totals(history, row -> row.file().startsWith("a")));
    }

    private static String totals(RandomHistory history, Predicate<Order> isWanted) {
        List<Order> rows = history.current().stream().filter(isWanted).toList();
        return rows.size() + " rows, sum "
                + rows.stream().mapToLong(Order::amount).sum();
    }

    private static Map<String, String> months(RandomHistory history) {
        Map<String, String> months = new TreeMap<>();
        for (Order order : history.current()) {
            months.put(
                    order.month() + ".xlsx", totals(history, row -> row.month().equals(order.month())));
        }
        return months;
    }

    private void writeForm() throws IOException {
        Path form = Files.createDirectory(folder.resolve("totals"));
        Files.writeString(form.resolve("form.yaml"), "columns: {time: {type: time}}");
        Files.writeString(form.resolve("totals.sql"), TOTALS + "rows");
    }

    private FormQueries report(SparkSession spark, DatasetContract contract, Extent extent) throws IOException {
        FileSystem files = root().getFileSystem(spark.sparkContext().hadoopConfiguration());
        DatasetFiles entries = new FollowedDataset(new HadoopFiles(files, root()), contract.dataset()).all(contract);
        FormFolder form = FormFolder.read(folder, "totals");
        return new FormQueries(
                spark,
                root(),
                new ReportSource(form, contract, contract.report().orElseThrow(), entries, extent, "en"));
    }

    private static String askPostgres(TestingPublisher publisher) throws SQLException {
        try (Connection connection = publisher.connect();
                Statement statement = connection.createStatement();
                ResultSet row = statement.executeQuery(TOTALS + TABLE)) {
            row.next();
            return row.getString(1);
        }
    }

    /** The totals of each workbook with good rows, by its name. */
    private Map<String, String> workbooks() throws IOException {
        Map<String, String> totals = new TreeMap<>();
        try (DirectoryStream<Path> files =
                Files.newDirectoryStream(folder.resolve("outbox/shop-orders/rows"), "*.xlsx")) {
            for (Path file : files) {
                try (InputStream bytes = OfficeSchemas.valid(file);
                        XSSFWorkbook workbook = new XSSFWorkbook(bytes)) {
                    Sheet sheet = workbook.getSheet("Rows");
                    long sum = 0;
                    for (int row = 1; row <= sheet.getLastRowNum(); row++) {
                        sum += (long) sheet.getRow(row).getCell(3).getNumericCellValue();
                        totals.put(String.valueOf(file.getFileName()), row + " rows, sum " + sum);
                    }
                }
            }
        }
        return totals;
    }

    /** Asks through Spark Connect. */
    private List<String> askAsANotebook(int port) throws IOException {
        ManagedChannel channel = ManagedChannelBuilder.forAddress("127.0.0.1", port)
                .usePlaintext()
                .build();
        try {
            Iterator<ExecutePlanResponse> answers = SparkConnectServiceGrpc.newBlockingStub(channel)
                    .executePlan(ExecutePlanRequest.newBuilder()
                            .setSessionId(session)
                            .setUserContext(UserContext.newBuilder().setUserId("analyst"))
                            .setPlan(Plan.newBuilder()
                                    .setRoot(Relation.newBuilder()
                                            .setSql(SQL.newBuilder().setQuery(TOTALS + TABLE))))
                            .build());
            List<String> values = new ArrayList<>();
            while (answers.hasNext()) {
                ExecutePlanResponse.ArrowBatch batch = answers.next().getArrowBatch();
                if (batch.getRowCount() > 0) {
                    values.add(firstValue(batch));
                }
            }
            return values;
        } finally {
            channel.shutdownNow();
        }
    }

    private static String firstValue(ExecutePlanResponse.ArrowBatch batch) throws IOException {
        try (RootAllocator memory = new RootAllocator();
                ArrowStreamReader reader = new ArrowStreamReader(batch.getData().newInput(), memory)) {
            reader.loadNextBatch();
            return String.valueOf(reader.getVectorSchemaRoot().getVector(0).getObject(0));
        }
    }

    private org.apache.hadoop.fs.Path root() {
        return new org.apache.hadoop.fs.Path(folder.resolve("hdfs").toUri());
    }
}
