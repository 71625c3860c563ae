package io.landfall.reading.form;

import io.landfall.format.record.Row;
import io.landfall.format.sheet.Sheet;
import io.landfall.format.value.Vocabulary;
import io.landfall.reading.row.CellKind;
import io.landfall.reading.row.HeaderKey;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;

/**
 * Splits a sheet of a form into its tables, without a contract. A table begins where words stand above the figures of the next line.
 * The rows between two tables belong to the second from its caption on, and otherwise to the first.
 */
final class SheetParts {

    private static final int MAX_HEADER_ROWS = 6;

    private final Sheet sheet;
    private final List<Row> rows;
    private final List<FormPart> parts = new ArrayList<>();

    /** The rows of the open part, by their indexes: where it begins, its header, its body, and the end of its last line. */
    private int start;

    private int top;
    private int bottom;
    private int body;
    private int end;
    private boolean isOpen;

    private SheetParts(Sheet sheet, List<Row> rows) {
        this.sheet = sheet;
        this.rows = rows;
    }

    /** The parts from top to bottom, with the tables of {@link Particulars}; none if the sheet has no table. No row may be blank. */
    static List<FormPart> of(Sheet sheet, List<Row> rows) {
        return new SheetParts(sheet, rows).split();
    }

    private List<FormPart> split() {
        for (int at = 0; at < rows.size(); at++) {
            Row row = rows.get(at);
            if (addsNumberedValue(at)) {
                continue;
            }
            boolean isNumbered = at > 0 && PartRows.isNumbering(rows.get(at - 1)) && PartRows.label(row) >= 0;
            if ((!isNumbered && !isLine(at)) || beginsTable(at)) {
                continue;
            }
            if (isOpen && !isBelowSignature(at) && !isParticularBelow(at)) {
                addLine(at);
            }
        }
        close(rows.size());
        List<FormPart> all = new ArrayList<>();
        for (int at = 0; at < parts.size(); at++) {
            int last = at + 1 < parts.size() ? parts.get(at + 1).first() - 1 : sheet.lastLine();
            all.add(parts.get(at).endingAt(beforeFooter(parts.get(at), last)));
        }
        return all;
    }

    private boolean isLine(int at) {
        return PartRows.isLine(rows.get(at)) && !endsHeader(at);
    }

    /**
     * Whether a row stands between the header of the line codes and the numbers of the columns, or is that header. Its numbers, such as
     * ages or grades, name columns.
     */
    private boolean endsHeader(int at) {
        if (at + 1 >= rows.size() || !PartRows.isNumbering(rows.get(at + 1))) {
            return false;
        }
        for (int upper = at; upper >= Math.max(end, at + 1 - MAX_HEADER_ROWS); upper--) {
            Row row = rows.get(upper);
            if (row.texts().stream().anyMatch(PartRows::namesLineCodes)) {
                int label = PartRows.label(row);
                return label >= 0 && rows.subList(upper + 1, at + 1).stream().allMatch(lower -> lower.isBlank(label));
            }
        }
        return false;
    }

    /** The last line of a part. Signatures, particulars or a further caption are cut off if they would be read as a row. */
    private int beforeFooter(FormPart part, int last) {
        long lastOfBody = part.body().get(part.body().size() - 1).line();
        List<Row> footer = rows.stream()
                .filter(row -> row.line() > lastOfBody && row.line() <= last)
                .dropWhile(row ->
                        !PartRows.isSignature(row) && !PartRows.hasTableNumber(row) && !Particulars.beginWith(row))
                .toList();
        if (isLikeLines(footer, part)) {
            return (int) footer.get(0).line() - 1;
        }
        boolean isLikeRow = footer.stream()
                .anyMatch(row -> row.filled() > 1
                        && (PartRows.hasTableNumber(row)
                                || Particulars.beginWith(row)
                                || (row.isBlank(part.label()) && PartRows.isLine(row))));
        return isLikeRow ? (int) footer.get(0).line() - 1 : last;
    }

    /** Whether several rows fill the column of the codes and further ones, as post, name and telephone do above their captions. */
    private static boolean isLikeLines(List<Row> footer, FormPart part) {
        return part.code().stream()
                        .flatMap(code -> footer.stream()
                                .filter(row -> row.isBlank(part.label()) && !row.isBlank(code) && row.filled() > 1))
                        .count()
                > 2;
    }

    /** A figure with a number such as "(1001)" before its label or above it is a single value, also on a sheet without a table. */
    private boolean addsNumberedValue(int at) {
        Row row = rows.get(at);
        boolean isBelowNumber = at > end && PartRows.hasTableNumber(rows.get(at - 1));
        if (!(isBelowNumber || PartRows.hasTableNumber(row))
                || !PartRows.isLine(row)
                || PartRows.namesLines(row)
                || !PartRows.isSingleValue(row)
                || PartRows.fields(row, CellKind.NUMBER).count() > 1) {
            return false;
        }
        if (!isOpen || top < bottom || isBelowNumber || beginsSingleValues(at)) {
            int from = isBelowNumber ? at - 1 : at;
            close(from);
            open(isOpen ? from : 0, at, at, at);
        }
        end = at + 1;
        return true;
    }

