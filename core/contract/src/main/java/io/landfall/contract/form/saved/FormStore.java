package io.landfall.contract.form.saved;

import io.landfall.contract.form.saved.FormSchedule.Occasion;
import io.landfall.contract.internal.author.AuthorRights;
import io.landfall.contract.json.Json;
import io.landfall.contract.ledger.LedgerFiles;
import java.io.FileNotFoundException;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Reads the saved forms. They are one numbered log of versions, which only the report service appends to, and an archive for each
 * content. Entries never change, so a call reads only those that are new.
 */
public final class FormStore {
    private final LedgerFiles files;
    private final List<FormVersion> log = new ArrayList<>();

    public FormStore(LedgerFiles files) {
        this.files = files;
    }

    /** Where the n-th entry of the log is below the HDFS root, from 1. */
    public static String entryPath(int number) {
        return String.format(Locale.ROOT, "forms/log/%08d.json", number);
    }

    /** Where an archive is. */
    public static String archivePath(String sha256) {
        return "forms/archives/" + sha256 + ".zip";
    }

    /** Where an uploaded archive waits for its check. */
    public static String uploadPath(String id) {
        return "forms/uploads/" + id + ".zip";
    }

    /** All versions of all forms, the oldest first. */
    public synchronized List<FormVersion> log() throws IOException {
        while (true) {
            String path = entryPath(log.size() + 1);
            Optional<byte[]> next = files.read(path);
            if (next.isEmpty()) {
                return List.copyOf(log);
            }
            try {
                log.add(Json.read(next.get(), FormVersion.class));
            } catch (UncheckedIOException e) {
                throw new IOException(path + " is damaged; restore it from a backup", e);
            }
        }
    }

    /** The versions of a form, the oldest first. */
    public List<FormVersion> versions(String dataset, String form) throws IOException {
        return log().stream()
                .filter(version ->
                        version.dataset().equals(dataset) && version.form().equals(form))
                .toList();
    }

    /** The newest version of each form, also of removed ones. */
    public List<FormVersion> newest() throws IOException {
        Map<List<String>, FormVersion> newest = new LinkedHashMap<>();
        log().forEach(version -> newest.put(List.of(version.dataset(), version.form()), version));
        return List.copyOf(newest.values());
    }

    /** The version that reports are made with. */
    public Optional<FormVersion> inForce(String dataset, String form) throws IOException {
        return versions(dataset, form).stream().reduce((older, newer) -> newer).filter(FormVersion::exists);
    }

    /** The form that takes the place of the contract's: of those with only marks and no occasion of their own, the one that was uploaded, restored or chosen last. */
    public Optional<FormVersion> reportOf(String dataset) throws IOException {
        return chosenLast(dataset, Occasion.STANDARD);
    }

    /** The same for the reports of several runs. */
    public Optional<FormVersion> summaryOf(String dataset) throws IOException {
        return chosenLast(dataset, Occasion.SUMMARY);
    }

    /** Those of these two that there are. */
    public List<FormVersion> replacing(String dataset) throws IOException {
        return Stream.concat(reportOf(dataset).stream(), summaryOf(dataset).stream())
                .toList();
    }

    private Optional<FormVersion> chosenLast(String dataset, Occasion place) throws IOException {
        Map<String, FormVersion> forms = new LinkedHashMap<>();
        for (FormVersion version : log()) {
            if (version.dataset().equals(dataset)) {
                if (version.step() != FormVersion.Step.SCHEDULED
                        || version.schedule().follows(place)) {
                    forms.remove(version.form());
                }
                forms.put(version.form(), version);
            }
        }
        return forms.values().stream()
                .filter(version -> version.exists() && version.hasOnlyMarks())
                .filter(version -> version.schedule().occasion().orElse(Occasion.STANDARD) == place)
                .reduce((older, newer) -> newer);
    }

    /** The only datasets that a version may read: those that its author saw then, and still sees. Empty: all. */
    public Optional<List<String>> readableBy(FormVersion version) throws IOException {
        String author = versions(version.dataset(), version.form()).stream()
                .filter(each -> each.number() <= version.number() && each.step() != FormVersion.Step.SCHEDULED)
                .reduce(version, (older, newer) -> newer)
                .requestedBy();
        return files.read(AuthorRights.PATH)
                .map(json -> Json.read(json, AuthorRights.class).datasets().get(author))
                .map(today -> today.stream().filter(version::mayRead).toList())
                .or(version::sees);
    }

    /** The files of a version. */
    public FormArchive archive(FormVersion version) throws IOException {
        String path = archivePath(version.archive());
        return FormArchive.unzip(files.read(path).orElseThrow(() -> new FileNotFoundException(path)));
    }
}
