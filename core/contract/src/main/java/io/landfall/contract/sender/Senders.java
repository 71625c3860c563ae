package io.landfall.contract.sender;

import io.landfall.contract.internal.closing.Harmless;
import io.landfall.contract.message.Message;
import io.landfall.contract.text.Glob;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.regex.Pattern;
import java.util.stream.IntStream;

/**
 * The senders of a dataset ({@code landfall.senders}).
 *
 * @param all in the order of the contract
 * @param columns the columns whose value is the sender's name ({@code landfall.fromSender})
 */
public record Senders(@Harmless List<Sender> all, List<String> columns) {

    /** Of a contract that names none. */
    public static final Senders NONE = new Senders(List.of(), List.of());

    /** Among the answers for a file, the id of the one that names its sender. */
    public static final String QUESTION = "sender";

    /** The name under which PostgreSQL has a file's sender among its parameters. */
    public static final String PARAMETER = "landfall.sender";

    /** So many of a file's first valid rows decide whose it is. */
    public static final int MAX_ROWS = 1_000;

    /** In 2026/03, the month is not the folder of a shop with that number. */
    private static final Pattern PART_OF_DATE = Pattern.compile("\\d\\d?|(?:19|20)\\d\\d");

    public Senders {
        all = List.copyOf(all);
        columns = List.copyOf(columns);
    }

    /** The names of all. */
    public List<String> names() {
        return all.stream().map(Sender::name).toList();
    }

    /** The names of those who owe a file for each period. */
    public List<String> expected() {
        return all.stream().filter(Sender::expected).map(Sender::name).toList();
    }

    /** The sender who has or had a name. */
    public Optional<Sender> named(String name) {
        return all.stream().filter(sender -> sender.isCalled(name)).findFirst();
    }

    /** The id for a present or former name; the name itself if its sender has left the contract. */
    public String idOf(String name) {
        return named(name).map(Sender::id).orElse(name);
    }

    /** Today's name for an id or a former name; the same text if its sender has left the contract. */
    public String nameOf(String id) {
        return named(id).map(Sender::name).orElse(id);
    }

    /** Why a name can't be used. */
    public Message unknown(String name) {
        return all.isEmpty()
                ? Message.of("sender.none")
                : Message.of("sender.unknown").with("sender", name).with("senders", names());
    }

    /** Whether the rows of a file can show its sender. */
    public boolean haveMarks() {
        return all.stream().anyMatch(sender -> sender.mark().isPresent());
    }

    /** A path below the dataset's folder without its first folder, if that is a sender's. */
    public String withinFolder(String path) {
        int slash = path.indexOf('/');
        return slash >= 0 && owner(path.substring(0, slash)).isPresent() ? path.substring(slash + 1) : path;
    }

    /** The sender by a file's folder, or else by its name; empty if the name fits none, or several that it names apart. */
    public Optional<String> ofPath(String path) {
        if (all.isEmpty()) {
            return Optional.empty();
        }
        return ofFolder(path)
                .or(() -> {
                    List<Sender> fitting = all.stream()
                            .filter(sender -> sender.matchesName(path))
                            .toList();
                    return fitting.stream()
                            .filter(sender -> fitting.stream()
                                    .allMatch(other -> other.equals(sender) || sender.encloses(other, path)))
                            .findFirst();
                })
                .map(Sender::name);
    }

    /**
     * The sender in whose folder a path below the dataset's folder is, at any depth. The outermost one decides, so that nothing in
     * a sender's folder is another's.
     */
    public Optional<Sender> ofFolder(String path) {
        if (all.isEmpty()) {
            return Optional.empty();
        }
        String[] parts = path.split("/", -1);
        return IntStream.range(0, parts.length - 1)
                .filter(depth ->
                        depth == 0 || !PART_OF_DATE.matcher(parts[depth]).matches())
                .mapToObj(depth -> owner(parts[depth]))
                .flatMap(Optional::stream)
                .findFirst();
    }

    private Optional<Sender> owner(String name) {
        String folder = Sender.comparable(name);
        return all.stream()
                .filter(sender ->
                        sender.folders().stream().map(Sender::comparable).anyMatch(folder::equals))
                .findFirst();
    }

    /**
     * The sender whose mark most rows have. A file has none if over a tenth of its marked rows are of others.
     *
     * @param names the columns of the rows
     */
    public Optional<String> ofRows(List<String> names, List<List<Optional<String>>> rows) {
        Function<List<Optional<String>>, Optional<String>> ofRow = byMarks(names);
        Map<String, Integer> counts = new HashMap<>();
        rows.forEach(row -> ofRow.apply(row).ifPresent(name -> counts.merge(name, 1, Integer::sum)));
        int marked = counts.values().stream().mapToInt(Integer::intValue).sum();
        return counts.entrySet().stream()
                .filter(count -> count.getValue() * 2 > rows.size() && count.getValue() * 10 >= marked * 9)
                .map(Map.Entry::getKey)
                .findFirst();
    }

    /** Gives the sender whose mark a row with these columns has. The longest mark wins. */
    public Function<List<Optional<String>>, Optional<String>> byMarks(List<String> names) {
        List<Map.Entry<Sender.Mark, String>> longestFirst = all.stream()
                .flatMap(sender -> sender.marks().map(mark -> Map.entry(mark, sender.name())))
                .filter(each -> names.contains(each.getKey().column()))
                .sorted(Comparator.comparingInt(each -> -each.getKey().text().length()))
                .toList();
        return row -> {
            for (Map.Entry<Sender.Mark, String> each : longestFirst) {
                Sender.Mark mark = each.getKey();
                if (row.get(names.indexOf(mark.column()))
                        .map(String::strip)
                        .filter(mark::matches)
                        .isPresent()) {
                    return Optional.of(each.getValue());
                }
            }
            return Optional.empty();
        };
    }

    /** Whether one path is in the folder of a sender, and the other shows that it is another sender's. */
    public boolean areApart(String path, String other) {
        return ofFolder(path)
                .flatMap(sender -> ofPath(other).filter(name -> !name.equals(sender.name())))
                .isPresent();
    }

    /** Whether a path matches one of the dataset's patterns. They hold in the folder of a sender as they do in the dataset's. */
    public boolean matches(List<Glob> globs, String path) {
        String within = withinFolder(path);
        return globs.stream()
                .anyMatch(glob -> glob.matches(path) || (within.length() < path.length() && glob.matches(within)));
    }
}
