package io.landfall.engine.draft;

import io.landfall.contract.dataset.Column;
import io.landfall.contract.dataset.ColumnType;
import io.landfall.contract.dataset.DatasetContract;
import io.landfall.contract.edit.Attribute;
import io.landfall.contract.edit.Edit;
import io.landfall.contract.sender.Sender;
import io.landfall.contract.text.Glob;
import io.landfall.engine.date.FileDates;
import io.landfall.engine.value.Vocabulary;
import io.landfall.engine.value.Vocabulary.Meaning;
import java.time.LocalDate;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Finds where the sender of a file stands: in its folder, its name or a column. Senders deliver side by side, most of them for
 * several periods, and do not repeat each other's rows; a first and a final copy do.
 */
final class DraftSenders {
    private static final int MAX_SENDERS = 100;
    private static final double MAX_AGREEMENT = 0.3;
    private static final Pattern NAME =
            Pattern.compile("[\\p{L}\\p{N}]([\\p{L}\\p{M}\\p{N} ._&-]{0,58}[\\p{L}\\p{M}\\p{N}])?");
    private static final Pattern DOWNLOAD_NUMBER = Pattern.compile(" ?\\(\\d+\\)(?=\\.[^/]*$)");
    private static final Pattern BETWEEN_WORDS = Pattern.compile("[^\\p{L}\\p{M}\\p{N}]+");

    private final List<SeenFile> files;
    private final Map<String, List<SeenFile>> byName;
    private final Function<String, Map<String, Object>> rule;

    private DraftSenders(
            List<SeenFile> files, Map<String, List<SeenFile>> byName, Function<String, Map<String, Object>> rule) {
        this.files = files;
        this.byName = byName;
        this.rule = rule;
    }

    static DraftSenders of(DatasetContract contract, List<SeenFile> files) {
        return Stream.concat(
                        Stream.of(byFolder(files), byFileName(files), byInnerFolder(files)),
                        contract.columns().stream()
                                .filter(column -> column.type() instanceof ColumnType.Text)
                                .filter(column -> !Vocabulary.occursIn(Meaning.PERIOD, column.source()))
                                .map(column -> byColumn(files, column)))
                .filter(DraftSenders::isEvident)
                .findFirst()
                .orElseGet(() -> new DraftSenders(files, Map.of(), name -> Map.of()));
    }

    private static Map<String, List<SeenFile>> grouped(List<SeenFile> files, Function<SeenFile, String> name) {
        return files.stream().collect(Collectors.groupingBy(name, TreeMap::new, Collectors.toList()));
    }

    private static DraftSenders byFolder(List<SeenFile> files) {
        Map<String, List<SeenFile>> groups =
                grouped(files, file -> file.sample().name().replaceFirst("(?s)/.*|^[^/]*$", ""));
        boolean areDated = groups.keySet().stream()
                .anyMatch(name -> !FileDates.withoutPeriods(name).equals(name));
        return new DraftSenders(files, areDated ? Map.of() : groups, name -> Map.of());
    }

    /** The first folder that is no period, and that not all files are in, as in 2025/north. */
    private static DraftSenders byInnerFolder(List<SeenFile> files) {
        Set<String> common = new HashSet<>(folders(files.get(0)));
        files.forEach(file -> common.retainAll(folders(file)));
        Map<String, List<SeenFile>> groups = grouped(
                files,
                file -> folders(file).stream()
                        .filter(name -> !common.contains(name)
                                && name.chars().anyMatch(Character::isLetter)
                                && Vocabulary.month(name) <= 0
                                && FileDates.withoutPeriods(name).equals(name))
                        .findFirst()
                        .orElse(""));
        boolean areClear = files.stream()
                .allMatch(file ->
                        folders(file).stream().filter(groups::containsKey).count() == 1);
        return new DraftSenders(
                files, areClear ? groups : Map.of(), name -> Map.of("files", List.of("**/" + name + "/**")));
    }

    private static List<String> folders(SeenFile file) {
        List<String> parts = List.of(file.sample().name().split("/", -1));
        return parts.subList(0, parts.size() - 1);
    }

    /** A name that only adds words to another one, as that of a corrected copy does, is of the same sender. */
    private static DraftSenders byFileName(List<SeenFile> files) {
        Map<String, List<SeenFile>> byWords = grouped(files, file -> Sender.comparable(String.join(" ", words(file))));
        for (String words : List.copyOf(byWords.keySet())) {
            Optional<String> shorter = byWords.keySet().stream()
                    .filter(other -> words.startsWith(other + " "))
                    .findFirst();
            if (shorter.isPresent()
                    && dates(byWords.getOrDefault(words, List.of())).size() < 2) {
                byWords.getOrDefault(shorter.get(), new ArrayList<>()).addAll(byWords.remove(words));
            }
        }
        Map<String, List<SeenFile>> groups = new TreeMap<>();
        Map<String, Map<String, Object>> rules = new HashMap<>();
        if (byWords.size() > 1 && byWords.size() <= MAX_SENDERS) {
            List<String> common = new ArrayList<>(words(files.get(0)));
            byWords.values().forEach(group -> common.retainAll(words(group.get(0))));
            for (List<SeenFile> group : byWords.values()) {
                List<String> words = words(group.get(0));
                String name =
                        words.stream().filter(word -> !common.contains(word)).collect(Collectors.joining(" "));
                Optional<String> glob = glob(words, group, files);
                if (glob.isEmpty() || groups.put(name, group) != null) {
                    return new DraftSenders(files, Map.of(), any -> Map.of());
                }
                rules.put(name, Map.of("files", List.of(glob.get())));
            }
        }
        return new DraftSenders(files, groups, name -> rules.getOrDefault(name, Map.of()));
    }

