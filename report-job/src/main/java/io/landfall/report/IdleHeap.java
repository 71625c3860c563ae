package io.landfall.report;

import com.sun.management.HotSpotDiagnosticMXBean;
import java.lang.management.ManagementFactory;

/** Returns the heap that the last reports needed to the operating system. */
final class IdleHeap {

    private static final String MIN_FREE = "MinHeapFreeRatio";
    private static final String MAX_FREE = "MaxHeapFreeRatio";

    private IdleHeap() {}

    /** Collects garbage and leaves little room. Only this collection does so, since reports are slow in a tight heap. */
    static void shrink() {
        HotSpotDiagnosticMXBean vm = ManagementFactory.getPlatformMXBean(HotSpotDiagnosticMXBean.class);
        String min = vm.getVMOption(MIN_FREE).getValue();
        String max = vm.getVMOption(MAX_FREE).getValue();
        vm.setVMOption(MIN_FREE, "0");
        vm.setVMOption(MAX_FREE, "20");
        try {
            System.gc();
        } finally {
            vm.setVMOption(MAX_FREE, max);
            vm.setVMOption(MIN_FREE, min);
        }
    }
}
