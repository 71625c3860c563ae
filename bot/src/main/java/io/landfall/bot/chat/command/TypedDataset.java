package io.landfall.bot.chat.command;

import io.landfall.bot.state.dataset.Datasets;
import io.landfall.contract.event.EventData.Dataset;
import java.text.Normalizer;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * A dataset that the first of some typed words may mean. Case, quotes and punctuation of titles don't matter.
 *
 * @param rest the words behind it
 * @param isWhole false if only the first words of its title were typed
 */
public record TypedDataset(Dataset dataset, List<String> rest, boolean isWhole) {
    private static final Pattern SIGNS = Pattern.compile("[^\\p{L}\\p{N}]+");
    private static final int MAX_WORDS = 30;

    /** All readings, the longest first. A name is unique, so it goes before the same word as a title. */
    public static List<TypedDataset> in(List<String> words, List<Dataset> known) {
        List<TypedDataset> whole = new ArrayList<>();
        List<TypedDataset> begun = new ArrayList<>();
        for (int length = Math.min(words.size(), MAX_WORDS); length > 0; length--) {
            String typed = String.join(" ", words.subList(0, length));
            String plain = plain(typed);
            boolean isName =
                    known.stream().anyMatch(dataset -> dataset.dataset().equals(typed));
            boolean isLongest = begun.isEmpty();
            List<String> rest = words.subList(length, words.size());
            for (Dataset dataset : known) {
                String title = plain(dataset.title());
                boolean isTitle = typed.equals(dataset.title())
                        || (!plain(words.get(length - 1)).isEmpty() && title.equals(plain));
                if (isName ? dataset.dataset().equals(typed) : isTitle) {
                    whole.add(new TypedDataset(dataset, rest, true));
                } else if (isLongest && title.startsWith(plain + " ")) {
                    begun.add(new TypedDataset(dataset, rest, false));
                }
            }
        }
        return whole.isEmpty() ? begun : whole;
    }

    /** A command as people read it: with the title of the dataset whose name is its first argument. */
    public static String shown(BotCommand command, List<String> arguments, Datasets datasets) {
        List<String> words = new ArrayList<>(arguments);
        if (command.takesDataset() && !words.isEmpty()) {
            words.set(0, datasets.title(words.getFirst()));
        }
        return ("/" + command.word() + " " + String.join(" ", words)).strip();
    }

    /** The words with the name of the dataset in place of its title. */
    List<String> arguments() {
        return Stream.concat(Stream.of(dataset.dataset()), rest.stream()).toList();
    }

    private static String plain(String text) {
        return SIGNS.matcher(Normalizer.normalize(text, Normalizer.Form.NFC)
                        .toLowerCase(Locale.ROOT)
                        .replace('ё', 'е'))
                .replaceAll(" ")
                .strip();
    }
}
