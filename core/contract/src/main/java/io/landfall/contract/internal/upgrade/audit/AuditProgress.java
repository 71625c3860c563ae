package io.landfall.contract.internal.upgrade.audit;

import java.util.List;

/**
 * How far the late audit of a dataset is.
 *
 * @param remaining the number of files that wait, with the current one
 * @param passed the keys of generations that {@link AuditLayout#PASSED} still lacks
 * @param current the key of the generation whose audit began last; empty if none did
 * @param attempts how often that audit began
 */
public record AuditProgress(int remaining, List<String> passed, String current, int attempts) {
    public static final AuditProgress NONE = new AuditProgress(0, List.of(), "", 0);

    public AuditProgress {
        passed = List.copyOf(passed);
    }
}
