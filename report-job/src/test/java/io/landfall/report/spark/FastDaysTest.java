package io.landfall.report.spark;

import static io.landfall.report.spark.TestSpark.SPARK;
import static org.assertj.core.api.Assertions.assertThat;

import java.time.LocalDate;
import java.time.LocalDateTime;
import java.util.List;
import java.util.Random;
import java.util.stream.Stream;
import org.apache.spark.sql.Dataset;
import org.apache.spark.sql.Encoders;
import org.apache.spark.sql.Row;
import org.apache.spark.sql.SparkSession;
import org.junit.jupiter.api.Test;

/** A day found by a division must be the one that the calendar has. */
class FastDaysTest {
    private static final long SEED = 20261222;

    @Test
    void findsTheDayOfATime() {
        Random random = new Random(SEED);
        List<LocalDateTime> times = Stream.concat(
                        Stream.of(
                                        "1969-12-31T23:59:59.999999",
                                        "1970-01-01T00:00",
                                        "1582-10-04T12:00",
                                        "0001-01-01T00:00")
                                .map(LocalDateTime::parse),
                        Stream.generate(() -> LocalDateTime.of(1, 1, 1, 0, 0)
                                        .plusSeconds((long) (random.nextDouble() * 300_000_000_000L))
                                        .plusNanos(random.nextInt(1_000_000) * 1_000L))
                                .limit(10_000))
                .toList();
        SparkSession spark = SPARK.session().newSession();
        spark.conf().set("spark.sql.codegen.factoryMode", "FALLBACK"); // generated code, as in the service
        FastDays.in(spark);
        spark.createDataset(times, Encoders.LOCALDATETIME())
                .repartition(2) // otherwise the optimizer computes all of it
                .createOrReplaceTempView("times");
        Dataset<Row> days = spark.sql("SELECT value, CAST(value AS DATE), year(value) FROM times");

        assertThat(days.queryExecution().optimizedPlan().toString()).contains("precisetimestampconversion");
        assertThat(days.collectAsList()).hasSize(times.size()).allSatisfy(row -> {
            LocalDate day = row.<LocalDateTime>getAs(0).toLocalDate();
            assertThat(row.<LocalDate>getAs(1)).isEqualTo(day);
            assertThat(row.getInt(2)).isEqualTo(day.getYear());
        });
    }
}
