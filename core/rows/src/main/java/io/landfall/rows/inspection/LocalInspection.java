package io.landfall.rows.inspection;

import io.landfall.contract.dataset.DatasetContract;
import io.landfall.contract.layout.FileRef;
import io.landfall.contract.reading.TableLayout;
import io.landfall.format.source.Original;
import io.landfall.reading.date.NamedPeriod;
import io.landfall.reading.decision.Surroundings;
import io.landfall.reading.landed.Inspection;
import io.landfall.reading.landed.LandedFile;
import java.io.IOException;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** Inspects a file outside of HDFS, with the same result as landing. */
public final class LocalInspection {
    private LocalInspection() {}

    /**
     * The file as landing would describe it, with one range for each text or table in it.
     *
     * @param name its path below the dataset's folder
     * @param arrivedAt decides the century of two-digit years
     * @param parameters values of its companions
     * @throws io.landfall.format.source.UnreadableFileException if it is not what the contract says
     */
    public static LandedFile inspect(
            DatasetContract contract, String name, Original original, Instant arrivedAt, Map<String, String> parameters)
            throws IOException {
        return landed(
                contract,
                name,
                original,
                arrivedAt,
                parameters,
                new InspectContent(
                                contract,
                                Long.MAX_VALUE,
                                Map.of(),
                                new Surroundings(NamedPeriod.containing(contract, name), Map::of))
                        .inspect(original));
    }

    /** The same by a pinned layout; without one, as the contract declares. */
    public static LandedFile again(
            DatasetContract contract,
            String name,
            Original original,
            Instant arrivedAt,
            Map<String, String> parameters,
            Optional<TableLayout> layout)
            throws IOException {
        return landed(
                contract,
                name,
                original,
                arrivedAt,
                parameters,
                new InspectContent(contract, Long.MAX_VALUE).again(original, layout));
    }

    /** The same of a file that is inspected already. */
    public static LandedFile landed(
            DatasetContract contract,
            String name,
            Original original,
            Instant arrivedAt,
            Map<String, String> parameters,
            Inspection inspection) {
        return new LandedFile(
                        new FileRef(contract.dataset(), FileRef.idOf(contract.dataset(), name), 1, name),
                        original.length(),
                        arrivedAt,
                        arrivedAt,
                        "",
                        Optional.empty(),
                        Optional.empty(),
                        Optional.empty(),
                        inspection.charset(),
                        inspection.header(),
                        inspection.entries(),
                        inspection.ranges(),
                        inspection.notes(),
                        List.of(),
                        parameters)
                .withLayoutOf(inspection);
    }
}
