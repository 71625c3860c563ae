package io.landfall.job.ledger;

import io.landfall.contract.dataset.ArrivalRules;
import io.landfall.contract.dataset.Column;
import io.landfall.contract.dataset.ContractKeys;
import io.landfall.contract.dataset.DatasetContract;
import io.landfall.contract.internal.history.DatasetState;
import io.landfall.contract.internal.history.Decision;
import io.landfall.contract.internal.history.Version;
import io.landfall.contract.internal.series.SeriesRules;
import io.landfall.contract.json.Json;
import io.landfall.contract.layout.FileRef;
import io.landfall.contract.ledger.KeptCompanion;
import io.landfall.contract.text.Sha256;
import io.landfall.history.decision.Decide;
import io.landfall.reading.date.FileDates;
import io.landfall.rows.series.RelationRules;
import java.time.LocalDateTime;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;

/** Recognises files whose bytes a dataset has already, and for which the same rows would be made. */
public final class KnownContent {
    private static final String BEFORE_NAME_VALUES = "/";

    private final RelationRules rules;
    private final DatasetContract contract;
    private final List<Column> fromName;
    private final boolean isDatedByPath;

    public KnownContent(DatasetContract contract) {
        this.rules = new RelationRules(contract);
        this.contract = contract;
        this.fromName = contract.series().stream()
                .flatMap(series -> contract.columns().stream()
                        .filter(column -> !series.dateColumn().equals(Optional.of(column.name()))))
                .filter(column -> !contract.reading().fromSheet().contains(column.name())
                        && ContractKeys.SOURCES.stream().noneMatch(key -> key.isSetIn(contract, column.name()))
                        && !contract.senders().columns().contains(column.name()))
                .filter(column -> column.fromName().isPresent() && !column.isComputed())
                .toList();
        this.isDatedByPath = contract.series()
                .filter(series ->
                        series.date() == SeriesRules.DateSource.FILE || series.date() == SeriesRules.DateSource.FOLDER)
                .isPresent();
    }

    /** The version that a file repeats, if the file need not be read. */
    public Optional<Version> repeated(DatasetState state, FileRef file, String sha256, List<KeptCompanion> companions) {
        if (Decide.repeatable(state, rules, file, sha256).isEmpty()) {
            return Optional.empty();
        }
        String hashes = companions.stream()
                .filter(companion -> !companion.name().equals(KeptCompanion.CORRECTIONS))
                .map(KeptCompanion::sha256)
                .sorted()
                .collect(Collectors.joining());
        Optional<LocalDateTime> date = FileDates.ofPath(contract, file.name());
        return Decide.known(
                        state,
                        rules,
                        new Decide.Sighting(file, sha256, variant(state, file, sha256, hashes), sender(file), date))
                .filter(version ->
                        !isDatedByPath || date.isPresent() || version.path().equals(file.fileId()))
                .filter(version -> !returns(state, file, version));
    }

    /** Whether a file with the bytes of another of its unit need not be read. */
    public boolean areTwins(FileRef file, FileRef other) {
        Optional<LocalDateTime> date = FileDates.ofPath(contract, file.name());
        return contract.arrival().duplicates() == ArrivalRules.Duplicates.SKIP
                && sender(file).equals(sender(other))
                && nameValues(file).equals(nameValues(other))
                && (!isDatedByPath || (date.isPresent() && date.equals(FileDates.ofPath(contract, other.name()))));
    }

    private String sender(FileRef file) {
        return contract.senders()
                .ofPath(file.name())
                .map(contract.senders()::idOf)
                .orElse("");
    }

    /** Whether a file brings back a version that was overwritten. It is read, so that its own generation is the one that counts. */
    static boolean returns(DatasetState state, FileRef file, Version version) {
        return (version.status() == Decision.Status.OVERWRITTEN
                        || (version.status() == Decision.Status.EDITED
                                && version.path().equals(file.fileId())))
                && version.stored().corrections().isEmpty()
                && state.place(file.fileId())
                        .filter(place -> place.version().equals(version.id()))
                        .isEmpty();
    }

    /** The version with the values of its file's name in its variant. */
    Version named(DatasetState state, Version version) {
        Version.Stored own = version.stored();
        return version.with(
                new Version.Stored(
                        own.file(),
                        own.unit(),
                        own.sha256(),
                        variant(state, own.file(), own.sha256(), own.variant()),
                        own.contract(),
                        own.corrections(),
                        own.rows(),
                        own.rejected(),
                        own.sealedAt(),
                        own.unusual(),
                        own.filtered()),
                version.facts());
    }

    /** A known version may have its variant from another contract, so the names are compared under this one. */
    private String variant(DatasetState state, FileRef file, String sha256, String companions) {
        List<String> values = nameValues(file);
        for (Version known : Decide.repeatable(state, rules, file, sha256)) {
            String variant = known.stored().variant();
            if (variant.split(BEFORE_NAME_VALUES, -1)[0].equals(companions)
                    && nameValues(known.stored().file()).equals(values)) {
                return variant;
            }
        }
        return values.isEmpty() ? companions : companions + BEFORE_NAME_VALUES + Sha256.hex(Json.bytes(values));
    }

    private List<String> nameValues(FileRef file) {
        return fromName.stream()
                .map(column -> column.valueIn(file.name()).orElse(""))
                .toList();
    }
}
