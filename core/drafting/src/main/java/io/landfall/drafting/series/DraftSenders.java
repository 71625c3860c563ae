package io.landfall.drafting.series;

import io.landfall.contract.dataset.Column;
import io.landfall.contract.dataset.ColumnType;
import io.landfall.contract.dataset.DatasetContract;
import io.landfall.contract.edit.Attribute;
import io.landfall.contract.edit.Edit;
import io.landfall.contract.sender.Sender;
import io.landfall.contract.text.Glob;
import io.landfall.drafting.sample.FileKind;
import io.landfall.drafting.sample.FileSample;
import io.landfall.format.value.Vocabulary;
import io.landfall.format.value.Vocabulary.Meaning;
import io.landfall.reading.date.FileDates;
import java.time.LocalDate;
import java.time.Period;
import java.time.YearMonth;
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
import java.util.stream.LongStream;
import java.util.stream.Stream;

/**
 * Finds where the sender of a file stands: in its folder, its name or a column. Senders deliver side by side, most of them for
 * several periods, and do not repeat each other's rows; a first and a final copy do.
 */
public final class DraftSenders {
    private static final int MAX_SENDERS = 100;
    private static final double MAX_AGREEMENT = 0.3;

    /** Fewer folders such as "batch 1" and "batch 2", each with one file of the same items, may be revisions. */
    private static final int MANY_FOLDERS = 5;

    private static final Pattern NAME =
            Pattern.compile("[\\p{L}\\p{N}]([\\p{L}\\p{M}\\p{N} ._&-]{0,58}[\\p{L}\\p{M}\\p{N}])?");
    private static final int MAX_NAME_LENGTH = 60;
    private static final Pattern BETWEEN_WORDS = Pattern.compile("[^\\p{L}\\p{M}\\p{N}]+");

    private final Map<String, List<SeenFile>> byName;
    private final Function<String, Map<String, Object>> rule;
    private final Map<FileSample, String> names = new HashMap<>();

    private DraftSenders(Map<String, List<SeenFile>> byName, Function<String, Map<String, Object>> rule) {
        this.byName = byName;
        this.rule = rule;
    }

    public static DraftSenders of(DatasetContract contract, List<SeenFile> files) {
        Stream<DraftSenders> byColumns = contract.columns().stream()
                .filter(column -> column.type() instanceof ColumnType.Text)
                .filter(column -> !Vocabulary.occursIn(Meaning.PERIOD, column.source()))
                .map(column -> byColumn(files, column));
        // Shops may have the very same prices, and no total suffers if these are copies after all.
        boolean mayRepeat = contract.overview().sums().isEmpty()
                && Stream.concat(
                                contract.columns().stream().map(Column::source),
                                Stream.of(files.get(0).sample().name()))
                        .anyMatch(text -> Vocabulary.occursIn(Meaning.LEVEL, text));
        Stream<DraftSenders> byNames = Stream.of(byFileName(files), byFileName(files, DraftSenders::unnumbered));
        return Stream.concat(
                        byFolders(files).stream().filter(senders -> senders.isEvident(true, mayRepeat)),
                        Stream.concat(byNames, byColumns).filter(senders -> senders.isEvident(false, mayRepeat)))
                .findFirst()
                .orElseGet(() -> new DraftSenders(Map.of(), name -> Map.of()));
    }

    private static Map<String, List<SeenFile>> grouped(List<SeenFile> files, Function<SeenFile, String> name) {
        return files.stream().collect(Collectors.groupingBy(name, TreeMap::new, Collectors.toList()));
    }

    /** One candidate for each depth that divides the folders above it further, the deepest first. A few files may be in none. */
    private static List<DraftSenders> byFolders(List<SeenFile> files) {
        Map<SeenFile, List<String>> named = namedFolders(files);
        List<DraftSenders> candidates = new ArrayList<>();
        int depths = named.values().stream().mapToInt(List::size).max().orElse(0);
        int above = 0;
        for (int depth = 1; depth <= depths; depth++) {
            Map<String, List<SeenFile>> groups = new TreeMap<>();
            Set<List<String>> chains = new HashSet<>();
            for (Map.Entry<SeenFile, List<String>> file : named.entrySet()) {
                List<String> chain = file.getValue()
                        .subList(0, Math.min(depth, file.getValue().size()));
                chains.add(chain);
                groups.computeIfAbsent(chain.get(chain.size() - 1), any -> new ArrayList<>())
                        .add(file.getKey());
            }
            boolean areApart = chains.size() == groups.size()
                    && chains.stream()
                            .allMatch(chain ->
                                    chain.subList(0, chain.size() - 1).stream().noneMatch(groups::containsKey));
            if (areApart && groups.size() > above && files.size() - named.size() <= Math.max(1, files.size() / 10)) {
                candidates.add(0, new DraftSenders(groups, name -> Map.of()));
            }
            above = chains.size();
        }
        return candidates;
    }

