package io.landfall.rows.sql;

import io.landfall.contract.dataset.ContractProblem;
import io.landfall.contract.dataset.DatasetContract;
import io.landfall.contract.dataset.InvalidContractException;
import io.landfall.contract.edit.InvalidEditException;
import io.landfall.contract.message.Message;
import io.landfall.rows.sql.SqlAnswer.Mistake;
import java.io.IOException;
import java.io.InterruptedIOException;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/** Finds the first mistake in the SQL of a contract, by running it over a file without rows. */
public final class SqlCheck {
    /** That of the build; a test compares them. */
    static final String DRIVER_VERSION = "2.0.1.0";

    private SqlCheck() {}

    /** Whether DuckDB is on the class path; the single jar comes without it. Does not load it. */
    public static boolean hasEngine() {
        return SqlCheck.class.getResource("/org/duckdb/DuckDBDriver.class") != null;
    }

    /** Says which file to add. */
    public static Message noEngine() {
        return Message.of("sql.no-engine").with("version", DRIVER_VERSION);
    }

    /** Throws {@link InvalidContractException}, with the file to add, if a contract needs DuckDB and there is none. */
    public static void requireEngine(DatasetContract contract) throws IOException {
        if (contract.sql().isPresent() && !hasEngine()) {
            throw new InvalidContractException(
                    problem(contract, Map.of()).stream().toList());
        }
    }

    /**
     * The mistake, with its file and place.
     *
     * @param others contracts of the datasets that it may read
     */
    public static Optional<ContractProblem> problem(DatasetContract contract, Map<String, DatasetContract> others)
            throws IOException {
        return mistake(contract, others)
                .map(mistake -> new ContractProblem(
                        mistake.file(contract.dataset()),
                        mistake.line(),
                        mistake.column(),
                        mistake.path(),
                        mistake.message().english()));
    }

    /** Refuses a contract whose own SQL, or that of a dataset that reads it, would no longer run. */
    public static void require(DatasetContract edited, Map<String, DatasetContract> inForce) throws IOException {
        Map<String, DatasetContract> all = new TreeMap<>(inForce);
        all.put(edited.dataset(), edited);
        for (DatasetContract contract : all.values()) {
            if (contract.sql()
                    .filter(sql -> contract.equals(edited) || sql.datasets().contains(edited.dataset()))
                    .isPresent()) {
                mistake(contract, all).ifPresent(mistake -> {
                    Message problem = Message.of("common.about")
                            .with("subject", mistake.line() == 0 ? contract.title() : mistake.file(contract.dataset()))
                            .with("message", mistake.withPlace());
                    throw new InvalidEditException(Message.of("edit.invalid").with("problems", problem));
                });
            }
        }
    }

    private static Optional<Mistake> mistake(DatasetContract contract, Map<String, DatasetContract> others)
            throws IOException {
        if (!hasEngine()) {
            return Optional.of(new Mistake("DuckDB", 0, 0, noEngine()));
        }
        try {
            return ApplySql.mistake(contract, others);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new InterruptedIOException(e.toString());
        }
    }
}
