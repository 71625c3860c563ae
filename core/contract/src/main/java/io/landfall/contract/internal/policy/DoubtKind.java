package io.landfall.contract.internal.policy;

/** What a doubt is about, as far as its effect depends on that. */
public enum DoubtKind {
    /** A file can be read in several ways, such as 03/04 with the day or the month first. */
    READING,
    /** Content that can be read may not belong to the rows, such as a line that may be a sum. */
    CONTENT,
    /** A point may part thousands, such as in 1.250 beside whole numbers. */
    THOUSANDS,
    /** The audit finds figures in a field that has no header, and that no column reads. */
    UNREAD_FIELD,
    /** A line without a label is the sum of others. In a run with limits, it may be the reading that breaks one. */
    UNLABELLED_SUM,
    /** A file conflicts with another file or sender, such as other rows under a used name. Release 1.1 did not notice this. */
    CONFLICT,
    /** A file is mostly another one. Release 1.1 noticed this too. */
    RESEMBLANCE,
    /** A file differs grossly from the earlier ones. */
    GROSS_DIFFERENCE,
    /** A file does not fit its series, has another sender's rows, or would end corrections. */
    LOSS,
    /** The rows can count, such as those of a late file, but people should know. */
    REMARK
}
