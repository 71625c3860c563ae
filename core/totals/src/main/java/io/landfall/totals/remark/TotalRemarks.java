package io.landfall.totals.remark;

import io.landfall.contract.dataset.DatasetContract;
import io.landfall.contract.internal.comparison.AddedConditions;
import io.landfall.contract.internal.comparison.OlderContracts;
import io.landfall.contract.internal.history.Version;
import io.landfall.contract.internal.total.Days;
import io.landfall.contract.internal.total.TotalRules;
import io.landfall.contract.layout.FileRef;
import io.landfall.contract.message.Message;
import io.landfall.contract.sender.Senders;
import io.landfall.contract.text.UntrustedText;
import java.time.LocalDate;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Finds what must stand beside a total.
 *
 * @param files those that the total is about
 * @param lacking the ids of the counting versions that the target lacks
 * @param hasAllSenders whether the total claims to be that of all senders
 */
public record TotalRemarks(
        TotalRules rules, CountedFiles files, OlderContracts contracts, Set<String> lacking, boolean hasAllSenders) {

    private static final int MAX_NAMES = 5;
    private static final int MAX_NAME_LENGTH = 100;

    /** The remarks on the total of some columns over some days. */
    public List<Remark> on(Days days, Collection<String> columns) {
        List<Version> taken = rules.taken(files.counting(), days);
        Stream<Remark> ofFiles = Stream.of(
                        amber(days),
                        waiting(days, taken),
                        rejected(taken),
                        lacking(taken),
                        otherContracts(days, columns),
                        oldLookups(days, columns),
                        absent(taken),
                        stale(taken))
                .flatMap(Optional::stream);
        return Stream.concat(ofFiles, overPeriods(days, columns).stream()).toList();
    }

    /** The same for the total of one sender. A file of an unknown sender is no one's. */
    public TotalRemarks ofSender(String name) {
        Senders senders = rules.contract().senders();
        String id = senders.idOf(name);
        return new TotalRemarks(
                rules,
                files.only(
                        version -> version.sender().equals(id),
                        file -> senders.ofPath(file.name()).orElse("").equals(name)),
                contracts,
                lacking,
                false);
    }

    private Optional<Remark> amber(Days days) {
        return names(files.amber().stream()
                        .filter(version -> concerns(version, days))
                        .map(Version::name))
                .map(names ->
                        new Remark(Remark.Kind.AMBER, Message.of("totals.amber").with("files", names)));
    }

    private Optional<Remark> waiting(Days days, List<Version> taken) {
        Set<String> waiting = Stream.concat(
                        files.waiting().stream()
                                .filter(version -> concerns(version, days))
                                .map(Version::name),
                        files.asking().stream().map(FileRef::name))
                .collect(Collectors.toSet());
        return names(waiting.stream()).map(names -> {
            Message text = names(taken.stream().map(Version::name).filter(waiting::contains))
                    .map(earlier -> Message.of("totals.lacks-waiting-version")
                            .with("files", names)
                            .with("earlier", earlier))
                    .orElseGet(() -> Message.of("totals.lacks-waiting").with("files", names));
            return new Remark(Remark.Kind.WAITING, text);
        });
    }

    /** April that was saved under March's name concerns March, too. */
    private boolean concerns(Version version, Days days) {
        return rules.touches(version, days)
                || version.decision().doubt().stream()
                        .flatMap(doubt -> doubt.options().stream())
                        .flatMap(option -> option.effect().slices().stream())
                        .anyMatch(slice -> slice.span().isPresent() && days.mayHave(slice.span()));
    }

    private static Optional<Remark> rejected(List<Version> taken) {
        return names(taken.stream()
                        .filter(version -> version.stored().rejected() > 0)
                        .map(Version::name))
                .map(names -> new Remark(
                        Remark.Kind.REJECTED,
                        Message.of("totals.lacks-rejected").with("files", names)));
    }

    /** Names the files that people have corrected. It is no warning, so {@link #on} omits it. */
    public Optional<Remark> corrected(Days days) {
        return names(rules.taken(files.counting(), days).stream()
                        .filter(version -> !version.stored().corrections().isEmpty())
                        .map(Version::name))
                .map(names -> new Remark(
                        Remark.Kind.CORRECTED, Message.of("figures.corrected").with("files", names)));
    }

    private Optional<Remark> lacking(List<Version> taken) {
        return names(taken.stream()
                        .filter(version -> lacking.contains(version.id()))
                        .map(Version::name))
                .map(names -> new Remark(
                        Remark.Kind.LACKING,
                        Message.of("totals.lacks-unpublished").with("files", names)));
    }

    /** The remark on rows that were made under another type, unit or formula of some columns. */
    public Optional<Remark> otherContracts(Days days, Collection<String> columns) {
        DatasetContract today = rules.contract();
        Map<String, List<String>> differing = new TreeMap<>();
        List<String> older = new ArrayList<>();
        for (Version version : files.counting()) {
            if (version.stored().rows() > 0 && rules.touches(version, days)) {
                List<String> own = differing.computeIfAbsent(
                        version.stored().contract(),
                        sha256 -> columns.stream()
                                .filter(column -> contracts.differs(sha256, today, column))
                                .toList());
                if (!own.isEmpty()) {
                    older.add(version.name());
                }
            }
        }
        Message titles = names(differing.values().stream().flatMap(List::stream).map(today::titleOf))
                .orElse(Message.NONE);
        return names(older.stream())
                .map(names -> new Remark(
                        Remark.Kind.OTHER_CONTRACT,
                        Message.of("totals.other-contract")
                                .with("columns", titles)
                                .with("files", names)
                                .with("dataset", today.dataset())))
                .or(() -> addedConditions(days, columns));
    }

    private Optional<Remark> addedConditions(Days days, Collection<String> columns) {
        DatasetContract today = rules.contract();
        AddedConditions added = contracts.addedConditions(today);
        Stream<String> older = files.counting().stream()
                .filter(version -> added.outdate(version.stored()))
                .filter(version -> version.stored().rows() > 0 && rules.touches(version, days))
                .map(Version::name);
        return names(columns.stream().filter(added.columns()::contains).map(today::titleOf))
                .flatMap(titles -> names(older)
                        .map(names -> new Remark(
                                Remark.Kind.OTHER_CONTRACT,
                                Message.of("totals.added-condition")
                                        .with("columns", titles)
                                        .with("files", names)
                                        .with("dataset", today.dataset()))));
    }

    /** The remark on values of some columns that come from a dataset which has changed since. It names no other dataset. */
    public Optional<Remark> oldLookups(Days days, Collection<String> columns) {
        DatasetContract today = rules.contract();
        Set<String> titles = new HashSet<>();
        Set<String> older = new HashSet<>();
        for (String column : columns) {
            List<String> datasets = today.evaluation().datasetsOf(column);
            if (datasets.isEmpty()) {
                continue;
            }
            for (Version version : files.counting()) {
                if (version.stored().rows() > 0
                        && rules.touches(version, days)
                        && contracts.hasOldLookups(version.stored(), datasets)) {
                    titles.add(today.titleOf(column));
                    older.add(version.name());
                }
            }
        }
        return names(older.stream())
                .map(names -> new Remark(
                        Remark.Kind.OLD_LOOKUP,
                        Message.of("totals.old-lookup")
                                .with("columns", names(titles.stream()).orElseThrow())
                                .with("files", names)
                                .with("dataset", today.dataset())));
    }

    private Optional<Remark> absent(List<Version> taken) {
        if (!rules.isSnapshots() || !hasAllSenders || taken.isEmpty()) {
            return Optional.empty();
        }
        Senders senders = rules.contract().senders();
        Set<String> present = rules.lastDays(taken).keySet();
        return names(senders.expected().stream().filter(name -> !present.contains(senders.idOf(name))))
                .map(names -> new Remark(
                        Remark.Kind.ABSENT, Message.of("totals.absent").with("senders", names)));
    }

    private Optional<Remark> stale(List<Version> taken) {
        if (!rules.isSnapshots() || taken.isEmpty()) {
            return Optional.empty();
        }
        Map<String, LocalDate> last = rules.lastDays(taken);
        LocalDate newest = Collections.max(last.values());
        return some(last.entrySet().stream()
                        .filter(sender -> sender.getValue().isBefore(newest))
                        .map(sender -> asOf(rules, sender.getKey(), sender.getValue()))
                        .toList())
                .map(senders -> new Remark(
                        Remark.Kind.STALE,
                        Message.of("totals.stale").with("day", newest).with("senders", senders)));
    }

    /** The remarks on how some columns of a form are totalled over several periods. */
    public List<Remark> overPeriods(Days days, Collection<String> columns) {
        return overPeriods(rules, files.counting(), days, columns);
    }

    /** The same for any counting versions. */
    public static List<Remark> overPeriods(
            TotalRules rules, Collection<Version> counting, Days days, Collection<String> columns) {
        return Stream.concat(
                        AssumedSums.remark(rules, counting, days, columns).stream()
                                .map(text -> new Remark(Remark.Kind.ASSUMED, text)),
                        BalanceDates.remarks(rules, counting, days, columns).stream()
                                .map(text -> new Remark(Remark.Kind.BALANCES, text)))
                .toList();
    }

    static Message asOf(TotalRules rules, String sender, LocalDate day) {
        Message name = sender.isEmpty()
                ? Message.of("totals.empty")
                : Message.text(rules.contract().senders().nameOf(sender));
        return Message.of("totals.as-of").with("name", name).with("day", day);
    }

    static Optional<Message> names(Stream<String> names) {
        return some(names.distinct()
                .sorted()
                .map(name -> Message.text(UntrustedText.line(name, MAX_NAME_LENGTH)))
                .toList());
    }

    /** Semicolons separate names that have commas of their own, such as "Beds, 10". */
    static Optional<Message> some(List<Message> all) {
        if (all.isEmpty()) {
            return Optional.empty();
        }
        List<Message> shown = new ArrayList<>(all.subList(0, Math.min(MAX_NAMES, all.size())));
        boolean hasCommas = shown.stream().anyMatch(name -> name.english().contains(", "));
        if (all.size() > MAX_NAMES) {
            shown.add(Message.of("totals.more").with("count", all.size() - MAX_NAMES));
        }
        return Optional.of(
                hasCommas ? Message.all(shown) : Message.of("common.list").with("items", shown));
    }
}
