package io.landfall.bot.status;

import io.javalin.http.Context;
import io.landfall.bot.state.database.Transaction;
import io.landfall.bot.state.person.CommandRecords;
import io.landfall.contract.text.UntrustedText;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Objects;

/**
 * A page of the record of commands.
 *
 * @param people everyone who has given one
 * @param by the chosen one of them, or empty
 * @param text what is searched for, or empty
 * @param from how many newer commands match
 * @param next where the next page begins; 0 if this is the last one
 */
public record CommandList(
        List<CommandRecords.Recorded> commands, List<String> people, String by, String text, int from, int next) {
    private static final int PAGE = 20;
    private static final int MAX_TEXT_LENGTH = 200;

    static CommandList read(Transaction transaction, CommandRecords records, Context context) {
        String by = parameter(context, "by");
        String text = parameter(context, "q");
        String skipped = parameter(context, "from");
        int from = skipped.matches("\\d{1,8}") ? Integer.parseInt(skipped) : 0;
        List<CommandRecords.Recorded> found = records.newest(transaction, by, text, from, PAGE + 1);
        return new CommandList(
                found.stream().limit(PAGE).toList(),
                records.people(transaction),
                by,
                text,
                from,
                found.size() > PAGE ? from + PAGE : 0);
    }

    private static String parameter(Context context, String name) {
        return UntrustedText.line(Objects.toString(context.queryParam(name), "").strip(), MAX_TEXT_LENGTH);
    }

    /** The address of another page with the same filter. */
    public String address(int begin) {
        return "/system?by=" + URLEncoder.encode(by, StandardCharsets.UTF_8) + "&q="
                + URLEncoder.encode(text, StandardCharsets.UTF_8) + "&from=" + begin + "#commands";
    }
}
