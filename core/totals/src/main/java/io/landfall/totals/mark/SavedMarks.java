package io.landfall.totals.mark;

import io.landfall.contract.form.saved.FormArchive;
import io.landfall.contract.form.saved.FormStore;
import io.landfall.contract.form.saved.FormVersion;
import java.io.ByteArrayInputStream;
import java.io.FileNotFoundException;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.zip.ZipEntry;
import java.util.zip.ZipInputStream;

/** Reads the marks of the Word and Excel files that were uploaded for a dataset, without the libraries that fill them. */
public final class SavedMarks {

    /** A mark ends with its paragraph or cell. */
    private static final Pattern END_OF_TEXT = Pattern.compile("</(\\w+:)?(p|si|c)>");

    /** Also the texts that Word does not show: deleted ones, and the codes of fields. */
    private static final Pattern MARKUP = Pattern.compile("<w:(delText|instrText)[^<>]*+>[^<]*+|<[^<>]*+>");

    private static final Pattern ENTITY = Pattern.compile("&(lt|gt|quot|apos|amp|#(\\d{1,6})|#x(\\p{XDigit}{1,5}));");
    private static final Pattern MARK = Pattern.compile("\\{\\{([^{}]++)}}");
    private static final Pattern TEXT_PART = Pattern.compile(
            "word/(document|header|footer|footnotes|endnotes)\\d*\\.xml|xl/(sharedStrings|worksheets/[^/]+)\\.xml");

    private final FormStore store;
    private final Map<FormVersion, List<String>> known = new ConcurrentHashMap<>();

    public SavedMarks(FormStore store) {
        this.store = store;
    }

    /** Those of the forms in force, without their braces. */
    public List<String> of(String dataset) throws IOException {
        List<String> marks = new ArrayList<>();
        for (FormVersion version : store.newest()) {
            if (version.dataset().equals(dataset) && version.exists() && version.hasOnlyMarks()) {
                if (!known.containsKey(version)) {
                    known.put(version, in(version));
                }
                marks.addAll(known.getOrDefault(version, List.of()));
            }
        }
        return marks;
    }

    /** None if its file was erased with an earlier dataset of this name: such a form makes no reports. */
    private List<String> in(FormVersion version) throws IOException {
        try {
            return in(store.archive(version));
        } catch (FileNotFoundException e) {
            return List.of();
        }
    }

    /** The upload has checked the size of each part. */
    private static List<String> in(FormArchive archive) throws IOException {
        List<String> marks = new ArrayList<>();
        for (String name : archive.names()) {
            try (ZipInputStream zip = new ZipInputStream(
                    new ByteArrayInputStream(archive.file(name).orElseThrow()), StandardCharsets.ISO_8859_1)) {
                for (ZipEntry part = zip.getNextEntry(); part != null; part = zip.getNextEntry()) {
                    if (TEXT_PART.matcher(part.getName()).matches()) {
                        marks.addAll(in(new String(zip.readAllBytes(), StandardCharsets.UTF_8)));
                    }
                }
            }
        }
        return List.copyOf(marks);
    }

    private static List<String> in(String xml) {
        return END_OF_TEXT
                .splitAsStream(xml)
                .flatMap(text ->
                        MARK.matcher(MARKUP.matcher(text).replaceAll("")).results())
                .map(mark -> MarkParser.plain(unescaped(mark.group(1))))
                .toList();
    }

    private static String unescaped(String text) {
        return ENTITY.matcher(text)
                .replaceAll(entity -> Matcher.quoteReplacement(
                        switch (entity.group(1)) {
                            case "lt" -> "<";
                            case "gt" -> ">";
                            case "quot" -> "\"";
                            case "apos" -> "'";
                            case "amp" -> "&";
                            default ->
                                Character.toString(
                                        entity.group(2) == null
                                                ? Integer.parseInt(entity.group(3), 16)
                                                : Integer.parseInt(entity.group(2)));
                        }));
    }
}
