package io.landfall.job.landing.unit;

import io.landfall.contract.dataset.DatasetContract;
import io.landfall.contract.internal.history.Version;
import io.landfall.engine.date.Arrival;
import io.landfall.engine.date.DatedFile;
import io.landfall.engine.date.DatedFile.Content;
import io.landfall.engine.date.FileDates;
import io.landfall.engine.date.SenderCheck;
import io.landfall.engine.hdfs.Hdfs;
import io.landfall.job.landing.copy.CopiedFile;
import io.landfall.job.landing.generation.FileHistory;
import io.landfall.job.ledger.Commits;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** The files of a unit, and those of its dataset that count. They are listed once, when the date or sender of a file is in doubt. */
final class Neighbours {
    private static final Content UNKNOWN = new Content(Optional.empty(), Map.of());

    final SenderCheck senders;
    private final Hdfs hdfs;
    private final DatasetContract contract;
    private final List<CopiedFile> unit;
    private @Nullable List<DatedFile> files;

    Neighbours(Hdfs hdfs, DatasetContract contract, List<CopiedFile> unit) {
        this.hdfs = hdfs;
        this.contract = contract;
        this.unit = unit;
        this.senders = new SenderCheck(contract);
    }

    /** Its neighbours throw an {@link UncheckedIOException} if HDFS fails. */
    Arrival of(CopiedFile file) {
        return new Arrival(
                file.file().name(), sender(file), file.sha256(), file.claimed().modified(), this::files);
    }

    private String sender(CopiedFile file) {
        return file.sender().map(contract.senders()::idOf).orElse("");
    }

    private synchronized List<DatedFile> files() {
        if (files == null) {
            List<DatedFile> all = new ArrayList<>();
            Set<String> paths = new HashSet<>();
            for (CopiedFile file : unit) {
                String path = file.file().name();
                Content content = file.inspection()
                        .map(found -> new Content(found.layout(), found.parameters()))
                        .orElse(UNKNOWN);
                paths.add(path);
                all.add(new DatedFile(
                        contract,
                        path,
                        sender(file),
                        file.sha256(),
                        FileDates.unasked(contract, path, content),
                        () -> content));
            }
            counting().stream()
                    .filter(version -> !paths.contains(version.name()))
                    .map(this::stored)
                    .forEach(all::add);
            files = all;
        }
        return files;
    }

    private List<Version> counting() {
        try {
            return Commits.of(hdfs).read(contract.dataset(), state -> List.copyOf(state.counting()));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private DatedFile stored(Version version) {
        return new DatedFile(
                contract,
                version.name(),
                version.sender(),
                version.stored().sha256(),
                version.facts().date(),
                () -> content(version));
    }

    private Content content(Version version) {
        try {
            return new FileHistory(hdfs)
                    .entry(version.stored().file())
                    .map(entry -> new Content(entry.layout(), entry.parameters()))
                    .orElse(UNKNOWN);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
