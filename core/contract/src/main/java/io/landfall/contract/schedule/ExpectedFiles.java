package io.landfall.contract.schedule;

import io.landfall.contract.text.Glob;
import java.time.LocalDate;
import java.time.format.DateTimeFormatter;
import java.util.Collection;
import java.util.List;
import java.util.Locale;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Files of one sender that each delivery must have.
 *
 * @param name a glob, in which a pattern such as {@code {yyyy-MM-dd}} stands for the delivery's first day. Files without a
 *     date in their names belong to the delivery during which they arrived
 * @param count how many there must be
 * @param sender who sends them, for people; may be empty
 */
public record ExpectedFiles(String name, int count, String sender) {
    /** One file of any name. */
    public static final ExpectedFiles ANY = new ExpectedFiles("**", 1, "");

    private static final Pattern DATE = Pattern.compile("\\{([yMd][yMd._-]*)}");

    /** The name with the date of a delivery. */
    public String in(Delivery delivery) {
        return on(delivery.from());
    }

    /**
     * The name with a date.
     *
     * @throws IllegalArgumentException if a pattern has a mistake
     */
    public String on(LocalDate day) {
        return DATE.matcher(name)
                .replaceAll(date -> Matcher.quoteReplacement(
                        DateTimeFormatter.ofPattern(date.group(1), Locale.ROOT).format(day)));
    }

    /** Those that are there, of all files of the dataset. */
    public List<ArrivedFile> in(Delivery delivery, Collection<ArrivedFile> files) {
        boolean isDated = DATE.matcher(name).find();
        Glob glob = Glob.of(in(delivery));
        return files.stream()
                .filter(file -> glob.matches(file.name()))
                .filter(file -> isDated
                        || (file.at().isAfter(delivery.dueBefore())
                                && !file.at().isAfter(delivery.due())))
                .toList();
    }
}
