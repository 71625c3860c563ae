package io.landfall.deployer.status;

import static io.landfall.contract.internal.history.FileStatus.AMBER;

import io.landfall.contract.internal.check.CheckList;
import io.landfall.contract.internal.upgrade.audit.AuditList;
import io.landfall.contract.internal.upgrade.audit.LateAudit;
import io.landfall.contract.layout.FileRef;
import io.landfall.contract.layout.Layout;
import io.landfall.contract.ledger.FileReading;
import io.landfall.contract.ledger.LedgerEntry;
import io.landfall.contract.ledger.RowCounts;
import io.landfall.contract.message.Message;
import io.landfall.deployer.terminal.Terminal;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** A status as lines for people. */
public final class StatusPage {
    private final Terminal terminal;
    private final Instant now;

    public StatusPage(Terminal terminal, Instant now) {
        this.terminal = terminal;
        this.now = now;
    }

    public List<String> lines(SystemStatus status) {
        List<String> lines = new ArrayList<>();
        lines.add(terminal.strong("Processes"));
        for (ProcessStatus process : status.processes()) {
            lines.add(process(process));
            process.resting().ifPresent(why -> lines.add(" ".repeat(15) + why));
            process.problem().stream().flatMap(String::lines).forEach(line -> lines.add(problem(line)));
        }
        if (status.processes().isEmpty()) {
            lines.add("  none is reported as down or failing");
        }
        lines.add("");
        lines.add(terminal.strong("Job"));
        lines.add(job(status.job()));
        status.job().problem().ifPresent(problem -> lines.add(problem(problem)));
        status.upgrade()
                .ifPresent(reason ->
                        lines.add("  " + terminal.busy("the upgrade is unfinished: " + Terminal.plain(reason))));
        lines.add("");
        lines.add(terminal.strong("Files"));
        lines.addAll(files(status.files()));
        status.paused().forEach(paused -> lines.add(paused(paused)));
        lines.addAll(attention(status));
        if (!status.audits().isEmpty()) {
            lines.add("");
            lines.add(terminal.strong("Audit of earlier files"));
            status.audits().forEach(list -> lines.addAll(audited(list)));
        }
        if (!status.proposed().isEmpty()) {
            lines.add("");
            lines.add(terminal.strong("New datasets"));
            status.proposed().forEach(proposed -> lines.add("  " + proposed.inWords(terminal)));
        }
        if (!status.reports().isEmpty()) { // a swarm lists none, whatever its outbox has
            lines.add("");
            lines.add(terminal.strong("Reports in the outbox"));
        }
        status.reports()
                .forEach(report ->
                        lines.add("  %-9s %s".formatted(bytes(report.bytes()), Terminal.plain(report.path()))));
        status.problems().forEach(problem -> lines.add(terminal.bad(Terminal.plain(problem))));
        return lines;
    }

    private List<String> attention(SystemStatus status) {
        long waiting = status.questions().stream()
                .flatMap(question -> question.files().stream())
                .distinct()
                .count();
        long amber = Stream.concat(
                        status.files().stream().filter(StatusPage::isAmber).map(FileStatus::fileId),
                        status.doubts().stream()
                                .flatMap(doubt -> doubt.files().stream())
                                .map(FileRef::fileId))
                .distinct()
                .count();
        List<String> lines = new ArrayList<>();
        if (waiting + amber > 0) {
            lines.add("  " + terminal.busy(waiting + " waiting for an answer, " + amber + " amber"));
        }
        if (!status.questions().isEmpty() || !status.doubts().isEmpty()) {
            lines.add("");
            lines.add(terminal.strong("Questions"));
            status.questions().forEach(question -> question.lines(terminal).forEach(line -> lines.add("  " + line)));
            status.doubts().forEach(doubt -> doubt.amberLines(terminal).forEach(line -> lines.add("  " + line)));
        }
        return lines;
    }

    private List<String> audited(AuditList list) {
        List<String> lines = new ArrayList<>();
        String start = "  " + list.dataset() + ": ";
        for (LateAudit.Group group : LateAudit.Group.values()) {
            List<AuditList.Listed> files = list.of(group);
            if (files.isEmpty()) {
                continue;
            }
            String count = fileCount(files.size());
            lines.add(start
                    + switch (group) {
                        case LOST -> terminal.bad(count + " lost lines");
                        case ANSWERED -> terminal.busy("an answer left out lines of " + count);
                        case UNAUDITED -> terminal.busy(count + " could not be audited");
                    });
            files.forEach(file -> lines.add("    "
                    + Terminal.plain(file.file().name() + ": " + file.message())
                    + (file.waits() ? "; the file waits for a decision" : "")));
            if (list.readable(group) > 0) {
                lines.addAll(advice(list.dataset(), group));
            }
        }
        if (list.remaining() > 0) {
            lines.add(start + fileCount(list.remaining()) + " still to be audited");
        }
        return lines;
    }

