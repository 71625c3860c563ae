package io.landfall.history.unusual;

import io.landfall.contract.dataset.Column;
import io.landfall.contract.dataset.ColumnType;
import io.landfall.contract.dataset.DatasetContract;
import io.landfall.contract.dataset.FileRules.UnusualFile;
import io.landfall.contract.dataset.SummedHeaders;
import io.landfall.contract.internal.policy.DoubtKind;
import io.landfall.contract.internal.policy.DoubtPolicy;
import io.landfall.contract.internal.recording.Recording;
import io.landfall.contract.internal.series.SeriesRules;
import io.landfall.contract.ledger.Unusual;
import io.landfall.contract.message.Message;
import io.landfall.contract.reading.Check;
import io.landfall.rows.profile.ColumnFigures;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Supplier;
import java.util.function.ToDoubleFunction;
import java.util.stream.DoubleStream;

/** Compares a file with its neighbours by date. Each check ends at the first sign that the file is usual, as nearly all are. */
public final class Comparison {
    private static final int MAX_REMARKS = 10;
    private static final int MIN_OTHER_SENDERS = 2;
    private static final double MIN_DAILY_SHARE = 0.8;
    private static final int MAX_SEASON_DAYS = 150;
    private static final String DAYS = "unusual.days";
    private static final List<String> OF_LENGTH = List.of("unusual.few-rows", "unusual.many-rows", DAYS);
    private static final List<String> OF_SIZE = List.of("unusual.larger", "unusual.smaller", "unusual.zeros");

    private final DatasetContract contract;
    private final Baseline baseline;
    private final Optional<Column> time;
    private final boolean followsColumns;

    /** The files of a unit must be {@linkplain Baseline#expect expected}, and be judged and added in the order of their dates. */
    public Comparison(DatasetContract contract, Baseline baseline) {
        this.contract = contract;
        this.baseline = baseline;
        this.time = PeriodCheck.timeColumn(contract);
        this.followsColumns = contract.grows() && Recording.of(contract).isEmpty();
    }

    /**
     * What was found.
     *
     * @param notes first the reasons why the file {@linkplain Unusual looks unusual}, then remarks
     * @param sharedQuestion the id of a file that waits for the same reasons, so that one answer serves both
     * @param hasEnoughPeers whether all comparisons were made
     */
    public record Result(List<Message> notes, Optional<String> sharedQuestion, boolean hasEnoughPeers) {
        /** With a question of its own, if it needs one. */
        public static Result of(List<Message> notes) {
            return new Result(notes, Optional.empty(), false);
        }

        public boolean isUnusual() {
            return notes.stream().anyMatch(Unusual::isReason);
        }
    }

    /** Whether a new file with these notes waits for an answer. */
    public static boolean holds(DatasetContract contract, List<Message> notes) {
        return contract.fileRules().unusual() == UnusualFile.HOLD
                ? notes.stream().anyMatch(Unusual::isReason)
                : notes.stream().anyMatch(GrossReasons::isGross)
                        && DoubtPolicy.effect(contract, DoubtKind.GROSS_DIFFERENCE) == DoubtPolicy.Effect.QUESTION;
    }

    /**
     * What the comparison of a file's rows with its name means for its check of date and sender. Empty without a series, or if the
     * rows take their date from the name.
     */
    public static Optional<Check> dateCheck(DatasetContract contract, Supplier<Profile> file, List<Message> notes) {
        Optional<Column> time = PeriodCheck.timeColumn(contract)
                .filter(column -> contract.series()
                        .filter(series -> !series.dateColumn().equals(Optional.of(column.name())))
                        .isPresent());
        return time.flatMap(column -> notes.stream()
                .filter(note -> note.code().equals("unusual.named"))
                .map(note -> new Check(Check.Kind.DATE_AND_SENDER, Check.State.FAILS, note))
                .findFirst()
                .or(() -> Optional.of(new Check(Check.Kind.DATE_AND_SENDER, Check.State.HOLDS))
                        .filter(any -> new PeriodCheck(file.get(), column, contract.columns()).holds())));
    }

