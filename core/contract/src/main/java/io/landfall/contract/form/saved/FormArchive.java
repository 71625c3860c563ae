package io.landfall.contract.form.saved;

import io.landfall.contract.message.Message;
import io.landfall.contract.text.UntrustedText;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.LocalDateTime;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import java.util.zip.ZipEntry;
import java.util.zip.ZipInputStream;
import java.util.zip.ZipOutputStream;

/** The files of a form by their names, which are safe as paths. */
public final class FormArchive {
    /** Of all files together. */
    public static final int MAX_BYTES = 10 << 20;

    private static final int MAX_ENTRIES = 300;
    private static final Pattern TEMPLATE = Pattern.compile("template(\\.[a-z]{2})?\\.(docx|xlsx)");
    private static final Pattern OTHER = Pattern.compile("form\\.yaml|(plan|columns)\\.json|[A-Za-z_]\\w{0,63}\\.sql");

    /** What editors and file managers leave in a folder. */
    private static final Pattern LITTER = Pattern.compile("|[~.].*|Thumbs\\.db|desktop\\.ini");

    private final Map<String, byte[]> files;

    /**
     * Takes files.
     *
     * @throws FormRefusedException if one has no place in a form, or they are too large
     */
    public FormArchive(Map<String, byte[]> files) {
        this.files = new TreeMap<>(files);
        for (String name : this.files.keySet()) {
            if (!belongs(name)) {
                throw new FormRefusedException(
                        Message.of("builder.foreign-file").with("file", UntrustedText.line(name, 100)));
            }
        }
        if (files.values().stream().mapToLong(bytes -> bytes.length).sum() > MAX_BYTES) {
            throw tooLarge();
        }
    }

    /** Whether a file of a form is one for Word or Excel. */
    public static boolean isTemplate(String name) {
        return TEMPLATE.matcher(name).matches();
    }

    private static boolean belongs(String name) {
        return isTemplate(name) || OTHER.matcher(name).matches();
    }

    /** The refusal of more than {@link #MAX_BYTES}. */
    public static FormRefusedException tooLarge() {
        return new FormRefusedException(
                Message.of("builder.large").with("megabytes", MAX_BYTES >> 20).with("files", MAX_ENTRIES));
    }

    /** Reads a form's folder. */
    public static FormArchive read(Path folder) throws IOException {
        Map<String, byte[]> files = new TreeMap<>();
        try (Stream<Path> found = Files.list(folder)) {
            for (Path file : found.filter(path -> belongs(String.valueOf(path.getFileName())))
                    .toList()) {
                files.put(String.valueOf(file.getFileName()), Files.readAllBytes(file));
            }
        }
        return new FormArchive(files);
    }

    /**
     * Reads a ZIP of a form's files, or of its folder.
     *
     * @throws FormRefusedException if it is none
     */
    public static FormArchive unzip(byte[] zip) {
        Map<String, byte[]> files = new TreeMap<>();
        int left = MAX_BYTES;
        int entries = 0;
        // Windows writes the name of the folder in a charset of its own.
        try (ZipInputStream in = new ZipInputStream(new ByteArrayInputStream(zip), StandardCharsets.ISO_8859_1)) {
            for (ZipEntry entry = in.getNextEntry(); entry != null; entry = in.getNextEntry()) {
                String name = entry.getName()
                        .substring(entry.getName().replace('\\', '/').lastIndexOf('/') + 1);
                byte[] bytes = in.readNBytes(left + 1);
                left -= bytes.length;
                if (left < 0 || ++entries > MAX_ENTRIES) {
                    throw tooLarge();
                }
                if (!LITTER.matcher(name).matches() && files.put(name, bytes) != null) {
                    throw new FormRefusedException(
                            Message.of("builder.twice").with("file", UntrustedText.line(name, 100)));
                }
            }
        } catch (IOException | IllegalArgumentException e) {
            throw new FormRefusedException(Message.of("builder.no-archive"), e);
        }
        if (files.isEmpty()) {
            throw new FormRefusedException(Message.of("builder.no-archive"));
        }
        return new FormArchive(files);
    }

    /** The same files always give the same bytes. */
    public byte[] zip() throws IOException {
        ByteArrayOutputStream bytes = new ByteArrayOutputStream();
        try (ZipOutputStream out = new ZipOutputStream(bytes)) {
            for (Map.Entry<String, byte[]> file : files.entrySet()) {
                ZipEntry entry = new ZipEntry(file.getKey());
                entry.setTimeLocal(LocalDateTime.of(2000, 1, 1, 0, 0));
                out.putNextEntry(entry);
                out.write(file.getValue());
            }
        }
        return bytes.toByteArray();
    }

    /** Creates a folder with the files. */
    public void writeTo(Path folder) throws IOException {
        Files.createDirectories(folder);
        for (Map.Entry<String, byte[]> file : files.entrySet()) {
            Files.write(folder.resolve(file.getKey()), file.getValue());
        }
    }

    public List<String> names() {
        return List.copyOf(files.keySet());
    }

    public Optional<byte[]> file(String name) {
        return Optional.ofNullable(files.get(name));
    }

    /** Whether it has only templates, and so is no form by itself. */
    public boolean hasOnlyTemplates() {
        return files.keySet().stream().allMatch(FormArchive::isTemplate);
    }

    /** Whether the two differ in their templates at most. */
    public boolean hasSameQueries(FormArchive other) {
        return Stream.concat(names().stream(), other.names().stream())
                .allMatch(name -> isTemplate(name) || Arrays.equals(files.get(name), other.files.get(name)));
    }

    /** This form with other templates. One without a language replaces those of all languages, or reports might not use it. */
    public FormArchive withTemplates(FormArchive templates) {
        Map<String, byte[]> merged = new TreeMap<>(files);
        merged.keySet()
                .removeIf(name ->
                        templates.files.containsKey(TEMPLATE.matcher(name).replaceFirst("template.$2")));
        merged.putAll(templates.files);
        return new FormArchive(merged);
    }
}
