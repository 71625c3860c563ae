package io.landfall.bot.page.manual;

/**
 * A page of the manual in one language.
 *
 * @param name its path below {@code docs/}, without language and extension
 */
public record ManualPage(String name, String language, String markdown) {
    static final String ROOT = "/manual/";
    static final String CONTENTS = "README";

    public boolean isContents() {
        return name.equals(CONTENTS);
    }

    /** Its first heading. */
    public String title() {
        return markdown.lines()
                .filter(line -> line.startsWith("# "))
                .map(line -> line.substring(2).replace("`", ""))
                .findFirst()
                .orElse(name);
    }
}
