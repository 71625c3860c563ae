package io.landfall.bot.report;

import io.landfall.bot.database.Transaction;
import io.landfall.contract.command.Argument;
import io.landfall.contract.command.Request;
import io.landfall.contract.command.Verb;
import io.landfall.contract.event.EventData.ReportReady;
import java.util.Map;
import java.util.TreeMap;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/** The commands that make reports again. Reports with equal requests are revisions of each other. */
final class ReportRequests {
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
                .flatMap(id -> transaction.first(
                        "select arguments from command_record where command_id = ? and arguments <> ''",
                        row -> read(row.getString(1)).with(Argument.FORM, report.form()),
                        id))
                .orElse(request.with(Argument.FROM, report.from()).with(Argument.TO, report.to()));
    }

    /** The pattern that matches one name only. */
    static String pattern(String name) {
        return "{" + name.replaceAll("[\\\\*?\\[\\]{},]", "\\\\$0") + "}";
    }

    private static Request read(String recorded) {
        Map<String, String> arguments = new TreeMap<>();
        BETWEEN_ARGUMENTS
                .splitAsStream(recorded)
                .map(argument -> argument.split("=", 2))
                .forEach(argument -> arguments.put(argument[0], argument[1]));
        arguments.remove(Argument.REVISION.key());
        return new Request(Verb.REPORT, arguments);
    }
}
