package io.landfall.contract.internal.upgrade.audit;

import io.landfall.contract.internal.history.HistoryLayout;
import io.landfall.contract.layout.FileRef;
import java.util.Optional;

/** Where late audits are, below the HDFS root. Release 1.3 ignores them in the folder of the history, and erases them with the dataset. */
public final class AuditLayout {
    /** Has an {@link AuditProgress} while files wait for their audit. */
    public static final String PROGRESS = "progress.json";

    /** Lists the generations that are not to be audited again. */
    public static final String PASSED = "passed.json";

    private static final String FINDING = ".finding.json";
    private static final String FAILURE = ".failure.json";

    private AuditLayout() {}

    public static String folder(String dataset) {
        return HistoryLayout.FOLDER + "/" + dataset + "/audits";
    }

    public static String path(String dataset, String name) {
        return folder(dataset) + "/" + name;
    }

    /** The name of the {@link LateAudit} of a generation that lost lines. It is written once. */
    public static String finding(FileRef file) {
        return file.key() + FINDING;
    }

    /** The name of the {@link LateAudit} of a generation that could not be audited. */
    public static String failure(FileRef file) {
        return file.key() + FAILURE;
    }

    /** The key of the generation, if the name is that of a finding or a failure. */
    public static Optional<String> generation(String name) {
        return name.endsWith(FINDING) || name.endsWith(FAILURE)
                ? Optional.of(name.substring(0, name.indexOf('.')))
                : Optional.empty();
    }
}
