package io.landfall.rows.parsing;

import io.landfall.contract.layout.UnitRef;
import java.time.LocalDate;

/**
 * A split of a landed unit: what one task reads, and stores in parts of its own.
 *
 * @param date day in the unit's paths
 * @param index place of the split in the unit, from 0
 * @param count how many splits the unit has
 * @param ofManyFiles whether it reads several files
 * @param awaitsSql whether SQL will replace its part of good rows
 */
public record UnitSplit(UnitRef unit, LocalDate date, int index, int count, boolean ofManyFiles, boolean awaitsSql) {
    /** The only split of a unit of which nothing but its name is known. */
    public static UnitSplit unknown(UnitRef unit) {
        return new UnitSplit(unit, LocalDate.EPOCH, 0, 1, false, false);
    }
}
