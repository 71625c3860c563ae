package io.landfall.report.query.source;

import io.landfall.contract.internal.history.Version;
import io.landfall.contract.message.Message;
import io.landfall.contract.text.Glob;
import io.landfall.report.form.ReportRefusedException;
import io.landfall.report.ledger.SourceFile;
import java.time.LocalDate;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.regex.PatternSyntaxException;
import java.util.stream.Collectors;

/**
 * What of a dataset a report covers.
 *
 * @param from first day; empty: the first day of the data
 * @param to last day; empty: the last day of the data
 * @param files a part of the names of its files, or a pattern such as {@code run_*.csv}; empty: all
 * @param revision from 1; one more each time that it is made again because a file changed
 * @param versions the ids of the only versions that it reads, whatever their names are now; empty: the names choose
 * @param isClosed whether it is a revision of a closed period
 * @param isDraft whether it follows the changes of an open period, so that its revision is not shown
 */
public record Extent(
        Optional<LocalDate> from,
        Optional<LocalDate> to,
        Optional<String> files,
        int revision,
        Set<String> versions,
        boolean isClosed,
        boolean isDraft) {
    /** Everything. */
    public static final Extent ALL = new Extent(Optional.empty(), Optional.empty(), Optional.empty(), 1);

    /** Copies the ids. Versions are a choice of files, also without names. */
    public Extent {
        versions = Set.copyOf(versions);
        if (files.isEmpty() && !versions.isEmpty()) {
            files = Optional.of(versions.stream().sorted().collect(Collectors.joining(",")));
        }
    }

    /** Of no closed period, and no draft. */
    public Extent(
            Optional<LocalDate> from,
            Optional<LocalDate> to,
            Optional<String> files,
            int revision,
            Set<String> versions) {
        this(from, to, files, revision, versions, false, false);
    }

    /** Chooses files by their names. */
    public Extent(Optional<LocalDate> from, Optional<LocalDate> to, Optional<String> files, int revision) {
        this(from, to, files, revision, Set.of());
    }

    public Extent closed(boolean closed) {
        return new Extent(from, to, files, revision, versions, closed, isDraft);
    }

    public Extent draft(boolean draft) {
        return new Extent(from, to, files, revision, versions, isClosed, draft);
    }

    Extent revised(int number) {
        return new Extent(from, to, files, number, versions, isClosed, isDraft);
    }

    /**
     * The chosen ones among the files of a dataset.
     *
     * @throws ReportRefusedException if a chosen version no longer counts
     */
    public List<SourceFile> among(List<SourceFile> all) {
        if (versions.isEmpty()) {
            Predicate<String> isChosen = chooses();
            return all.stream().filter(file -> isChosen.test(file.name())).toList();
        }
        List<SourceFile> chosen = all.stream()
                .filter(file -> file.version()
                        .map(Version::id)
                        .filter(versions::contains)
                        .isPresent())
                .toList();
        if (chosen.size() < versions.size()) {
            throw new ReportRefusedException(
                    Message.of("campaign.versions-gone").with("count", versions.size() - chosen.size()));
        }
        return chosen;
    }

    /** Whether the file with a name was chosen. */
    public Predicate<String> chooses() {
        if (files.isEmpty()) {
            return file -> true;
        }
        String names = files.get();
        if (names.chars().noneMatch(sign -> "*?[{".indexOf(sign) >= 0)) {
            return file -> file.contains(names);
        }
        try {
            Glob glob = Glob.of(names);
            return file -> glob.matches(file);
        } catch (PatternSyntaxException e) {
            throw new ReportRefusedException(Message.of("report.bad-pattern").with("pattern", names), e);
        }
    }

    /** Where the period before begins: it has as many months as the report, or else as many days. */
    public Optional<LocalDate> beginBefore() {
        return from.flatMap(first -> to.map(last -> {
            LocalDate end = last.plusDays(1);
            ChronoUnit unit =
                    first.getDayOfMonth() == 1 && end.getDayOfMonth() == 1 ? ChronoUnit.MONTHS : ChronoUnit.DAYS;
            return first.minus(unit.between(first, end), unit);
        }));
    }

    /** Whether days were asked for. */
    public boolean hasDays() {
        return from.isPresent() || to.isPresent();
    }

    /** For people. */
    @Override
    public String toString() {
        return inWords().english();
    }

    /** Its files and days, for people. */
    public Message inWords() {
        Message named = files.map(names -> Message.of("report.scope.files").with("names", names))
                .orElse(Message.of("report.scope.all-files"));
        return hasDays()
                ? Message.of("report.scope.days")
                        .with("files", named)
                        .with(
                                "from",
                                from.map(day -> Message.text(day.toString()))
                                        .orElse(Message.of("report.scope.first-day")))
                        .with(
                                "to",
                                to.map(day -> Message.text(day.toString())).orElse(Message.of("report.scope.last-day")))
                : named;
    }
}
