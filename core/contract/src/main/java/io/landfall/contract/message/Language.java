package io.landfall.contract.message;

/** A language in which all messages have sentences. */
enum Language {
    ENGLISH("en", 2),
    /** English in the words of the page and the chat. Only codes whose English has terms for admins have such a sentence. */
    PAGE_ENGLISH("en-page", 2),
    RUSSIAN("ru", 3);

    private final String suffix;
    private final int pluralForms;

    Language(String suffix, int pluralForms) {
        this.suffix = suffix;
        this.pluralForms = pluralForms;
    }

    static Language of(String tag) {
        for (Language language : values()) {
            if (language.suffix.equals(tag)) {
                return language;
            }
        }
        return ENGLISH;
    }

    /** The end of its keys in the catalog. */
    String suffix() {
        return suffix;
    }

    /** For numbers and dates. */
    String tag() {
        return this == PAGE_ENGLISH ? ENGLISH.suffix : suffix;
    }

    int pluralForms() {
        return pluralForms;
    }

    /** Index of the form that a word takes after an integer: one and other, or one, few and many. */
    int pluralForm(long count) {
        return switch (this) {
            case ENGLISH, PAGE_ENGLISH -> count == 1 ? 0 : 1;
            case RUSSIAN -> {
                long ones = Math.abs(count % 10);
                if (Math.abs(count % 100) / 10 == 1 || ones == 0 || ones > 4) {
                    yield 2;
                }
                yield ones == 1 ? 0 : 1;
            }
        };
    }
}
