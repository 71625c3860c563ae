package io.landfall.job.arrival;

import io.landfall.contract.dataset.ArrivalRules;
import io.landfall.contract.dataset.ArrivalRules.Checksum;
import io.landfall.contract.dataset.Companion;
import io.landfall.contract.dataset.CsvDialect.Trailer;
import io.landfall.contract.dataset.FileFormat;
import io.landfall.contract.sender.Sender;
import io.landfall.contract.sender.Senders;
import io.landfall.job.arrival.FolderRules.Shape;
import java.time.Duration;
import java.util.List;
import java.util.Optional;

/** Builds {@link FolderRules} for tests. */
public record FolderRulesBuilder(String dataset, ArrivalRules arrival, Shape shape) {

    public static FolderRulesBuilder of(String dataset, String... include) {
        ArrivalRules plain = ArrivalRules.of("*");
        return new FolderRulesBuilder(
                dataset, arrival(plain, List.of(include), List.of(), plain.checksum(), List.of()), Shape.PLAIN);
    }

    FolderRulesBuilder without(String... exclude) {
        return with(arrival(arrival, arrival.include(), List.of(exclude), arrival.checksum(), arrival.companions()));
    }

    FolderRulesBuilder needing(Checksum checksum) {
        return with(arrival(arrival, arrival.include(), arrival.exclude(), checksum, arrival.companions()));
    }

    FolderRulesBuilder coming(Companion... companions) {
        return with(arrival(arrival, arrival.include(), arrival.exclude(), arrival.checksum(), List.of(companions)));
    }

    FolderRulesBuilder as(FileFormat format) {
        return new FolderRulesBuilder(dataset, arrival, new Shape(format, "UTF-8", Optional.empty()));
    }

    FolderRulesBuilder ending(String trailer, String charset) {
        return new FolderRulesBuilder(
                dataset, arrival, new Shape(FileFormat.CSV, charset, Optional.of(new Trailer(trailer, 0))));
    }

    static Companion required(String name, String suffix) {
        return new Companion(name, suffix, true, List.of());
    }

    static Companion optional(String name, String suffix) {
        return new Companion(name, suffix, false, List.of());
    }

    FolderRules folder() {
        return new FolderRules(
                dataset,
                "c0ffee",
                arrival,
                new Senders(List.of(new Sender("Office", "office", List.of(), Optional.empty(), true)), List.of()),
                shape,
                FolderRules.Space.ENOUGH,
                false);
    }

    private FolderRulesBuilder with(ArrivalRules other) {
        return new FolderRulesBuilder(dataset, other, shape);
    }

    private static ArrivalRules arrival(
            ArrivalRules of,
            List<String> include,
            List<String> exclude,
            Checksum checksum,
            List<Companion> companions) {
        return new ArrivalRules(
                include,
                exclude,
                checksum,
                companions,
                Duration.ofMinutes(10),
                of.duplicates(),
                of.after(),
                of.keep(),
                of.publish(),
                of.deliveries(),
                of.largestFile(),
                of.source());
    }
}
