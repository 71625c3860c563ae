package io.landfall.rows.sql;

import io.landfall.contract.dataset.ContractSql;
import io.landfall.contract.dataset.DatasetContract;
import io.landfall.contract.layout.FileRef;
import io.landfall.contract.ledger.Part;
import io.landfall.format.csv.RecordRange;
import io.landfall.format.source.Original;
import io.landfall.reading.landed.LandedFile;
import io.landfall.rows.manifest.Manifest;
import io.landfall.rows.manifest.SqlInputs;
import io.landfall.rows.storage.FileResult;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;

/**
 * A file whose typed rows are stored, and that SQL has to go over.
 *
 * @param manifest of its unit
 * @param original its untouched bytes
 * @param result what its splits stored
 */
public record TypedFile(
        Manifest manifest, LandedFile landed, DatasetContract contract, Original original, FileResult result) {
    FileRef ref() {
        return landed.file();
    }

    ContractSql sql() {
        return contract.sql().orElseThrow();
    }

    boolean hasLimits() {
        return !sql().evaluation().limits().isEmpty();
    }

    long invalidRows() {
        return result.ranges().stream()
                .mapToLong(range -> range.rows().quarantined())
                .sum();
    }

    /** See {@link SqlRequest#members}. */
    List<SqlRequest.Member> members() {
        List<RecordRange> ranges = landed.ranges();
        return IntStream.range(0, ranges.size())
                .filter(index -> index == 0
                        || ranges.get(index).entry() != ranges.get(index - 1).entry())
                .mapToObj(index -> new SqlRequest.Member(ranges.get(index).firstRow(), columnsOf(ranges.get(index))))
                .toList();
    }

    /** Without a layout, all files of a zip have the declared columns. */
    private List<String> columnsOf(RecordRange range) {
        return landed.layout()
                .map(layout ->
                        IntStream.of(layout.tables().get(range.entry()).fields().columnOfField()))
                .orElse(IntStream.range(0, contract.columns().size()))
                .filter(column -> column >= 0)
                .mapToObj(column -> contract.columns().get(column).name())
                .toList();
    }

    SqlInputs inputs() {
        return manifest.sql()
                .orElse(new SqlInputs(
                        SqlInputs.ENGINE, List.of(), Optional.empty(), Optional.empty(), Optional.empty()));
    }

    /** Whether its parts stay, and SQL only finds the warnings. */
    boolean isFinal() {
        return manifest.sql().isEmpty();
    }

    /** The parts with the typed rows, each once. */
    List<Part> parts() {
        return result.ranges().stream()
                .flatMap(range -> range.parts().stream())
                .filter(part -> part.kind() == Part.Kind.CURATED || (isFinal() && part.kind() == Part.Kind.HELD))
                .map(part -> new Part(part.kind(), part.path(), 0, part.bytes()))
                .distinct()
                .toList();
    }
}