    private static List<String> advice(String dataset, LateAudit.Group group) {
        return switch (group) {
            case LOST -> List.of("    To read them again: ./landfall reprocess " + dataset + " --lost-lines");
            case ANSWERED ->
                List.of(
                        "    To answer again: ./landfall reopen " + dataset + " --file <name>",
                        "    If the answers are right: ./landfall reprocess " + dataset + " --answered-lines");
            case UNAUDITED -> List.of();
        };
    }

    private static String fileCount(int files) {
        return files == 1 ? "1 file" : String.format(Locale.ROOT, "%,d files", files);
    }

    private static boolean isAmber(FileStatus file) {
        return file.current().filter(current -> current.state() == AMBER).isPresent();
    }

    /** What the state says beyond the stage. */
    private static String remarks(FileStatus file, FileStatus.Current current) {
        String state = switch (current.state()) {
            case COUNTS, WAITS, FAILED, COPY, WITHDRAWN, CORRECTION -> "";
            case AMBER -> "; amber";
            case COPY_OF_WITHDRAWN -> "; its content was withdrawn under another name";
            case RENAMED -> "; renamed";
            case REPLACED -> "; replaced";
            case LEFT_OUT -> "; left out";
            case EXPIRED -> "; expired";
        };
        boolean differs = current.rows() != file.rows().map(RowCounts::stored).orElse(0L);
        return state
                + (differs ? String.format(Locale.ROOT, "; rows that count: %,d", current.rows()) : "")
                + (current.gone() ? "; no longer in the folder" : "");
    }

    /** One file with its layout, the lines that were left out, its notes and answers, and its question. */
    public List<String> details(DatasetFiles dataset, LedgerEntry entry) {
        List<String> facts = new ArrayList<>();
        FileReading.of(entry).ifPresent(reading -> facts.addAll(Message.inEnglish(reading.lines())));
        if (entry.status() == LedgerEntry.Status.SEALED) {
            CheckList checks = new CheckList(entry.checks());
            checks.failures().forEach(failure -> facts.add("check failed: " + failure));
            checks.withoutFailures().ifAny().ifPresent(others -> facts.add("checks: " + others));
        }
        entry.codedNotes().stream()
                .filter(note -> !CheckList.isReason(note))
                .forEach(note -> facts.add("note: " + note));
        entry.allAnswers().forEach((question, choice) -> facts.add("answer to " + question + ": " + choice));
        List<String> lines =
                new ArrayList<>(List.of(file(dataset.status(entry), 0).strip()));
        facts.forEach(fact -> lines.add("  " + Terminal.plain(fact)));
        dataset.questions(entry.file().fileId()::equals).forEach(question -> lines.addAll(question.lines(terminal)));
        dataset.doubts(entry.file().fileId()::equals).forEach(doubt -> lines.addAll(doubt.amberLines(terminal)));
        return lines;
    }

    /** The rows of every file, one line each. */
    public List<String> files(List<FileStatus> files) {
        if (files.isEmpty()) {
            return List.of("  none");
        }
        Map<String, List<FileStatus>> collected = files.stream()
                .filter(StatusPage::isOneOfMany)
                .collect(Collectors.groupingBy(FileStatus::dataset, TreeMap::new, Collectors.toList()));
        List<FileStatus> others =
                files.stream().filter(file -> !isOneOfMany(file)).toList();
        int width = Stream.concat(others.stream().map(StatusPage::path), collected.keySet().stream())
                .mapToInt(String::length)
                .max()
                .orElse(0);
        List<String> lines = new ArrayList<>();
        collected.forEach((dataset, answers) -> lines.add("  %s  %s  %s: %s"
                .formatted(
                        padded(dataset, width),
                        terminal.good("sealed"),
                        answers.size() == 1 ? "1 input" : answers.size() + " inputs",
                        rows(answers.stream()
                                .flatMap(answer -> answer.rows().stream())
                                .reduce(RowCounts.NONE, RowCounts::plus)))));
        others.forEach(file -> lines.add(file(file, width)));
        return Collections.unmodifiableList(lines);
    }

