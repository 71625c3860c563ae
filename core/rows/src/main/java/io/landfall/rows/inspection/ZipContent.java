package io.landfall.rows.inspection;

import io.landfall.contract.dataset.Companion;
import io.landfall.contract.dataset.DatasetContract;
import io.landfall.contract.dataset.FileFormat;
import io.landfall.contract.message.Message;
import io.landfall.contract.text.Glob;
import io.landfall.format.container.Container;
import io.landfall.format.source.UnreadableFileException;
import io.landfall.reading.landed.Inspection;
import io.landfall.reading.landed.Inspection.EntryCompanion;
import java.io.IOException;
import java.io.InputStream;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Sorts the entries of a file into those with rows, companions, and others. */
public final class ZipContent {
    /** Each is a range with parts of its own, which takes about 30 ms. */
    private static final int MOST_FILES = 2_000;

    /** A longer companion in a zip would have to be held in memory whole. */
    private static final int MAX_COMPANION_BYTES = 64 << 20;

    private static final Pattern TABLE_ENDING = Pattern.compile(Stream.of(FileFormat.values())
            .filter(format -> format != FileFormat.HTML && format != FileFormat.BANK_EXCHANGE)
            .map(FileFormat::ending)
            .collect(Collectors.joining("|", "(?is).*\\.(", "|xlsm|xlsb|tsv|tab|dat|ndjson)")));

    private final DatasetContract contract;
    private final List<EntryCompanion> companions = new ArrayList<>();
    private final List<Message> notes = new ArrayList<>();

    ZipContent(DatasetContract contract) {
        this.contract = contract;
    }

    /** The entries whose names end as those of tables do; all if there are none. */
    public static List<Container.Entry> likelyTables(List<Container.Entry> entries) {
        List<Container.Entry> tables = entries.stream()
                .filter(entry -> TABLE_ENDING.matcher(entry.name()).matches())
                .toList();
        return tables.isEmpty() ? entries : tables;
    }

    /** An inspection of the entries with rows, completed by what else there is. */
    Inspection around(Inspection rows) {
        return new Inspection(
                rows.charset(),
                rows.header(),
                rows.entries(),
                rows.ranges(),
                Stream.concat(rows.notes().stream(), notes.stream()).toList(),
                companions,
                rows.layout(),
                rows.parameters());
    }

    /** The entries with rows; companions are kept, and what is neither is noted. */
    List<Container.Entry> data(Container container) throws IOException {
        if (container.kind() != Container.Kind.ZIP) {
            return container.entries();
        }
        Map<String, Companion> bySuffix = new LinkedHashMap<>();
        contract.arrival().companions().forEach(each -> bySuffix.put(suffixIn(container, each), each));
        List<Container.Entry> others = new ArrayList<>();
        for (Container.Entry entry : container.entries()) {
            Optional<Companion> companion = bySuffix.keySet().stream()
                    .filter(entry.name()::endsWith)
                    .findFirst()
                    .map(bySuffix::get);
            if (companion.isPresent()) {
                companions.add(new EntryCompanion(companion.get(), entry.name(), content(container, entry)));
            } else {
                others.add(entry);
            }
        }
        List<Glob> globs = contract.arrival().include().stream().map(Glob::of).toList();
        List<Container.Entry> matching =
                others.stream().filter(entry -> isIncluded(globs, entry.name())).toList();
        List<Container.Entry> data = matching.isEmpty() ? others : matching;
        if (data.isEmpty()) {
            throw new UnreadableFileException("no-entries", Message.of("zip.empty"));
        }
        if (data.size() > MOST_FILES) {
            throw new UnreadableFileException(
                    "too-many-entries",
                    Message.of("zip.many-files").with("files", data.size()).with("max", MOST_FILES));
        }
        if (data.size() < others.size()) {
            notes.add(Message.of("note.zip-left-out")
                    .with("files", others.size() - data.size())
                    .with("patterns", contract.arrival().include()));
        }
        return data;
    }

    /** The first of a companion's endings that an entry has. */
    private String suffixIn(Container container, Companion companion) {
        return contract.arrival().suffixesOf(companion).stream()
                .filter(suffix -> container.entries().stream()
                        .anyMatch(entry -> entry.name().endsWith(suffix)))
                .findFirst()
                .orElse(companion.suffix());
    }

    private static boolean isIncluded(List<Glob> globs, String name) {
        String fileName = name.substring(name.lastIndexOf('/') + 1);
        return globs.stream().anyMatch(glob -> glob.matches(fileName) || glob.matches(name));
    }

    private static byte[] content(Container container, Container.Entry entry) throws IOException {
        try (InputStream in = container.open(entry.number())) {
            byte[] content = in.readNBytes(MAX_COMPANION_BYTES + 1);
            if (content.length > MAX_COMPANION_BYTES) {
                throw new UnreadableFileException(
                        "companion",
                        Message.of("companion.long-in-zip")
                                .with("file", entry.name())
                                .with("megabytes", MAX_COMPANION_BYTES >> 20));
            }
            return content;
        }
    }
}
