package io.landfall.report.query.source;

import io.landfall.contract.internal.history.Version;
import io.landfall.contract.internal.total.Days;
import io.landfall.contract.message.Message;
import io.landfall.report.form.ReportRefusedException;
import io.landfall.totals.remark.CountedFiles;
import io.landfall.totals.remark.Remark;
import io.landfall.totals.remark.TotalRemarks;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** What must stand beside the figures of a report. */
public final class ReportRemarks {

    private final ReportSource source;
    private final TotalRemarks remarks;
    private final List<String> columns;

    /** Takes the columns that the form may read. */
    public ReportRemarks(ReportSource source, List<String> columns) {
        Predicate<String> isChosen = source.extent().chooses();
        Set<String> keys =
                source.entries().stream().map(file -> file.entry().file().key()).collect(Collectors.toSet());
        boolean goesByNames = source.hasTime() && source.extent().versions().isEmpty();
        Set<String> ofOtherDays = source.files().all().stream()
                .filter(file -> !source.mayAwait(file))
                .map(file -> file.entry().file().key())
                .collect(Collectors.toSet());
        CountedFiles chosen = source.files()
                .counted()
                .only(
                        version -> goesByNames
                                ? isChosen.test(version.name())
                                : keys.contains(version.stored().file().key()),
                        file -> !ofOtherDays.contains(file.key())
                                && (goesByNames ? isChosen.test(file.name()) : keys.contains(file.key())));
        this.source = source;
        this.columns = columns;
        this.remarks = new TotalRemarks(
                source.rules(),
                chosen,
                source.files().contracts(),
                Set.of(),
                source.extent().files().isEmpty());
    }

    /** Rows of another contract also matter in the period that the report is compared with. */
    public List<Remark> all() {
        Days days = source.days();
        return Stream.of(
                        remarks.on(days, List.of()).stream(),
                        remarks.otherContracts(source.comparedDays(), columns).stream(),
                        remarks.oldLookups(source.comparedDays(), columns).stream(),
                        remarks.overPeriods(days, columns).stream(),
                        remarks.corrected(days).stream())
                .flatMap(Function.identity())
                .filter(remark -> remark.kind() != Remark.Kind.REJECTED)
                .toList();
    }

    /** It is not among {@link #all}, since most forms list rejected rows themselves. */
    public Optional<Message> rejected() {
        return remarks.on(source.days(), List.of()).stream()
                .filter(remark -> remark.kind() == Remark.Kind.REJECTED)
                .map(Remark::text)
                .findFirst();
    }

    /** No remark makes up for a figure in km/h that is labelled m/s. */
    public void refuseOtherScales() {
        Set<String> compared = new HashSet<>();
        Days days = source.days();
        for (Version version : remarks.files().counting()) {
            String contract = version.stored().contract();
            if (version.stored().rows() > 0 && remarks.rules().touches(version, days) && compared.add(contract)) {
                Optional<String> scaled = columns.stream()
                        .filter(column -> remarks.contracts().scalesOtherwise(contract, source.contract(), column))
                        .findFirst();
                if (scaled.isPresent()) {
                    throw new ReportRefusedException(Message.of("totals.other-scale")
                            .with("column", scaled.get())
                            .with("file", version.name())
                            .with("dataset", source.contract().dataset()));
                }
            }
        }
    }
}
