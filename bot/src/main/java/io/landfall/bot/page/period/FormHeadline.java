package io.landfall.bot.page.period;

import io.landfall.bot.state.totals.Cell;
import io.landfall.bot.state.totals.Summed;
import io.landfall.contract.internal.total.Total;
import io.landfall.contract.message.Message;
import io.landfall.totals.statement.StatedFiles;
import java.math.BigDecimal;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.Collectors;

/**
 * The figure that stands for the fixed forms of some days, and what each file has in that cell. The lines of a form include sums and
 * parts of other lines, so a sum over its lines would mean nothing.
 *
 * @param shares they add up to the total. Empty if the files' figures do not, as for a mean
 */
public record FormHeadline(Message title, BigDecimal total, List<Share> shares) {

    /** What a file has in the cell. */
    public record Share(StatedFiles.File file, BigDecimal figure) {}

    public FormHeadline {
        shares = List.copyOf(shares);
    }

    /** Takes the title of the column that was added up. Empty if the days have no such figure. */
    static Optional<FormHeadline> of(String column, Summed summed, StatedFiles files, Predicate<Cell> isInDays) {
        String line = summed.unit(Optional.empty());
        List<Cell> cells = summed.in(line).stream().filter(isInDays).toList();
        Total all = Cell.total(cells);
        Map<String, Total> byFile =
                cells.stream().collect(Collectors.toMap(cell -> cell.file().key(), Cell::total, Total::plus));
        List<Share> shares = files.files().stream()
                .filter(StatedFiles.File::counts)
                .flatMap(file -> Optional.ofNullable(
                        byFile.get(file.version().stored().file().key()))
                        // Of a closing balance, only each sender's last form counts.
                        .filter(own -> own.within(all).rows() > 0)
                        .flatMap(summed::figure)
                        .map(figure -> new Share(file, figure))
                        .stream())
                .toList();
        return summed.figure(all)
                .filter(any -> all.rows() > 0)
                .map(total -> new FormHeadline(
                        summed.title(column, line), total, sum(shares).compareTo(total) == 0 ? shares : List.of()));
    }

    /** Of the shares that follow the first ones. */
    public BigDecimal sumAfter(int first) {
        return sum(shares.stream().skip(first).toList());
    }

    private static BigDecimal sum(List<Share> shares) {
        return shares.stream().map(Share::figure).reduce(BigDecimal.ZERO, BigDecimal::add);
    }
}
