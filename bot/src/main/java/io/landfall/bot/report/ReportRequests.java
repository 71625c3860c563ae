package io.landfall.bot.report;

import io.landfall.bot.state.database.Transaction;
import io.landfall.contract.command.Argument;
import io.landfall.contract.command.Request;
import io.landfall.contract.command.Verb;
import io.landfall.contract.event.EventData.ReportReady;
import java.time.Instant;
import java.time.LocalDate;
import java.time.format.DateTimeParseException;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/** The commands that make reports again. Reports with equal requests are revisions of each other. */
public final class ReportRequests {
    private static final Pattern BETWEEN_ARGUMENTS = Pattern.compile(
            Verb.REPORT.arguments().stream().map(Argument::key).collect(Collectors.joining("|", " (?=(?:", ")=)")));

    private ReportRequests() {}

    /** What a report was asked for with, with its form and without its revision; its days, if its command is not known. */
    static Request of(Transaction transaction, ReportReady report) {
        Request request = Verb.REPORT.with(Argument.DATASET, report.dataset()).with(Argument.FORM, report.form());
        if (report.file().isPresent()) {
            return request.with(Argument.FILES, pattern(report.file().get().name()));
        }
        return report.commandId()
                .flatMap(id -> recorded(transaction, id))
                .map(given -> given.with(Argument.FORM, report.form()))
                .orElse(
                        report.undated()
                                ? request
                                : request.with(Argument.FROM, report.from()).with(Argument.TO, report.to()));
    }

    /** Whether a command is known to have left the choice of the form to the dataset. */
    static boolean namesNoForm(Transaction transaction, String commandId) {
        return recorded(transaction, commandId)
                .filter(request -> request.find(Argument.FORM).isEmpty())
                .isPresent();
    }

    private static Optional<Request> recorded(Transaction transaction, String commandId) {
        return transaction.first(
                "select arguments from command_record where command_id = ? and arguments <> ''",
                row -> read(row.getString(1)),
                commandId);
    }

    /** A report that is not made yet. */
    public record Waiting(Map<String, String> arguments, Instant since) {
        /** As it was given, which the service has not checked yet; empty if it was not. */
        public String get(Argument<?> argument) {
            return arguments.getOrDefault(argument.key(), "");
        }

        /** Empty if it is missing or no day. */
        public Optional<LocalDate> day(Argument<?> argument) {
            try {
                return Optional.of(LocalDate.parse(get(argument)));
            } catch (DateTimeParseException e) {
                return Optional.empty(); // the service refuses a wrong one
            }
        }
    }

    /** The reports that were asked for since a time and have no answer yet, the newest first. */
    static List<Waiting> waiting(Transaction transaction, Instant since) {
        return transaction
                .query(
                        "select arguments, asked_at from command_record where asked_at > ? and verb = ? and outcome is null"
                                + " and arguments like '%dataset=%' order by asked_at desc, command_id",
                        row -> Map.entry(
                                row.getString(1),
                                Transaction.instant(row, "asked_at").orElseThrow()),
                        since,
                        Verb.REPORT.word())
                .stream()
                .map(row -> new Waiting(arguments(row.getKey()), row.getValue()))
                .filter(waiting -> waiting.get(Argument.REVISED).isEmpty())
                .toList();
    }

    /** The pattern that matches one name only. */
    public static String pattern(String name) {
        return pattern(List.of(name));
    }

    /** The pattern that matches these names only. */
    public static String pattern(List<String> names) {
        return names.stream()
                .map(name -> name.replaceAll("[\\\\*?\\[\\]{},]", "\\\\$0"))
                .collect(Collectors.joining(",", "{", "}"));
    }

    private static Request read(String recorded) {
        return new Request(Verb.REPORT, arguments(recorded));
    }

    private static Map<String, String> arguments(String recorded) {
        Map<String, String> arguments = new TreeMap<>();
        BETWEEN_ARGUMENTS
                .splitAsStream(recorded)
                .map(argument -> argument.split("=", 2))
                .forEach(argument -> arguments.put(argument[0], argument[1]));
        arguments.remove(Argument.REVISION.key());
        return arguments;
    }
}
