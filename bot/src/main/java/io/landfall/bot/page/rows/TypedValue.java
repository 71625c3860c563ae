package io.landfall.bot.page.rows;

import io.landfall.bot.state.totals.Field;

/** Reads numbers and days as the page writes them. */
final class TypedValue {
    private TypedValue() {}

    /** The value as a filter has it. What is not understood stays, and is refused later. */
    static String stored(Field.Kind kind, String typed, String language) {
        return switch (kind) {
            case TEXT -> typed;
            case NUMBER -> {
                String digits = typed.replaceAll("\\h", "").replace('−', '-');
                boolean hasThousands = language.equals("en") && digits.matches("-?[1-9]\\d{0,2}(,\\d{3})+(\\.\\d+)?");
                yield digits.replace(",", hasThousands ? "" : ".");
            }
            case DATE, TIME, TIMESTAMP, INSTANT ->
                typed.strip()
                        .replaceFirst("^(\\d\\d?)\\.(\\d\\d?)\\.(\\d{4})", "$3-$2-$1")
                        .replaceAll("-(\\d)\\b", "-0$1")
                        .replace(',', '.');
        };
    }
}