    /** For each file that has any, the folders that may be senders: not periods, versions, or those that all files are in. */
    private static Map<SeenFile, List<String>> namedFolders(List<SeenFile> files) {
        Set<String> common = new HashSet<>(folders(files.get(0)));
        files.forEach(file -> common.retainAll(folders(file)));
        Map<String, Optional<String>> spellings = new HashMap<>();
        Map<SeenFile, List<String>> named = new LinkedHashMap<>();
        for (SeenFile file : files) {
            List<String> folders = folders(file);
            List<String> names = folders.stream()
                    .filter(name -> !common.contains(name) && (folders.indexOf(name) == 0 || !name.matches("\\d\\d?")))
                    .flatMap(name -> spellings
                            .computeIfAbsent(
                                    Sender.comparable(name),
                                    any -> Optional.of(name).filter(DraftSenders::mayBeSender))
                            .stream())
                    .toList();
            if (!names.isEmpty()) {
                named.put(file, names);
            }
        }
        return named;
    }

    private static boolean mayBeSender(String folder) {
        boolean isVersion = Stream.of(Vocabulary.wordsOf(folder).split(" ", -1))
                .allMatch(word -> Stream.of(Meaning.CORRECTED, Meaning.OUTDATED, Meaning.VERSION, Meaning.LATEST)
                        .anyMatch(meaning -> Vocabulary.occursIn(meaning, word)));
        return !isVersion && FileDates.withoutPeriods(folder).equals(folder);
    }

    private static List<String> folders(SeenFile file) {
        List<String> parts = List.of(file.sample().name().split("/", -1));
        return parts.subList(0, parts.size() - 1);
    }

    private static DraftSenders byFileName(List<SeenFile> files) {
        return byFileName(files, DraftSenders::words);
    }

