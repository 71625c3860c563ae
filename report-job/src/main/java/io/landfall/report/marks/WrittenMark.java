package io.landfall.report.marks;

import io.landfall.contract.internal.formula.FormulaException;
import io.landfall.contract.message.Message;
import io.landfall.report.template.Mark;
import io.landfall.report.template.Placeholder;
import io.landfall.report.template.TemplateText;
import io.landfall.totals.mark.FormMark;
import io.landfall.totals.mark.MarkFormat;
import io.landfall.totals.mark.MarkParser;
import io.landfall.totals.mark.MarkWord;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * A mark where it stands.
 *
 * @param name of the column or chart that takes its place
 * @param meaning empty if it is wrong, or if it names a query, as the marks of forms with SQL do
 */
record WrittenMark(
        String name,
        TemplateText in,
        int start,
        int end,
        Optional<FormMark> meaning,
        Optional<MarkFormat> format,
        Optional<Message> mistake) {

    /** A mark, or else the half of one. */
    private static final Pattern MARK =
            Pattern.compile("(?s)\\{\\{(?!\\{)(?<whole>(?:(?!\\{\\{|}}).)*+)}}|\\{\\{[^{}]{0,60}}?|\\{?[^{}]{0,60}}}");

    /** All marks of some texts, in their order. */
    static List<WrittenMark> in(List<TemplateText> texts, MarkParser parser) {
        List<WrittenMark> marks = new ArrayList<>();
        for (TemplateText text : texts) {
            Matcher found = MARK.matcher(text.text());
            while (found.find()) {
                WrittenMark mark = new WrittenMark(
                        "_mark" + marks.size(),
                        text,
                        found.start(),
                        found.end(),
                        Optional.empty(),
                        Optional.empty(),
                        Optional.empty());
                marks.add(
                        found.group("whole") == null ? mark.wrong(Message.of("own-form.braces")) : mark.parsed(parser));
            }
        }
        return marks;
    }

    private WrittenMark parsed(MarkParser parser) {
        if (query().isPresent()) {
            return this;
        }
        try {
            FormMark parsed = parser.parse(inner());
            return parsed instanceof FormMark.Formatted formatted
                    ? new WrittenMark(
                            name,
                            in,
                            start,
                            end,
                            Optional.of(formatted.mark()),
                            Optional.of(formatted.format()),
                            mistake)
                    : new WrittenMark(name, in, start, end, Optional.of(parsed), format, mistake);
        } catch (FormulaException e) {
            return wrong(e.mistake().message());
        }
    }

    WrittenMark wrong(Message reason) {
        return new WrittenMark(name, in, start, end, Optional.empty(), format, Optional.of(reason));
    }

    String text() {
        return in.text().substring(start, end);
    }

    String inner() {
        return text().replaceAll("^\\{+|}+$", "");
    }

    Optional<String> query() {
        return Placeholder.in(text()).stream()
                .map(Placeholder::query)
                .findFirst()
                .or(() -> section().or(() -> Mark.ofColumn(text())).map(Mark::query));
    }

    Optional<Mark> section() {
        return Mark.in(text()).stream().findFirst();
    }

    /** Its meaning, if that is of a kind. */
    <T extends FormMark> Stream<T> as(Class<T> kind) {
        return meaning.stream().filter(kind::isInstance).map(kind::cast);
    }

    boolean is(Class<? extends FormMark> kind) {
        return meaning.filter(kind::isInstance).isPresent();
    }

    boolean is(MarkWord word) {
        return meaning.equals(Optional.of(new FormMark.Fact(word)));
    }
}
