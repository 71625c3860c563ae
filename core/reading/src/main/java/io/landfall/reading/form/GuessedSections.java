package io.landfall.reading.form;

import io.landfall.format.record.Row;
import io.landfall.format.sheet.Sheet;
import io.landfall.format.value.Vocabulary;
import io.landfall.format.value.Vocabulary.Meaning;
import io.landfall.reading.row.Frame;
import io.landfall.reading.title.Title;
import io.landfall.reading.title.TitleRoles;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/** Says which parts of a workbook are the sections of one form, without a contract. */
public final class GuessedSections {

    private GuessedSections() {}

    /**
     * One section.
     *
     * @param forms its pages in each filled form; sheets may be the forms of several months or senders
     */
    public record Section(List<List<FormPart>> forms) {

        public FormPart first() {
            return forms.get(0).get(0);
        }

        /** Adds a part if it is a further page, or the same section of another filled form. */
        private boolean takes(FormPart part) {
            List<FormPart> last = forms.get(forms.size() - 1);
            boolean isAlike = part.hasSingleValues()
                    ? first().hasSingleValues()
                    : part.keys().equals(first().keys()) && isNumberedAlike(part, first());
            if (!isAlike) {
                return false;
            }
            if (last.stream().allMatch(page -> Collections.disjoint(page.lines(), part.lines()))) {
                last.add(part);
            } else {
                forms.add(new ArrayList<>(List.of(part)));
            }
            return true;
        }

        private boolean repeatsOnOneSheet() {
            return forms.stream().map(pages -> pages.get(0).sheet()).distinct().count() < forms.size();
        }
    }

    /** In their order, with the single values last; none unless the workbook is evidently a form with several, or with one that is not all of it. */
    public static List<Section> of(FormBook book) {
        Set<Sheet> evident = book.parts().stream()
                .filter(part -> part.isEvident() && (!part.hasSingleValues() || part.first() == 1))
                .map(FormPart::sheet)
                .collect(Collectors.toSet());
        List<Section> sections = new ArrayList<>();
        for (FormPart part : book.parts()) {
            if (evident.contains(part.sheet())
                    && !part.lines().isEmpty()
                    && part.fields().size() > part.naming().size()
                    && sections.stream().noneMatch(section -> section.takes(part))) {
                sections.add(new Section(new ArrayList<>(List.of(new ArrayList<>(List.of(part))))));
            }
        }
        sections.sort(Comparator.comparing(section -> section.first().hasSingleValues()));
        // A summary beside the sheets of months or senders is no section of them.
        boolean isForm = (sections.size() > 1
                        || (sections.size() == 1
                                && needsWholeBook(book, sections.get(0).first())))
                && book.tooLong().isEmpty()
                && sections.stream().noneMatch(Section::repeatsOnOneSheet)
                && sections.stream()
                                .map(section -> section.forms().size())
                                .distinct()
                                .count()
                        == 1
                && sections.stream().map(Section::first).anyMatch(part -> isOfForm(book, part, sections));
        return isForm ? sections : List.of();
    }

    /** Whether a form of one table has tables of particulars, or its period or sender elsewhere than above the table. */
    private static boolean needsWholeBook(FormBook book, FormPart part) {
        Title own = new Title(part.above());
        Title whole = book.title(part, title(book, part));
        return book.hasParticulars()
                || (TitleRoles.senders(own).isEmpty()
                        && !TitleRoles.senders(whole).isEmpty())
                || (TitleRoles.period(own).isEmpty() && TitleRoles.period(whole).isPresent());
    }

    /** The rows that name the period of a part, and if possible its sender. */
    public static List<Row> title(FormBook book, FormPart part) {
        return book.titleRows(
                part,
                title -> 2 * TitleRoles.period(title).stream().count()
                        + (TitleRoles.senders(title).isEmpty() ? 0 : 1));
    }

    private static boolean isOfForm(FormBook book, FormPart part, List<Section> all) {
        if (part.hasSingleValues()) {
            return false;
        }
        List<Row> title = title(book, part);
        boolean hasCodes = part.names().stream().anyMatch(PartRows::namesLineCodes);
        boolean hasSender = !TitleRoles.senders(book.title(part, title)).isEmpty();
        boolean hasCaption = PartRows.namesSection(part.name());
        return FormHead.of(new Frame(title, part.header(), part.numbering(), part.names(), part.body()))
                        .isPresent()
                || (hasSender && hasCodes && !countsRows(part))
                || (hasSender && hasCaption && all.stream().noneMatch(other -> areOneList(part, other.first())))
                || (hasCodes && (hasCaption || !part.numbering().isEmpty()));
    }

    /** An invoice or a journal numbers its rows, too: 1, 2, 3 under a header such as "Line no". */
    private static boolean countsRows(FormPart part) {
        List<String> codes = part.code().stream()
                .filter(field ->
                        !Vocabulary.occursIn(Meaning.LINE_CODE, part.names().get(field)))
                .flatMap(field ->
                        part.rows().stream().filter(row -> !row.isBlank(field)).map(row -> row.text(field)))
                .toList();
        return !codes.isEmpty()
                && IntStream.range(0, codes.size()).allMatch(at -> codes.get(at).equals(String.valueOf(at + 1)));
    }

    /** An estimate repeats its header under each caption, above other items. */
    private static boolean areOneList(FormPart part, FormPart other) {
        return part.keys().equals(other.keys()) && Collections.disjoint(part.lines(), other.lines());
    }

    /** Equal headers are different sections only under captions such as "Section 1" and "Section 2", or "(2000)" and "(2003)". */
    public static boolean isNumberedAlike(FormPart part, FormPart other) {
        Optional<String> own = PartRows.tableNumber(part.caption());
        Optional<String> others = PartRows.tableNumber(other.caption());
        if (own.isPresent() && others.isPresent()) {
            return own.equals(others);
        }
        return !PartRows.isCaption(part.name())
                || !PartRows.isCaption(other.name())
                || number(part.name()).equals(number(other.name()));
    }

    private static String number(String caption) {
        return caption.replaceFirst("(?s)^\\D*?(\\d+(\\.\\d+)*|\\b[IVX]+\\b).*", "$1");
    }
}
