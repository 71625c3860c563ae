package io.landfall.job.control.files;

import com.fasterxml.jackson.annotation.JsonSetter;
import com.fasterxml.jackson.annotation.Nulls;
import io.landfall.contract.internal.history.Decision;
import io.landfall.contract.internal.history.FileStatus;
import io.landfall.contract.internal.history.Version;
import io.landfall.contract.internal.refusal.RefusedException;
import io.landfall.contract.internal.upgrade.Upgrade;
import io.landfall.contract.json.Json;
import io.landfall.contract.layout.FileRef;
import io.landfall.contract.layout.Layout;
import io.landfall.contract.ledger.LedgerEntry;
import io.landfall.contract.message.Message;
import io.landfall.history.file.KnownFile;
import io.landfall.job.control.order.ChosenFiles;
import io.landfall.job.ledger.Commits;
import io.landfall.job.ledger.KnownFiles;
import io.landfall.rows.hdfs.Hdfs;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;

/**
 * What {@code reprocess} means.
 *
 * @param files the paths whose newest content is no version, such as one that failed
 * @param versions the generations that have the rows of the versions
 * @param waiting the names of files that are passed over, since they wait for a decision
 */
record ReprocessPlan(
        List<String> files,
        @JsonSetter(nulls = Nulls.AS_EMPTY) List<FileRef> versions,
        @JsonSetter(nulls = Nulls.AS_EMPTY) List<String> waiting) {

    static final class Builder {
        private final Hdfs hdfs;
        private final Predicate<Version> differs;
        private final List<String> files = new ArrayList<>();
        private final List<Version> versions = new ArrayList<>();
        private final List<String> waiting = new ArrayList<>();

        /** Beside a newer content that is unread, only the versions whose rows may differ are processed. */
        Builder(Hdfs hdfs, Predicate<Version> differs) {
            this.hdfs = hdfs;
            this.differs = differs;
        }

        /** Adds a file that was selected among others. */
        void add(ChosenFiles.Chosen chosen) throws IOException {
            KnownFile file = chosen.file();
            if (file.isUnread() || chosen.versions().isEmpty()) {
                files.add(file.path());
            }
            if (chosen.versions().size() + (file.isUnread() ? 1 : 0) > 1 && !Upgrade.isFinished(hdfs)) {
                // Release 1.1 knows one content of a path.
                file.own().filter(any -> !file.isUnread()).ifPresent(versions::add);
            } else if (file.isUnread()) {
                LedgerEntry newest = new KnownFiles(hdfs).entry(file.place().file());
                chosen.versions().stream()
                        .filter(version -> !FailFile.hasFailed(newest)
                                && !version.stored().sha256().equals(newest.sha256()))
                        .filter(differs)
                        .forEach(versions::add);
            } else {
                versions.addAll(chosen.versions());
            }
        }

        /** Adds a file that the late audit lists. A newer content that has failed is not what lost the lines. */
        void addListed(ChosenFiles.Chosen chosen) {
            if (chosen.file().status() == FileStatus.WAITS) {
                waiting.add(chosen.file().place().file().name());
            } else {
                versions.addAll(chosen.versions());
            }
        }

        /** Adds a file that a person has named. If it was withdrawn or left out, it comes back. */
        void addNamed(String dataset, String path) throws IOException, RefusedException {
            KnownFile file = new KnownFiles(hdfs).of(dataset, path).orElse(null);
            if (file == null) {
                files.add(path);
            } else if (file.isUnread() || !file.active().isEmpty() || file.own().isEmpty()) {
                add(new ChosenFiles.Chosen(file, file.active()));
            } else if (!versions.addAll(acceptedUntilWithdrawn(file))) {
                Version own = file.own().get();
                Optional<Version> successor = Commits.of(hdfs)
                        .read(dataset, state -> state.version(own.decision().successor()));
                if (successor.isPresent()) {
                    throw new RefusedException(Message.of("replace.undo-first")
                            .with("file", own.name())
                            .with("other", successor.get().name()));
                }
                versions.add(own);
            }
        }

        private List<Version> acceptedUntilWithdrawn(KnownFile file) throws IOException {
            FileRef newest = file.place().file();
            for (int generation = newest.generation(); generation > 0; generation--) {
                Optional<Withdrawal> record = hdfs.read(
                                Layout.withdrawn(new FileRef(newest.dataset(), file.path(), generation, "")))
                        .map(json -> Json.read(json, Withdrawal.class));
                if (record.isPresent()) {
                    return file.with(Decision.Status.WITHDRAWN).stream()
                            .filter(version -> record.get().accepted().contains(version.id()))
                            .toList();
                }
            }
            return List.of();
        }

        ReprocessPlan build() {
            return new ReprocessPlan(
                    files,
                    versions.stream().map(version -> version.stored().file()).toList(),
                    waiting);
        }
    }
}
