package io.landfall.report;

import com.sun.management.HotSpotDiagnosticMXBean;
import java.lang.management.ManagementFactory;

/**
 * Grows the small heap of a resting service in one step. The serial collector grows it only in full collections, of which a first report
 * would need four. A larger initial heap would stay in memory during a rest.
 */
final class HeapReserve {
    private static final String MIN_FREE = "MinHeapFreeRatio";
    private static final String MAX_FREE = "MaxHeapFreeRatio";

    /** A report needs about ten times the heap of the service without Spark. */
    private static final String FREE_PERCENT = "90";

    private HeapReserve() {}

    /** Call it before Spark starts. Later collections keep to the usual limits. */
    static void make() {
        HotSpotDiagnosticMXBean options = ManagementFactory.getPlatformMXBean(HotSpotDiagnosticMXBean.class);
        String min = options.getVMOption(MIN_FREE).getValue();
        String max = options.getVMOption(MAX_FREE).getValue();
        options.setVMOption(MAX_FREE, FREE_PERCENT);
        options.setVMOption(MIN_FREE, FREE_PERCENT);
        System.gc();
        options.setVMOption(MIN_FREE, min);
        options.setVMOption(MAX_FREE, max);
    }
}