    /** Compares with all usual neighbours, which include what counts at the file's own path. */
    public Result judge(Profile file) {
        return judge(file, baseline.peersOf(file));
    }

    /** The usual neighbours at other paths. */
    public List<Profile> othersThan(Profile file) {
        return baseline.peersOf(file).stream()
                .filter(peer -> !peer.isAtPathOf(file))
                .toList();
    }

    /** Compares with some usual files, the latest first. */
    public Result judge(Profile file, List<Profile> peers) {
        List<Profile> compared = peers;
        List<Finding> findings = findings(file, peers);
        if (findings.isEmpty() && peers.size() < Baseline.MIN_FILES) {
            // The first files of an archive have only the following ones to go by.
            compared = baseline.withFollowing(file, peers);
            findings = findings(file, compared);
        }
        Set<Message> remarks = new LinkedHashSet<>();
        Optional<String> question = Optional.empty();
        if (!findings.isEmpty()) {
            LastingChange change = new LastingChange(file, baseline);
            findings = news(findings, change, remarks);
            if (!findings.isEmpty() && contract.series().isPresent()) {
                question = change.questionAbout(findings.subList(0, Math.min(MAX_REMARKS, findings.size())));
            }
        }
        List<Message> notes = new ArrayList<>();
        findings.stream().limit(MAX_REMARKS).map(Finding::reason).forEach(notes::add);
        if (findings.size() > MAX_REMARKS) {
            notes.add(Message.of("unusual.more").with("count", findings.size() - MAX_REMARKS));
        }
        notes.addAll(remarks);
        contract.columns().stream()
                .flatMap(column -> ValueChecks.newValues(file, peers, column).stream())
                .limit(MAX_REMARKS)
                .forEach(notes::add);
        return new Result(notes, question, compared.size() >= Baseline.MIN_FILES);
    }

    /** Another unit or year stays a reason for each file that has it, since the rows of each would spoil a total. */
    private List<Finding> news(List<Finding> findings, LastingChange change, Set<Message> remarks) {
        List<Finding> news = new ArrayList<>();
        for (Finding finding : findings) {
            boolean isGross = GrossReasons.isGross(finding.reason());
            boolean mayPass = contract.fileRules().unusual() != UnusualFile.HOLD;
            Optional<Profile> noticed = change.noticedAt(finding).filter(any -> mayPass && !isGross);
            if (mayPass && OF_SIZE.contains(finding.reason().code()) && change.isSeason(finding)) {
                continue;
            }
            if (noticed.isPresent()) {
                remarks.add(Message.of("comparison.continues")
                        .with("file", noticed.get().file().name()));
            } else if (!mayPass || (isGross && !finding.reason().code().equals(DAYS)) || !change.recurs(finding)) {
                news.add(finding);
            }
        }
        if (news.stream().anyMatch(change::lasts)) {
            remarks.add(Message.of("comparison.lasts"));
        }
        return news;
    }

    private List<Finding> findings(Profile file, List<Profile> peers) {
        List<Finding> findings = new ArrayList<>();
        if (peers.isEmpty()) {
            return findings;
        }
        RowCountCheck.finding(file, peers, time).ifPresent(findings::add);
        time.filter(column -> file.of(column).hasDays())
                .flatMap(column -> new PeriodCheck(file, column, contract.columns())
                        .finding(peers, baseline, contract.series().isPresent()))
                .ifPresent(findings::add);
        findings.removeIf(finding -> OF_LENGTH.contains(finding.reason().code()) && isShortForAll(file, peers));
        // Which columns are filled is a sender's habit, and files of one day may be about different measures.
        List<Profile> earlier = peers.stream()
                .filter(peer ->
                        followsColumns && peer.sender().equals(file.sender()) && peer.epochDay() < file.epochDay())
                .toList();
        for (Column column : contract.columns()) {
            MovedValues.finding(file, earlier, column, contract)
                    .or(() -> ValueChecks.emptiness(file, peers, column))
                    .ifPresent(findings::add);
            if (column.type().isNumber()) {
                ValueChecks.size(file, peers, column)
                        .filter(any -> !isKey(column) && !isCode(column))
                        .ifPresent(findings::add);
            }
        }
        findings.removeIf(finding -> OF_SIZE.contains(finding.reason().code())
                && !GrossReasons.isGross(finding.reason())
                && isSeasonAmongYears(file, peers));
        contract.series().ifPresent(series -> {
            // Cumulative files grow, and begin anew each year.
            findings.removeIf(finding -> series.kind() == SeriesRules.Kind.CUMULATIVE
                    && OF_LENGTH.contains(finding.reason().code())
                    && !GrossReasons.isGross(finding.reason()));
            findings.sort(Comparator.comparing(finding -> !GrossReasons.isGross(finding.reason())));
        });
        return findings;
    }

