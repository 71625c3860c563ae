package io.landfall.rows.sql;

import io.landfall.contract.dataset.ContractSql;
import io.landfall.contract.dataset.PublishRules.SameKey;
import io.landfall.contract.internal.history.RowSet;
import io.landfall.contract.layout.FileRef;
import io.landfall.rows.manifest.UsualStandstill;
import io.landfall.rows.sql.formula.Scope;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * What the process is to do.
 *
 * @param sql of the contract
 * @param inputs names of the Parquet files with the typed rows, in {@link SqlProcess#IN}
 * @param isShared whether its unit has other files. It then gets one part, and inputs from release 1.2 may hold their rows too
 * @param file the generation whose rows they are
 * @param firstRows number of the first row of each of its ranges
 * @param rows how many rows it has, good or bad
 * @param invalidRows how many of them were rejected before the SQL
 * @param members the files of a zip, or the file itself
 * @param parameters values of its companions, by {@code <companion>.<key>}
 * @param others rows of the other datasets that it reads, by dataset
 * @param memory bytes that the engine may take
 * @param isCheck whether only mistakes are looked for, and nothing is written
 * @param preview the column, rule or limit to show, in which case no rows are written
 * @param standstills how its channels stood still in earlier runs
 */
record SqlRequest(
        ContractSql sql,
        List<String> inputs,
        boolean isShared,
        FileRef file,
        List<Long> firstRows,
        long rows,
        long invalidRows,
        List<Member> members,
        Map<String, String> parameters,
        Map<String, Others> others,
        long memory,
        boolean isCheck,
        Scope scope,
        Optional<String> preview,
        Map<String, UsualStandstill> standstills) {
    /** A file of a zip, with the columns that it has, filled or not. */
    record Member(long firstRow, List<String> columns) {}

    /**
     * Rows of another dataset.
     *
     * @param files names of the Parquet files that hold them, in {@link SqlProcess#IN}
     * @param keys the generations whose rows count, from the first file to the last; all if empty
     * @param sameKey which row of a key is current, if the dataset has no history
     * @param ended the rows that do not count, by generation
     */
    record Others(List<String> files, List<String> keys, Optional<SameKey> sameKey, Map<String, RowSet> ended) {}
}
