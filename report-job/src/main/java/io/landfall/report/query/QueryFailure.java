package io.landfall.report.query;

import java.time.DateTimeException;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import org.apache.spark.SparkThrowable;

/** Distinguishes a mistake of a running query from a failure of Spark or HDFS, which is worth another attempt. */
public final class QueryFailure {
    /** Classes of SQLSTATE: cardinality violation, data exception, raised by the query. */
    private static final Set<String> OF_VALUES = Set.of("21", "22", "P0");

    /** Feature not supported, syntax error. */
    private static final Set<String> OF_TEXT = Set.of("0A", "42");

    /** Data exceptions that are about a pattern or a unit, which queries write as constants. */
    private static final List<String> OF_CONSTANTS =
            List.of("INVALID_DATETIME_PATTERN", "INVALID_PARAMETER_VALUE", "INVALID_TIMEZONE");

    private QueryFailure() {}

    /** The cause that describes the mistake of the query, if it has one. */
    static Optional<Throwable> mistake(Throwable failure) {
        boolean isOfPart = causes(failure)
                .anyMatch(cause -> cause instanceof SparkThrowable spark
                        && spark.getMessageParameters().containsKey("path"));
        return isOfPart
                ? Optional.empty()
                : causes(failure).filter(QueryFailure::isMistake).findFirst();
    }

    /** Whether the query might succeed with other rows. */
    public static boolean dependsOnValues(Throwable failure) {
        return mistake(failure)
                .filter(cause -> cause instanceof SparkThrowable spark
                        && hasClass(spark, OF_VALUES)
                        && OF_CONSTANTS.stream().noneMatch(String.valueOf(spark.getCondition())::startsWith))
                .isPresent();
    }

    /** The first line of Spark's message, without its codes. */
    static String summary(String message) {
        return message.lines()
                .filter(text -> !text.isBlank())
                .filter(text ->
                        !text.startsWith("[INCONSISTENT_BEHAVIOR_CROSS_VERSION")) // the cause is in the next line
                .findFirst()
                .orElse(message)
                .replaceFirst("^\\[[A-Z0-9_.]+] ", "")
                .replaceFirst(" SQLSTATE: .*$", "");
    }

    private static boolean isMistake(Throwable cause) {
        if (cause instanceof SparkThrowable spark && (hasClass(spark, OF_VALUES) || hasClass(spark, OF_TEXT))) {
            return true;
        }
        // Some functions pass on the exceptions of the JDK.
        return cause.getCause() == null
                && (cause instanceof IllegalArgumentException || cause instanceof DateTimeException);
    }

    private static boolean hasClass(SparkThrowable failure, Set<String> classes) {
        return classes.stream().anyMatch(String.valueOf(failure.getSqlState())::startsWith);
    }

    private static Stream<Throwable> causes(Throwable failure) {
        return Stream.iterate(failure, Objects::nonNull, Throwable::getCause);
    }
}
