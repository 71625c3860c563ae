package io.landfall.contract.edit;

import com.fasterxml.jackson.annotation.JsonValue;
import java.util.Locale;

/** What an {@link Edit} can set. Edits are applied in this order, since later attributes depend on earlier ones. */
public enum Attribute {
    /** Of a column in its files. The column is added if it is new, and dropped if the header is empty. */
    HEADER,
    /** Of a column or the dataset, for people. */
    TITLE,
    /** A logical type, or {@code decimal(p,s)}. */
    TYPE,
    FORMAT,
    /** Of a timestamp: where it has its day and month. */
    ZONE,
    REQUIRED,
    MINIMUM,
    MAXIMUM,
    ALLOWED,
    ALIASES,
    REPLACEMENTS,
    FROM_SENDER,
    /** Where the value stands above the header. */
    FROM_TITLE,
    /** The level of the groups whose names it holds. */
    FROM_GROUP,
    UNIT,
    /** It makes the column a computed one. */
    FORMULA,
    /** It makes the column the one that names the phases of a run. */
    PHASES,
    SPIKES,
    /** The column that says debit or credit, and its words. */
    SIGN,
    /** This and all that follow belong to the dataset. */
    KEY,
    SAME_KEY,
    DELIVERY,
    MONTH,
    /** The columns that are added up. An empty list means none; an empty text has them guessed. */
    SUMS,
    CATEGORY,
    /** {@code time} with {@code date} or {@code unit}, or else {@code rate}. Without a value the dataset is a table. */
    RECORDING,
    /** The columns that the reports of a recording show. */
    CHANNELS,
    REPORT_LANGUAGE,
    UNUSUAL,
    SENDERS,
    EXPECTED,
    IGNORED_COLUMNS,
    INBOX_NAMES,
    /** The whole list; a proposal is drafted again with it. */
    MARKS,
    /** How files relate. It removes {@link #SAME_KEY} and {@link #DELIVERY}, and each of them removes it. */
    SERIES,
    /** The columns that name the lines of a fixed form, and these lines. */
    FIXED_FORM,
    /** The whole list. */
    RULES,
    /** The whole list. */
    LIMITS,
    /** The numbers of which each sender's first time counts. */
    FIRST,
    /** The numbers of which each sender's last time counts. */
    LAST,
    /** The whole list. */
    FIGURES;

    /** Its name in commands. */
    @JsonValue
    public String word() {
        return name().toLowerCase(Locale.ROOT).replace('_', '-');
    }

    boolean isOfColumn() {
        return compareTo(KEY) < 0;
    }

    boolean isOfDataset() {
        return this == TITLE || !isOfColumn();
    }
}
