package io.landfall.format.xlsx;

import io.landfall.contract.message.Message;
import io.landfall.contract.text.UntrustedText;
import io.landfall.format.container.Container;
import io.landfall.format.container.FileSignature;
import io.landfall.format.container.ZipDirectory;
import io.landfall.format.container.ZipDirectory.Member;
import io.landfall.format.container.ZipMemberStream;
import io.landfall.format.source.ContentLimits;
import io.landfall.format.source.DecoderFailures;
import io.landfall.format.source.LimitedStream;
import io.landfall.format.source.Original;
import io.landfall.format.source.SourceChannel;
import io.landfall.format.source.UnreadableFileException;
import java.io.IOException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;

/** An Office Open XML workbook (ECMA-376). Its parts are found by their relationships. */
final class Workbook {
    private static final String MAIN_PART = "/officeDocument";
    private static final String SHEET_PART = "/worksheet";
    private static final int MAX_SHEETS = 10_000;
    private static final Message ADVICE = Message.of("xlsx.save-again");

    private final Original original;
    private final ContentLimits limits;
    private final Map<String, Member> parts = new HashMap<>();
    private final List<Sheet> sheets = new ArrayList<>();
    private final Map<String, String> byType = new HashMap<>();
    private boolean from1904;

    private Workbook(Original original, ContentLimits limits) {
        this.original = original;
        this.limits = limits;
    }

    private record Sheet(String name, String part) {}

    private record Relation(String type, String target) {}

    /** Opens a workbook and reads its list of sheets. */
    static Workbook open(Original original, ContentLimits limits) throws IOException {
        Workbook workbook = new Workbook(original, limits);
        try (SourceChannel channel = SourceChannel.open(original)) {
            byte[] head = new byte[512];
            int length = channel.readAt(0, head, 0, head.length);
            Container.Kind kind = FileSignature.kindOf(head, length);
            if (kind == Container.Kind.FOREIGN) {
                throw FileSignature.refusal(head, length);
            }
            if (kind != Container.Kind.ZIP) {
                throw new UnreadableFileException("corrupt", Message.of("xlsx.other-format"));
            }
            for (Member member : ZipDirectory.read(channel, limits)) {
                workbook.parts.putIfAbsent(member.name().toLowerCase(Locale.ROOT), member);
            }
            workbook.readSheets();
            return workbook;
        } catch (IOException | RuntimeException e) {
            throw classified(e);
        }
    }

    static IOException classified(Throwable failure) {
        return DecoderFailures.classify(failure, Message.of("xlsx.file"), ADVICE);
    }

    private void readSheets() throws IOException {
        String main = relations("").values().stream()
                .filter(relation -> relation.type().endsWith(MAIN_PART))
                .map(Relation::target)
                .findFirst()
                .orElse("xl/workbook.xml");
        Map<String, Relation> relations = relations(main);
        relations
                .values()
                .forEach(relation -> byType.putIfAbsent(
                        relation.type().substring(relation.type().lastIndexOf('/') + 1), relation.target()));
        try (XmlPartReader xml = open(main)) {
            while (xml.next()) {
                if (xml.starts("workbookPr")) {
                    String flag = xml.attribute("date1904").orElse("0");
                    from1904 = flag.equals("1") || flag.equals("true");
                } else if (xml.starts("sheet")) {
                    Relation relation = relations.get(xml.attribute("id").orElse(""));
                    if (relation != null && relation.type().endsWith(SHEET_PART) && sheets.size() < MAX_SHEETS) {
                        sheets.add(new Sheet(xml.attribute("name").orElse(""), relation.target()));
                    }
                }
            }
        }
    }

    /** The relationships of a part, by id. */
    private Map<String, Relation> relations(String part) throws IOException {
        int slash = part.lastIndexOf('/') + 1;
        String folder = part.substring(0, slash);
        String path = folder + "_rels/" + part.substring(slash) + ".rels";
        Map<String, Relation> relations = new HashMap<>();
        if (!parts.containsKey(path.toLowerCase(Locale.ROOT))) {
            return relations;
        }
        try (XmlPartReader xml = open(path)) {
            while (xml.next()) {
                if (xml.starts("Relationship")
                        && !xml.attribute("TargetMode").orElse("").equals("External")
                        && relations.size() < MAX_SHEETS) {
                    relations.put(
                            xml.attribute("Id").orElse(""),
                            new Relation(
                                    xml.attribute("Type").orElse(""),
                                    resolved(folder, xml.attribute("Target").orElse(""))));
                }
            }
        }
        return relations;
    }

    /** Resolves a target relative to a folder in the package. The result always names a part of the package. */
    private static String resolved(String folder, String target) {
        if (target.startsWith("/")) {
            return target.substring(1);
        }
        List<String> steps = new ArrayList<>(List.of((folder + target).split("/")));
        for (int i = 0; i < steps.size(); ) {
            if (steps.get(i).equals("..")) {
                steps.remove(i);
                if (i > 0) {
                    steps.remove(--i);
                }
            } else if (steps.get(i).equals(".") || steps.get(i).isEmpty()) {
                steps.remove(i);
            } else {
                i++;
            }
        }
        return String.join("/", steps);
    }

    /** Whether the workbook uses the 1904 date system. */
    boolean from1904() {
        return from1904;
    }

    /**
     * Opens a sheet.
     *
     * @param wanted its name, or its number from 1; the first if empty
     */
    XmlPartReader sheet(Optional<String> wanted) throws IOException {
        if (sheets.isEmpty()) {
            throw new UnreadableFileException("no-sheet", Message.of("xlsx.no-sheets"));
        }
        return open(chosen(wanted).part());
    }

    private Sheet chosen(Optional<String> wanted) throws UnreadableFileException {
        String name = wanted.orElse("1");
        for (Sheet sheet : sheets) {
            if (sheet.name().equals(name)) {
                return sheet;
            }
        }
        int number = name.matches("[0-9]{1,5}") ? Integer.parseInt(name) : 0;
        if (number >= 1 && number <= sheets.size()) {
            return sheets.get(number - 1);
        }
        throw new UnreadableFileException(
                "no-sheet",
                Message.of("xlsx.no-sheet")
                        .with("sheet", name)
                        .with(
                                "sheets",
                                sheets.stream()
                                        .limit(20)
                                        .map(sheet -> "'" + UntrustedText.line(sheet.name(), 60) + "'")
                                        .toList()));
    }

    /** Opens the workbook's part of a type, such as {@code styles}, if there is one. */
    Optional<XmlPartReader> part(String type) throws IOException {
        String part = byType.get(type);
        return part == null || !parts.containsKey(part.toLowerCase(Locale.ROOT))
                ? Optional.empty()
                : Optional.of(open(part));
    }

    private XmlPartReader open(String part) throws IOException {
        Member member = parts.get(part.toLowerCase(Locale.ROOT));
        if (member == null) {
            throw new UnreadableFileException(
                    "corrupt",
                    Message.of("xlsx.lacks-part")
                            .with("part", UntrustedText.line(part, 100))
                            .with("advice", ADVICE));
        }
        SourceChannel channel = SourceChannel.open(original);
        try {
            return new XmlPartReader(
                    new LimitedStream(new ZipMemberStream(channel, member), limits, original.length()));
        } catch (IOException e) {
            channel.close();
            throw e;
        }
    }
}
