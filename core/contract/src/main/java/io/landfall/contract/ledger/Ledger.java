package io.landfall.contract.ledger;

import io.landfall.contract.json.Json;
import io.landfall.contract.layout.FileRef;
import io.landfall.contract.layout.Layout;
import io.landfall.contract.layout.UnitRef;
import io.landfall.contract.ledger.LedgerEntry.Status;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.Deque;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableSet;
import java.util.Optional;
import java.util.TreeSet;
import java.util.function.Predicate;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Reads the ledger: which files were processed, and which rows count. There is a file for each unit of work, with an entry
 * for each of its files, one a line. Only the streaming job writes it.
 */
public final class Ledger {
    private static final String SUFFIX = ".jsonl";
    private static final Pattern ONE = Pattern.compile("([0-9a-f]{16})-g([1-9]\\d{0,8})\\.jsonl");

    private final LedgerFiles files;

    public Ledger(LedgerFiles files) {
        this.files = files;
    }

    /**
     * The entries of a unit, if it was sealed.
     *
     * @throws UncheckedIOException if one is damaged
     */
    public Optional<List<LedgerEntry>> entries(UnitRef unit) throws IOException {
        String path = Layout.ledger(unit);
        return files.read(path).map(lines -> read(path, lines, ""));
    }

    /** The newest entry of each file of a dataset, whatever became of it. */
    public List<LedgerEntry> newest(String dataset) throws IOException {
        return newest(dataset, "", entry -> true);
    }

    /** The newest entries of the files of a dataset that wait for an answer, by name. */
    public List<LedgerEntry> waiting(String dataset) throws IOException {
        return newestWith(dataset, "\"question\"", entry -> entry.question().isPresent());
    }

    /** The newest entries of the files of a dataset that depend on answers, by name. */
    public List<LedgerEntry> answered(String dataset) throws IOException {
        return newestWith(dataset, "\"answers\"", entry -> !entry.allAnswers().isEmpty());
    }

    /** The newest entries of the files of a dataset that failed or wait, by name. */
    public List<LedgerEntry> failed(String dataset) throws IOException {
        return newestWith(dataset, "\"failure\"", entry -> entry.status() == Status.FAILED);
    }

    /** The newest entries of the files of a dataset that look unusual, stored or held, by name. */
    public List<LedgerEntry> unusual(String dataset) throws IOException {
        return newestWith(
                dataset, '"' + Unusual.AREA, entry -> !Unusual.of(entry).isEmpty());
    }

    /** The newest entries that are wanted, by name. Parses only lines with a text, since a dataset may have more entries than fit into memory. */
    public List<LedgerEntry> newestWith(String dataset, String text, Predicate<LedgerEntry> wanted) throws IOException {
        List<LedgerEntry> found = new ArrayList<>(ofMany(dataset, text));
        Map<String, NavigableSet<Integer>> alone = generations(dataset, "");
        found.removeIf(entry -> alone.containsKey(entry.file().fileId()));
        for (Map.Entry<String, NavigableSet<Integer>> file : alone.entrySet()) {
            found.addAll(entries(
                    Layout.ledger(dataset) + "/" + file.getKey() + "-g"
                            + file.getValue().last() + SUFFIX,
                    text));
        }
        return found.stream()
                .filter(wanted)
                .sorted(Comparator.comparing(entry -> entry.file().name()))
                .toList();
    }

    /** The newest entry of a file, whatever became of it. Damaged entries of other files don't matter. */
    public Optional<LedgerEntry> newest(String dataset, String fileId) throws IOException {
        return newest(dataset, fileId, entry -> true).stream().findFirst();
    }

    /**
     * The entries by which the rows of a dataset count: of each file the newest one that is sealed, unless it was withdrawn
     * or is older than the dataset's rows are kept.
     */
    public List<LedgerEntry> counting(String dataset) throws IOException {
        return countingOf(dataset, "");
    }

    /** The entry by which the rows of a file count. Damaged entries of other files don't matter. */
    public Optional<LedgerEntry> counting(String dataset, String fileId) throws IOException {
        return countingOf(dataset, fileId).stream().findFirst();
    }

    private List<LedgerEntry> countingOf(String dataset, String fileId) throws IOException {
        Instant kept = keptSince(dataset);
        return newest(dataset, fileId, entry -> entry.status().decides()).stream()
                .filter(entry -> entry.status() == Status.SEALED)
                .filter(entry -> !entry.sealedAt().isBefore(kept))
                .toList();
    }

    /** Rows that were sealed before this time no longer count, since their contract limits how long they are kept. */
    public Instant keptSince(String dataset) throws IOException {
        return files.read(Layout.keptRows(dataset))
                .map(json -> Json.read(json, KeptRows.class).since())
                .orElse(Instant.EPOCH);
    }