    private static List<String> words(SeenFile file) {
        return BETWEEN_WORDS
                .splitAsStream(FileKind.stem(file.sample().series()))
                .filter(word -> !word.isEmpty())
                .toList();
    }

    /** A pattern of some words that takes exactly the files of a group. */
    private static Optional<String> glob(List<String> words, List<SeenFile> group, List<SeenFile> files) {
        Set<SeenFile> members = Set.copyOf(group);
        return Stream.of(
                        "*" + String.join("?", words) + "*",
                        "*" + String.join("*", words) + "*",
                        String.join("?", words) + "[-_ .]*",
                        "*[-_ ]" + String.join("?", words) + ".*")
                .filter(pattern -> {
                    Glob glob = Glob.of(Sender.comparable(pattern));
                    return files.stream()
                            .allMatch(file -> members.contains(file)
                                    == glob.matches(Sender.comparable(
                                            file.sample().name().replaceFirst("(?s).*/", ""))));
                })
                .findFirst();
    }

    private static DraftSenders byColumn(List<SeenFile> files, Column column) {
        boolean isConstant = files.stream()
                .allMatch(file -> file.has(column.name())
                        && file.isWhole()
                        && file.sample().rows() > 1
                        && Set.copyOf(file.texts(column.name())).size() == 1);
        return new DraftSenders(
                files,
                isConstant ? grouped(files, file -> file.texts(column.name()).get(0)) : Map.of(),
                name -> new TreeMap<>(Map.of("column", column.name(), "equalTo", name)));
    }

    private static List<LocalDate> dates(Collection<SeenFile> group) {
        return group.stream()
                .flatMap(file -> file.date().stream())
                .distinct()
                .sorted()
                .toList();
    }

    private boolean isEvident() {
        if (byName.size() < 2
                || byName.size() > MAX_SENDERS
                || !byName.keySet().stream().allMatch(NAME.asMatchPredicate())
                || byName.keySet().stream()
                        .allMatch(name -> Vocabulary.is(Meaning.WEEKDAY, name)
                                || Vocabulary.monthNames().contains(name.toLowerCase(Locale.ROOT)))
                || byName.keySet().stream().map(Sender::comparable).distinct().count() < byName.size()) {
            return false;
        }
        List<List<SeenFile>> groups = new ArrayList<>(byName.values());
        groups.sort(Comparator.comparingInt(group -> -dates(group).size()));
        List<SeenFile> longest = groups.get(0);
        return dates(groups.get(Math.max(1, (groups.size() - 1) * 3 / 4))).size() > 1
                && groups.stream().skip(1).allMatch(group -> standsBeside(group, longest));
    }

    private static boolean standsBeside(List<SeenFile> group, List<SeenFile> others) {
        List<LocalDate> own = dates(group);
        List<LocalDate> theirs = dates(others);
        if (own.isEmpty()
                || own.get(0).isAfter(theirs.get(theirs.size() - 1))
                || own.get(own.size() - 1).isBefore(theirs.get(0))) {
            return false;
        }
        SeenFile one = nearest(group, own.get(own.size() / 2));
        SeenFile other = nearest(others, one.date().orElseThrow());
        return one.rowsLike(other).equality(other.rowsLike(one)) <= MAX_AGREEMENT;
    }

    private static SeenFile nearest(List<SeenFile> group, LocalDate day) {
        return Collections.min(
                group,
                Comparator.comparingLong(file -> file.date()
                        .map(date -> Math.abs(date.toEpochDay() - day.toEpochDay()))
                        .orElse(Long.MAX_VALUE)));
    }

    /**
     * The files that may replace each other. Paths that differ in more than their periods may be of unknown senders, unless their
     * names follow each other in time.
     */
    List<List<SeenFile>> series() {
        return byName.isEmpty()
                ? oneSeries(StrayFiles.withoutCopies(files))
                : byName.values().stream().map(StrayFiles::withoutCopies).toList();
    }

    private static List<List<SeenFile>> oneSeries(List<SeenFile> files) {
        List<List<LocalDate>> named = new ArrayList<>();
        for (List<SeenFile> group : grouped(
                        files,
                        file -> DOWNLOAD_NUMBER.matcher(file.sample().series()).replaceFirst(""))
                .values()) {
            named.add(group.stream()
                    .flatMap(file -> file.sample().dateOfPath().stream())
                    .sorted()
                    .toList());
        }
        if (named.size() > 1 && named.stream().anyMatch(List::isEmpty)) {
            return List.of();
        }
        if (dates(files).size() == files.size()
                && named.stream().anyMatch(days -> days.size() > 1 && 4 * days.size() >= 3 * files.size())) {
            return List.of(files); // a few other names fill the gaps of the usual one
        }
        named.sort(Comparator.comparing(dates -> dates.get(0)));
        for (int i = 1; i < named.size(); i++) {
            if (!named.get(i).get(0).isAfter(Collections.max(named.get(i - 1)))) {
                return List.of();
            }
        }
        return 2 * named.size() <= files.size() ? List.of(files) : List.of();
    }

    List<Edit> edits() {
        List<Map<String, Object>> senders = new ArrayList<>();
        for (String name : byName.keySet()) {
            Map<String, Object> sender = new LinkedHashMap<>(Map.of("name", name));
            sender.putAll(rule.apply(name));
            senders.add(sender);
        }
        return senders.isEmpty() ? List.of() : List.of(Edit.of("", Attribute.SENDERS, senders));
    }
}