    /** A telephone number or a date among the signatures is no figure. A line may begin like a signature, such as "Director". */
    private boolean isBelowSignature(int at) {
        return (at > end || isAfterGap(at) || top == bottom)
                && rows.subList(end, at + 1).stream().anyMatch(PartRows::isSignature)
                && !PartRows.isMemo(rows.get(at))
                && (top == bottom || !hasCode(rows.get(at)))
                && (PartRows.fields(rows.get(at), CellKind.NUMBER).count() <= 2
                        || rows.get(at).isBlank(part(end).label()));
    }

    /** A code such as «ИНН» that stands apart from the lines is not one of them. */
    private boolean isParticularBelow(int at) {
        return ((at > end || isAfterGap(at) || top == bottom) && Particulars.areAllOf(rows.get(at)))
                || rows.subList(Math.max(end, at - 2), at).stream().anyMatch(Particulars::isHeader);
    }

    private void addLine(int at) {
        Row row = rows.get(at);
        if (PartRows.isLine(row) && PartRows.isSingleValue(row) && beginsSingleValues(at)) {
            int from = captionStart(at);
            close(from);
            open(from, at, at, at);
        }
        end = at + 1;
    }

    /** Single values with their figures in other columns are parts of their own. */
    private boolean beginsSingleValues(int at) {
        Row row = rows.get(at);
        if (top == bottom) {
            return !PartRows.fieldsOfSingleValue(row).equals(PartRows.fieldsOfSingleValue(rows.get(body)));
        }
        boolean isMemo = rows.subList(end, at + 1).stream().anyMatch(PartRows::isMemo);
        boolean isApart = IntStream.rangeClosed(end, at).anyMatch(this::isAfterGap);
        if (!(isMemo || isApart) || hasCode(row) || (!isMemo && endsTable(row))) {
            return false;
        }
        return part(end).code().isPresent() ? isMemo || isApart : isMemo && isApart;
    }

    /** Whether a row below a gap is still of the open table: a bare total, or a line with figures in two of its columns. */
    private boolean endsTable(Row row) {
        FormPart table = part(end);
        return PartRows.isBareTotal(row)
                || PartRows.fields(row, CellKind.NUMBER)
                                .filter(field -> table.fields().contains(field)
                                        && !table.naming().contains(field))
                                .count()
                        > 1;
    }

    /** Whether a row has a code in the open table. Apart from the table, a lone number is a code only if it may follow the last one. */
    private boolean hasCode(Row row) {
        Optional<Integer> field = part(end).code().filter(each -> row.text(each).matches(".*\\d.*"));
        Row last = rows.get(end - 1);
        if (field.isEmpty() || row.filled() > 2 || row.line() == last.line() + 1) {
            return field.isPresent();
        }
        String code = row.text(field.get());
        String before = last.text(field.get());
        return !PartRows.isMemo(row)
                && !PartRows.isSignature(row)
                && code.length() == before.length()
                && code.compareTo(before) > 0;
    }

    private boolean isAfterGap(int at) {
        return at > 0 && rows.get(at).line() > rows.get(at - 1).line() + 1;
    }

    /** Opens a table if a header stands between the last line and this one. */
    private boolean beginsTable(int at) {
        Row line = rows.get(at);
        int low = at - 1;
        while (low >= end
                && !endsHeader(low)
                && !isLine(low)
                && (PartRows.isNumbering(rows.get(low)) || !PartRows.isHeaderOf(rows.get(low), line))) {
            low--;
        }
        if (low < end || isLine(low)) {
            return false;
        }
        int high = headerStart(low, PartRows.label(line));
        int first = PartRows.isNumbering(rows.get(low + 1)) ? low + 2 : low + 1;
        List<Row> header = rows.subList(high, low + 1);
        boolean isEvident = first > low + 1
                || header.stream().anyMatch(PartRows::namesLines)
                || rows.subList(Math.max(end, high - MAX_HEADER_ROWS), high).stream()
                        .anyMatch(row -> PartRows.isCaption(row.texts().get(0)));
        if (header.stream().mapToInt(Row::filled).sum() < 2 || !(isEvident || isPlainHeader(high, low, at))) {
            return false;
        }
        int from = isOpen ? captionStart(high) : 0;
        close(from);
        open(from, high, low + 1, first);
        end = at + 1;
        return true;
    }

