package io.landfall.drafting.value;

import io.landfall.contract.dataset.ColumnType;
import io.landfall.contract.edit.ContractEditor;
import io.landfall.contract.reading.Spelling.DateOrder;
import io.landfall.format.value.Vocabulary;
import io.landfall.format.value.Vocabulary.Meaning;
import io.landfall.format.value.WrittenDate;
import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.time.ZoneOffset;
import java.util.BitSet;
import java.util.IntSummaryStatistics;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.regex.Pattern;

/** The years of two digits in a column. Under a header such as "Date of birth", none of them is in the future. */
public final class PastYears {
    private static final int CENTURY = 100;
    private static final Pattern SHORT_YEAR = Pattern.compile("(?<!y)yy(?!y)");

    private final BitSet leading = new BitSet();
    private final BitSet trailing = new BitSet();

    void add(WrittenDate date) {
        if (date.parts().get(0).length() <= 2 && date.parts().get(2).length() <= 2) {
            leading.set(Integer.parseInt(date.parts().get(0)));
            trailing.set(Integer.parseInt(date.parts().get(2)));
        }
    }

    void add(PastYears other) {
        leading.or(other.leading);
        trailing.or(other.trailing);
    }

    /** A draft with {@code landfall.firstYear} for such columns of its first file. */
    public static String declared(
            String yaml,
            List<ColumnDraft> drafts,
            Function<String, Optional<ColumnProfile>> inFirstFile,
            Instant arrivedAt) {
        int now = arrivedAt.atOffset(ZoneOffset.UTC).getYear();
        List<ColumnDraft> past = drafts.stream()
                .filter(draft -> SHORT_YEAR.matcher(draft.type().format()).find()
                        && Vocabulary.occursIn(Meaning.PAST, draft.header()))
                .toList();
        if (past.isEmpty()) {
            return yaml;
        }
        ContractEditor editor = new ContractEditor(yaml.getBytes(StandardCharsets.UTF_8));
        for (ColumnDraft draft : past) {
            inFirstFile
                    .apply(draft.name())
                    .ifPresent(column -> editor.setProperty(
                            editor.column(draft.name()), "landfall.firstYear", column.years.first(column.order, now)));
        }
        return new String(editor.document(), StandardCharsets.UTF_8);
    }

    /** Later files may have older and younger dates, so the unused years are shared between both ends. */
    private int first(DateOrder order, int now) {
        IntSummaryStatistics years = (order == DateOrder.YMD ? leading : trailing)
                .stream().map(year -> now - Math.floorMod(now - year, CENTURY)).summaryStatistics();
        int earliest = now - CENTURY + 1;
        int centred = (years.getMin() + years.getMax() - CENTURY) / 2 + 1;
        return Math.max(earliest, Math.min(centred, earliest + ColumnType.YEARS_AHEAD));
    }
}
