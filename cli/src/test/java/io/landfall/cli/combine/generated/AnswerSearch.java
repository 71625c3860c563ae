package io.landfall.cli.combine.generated;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Looks for at most three answers that lead {@code combine} to the true table of a folder. An answer is one of {@code --series},
 * {@code --key} and {@code --sum}, or a choice that is not the recommended one. The system property
 * {@code generated.runs} limits the calls for one folder.
 */
final class AnswerSearch {
    private static final int MAX_ANSWERS = 3;
    private static final int MAX_RUNS = Integer.getInteger("generated.runs", 16);

    /** The options, and the first choices. Later questions get the recommended answer, or else the first. */
    private record Attempt(List<String> options, List<Integer> choices) {}

    private AnswerSearch() {}

    /** Returns the options and choices that give the true table. */
    static Optional<String> find(GeneratedFolder folder, Path path, boolean asked) throws IOException {
        Deque<Attempt> attempts = firstAttempts(folder, asked);
        int runs = 0;
        while (runs < MAX_RUNS && !attempts.isEmpty()) {
            Attempt attempt = attempts.remove();
            Person person = new Person(attempt.choices());
            Combined combined = Combined.onTerminal(path, attempt.options(), person, person.screen);
            runs += combined.exitCode() == 2 ? 0 : 1;
            int left = MAX_ANSWERS - attempt.options().size() / 2;
            if (combined.exitCode() == 0
                    && person.answers(person.choices.size()) <= left
                    && FolderFaults.of(folder, combined).isEmpty()) {
                return Optional.of((String.join(" ", attempt.options()) + " " + person.choices).strip());
            }
            person.alternatives(left).forEach(choices -> attempts.add(new Attempt(attempt.options(), choices)));
        }
        return Optional.empty();
    }

    /** Each option alone, and all together. A renamed column may be known by either header. */
    private static Deque<Attempt> firstAttempts(GeneratedFolder folder, boolean asked) {
        Set<List<String>> options = new LinkedHashSet<>();
        for (String header : folder.sheets.headers(folder.plan.story.figure())) {
            options.addAll(folder.facts(header));
            options.add(folder.facts(header).stream().flatMap(List::stream).toList());
        }
        Deque<Attempt> attempts = new ArrayDeque<>();
        if (asked) {
            attempts.add(new Attempt(List.of(), List.of()));
        }
        options.forEach(some -> attempts.add(new Attempt(some, List.of())));
        return attempts;
    }

    /** The keyboard of a person who reads each prompt. At any prompt but that of a question, they press Enter. */
    private static final class Person extends InputStream {
        private static final Pattern PROMPT = Pattern.compile("Your answer, 1 to (\\d+)(?: \\[Enter: (\\d+)])?");
        private static final int MAX_PROMPTS = 30;

        /** The numbers begin with 1; {@code recommended} is 0 if there is none. */
        private record Prompt(int size, int recommended) {}

        final ByteArrayOutputStream screen = new ByteArrayOutputStream();
        final List<Integer> choices = new ArrayList<>();

        private final List<Integer> planned;
        private final List<Prompt> prompts = new ArrayList<>();
        private int lines;

        Person(List<Integer> planned) {
            this.planned = planned;
        }

        /** How many of the first choices were not the recommended ones. */
        int answers(int count) {
            int answers = 0;
            for (int i = 0; i < count; i++) {
                answers += choices.get(i) == prompts.get(i).recommended() ? 0 : 1;
            }
            return answers;
        }

        /** The beginnings that differ from this run in one choice that was not planned. */
        List<List<Integer>> alternatives(int maxAnswers) {
            List<List<Integer>> alternatives = new ArrayList<>();
            for (int i = planned.size(); i < choices.size() && answers(i) < maxAnswers; i++) {
                for (int other = 1; other <= prompts.get(i).size(); other++) {
                    if (other != choices.get(i)) {
                        alternatives.add(new ArrayList<>(choices.subList(0, i)));
                        Sheet.last(alternatives).add(other);
                    }
                }
            }
            return alternatives;
        }

        @Override
        public int read(byte[] buffer, int offset, int length) {
            if (++lines > MAX_PROMPTS) {
                return -1;
            }
            byte[] line = (type() + "\n").getBytes(StandardCharsets.UTF_8);
            System.arraycopy(line, 0, buffer, offset, line.length);
            return line.length;
        }

        @Override
        public int read() {
            throw new UnsupportedOperationException("A person types whole lines");
        }

        private String type() {
            Matcher matcher = PROMPT.matcher(screen.toString(StandardCharsets.UTF_8));
            screen.reset();
            if (!matcher.find()) {
                return "";
            }
            int recommended = matcher.group(2) == null ? 0 : Integer.parseInt(matcher.group(2));
            prompts.add(new Prompt(Integer.parseInt(matcher.group(1)), recommended));
            choices.add(choices.size() < planned.size() ? planned.get(choices.size()) : Math.max(1, recommended));
            return Sheet.last(choices).toString();
        }
    }
}
