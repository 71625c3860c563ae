package io.landfall.history.decision;

import io.landfall.contract.internal.history.Doubt;
import io.landfall.contract.internal.history.Doubt.Answer;
import io.landfall.contract.internal.history.Doubt.Option;
import io.landfall.contract.internal.history.Version;
import io.landfall.rows.series.By;
import java.io.IOException;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Scripts answer by the name or number of a choice, so a file that waits under a contract without a series offers those of 1.1. */
final class ReleasedChoices {
    private static final List<Answer> ABOUT_REPLACING =
            List.of(Answer.REPLACE, Answer.ADD, Answer.REFUSE, Answer.UPDATE);
    private static final List<Answer> ABOUT_STORING =
            List.of(Answer.REFUSE, Answer.STORE, Answer.REPLACE, Answer.UPDATE);

    /** All other endings stand for delimited text. */
    private static final Pattern FORMAT =
            Pattern.compile(".*\\.(xlsx|xlsm|xls|ods|htm|xml|dbf|json)l?(\\.(gz|zst|bz2|zip))?");

    private ReleasedChoices() {}

    /** The doubt of a version with its options in the order of 1.1, and further ones after those. */
    static Doubt of(Doubt doubt, Version version, List<Finding> findings, VersionRows rows) throws IOException {
        boolean isSecondFormat = doubt.topic() == Doubt.Topic.REPEATS && isSecondFormat(version, findings, rows);
        List<Answer> order = isSecondFormat || findings.get(0).isOnlyAccepted() ? ABOUT_STORING : ABOUT_REPLACING;
        List<Option> options = doubt.options().stream()
                .map(option -> new Option(named(option.answer(), isSecondFormat), option.effect()))
                .sorted(Comparator.comparingInt(option -> order.indexOf(option.answer())))
                .toList();
        return new Doubt(
                doubt.topic(),
                doubt.scope(),
                doubt.text(),
                doubt.others(),
                doubt.foreign(),
                options,
                named(doubt.recommended(), isSecondFormat),
                doubt.recommendsNone());
    }

    private static Answer named(Answer answer, boolean isSecondFormat) {
        return isSecondFormat && answer == Answer.ADD ? Answer.STORE : answer;
    }

    private static boolean isSecondFormat(Version version, List<Finding> findings, VersionRows rows)
            throws IOException {
        long count = version.stored().rows();
        for (Finding finding : findings) {
            Version other = finding.other();
            if (other.stored().rows() == count
                    && !format(other).equals(format(version))
                    && rows.compare(version, other, By.VALUES).mine().sizeAmong(count) == count) {
                return true;
            }
        }
        return false;
    }

    private static String format(Version version) {
        Matcher name = FORMAT.matcher(version.name().toLowerCase(Locale.ROOT));
        return name.matches() ? name.group(1).replace("xlsm", "xlsx") : "csv";
    }
}
