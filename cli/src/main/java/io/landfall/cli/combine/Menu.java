package io.landfall.cli.combine;

import io.landfall.deployer.terminal.Terminal;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** Numbered lists on the terminal, from which a person chooses. */
record Menu(Terminal terminal, Interview interview) {

    void list(String question, List<String> answers) {
        terminal.complain(terminal.busy(Terminal.plain(question)));
        IntStream.range(0, answers.size())
                .forEach(i -> terminal.complain("  " + (i + 1) + ") " + Terminal.plain(answers.get(i))));
    }

    /** Asks until it gets numbers within a range; empty after Enter. */
    Optional<List<Integer>> numbers(String wanted, int first, int last, int maxCount) {
        while (true) {
            String typed = interview
                    .prompt(wanted + ", " + first + " to " + last + " [Enter: no change]: ")
                    .orElse("");
            if (typed.isEmpty()) {
                return Optional.empty();
            }
            List<Integer> numbers = Stream.of(typed.split("[ ,]+", -1))
                    .map(word -> word.matches("\\d{1,5}") ? Integer.parseInt(word) : -1)
                    .distinct()
                    .toList();
            if (numbers.size() <= maxCount && numbers.stream().allMatch(each -> each >= first && each <= last)) {
                return Optional.of(numbers);
            }
        }
    }
}
