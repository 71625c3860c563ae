package io.landfall.contract.source;

/**
 * How an answer of an API leads to its next page.
 *
 * @param field path of the cursor or address in the answer, such as {@code meta.next}; empty if there is none
 * @param parameter of the address, in which the cursor is sent; empty if there is none
 * @param more path of a field that is false on the last page; empty if there is none
 * @param max more pages than this are an error
 */
public record Paging(Follow follow, String field, String parameter, String more, int max) {
    /** What names the next page. */
    public enum Follow {
        /** The {@code Link} header of RFC 8288. */
        LINK,
        /** A field with its address. */
        ADDRESS,
        /** A field with a value for a parameter. */
        CURSOR,
        /** Only the first page is wanted. */
        NONE
    }
}