    /** Whether the collector fetched it, and all went well. */
    private static boolean isOneOfMany(FileStatus file) {
        return FileRef.isCollected(file.name())
                && file.stage().equals("sealed")
                && file.message().isEmpty();
    }

    private String paused(PausedDataset paused) {
        return "  " + terminal.busy("paused") + " " + paused.dataset() + " since " + Terminal.plain(paused.since())
                + " by " + Terminal.plain(paused.by()) + "; ./landfall resume " + paused.dataset();
    }

    private String problem(String problem) {
        return "    " + terminal.bad(Terminal.plain(problem));
    }

    private String process(ProcessStatus process) {
        String word = process.resting().isPresent() && process.pid().isEmpty()
                ? "resting"
                : process.state().name().toLowerCase(Locale.ROOT);
        String state = "%-8s".formatted(word);
        String coloured = process.state() == ProcessStatus.State.RUNNING ? terminal.good(state) : terminal.bad(state);
        String line = "  %-12s %s".formatted(process.name(), coloured);
        if (process.pid().isEmpty()) {
            return line.stripTrailing();
        }
        return "%s pid %-8d %9s  up %-8s %s"
                .formatted(
                        line,
                        process.pid().get(),
                        process.memoryBytes().map(StatusPage::bytes).orElse(""),
                        process.since().map(this::age).orElse(""),
                        process.ports().stream().map(String::valueOf).collect(Collectors.joining(" ")))
                .stripTrailing();
    }

    private String job(JobStatus job) {
        String state = job.state().equals("RUNNING") ? terminal.good(job.state()) : terminal.bad(job.state());
        StringBuilder line = new StringBuilder("  " + state);
        job.since().ifPresent(since -> line.append(" for ").append(age(since)));
        if (job.id().isPresent()) {
            line.append(", ").append(job.restarts()).append(job.restarts() == 1 ? " restart" : " restarts");
            line.append(job.lastCheckpoint()
                    .map(time -> ", last checkpoint " + age(time) + " ago")
                    .orElse(", no checkpoint yet"));
        }
        job.lastFailure().ifPresent(failure -> line.append("\n  last failure: ").append(Terminal.plain(failure)));
        return line.toString();
    }

    private String file(FileStatus file, int width) {
        String state = switch (file.stage()) {
            case "sealed" ->
                file.message().isEmpty() && !isAmber(file) ? terminal.good("sealed") : terminal.bad("sealed");
            case "failed" -> terminal.bad("failed");
            case "duplicate", "correction", "withdrawn" -> terminal.good(file.stage());
            default -> terminal.busy(file.stage());
        };
        String generation = file.generation() == 1 ? "" : " (generation " + file.generation() + ")";
        String remarks = file.current().map(current -> remarks(file, current)).orElse("");
        String introduction = file.stage().equals("waiting") ? "for " : "";
        String detail = Stream.of(file.message(), file.rows().map(StatusPage::rows))
                .flatMap(Optional::stream)
                .map(Terminal::plain)
                .collect(Collectors.joining(": ", introduction, ""));
        return "  %s  %s  %s%s"
                .formatted(padded(path(file), width), state, (detail + remarks).replaceFirst("^; ", ""), generation)
                .stripTrailing();
    }

    public static String rows(RowCounts rows) {
        String text = String.format(
                Locale.ROOT,
                "%,d rows read, %,d stored, %,d quarantined",
                rows.read(),
                rows.stored(),
                rows.quarantined());
        return rows.skipped() == 0 ? text : text + String.format(Locale.ROOT, ", %,d skipped", rows.skipped());
    }

    private static String path(FileStatus file) {
        return Terminal.plain(
                file.dataset().equals(Layout.NO_DATASET)
                        ? file.name() + " (no dataset)"
                        : file.dataset() + "/" + file.name());
    }

    private static String padded(String text, int width) {
        return text + " ".repeat(Math.max(0, width - text.length()));
    }

    private static String bytes(long bytes) {
        if (bytes < 1024 * 1024) {
            return String.format(Locale.ROOT, "%.1f KB", bytes / 1024.0);
        }
        return String.format(Locale.ROOT, "%.1f MB", bytes / 1024.0 / 1024.0);
    }

    private String age(Instant since) {
        Duration age = Duration.between(since, now);
        long seconds = Math.max(0, age.toSeconds());
        if (seconds < 60) {
            return seconds + " s";
        }
        if (seconds < 3600) {
            return seconds / 60 + " min";
        }
        return seconds < 86_400 ? seconds / 3600 + " h " + seconds / 60 % 60 + " min" : seconds / 86_400 + " d";
    }
}
