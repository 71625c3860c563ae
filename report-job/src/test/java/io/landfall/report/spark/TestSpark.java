package io.landfall.report.spark;

/** The Spark that all tests share. It starts when it is first used, and ends with the process. */
public final class TestSpark {
    public static final SharedSparkSession SPARK = new SharedSparkSession("local[2]", 0);

    private TestSpark() {}
}
