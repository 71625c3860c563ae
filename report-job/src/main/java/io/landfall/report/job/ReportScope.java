package io.landfall.report.job;

import io.landfall.contract.layout.FileRef;
import io.landfall.contract.message.Message;
import io.landfall.report.query.source.Extent;
import java.time.LocalDate;
import java.util.Map;
import java.util.Optional;

/** What a report covers: one file or several. The same scope always gives the same report id. */
public sealed interface ReportScope {

    String dataset();

    String reportId(String form);

    /** The file, if the report covers only one. */
    Optional<FileRef> onFile();

    /** The id of the command that requested the report, if any. */
    Optional<String> command();

    /** The form that was asked for in the place of the contract's. */
    default Optional<String> form() {
        return Optional.empty();
    }

    /** The earlier change as of which it is made, if any. */
    default Optional<Long> change() {
        return Optional.empty();
    }

    /** Whether one file is meant: by its seal, by its version, or by a pattern with only its name, as the page writes it. */
    default boolean isOfOneFile() {
        return onFile().isPresent()
                || extent().versions().size() == 1
                || (extent().versions().isEmpty()
                        && extent().files()
                                .filter(names -> names.matches("\\{(?:\\\\.|[^\\\\,*?])++"))
                                .isPresent());
    }

    /** What it covers. */
    Extent extent();

    /** Description of the scope for people. */
    default Message scope() {
        return onFile().map(file -> Message.of("report.scope.file")
                        .with("file", file.name())
                        .with("generation", file.generation()))
                .orElseGet(() -> extent().inWords());
    }

    /** A report of one sealed generation of a file. */
    record FileReport(FileRef file) implements ReportScope {

        @Override
        public String dataset() {
            return file.dataset();
        }

        @Override
        public String reportId(String form) {
            return form + "-" + file.key();
        }

        @Override
        public Optional<FileRef> onFile() {
            return Optional.of(file);
        }

        @Override
        public Optional<String> command() {
            return Optional.empty();
        }

        /** The file was chosen already, and a changed one is another generation. */
        @Override
        public Extent extent() {
            return new Extent(Optional.empty(), Optional.empty(), Optional.of(""), file.generation());
        }
    }

    /**
     * A report of several files of a dataset.
     *
     * @param extent what it covers
     * @param commandId id of the command that requested it
     */
    record PeriodReport(String dataset, Extent extent, String commandId, Optional<String> form, Optional<Long> change)
            implements ReportScope {
        /** Of the rows that count now. */
        public PeriodReport(String dataset, Extent extent, String commandId, Optional<String> form) {
            this(dataset, extent, commandId, form, Optional.empty());
        }

        /** With the form that the contract names. */
        public PeriodReport(String dataset, Extent extent, String commandId) {
            this(dataset, extent, commandId, Optional.empty());
        }

        @Override
        public String reportId(String form) {
            return form + "-" + dataset + "-" + day(extent.from(), "begin") + "-" + day(extent.to(), "end") + "-"
                    + commandId;
        }

        @Override
        public Optional<FileRef> onFile() {
            return Optional.empty();
        }

        @Override
        public Optional<String> command() {
            return Optional.of(commandId);
        }

        private static String day(Optional<LocalDate> day, String otherwise) {
            return day.map(LocalDate::toString).orElse(otherwise);
        }
    }

    /**
     * A further revision of a file's report.
     *
     * @param texts what a person has typed, by the fields of the form
     */
    record AnnotatedReport(FileRef file, int revision, Map<String, String> texts, String commandId)
            implements ReportScope {
        @Override
        public String dataset() {
            return file.dataset();
        }

        @Override
        public String reportId(String form) {
            return form + "-" + file.key() + "-r" + revision;
        }

        @Override
        public Optional<FileRef> onFile() {
            return Optional.of(file);
        }

        @Override
        public Optional<String> command() {
            return Optional.of(commandId);
        }

        @Override
        public Extent extent() {
            return new Extent(Optional.empty(), Optional.empty(), Optional.of(""), revision);
        }
    }
}