    /** Whether several other senders have the same few days, as in a year that is not over, and these days have their usual rows. */
    private boolean isShortForAll(Profile file, List<Profile> peers) {
        if (time.isEmpty() || file.sender().isEmpty() || !file.of(time.get()).hasDays()) {
            return false;
        }
        Column column = time.get();
        ColumnFigures own = file.of(column);
        long senders = baseline.ofOtherSenders(file).stream()
                .filter(other -> other.of(column).firstDay() == own.firstDay()
                        && other.of(column).lastDay() == own.lastDay())
                .map(Profile::sender)
                .distinct()
                .count();
        List<Profile> longer = peers.stream()
                .filter(peer -> peer.of(column).hasDays() && peer.of(column).days() > own.days())
                .toList();
        ToDoubleFunction<Profile> daily =
                each -> (double) each.rows().read() / (double) each.of(column).days();
        return senders >= MIN_OTHER_SENDERS
                && 2 * longer.size() > peers.size()
                && daily.applyAsDouble(file)
                        >= MIN_DAILY_SHARE * quantile(longer.stream().mapToDouble(daily), 0.5);
    }

    /** The figures of whole years don't show those of a winter. */
    private boolean isSeasonAmongYears(Profile file, List<Profile> peers) {
        return time.filter(
                        column -> file.of(column).hasDays() && file.of(column).days() <= MAX_SEASON_DAYS)
                .filter(column -> quantile(
                                peers.stream().mapToDouble(peer ->
                                        (double) peer.of(column).days()),
                                0.5)
                        > 2 * MAX_SEASON_DAYS)
                .isPresent();
    }

    private boolean isCode(Column column) {
        return column.type() instanceof ColumnType.Int64
                && SummedHeaders.isCode(column.title())
                && !contract.overview().sums().contains(column.name());
    }

    private boolean isKey(Column column) {
        return contract.fileRules().keys().stream().anyMatch(key -> key.contains(column.name()));
    }

    /** "In the last 8 files", with the sender if all are of one. */
    static Message among(Profile file, List<Profile> peers) {
        Message files;
        if (Profile.BY_DATE.compare(peers.get(0), file) > 0) {
            files = peers.size() == 1
                    ? Message.of("comparison.next-file")
                    : Message.of("comparison.nearest-files").with("count", peers.size());
        } else {
            files = peers.size() == 1
                    ? Message.of("comparison.one-file")
                    : Message.of("comparison.files").with("count", peers.size());
        }
        Optional<String> sender = peers.get(0).sender();
        return sender.isPresent()
                        && peers.stream().allMatch(peer -> peer.sender().equals(sender))
                ? Message.of("comparison.of-sender").with("files", files).with("sender", sender.get())
                : files;
    }

    /** The value below which a share of the values lie; there must be one. */
    static double quantile(DoubleStream values, double share) {
        double[] sorted = values.sorted().toArray();
        double place = share * (sorted.length - 1);
        int below = (int) place;
        return sorted[below] + (place - below) * (sorted[(int) Math.ceil(place)] - sorted[below]);
    }
}
