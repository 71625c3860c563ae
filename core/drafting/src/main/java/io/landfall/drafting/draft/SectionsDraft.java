package io.landfall.drafting.draft;

import io.landfall.contract.message.Message;
import io.landfall.contract.reading.Question;
import io.landfall.contract.reading.Question.Choice;
import io.landfall.drafting.column.DraftYaml;
import io.landfall.drafting.sample.FileKind;
import io.landfall.drafting.sample.FileSample;
import io.landfall.drafting.sample.Questions;
import io.landfall.drafting.sample.Stated;
import io.landfall.drafting.total.SectionFormulas;
import io.landfall.format.value.Vocabulary;
import io.landfall.reading.row.HeaderKey;
import io.landfall.reading.title.TitleRoles;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.function.UnaryOperator;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Drafts the contract of a form with several sections: each section as a form of its own, which {@link MergedSections} joins. */
final class SectionsDraft {
    /** A code of ОКУД, by which budget forms are known. */
    private static final String FORM_CODE = "0\\d{6}";

    private static final Pattern FORM_NAME = Pattern.compile("\\p{L}{2}|\\p{L}-?\\d|" + FORM_CODE);

    private SectionsDraft() {}

    /** Whether most of the files are such forms. */
    static boolean fits(List<FileSample> files) {
        return 2 * files.stream().filter(file -> !file.sections().isEmpty()).count() >= files.size();
    }

    /** The form has the sections that most files have, so that the others ask. */
    static ContractDraft of(List<FileSample> files, String dataset, String title, Questions questions)
            throws IOException {
        Map<Integer, List<FileSample>> byCount = new LinkedHashMap<>();
        files.stream()
                .filter(file -> !file.sections().isEmpty())
                .forEach(file -> byCount.computeIfAbsent(file.sections().size(), any -> new ArrayList<>())
                        .add(file));
        List<FileSample> usual = Collections.max(
                byCount.values(),
                Comparator.<List<FileSample>>comparingInt(List::size)
                        .thenComparingInt(some -> some.get(0).sections().size()));
        List<FileSample> lead = usual.get(0).sections();
        MergedSections merged = new MergedSections();
        List<List<FileSample>> drafted = new ArrayList<>();
        for (int at = 0; at < lead.size(); at++) {
            // Period and senders come from the first section, so it needs all files.
            List<FileSample> samples = new ArrayList<>(List.of(lead.get(at)));
            for (FileSample file : files) {
                if (!file.equals(usual.get(0))) {
                    same(lead.get(at), at, file).ifPresent(samples::add);
                }
            }
            ContractDraft own = TableDraft.ofOneTable(
                    samples,
                    dataset,
                    title.isEmpty() ? nameOfForm(files) : title,
                    new OfSection(questions, merged.freeNames()));
            merged.add(lead.get(at), own);
            drafted.add(samples);
        }
        String yaml = SectionFormulas.added(merged.document(), drafted);
        return new ContractDraft(
                yaml, DraftYaml.read(yaml), List.of(), List.of(), List.of(), Map.of(), any -> List.of());
    }

    /** The words that the names of all files have: «П-1» of «П-1_3_07» and «П-1_4_08». Without any, those of the first file. */
    static String nameOfForm(List<FileSample> files) {
        List<String> first = wordsOfName(files.get(0));
        List<String> shared = new ArrayList<>(first);
        files.forEach(file -> shared.retainAll(wordsOfName(file)));
        return Stream.of(shared, first)
                .map(words -> String.join(" ", words))
                .filter(name -> FORM_NAME.matcher(name).find())
                .findFirst()
                .orElse(FileKind.stem(files.get(0).name()));
    }

    /** The name of a form's file without the sender and the period that it has in its title. */
    private static List<String> wordsOfName(FileSample file) {
        Set<String> sender = file.found().form().stream()
                .flatMap(head -> TitleRoles.senders(head.title()).stream()
                        .limit(1)
                        .flatMap(guess -> head.title().find(guess.place(), false).stream()))
                .flatMap(name -> Stream.of(Vocabulary.wordsOf(name).split(" ", -1)))
                .collect(Collectors.toSet());
        return Stream.of(FileKind.stem(file.name()).split("[ _]+", -1))
                .filter(word -> !sender.contains(Vocabulary.wordsOf(word))
                        && Vocabulary.month(word) == 0
                        && (!word.matches("[\\d.-]{4,}") || word.matches(FORM_CODE)))
                .toList();
    }

    /** The section of another file with most of the same headers; of several, the one at the same place. */
    private static Optional<FileSample> same(FileSample section, int place, FileSample file) {
        List<String> headers = keys(section);
        List<FileSample> others = file.sections().isEmpty() ? List.of(file) : file.sections();
        Function<FileSample, Long> common =
                other -> keys(other).stream().filter(headers::contains).count();
        return others.stream()
                .filter(other -> TableKinds.areAlike(
                        common.apply(other), headers.size(), keys(other).size()))
                .max(Comparator.comparing(common).thenComparing(other -> others.indexOf(other) == place));
    }

    private static List<String> keys(FileSample section) {
        return section.found().names().stream().map(HeaderKey::of).toList();
    }

    /** Gives the columns of a section names that no earlier section has. */
    private record OfSection(Questions all, UnaryOperator<String> free) implements Questions {

        @Override
        public Optional<Choice> choose(Question question) {
            return all.choose(question);
        }

        @Override
        public void unproven(Question question, String file, Message warning) {
            all.unproven(question, file, warning);
        }

        @Override
        public String name(String column) {
            return all.name(free.apply(column));
        }

        @Override
        public Map<String, String> matches() {
            return all.matches();
        }

        @Override
        public Stated stated() {
            return all.stated();
        }
    }
}