    /** A name that only adds words to another one, as that of a corrected copy does, is of the same sender. */
    private static DraftSenders byFileName(List<SeenFile> files, Function<SeenFile, List<String>> wordsOf) {
        Map<String, List<SeenFile>> byWords =
                grouped(files, file -> Sender.comparable(String.join(" ", wordsOf.apply(file))));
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
            List<String> common = new ArrayList<>(wordsOf.apply(files.get(0)));
            byWords.values().forEach(group -> common.retainAll(wordsOf.apply(group.get(0))));
            for (List<SeenFile> group : byWords.values()) {
                List<String> words = wordsOf.apply(group.get(0));
                String name =
                        words.stream().filter(word -> !common.contains(word)).collect(Collectors.joining(" "));
                Optional<String> glob = glob(words, group, files);
                if (glob.isEmpty() || groups.put(name, group) != null) {
                    return new DraftSenders(Map.of(), any -> Map.of());
                }
                rules.put(name, Map.of("files", List.of(glob.get())));
            }
        }
        return new DraftSenders(groups, name -> rules.getOrDefault(name, Map.of()));
    }

    private static List<String> words(SeenFile file) {
        return BETWEEN_WORDS
                .splitAsStream(FileKind.stem(file.sample().series()))
                .filter(word -> !word.isEmpty())
                .toList();
    }

    /** Without the last number, which may count the files or downloads. */
    private static List<String> unnumbered(SeenFile file) {
        List<String> words = new ArrayList<>(words(file));
        words.stream()
                .filter(word -> word.matches("\\d+"))
                .reduce((earlier, later) -> later)
                .ifPresent(number -> words.remove(words.lastIndexOf(number)));
        return words;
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
                                && file.canBeProven()
                                && file.sample().rows() > 1
                                && Set.copyOf(file.texts(column.name())).size() == 1)
                && files.stream()
                        .allMatch(file -> LongStream.of(file.textHashes(column.name()))
                                        .distinct()
                                        .count()
                                == 1);
        return new DraftSenders(
                isConstant ? grouped(files, file -> file.texts(column.name()).get(0)) : Map.of(),
                name -> new TreeMap<>(Map.of("column", column.name(), "equalTo", name)));
    }

    /** The year of a folder says less than the rows or the title. */
    private static Optional<LocalDate> date(SeenFile file) {
        return file.sample()
                .exactDate(false)
                .or(() -> file.span().map(SeenFile.Span::last))
                .or(() -> file.sample().exactDate(true))
                .or(file::date);
    }

    private static List<LocalDate> dates(Collection<SeenFile> group) {
        return group.stream()
                .flatMap(file -> date(file).stream())
                .distinct()
                .sorted()
                .toList();
    }

    private boolean isEvident(boolean areFolders, boolean mayRepeat) {
        if (!canBeDeclared()
                || byName.keySet().stream()
                        .allMatch(name -> Vocabulary.is(Meaning.WEEKDAY, name)
                                || Vocabulary.monthNames().contains(name.toLowerCase(Locale.ROOT)))) {
            return false;
        }
        List<List<SeenFile>> groups = new ArrayList<>(byName.values());
        groups.sort(Comparator.comparingInt(group -> -dates(group).size()));
        List<SeenFile> longest = groups.get(0);
        List<List<SeenFile>> others = groups.subList(1, groups.size());
        boolean areNamed =
                byName.keySet().stream().map(Vocabulary::wordsOf).distinct().count() == groups.size();
        boolean areMany = areFolders && groups.size() >= MANY_FOLDERS;
        List<SeenFile> few = groups.get(Math.max(1, (groups.size() - 1) * 3 / 4));
        boolean goOn = dates(longest).size() > 1
                && few.stream().map(DraftSenders::date).distinct().count()
                        > 1; // a file without a date is of another period
        long apart = others.stream()
                .filter(group -> !standsBeside(group, longest, areFolders))
                .count();
        return (goOn || areFolders)
                && (apart <= others.size() / 4 || (areMany && dates(longest).isEmpty()))
                && (mayRepeat
                        || others.stream().noneMatch(group -> repeats(group, longest, goOn || areMany || areNamed)));
    }

    /** Files that are named by the periods of several years alternate, but their rows are never of the same month. */
    private static boolean standsBeside(List<SeenFile> group, List<SeenFile> others, boolean areFolders) {
        List<LocalDate> own = days(group, areFolders);
        List<LocalDate> theirs = days(others, areFolders);
        Set<YearMonth> ownMonths = months(group);
        Set<YearMonth> theirMonths = months(others);
        return !own.isEmpty()
                && !Collections.min(own).isAfter(Collections.max(theirs))
                && !Collections.max(own).isBefore(Collections.min(theirs))
                && (ownMonths.isEmpty() || theirMonths.isEmpty() || !Collections.disjoint(ownMonths, theirMonths));
    }

    /** The only date of a folder stands for its month. */
    private static List<LocalDate> days(List<SeenFile> group, boolean isFolder) {
        List<LocalDate> dates = dates(group);
        return isFolder && dates.size() == 1
                ? List.of(
                        dates.get(0).withDayOfMonth(1),
                        YearMonth.from(dates.get(0)).atEndOfMonth())
                : dates;
    }

    private static Set<YearMonth> months(List<SeenFile> group) {
        return group.stream()
                .flatMap(file -> file.span().stream())
                .flatMap(span ->
                        span.first().withDayOfMonth(1).datesUntil(span.last().plusDays(1), Period.ofMonths(1)))
                .map(YearMonth::from)
                .collect(Collectors.toSet());
    }

    /** Unless {@code withFigures}, a file with the same items and other figures repeats another, too. */
    private static boolean repeats(List<SeenFile> group, List<SeenFile> others, boolean withFigures) {
        List<LocalDate> own = dates(group);
        SeenFile one = own.isEmpty() ? group.get(0) : nearest(group, own.get(own.size() / 2));
        SeenFile other = date(one).map(day -> nearest(others, day)).orElse(others.get(0));
        return one.equality(other, withFigures) > MAX_AGREEMENT;
    }

    private static SeenFile nearest(List<SeenFile> group, LocalDate day) {
        return Collections.min(
                group,
                Comparator.comparingLong(file -> date(file)
                        .map(date -> Math.abs(date.toEpochDay() - day.toEpochDay()))
                        .orElse(Long.MAX_VALUE)));
    }

    /** The senders that the folders or names of the files give, with or without evidence. */
    static Optional<DraftSenders> ofPaths(List<SeenFile> files) {
        return Stream.concat(byFolders(files).stream(), Stream.of(byFileName(files)))
                .filter(DraftSenders::canBeDeclared)
                .findFirst();
    }

    /** A sender for each file, named by its path. */
    static Optional<DraftSenders> ofEachFile(List<SeenFile> files) {
        Map<String, List<SeenFile>> groups = grouped(files, file -> {
            String path = file.sample().name().replaceFirst("\\.[^./]*$", "");
            String name = BETWEEN_WORDS.matcher(path).replaceAll(" ");
            return name.substring(Math.max(0, name.length() - MAX_NAME_LENGTH)).strip();
        });
        Function<String, Map<String, Object>> rule = name -> Map.of(
                "files",
                groups.getOrDefault(name, List.of()).stream()
                        .map(file -> file.sample().name().replaceAll("[*?\\[\\]{}\\\\]", "?"))
                        .toList());
        return Optional.of(new DraftSenders(groups, rule)).filter(DraftSenders::canBeDeclared);
    }

    private boolean canBeDeclared() {
        return byName.size() > 1
                && byName.size() <= MAX_SENDERS
                && byName.keySet().stream().allMatch(NAME.asMatchPredicate())
                && byName.keySet().stream().map(Sender::comparable).distinct().count() == byName.size();
    }

    /** The name of a file's sender; empty if it has none. */
    String of(SeenFile file) {
        if (names.isEmpty()) {
            byName.forEach((name, group) -> group.forEach(each -> names.put(each.sample(), name)));
        }
        return names.getOrDefault(file.sample(), "");
    }

    public List<Edit> edits() {
        List<Map<String, Object>> senders = new ArrayList<>();
        for (String name : byName.keySet()) {
            Map<String, Object> sender = new LinkedHashMap<>(Map.of("name", name));
            sender.putAll(rule.apply(name));
            senders.add(sender);
        }
        return senders.isEmpty() ? List.of() : List.of(Edit.of("", Attribute.SENDERS, senders));
    }
}