    /**
     * The newest entry that is wanted of each file.
     *
     * @param fileId one file; all if empty
     */
    private List<LedgerEntry> newest(String dataset, String fileId, Predicate<LedgerEntry> wanted) throws IOException {
        Map<String, LedgerEntry> newest = new HashMap<>();
        for (LedgerEntry entry : ofMany(dataset, fileId)) {
            if (wanted.test(entry)) {
                newest.put(entry.file().fileId(), entry);
            }
        }
        // Before newer generations hide these entries, and with them what they replace.
        followReplacements(newest);
        for (Map.Entry<String, NavigableSet<Integer>> file :
                generations(dataset, fileId).entrySet()) {
            for (int generation : file.getValue().descendingSet()) {
                String path = Layout.ledger(dataset) + "/" + file.getKey() + "-g" + generation + SUFFIX;
                Optional<LedgerEntry> entry =
                        entries(path, "").stream().filter(wanted).findFirst();
                if (entry.isPresent()) {
                    if (isNewer(entry.get().file(), newest)) {
                        newest.put(file.getKey(), entry.get());
                    }
                    break;
                }
            }
        }
        followReplacements(newest);
        newest.keySet().removeIf(id -> !id.startsWith(fileId));
        return List.copyOf(newest.values());
    }

    /**
     * A replacement stands in the ledger files of both files, and a reader may have met only one of them. Each side leads to the
     * other, so that exactly one of the two counts.
     */
    private void followReplacements(Map<String, LedgerEntry> newest) throws IOException {
        Deque<LedgerEntry> open = new ArrayDeque<>(newest.values());
        while (!open.isEmpty()) {
            LedgerEntry entry = open.remove();
            Optional<Successor> unseen = entry.replacedBy().filter(other -> isNewer(other.file(), newest));
            List<LedgerEntry> others = new ArrayList<>(entry.replaces());
            if (unseen.isPresent()) {
                for (LedgerEntry sealed : entries(
                                new UnitRef(entry.file().dataset(), unseen.get().unit()))
                        .orElse(List.of())) {
                    others.add(sealed);
                    others.addAll(sealed.replaces());
                }
            }
            for (LedgerEntry other : others) {
                if (other.status().decides() && isNewer(other.file(), newest)) {
                    newest.put(other.file().fileId(), other);
                    open.add(other);
                }
            }
        }
    }

    private static boolean isNewer(FileRef file, Map<String, LedgerEntry> newest) {
        LedgerEntry known = newest.get(file.fileId());
        return known == null || known.file().generation() < file.generation();
    }

    /** The entries of files that were sealed together with others; newer generations of them are not among these. */
    public List<LedgerEntry> ofMany(String dataset) throws IOException {
        return ofMany(dataset, "");
    }

    private List<LedgerEntry> ofMany(String dataset, String fileId) throws IOException {
        List<LedgerEntry> entries = new ArrayList<>();
        for (String name : files.names(Layout.ledgerOfMany(dataset))) {
            if (name.endsWith(SUFFIX) && UnitRef.isOfMany(name.substring(0, name.length() - SUFFIX.length()))) {
                entries.addAll(entries(Layout.ledgerOfMany(dataset) + "/" + name, fileId));
            }
        }
        return entries;
    }

    /** Generations of files that are sealed alone. */
    private Map<String, NavigableSet<Integer>> generations(String dataset, String fileId) throws IOException {
        Map<String, NavigableSet<Integer>> generations = new HashMap<>();
        for (String name : files.names(Layout.ledger(dataset))) {
            Matcher one = ONE.matcher(name);
            if (name.startsWith(fileId) && one.matches()) {
                generations
                        .computeIfAbsent(one.group(1), any -> new TreeSet<>())
                        .add(Integer.valueOf(one.group(2)));
            }
        }
        return generations;
    }

    private List<LedgerEntry> entries(String path, String fileId) throws IOException {
        return files.read(path).map(lines -> read(path, lines, fileId)).orElse(List.of());
    }

    /** The entries as the lines of a unit's ledger file. */
    public static byte[] lines(List<LedgerEntry> entries) {
        ByteArrayOutputStream lines = new ByteArrayOutputStream();
        for (LedgerEntry entry : entries) {
            lines.writeBytes(Json.bytes(entry));
            lines.write('\n');
        }
        return lines.toByteArray();
    }

    /** The entries in lines that hold a text. */
    private static List<LedgerEntry> read(String path, byte[] lines, String text) {
        // One character for each byte: the search of strings is much faster than a loop over bytes.
        String all = new String(lines, StandardCharsets.ISO_8859_1);
        List<LedgerEntry> entries = new ArrayList<>();
        int found = all.indexOf(text);
        while (found >= 0 && found < lines.length) {
            int lineEnd = all.indexOf('\n', found);
            int end = lineEnd < 0 ? lines.length : lineEnd;
            entries.add(read(path, Arrays.copyOfRange(lines, all.lastIndexOf('\n', found - 1) + 1, end)));
            found = all.indexOf(text, end + 1);
        }
        return entries;
    }

    private static LedgerEntry read(String path, byte[] line) {
        try {
            return Json.read(line, LedgerEntry.class);
        } catch (UncheckedIOException e) {
            throw new UncheckedIOException(
                    "the ledger entry " + path
                            + " is damaged, so it is not known which rows count; restore it from a copy",
                    e.getCause());
        }
    }
}
