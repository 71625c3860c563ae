package io.landfall.contract.message;

/** A language in which all messages have sentences. */
enum Language {
    ENGLISH("en", 2),
    RUSSIAN("ru", 3);

    private final String tag;
    private final int pluralForms;

    Language(String tag, int pluralForms) {
        this.tag = tag;
        this.pluralForms = pluralForms;
    }

    static Language of(String tag) {
        for (Language language : values()) {
            if (language.tag.equals(tag)) {
                return language;
            }
        }
        return ENGLISH;
    }

    String tag() {
        return tag;
    }

    int pluralForms() {
        return pluralForms;
    }

    /** Index of the form that a word takes after an integer: one and other, or one, few and many. */
    int pluralForm(long count) {
        return switch (this) {
            case ENGLISH -> count == 1 ? 0 : 1;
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