    /** A header without the words of a form stands apart, above several lines. Pairs at the top of a sheet are its title. */
    private boolean isPlainHeader(int high, int low, int line) {
        Row first = rows.get(high);
        return line + 1 < rows.size()
                && PartRows.isLine(rows.get(line + 1))
                && !first.texts().get(0).endsWith(":")
                && (isOpen
                        ? IntStream.rangeClosed(end, high).anyMatch(this::isAfterGap) && (first.filled() > 1)
                        : first.filled() + (low - high) > 2);
    }

    /** A header reaches up to the name of the labels, and to groups above that. */
    private int headerStart(int low, int label) {
        int high = low;
        while (high > end && low - high + 1 < MAX_HEADER_ROWS) {
            Row upper = rows.get(high - 1);
            int line = (int) rows.get(high).line();
            boolean isMerged =
                    sheet.merges().stream().anyMatch(merge -> merge.top() == upper.line() && merge.bottom() >= line);
            boolean isNamed = rows.subList(high, low + 1).stream().anyMatch(row -> !row.isBlank(label));
            boolean isGroups = upper.filled() > 1 || (upper.isBlank(label) && upper.isBlank(0) && !isRemark(upper));
            if (PartRows.isLine(upper)
                    || !(isMerged
                            || (!isAfterGap(high)
                                    && isGroups
                                    && (!isNamed
                                            || (upper.isBlank(label) && upper.isBlank(0) && upper.filled() > 1))))) {
                break;
            }
            high--;
        }
        return high;
    }

    /** Such as the unit above the right corner of a table. */
    private static boolean isRemark(Row row) {
        String text = row.texts().get(0);
        return text.startsWith("(") || text.contains(":") || Vocabulary.isUnit(text);
    }

    /** The first row that belongs to a header below the open part: its caption, or else the texts that touch it. */
    private int captionStart(int header) {
        for (int at = end; at < header; at++) {
            if (PartRows.isCaption(rows.get(at).texts().get(0)) && (isAfterGap(at) || at >= header - 2)) {
                return at;
            }
        }
        int from = header;
        while (from > end
                && (rows.get(from - 1).filled() == 1 || PartRows.hasTableNumber(rows.get(from - 1)))
                && !PartRows.isSignature(rows.get(from - 1))
                && (from == header || !isAfterGap(from))) {
            from--;
        }
        return from == end && !isAfterGap(from) && from < header ? header - 1 : from;
    }

    private void open(int from, int headerTop, int headerEnd, int firstLine) {
        // Tables of particulars at the top of a sheet belong to its title.
        start = parts.stream().allMatch(Particulars::areAllOf) ? 0 : from;
        top = headerTop;
        bottom = headerEnd;
        body = firstLine;
        isOpen = true;
    }

    /** The last lines of a table may have neither codes nor figures. */
    private void close(int next) {
        if (isOpen) {
            int last = end;
            while (top < bottom && last < next && !isAfterGap(last) && !PartRows.isSignature(rows.get(last))) {
                last++;
            }
            parts.add(part(last));
        }
    }

    private FormPart part(int last) {
        return new FormPart(
                sheet,
                start == 0 ? 1 : (int) rows.get(start).line(),
                sheet.lastLine(),
                rows.subList(start, top),
                rows.subList(top, bottom),
                rows.subList(bottom, body),
                rows.subList(body, last),
                numberedCaption(rows.subList(start, top)));
    }

    /** Tables for adults and children may differ only in a number such as "(2003)" below the caption. */
    private String numberedCaption(List<Row> above) {
        String caption = caption(above);
        int at = above.size() - 1;
        while (at >= 0 && !PartRows.hasTableNumber(above.get(at))) {
            at--;
        }
        if (at < 0 || top == bottom) {
            return caption;
        }
        if (caption.isEmpty() && at == 1) {
            caption = HeaderKey.tidy(above.get(0).texts().get(0));
        }
        String number = PartRows.tableNumber(above.get(at).texts().get(0)).orElseThrow();
        return caption.contains(number) ? caption : (caption + " " + number).strip();
    }

    /** At the top of a sheet, only the words of a caption distinguish it from the title of the form. */
    private String caption(List<Row> above) {
        List<String> texts = above.stream()
                .filter(row ->
                        row.filled() == 1 || PartRows.isCaption(row.texts().get(0)))
                .map(row -> HeaderKey.tidy(row.texts().get(0)))
                .toList();
        for (int at = texts.size() - 1; at >= 0; at--) {
            if (PartRows.isCaption(texts.get(at))) {
                boolean isBare = texts.get(at).matches("\\S+ \\S{1,5}") && at + 1 < texts.size();
                return isBare ? texts.get(at) + " " + texts.get(at + 1) : texts.get(at);
            }
        }
        return start == 0 || texts.isEmpty() ? "" : texts.get(0);
    }
}
