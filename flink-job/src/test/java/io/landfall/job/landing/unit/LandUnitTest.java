package io.landfall.job.landing.unit;

import static org.assertj.core.api.Assertions.assertThat;

import io.landfall.contract.dataset.ContractReader;
import io.landfall.contract.event.StageEvent;
import io.landfall.contract.layout.Layout;
import io.landfall.contract.store.ApplyContracts;
import io.landfall.job.arrival.ArrivalNotice.SettledFile;
import io.landfall.job.config.JobSettings;
import io.landfall.job.landing.Claim;
import io.landfall.job.landing.claim.ClaimFiles;
import io.landfall.job.upgrade.HistoriesInForce;
import io.landfall.rows.hdfs.Hdfs;
import io.landfall.rows.manifest.Manifest;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.time.ZoneOffset;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A unit has one manifest, however often it lands. */
class LandUnitTest {
    private static final Instant FIRST = Instant.parse("2026-03-01T10:00:00Z");
    private static final String CONTRACT = """
            apiVersion: v3.1.0
            kind: DataContract
            id: scales
            version: 1.0.0
            status: active
            schema:
              - name: rows
                properties:
                  - {name: gate, logicalType: string}
                  - {name: tons, logicalType: integer}
            """;

    @TempDir
    private Path inbox;

    @TempDir
    private Path store;

    @ParameterizedTest
    @ValueSource(ints = {1, 4})
    void theSlowerOfTwoLandingsTakesTheManifestOfTheOther(int files) throws IOException {
        Claim claim = claim(files);

        // The time is taken just before the manifest is written.
        List<StageEvent> events = land(claim, () -> {
            land(claim, () -> FIRST);
            return FIRST.plusSeconds(1);
        });

        assertThat(manifest(claim).landedAt()).isEqualTo(FIRST);
        assertThat(events).hasSize(files).extracting(StageEvent::time).containsOnly(FIRST);
    }

    @Test
    void replacesADamagedManifest() throws IOException {
        Claim claim = claim(1);
        hdfs().write(Layout.manifest(claim.unit(), claim.date()), new byte[] {'{'});

        land(claim, () -> FIRST);

        assertThat(manifest(claim).landedAt()).isEqualTo(FIRST);
    }

    private Hdfs hdfs() throws IOException {
        return Hdfs.connect(Hdfs.scratchRoot(store));
    }

    private Manifest manifest(Claim claim) throws IOException {
        return Manifest.read(hdfs().readExisting(Layout.manifest(claim.unit(), claim.date())));
    }

    private Claim claim(int files) throws IOException {
        byte[] document = CONTRACT.getBytes(StandardCharsets.UTF_8);
        HistoriesInForce.beginIfNew(hdfs());
        new ApplyContracts(hdfs(), Clock.systemUTC())
                .apply(List.of(new ContractReader.Document("scales.odcs.yaml", document)), "test");
        String contract = ContractReader.read("scales", document).sha256();
        Path folder = Files.createDirectory(inbox.resolve("scales"));
        List<SettledFile> settled = new ArrayList<>();
        for (int n = 0; n < files; n++) {
            Path file = Files.writeString(folder.resolve(n + ".csv"), "gate,tons\neast," + n + "\n");
            Files.setLastModifiedTime(file, FileTime.from(FIRST));
            settled.add(new SettledFile(
                    "scales", contract, n + ".csv", Files.size(file), FIRST, FIRST, Optional.empty(), List.of()));
        }
        return new ClaimFiles(hdfs()).claim("scales", settled).get(0);
    }

    private List<StageEvent> land(Claim claim, InstantSource time) {
        JobSettings settings =
                new JobSettings(Hdfs.scratchRoot(store), inbox.toString(), Duration.ZERO, Duration.ZERO, 1 << 20);
        try {
            return new LandUnit(settings, hdfs(), time.withZone(ZoneOffset.UTC)).land(claim);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
