package io.landfall.contract.dataset;

import com.fasterxml.jackson.core.JsonPointer;
import io.landfall.contract.sender.Sender;
import io.landfall.contract.sender.Senders;
import java.time.YearMonth;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;

/** Parses {@code landfall.senders}. */
final class SendersParser {

    static final String SENDERS = "landfall.senders";
    static final String FROM_SENDER = "landfall.fromSender";

    /** What Windows and the cloud drives take, and the scan of the inbox does not skip. */
    private static final Pattern FOLDER = Pattern.compile("(?![. ~])[^/\\\\:*?\"<>|\\p{Cntrl}]+(?<![. ])");

    /** The schema reports other texts. */
    private static final Pattern MONTH = Pattern.compile("\\d{4}-(0[1-9]|1[0-2])");

    private final ContractDocument document;
    private final ContractProblems problems;
    private final List<Column> columns;
    private final Set<Object> taken = new HashSet<>();

    private SendersParser(ContractDocument document, ContractProblems problems, List<Column> columns) {
        this.document = document;
        this.problems = problems;
        this.columns = columns;
    }

    /** Parses the list at a place. */
    static Senders read(
            ContractDocument document,
            ContractProblems problems,
            JsonPointer list,
            List<Column> columns,
            ReadingRulesParser reading) {
        Map<String, JsonPointer> fromSender = reading.fromSender();
        Set<String> inTitle = reading.rules().fromTitle().keySet();
        SendersParser parser = new SendersParser(
                document,
                problems,
                columns.stream()
                        .filter(each -> each.fromName().isEmpty() || inTitle.contains(each.name()))
                        .toList());
        List<Sender> all = new ArrayList<>();
        for (int i = 0; i < document.at(list).size(); i++) {
            if (document.text(list.appendIndex(i).appendProperty("name")).isPresent()) {
                all.add(parser.sender(list.appendIndex(i)));
            }
        }
        if (all.isEmpty()) {
            fromSender.values().forEach(place -> problems.value(place, "needs senders; name them in " + SENDERS));
        }
        return new Senders(all, fromSender.keySet().stream().sorted().toList());
    }

    private Sender sender(JsonPointer place) {
        JsonPointer namePlace = place.appendProperty("name");
        String name = document.text(namePlace).orElseThrow().strip();
        JsonPointer folderPlace = place.appendProperty("folder");
        Optional<String> declared = document.text(folderPlace);
        String folder = declared.orElse(Sender.folderOf(name));
        if (!FOLDER.matcher(folder).matches()) {
            problems.value(
                    declared.isPresent() ? folderPlace : namePlace,
                    MessageExcerpt.quoted(folder) + " must be the name of one folder, such as north");
        }
        if (checkUnique(namePlace, "name", name)) {
            checkUnique(declared.isPresent() ? folderPlace : namePlace, "folder", folder);
        }
        JsonPointer files = place.appendProperty("files");
        List<String> globs = FilePatternsParser.globs(document, problems, files);
        globs.forEach(glob -> checkUnique(files, "pattern", glob));
        Sender sender = new Sender(
                name,
                folder,
                globs,
                mark(place),
                document.at(place).path("expected").asBoolean(true),
                document.text(place.appendProperty("id")).orElse(name).strip(),
                texts(place, "formerNames"),
                texts(place, "spellings"),
                month(place.appendProperty("from")).map(month -> month.atDay(1)),
                month(place.appendProperty("until")).map(YearMonth::atEndOfMonth));
        sender.mark()
                .ifPresent(mark ->
                        sender.spellings().forEach(text -> checkUnique(place, "value in " + mark.column(), text)));
        if (sender.from().flatMap(from -> sender.until().filter(from::isAfter)).isPresent()) {
            problems.value(place.appendProperty("until"), "must not be before from");
        }
        checkFormer(place, "name", name, sender.allNames());
        checkFormer(place, "folder", folder, sender.folders());
        return sender;
    }

    private List<String> texts(JsonPointer place, String key) {
        return document.at(place)
                .path(key)
                .valueStream()
                .map(text -> text.asText().strip())
                .toList();
    }

    private Optional<YearMonth> month(JsonPointer place) {
        return document.text(place).filter(MONTH.asMatchPredicate()).map(YearMonth::parse);
    }

    private void checkFormer(JsonPointer place, String kind, String present, List<String> all) {
        Set<String> own = new HashSet<>(Set.of(Sender.comparable(present)));
        for (String text : all) {
            if (own.add(Sender.comparable(text))) {
                checkUnique(place, kind, text);
            }
        }
    }

    private Optional<Sender.Mark> mark(JsonPointer place) {
        Optional<String> column = document.text(place.appendProperty("column"));
        Optional<String> prefix = document.scalar(place.appendProperty("startsWith"));
        Optional<String> value = document.scalar(place.appendProperty("equalTo"));
        if (column.isEmpty() && prefix.isEmpty() && value.isEmpty()) {
            return Optional.empty();
        }
        if (column.isEmpty() || prefix.isPresent() == value.isPresent()) {
            problems.value(
                    place,
                    "needs column with either startsWith or equalTo, such as {name: North, column: invoice, startsWith: N-}");
            return Optional.empty();
        }
        List<String> names = columns.stream().map(Column::name).toList();
        if (!names.contains(column.get())) {
            problems.value(
                    place.appendProperty("column"),
                    MessageExcerpt.quoted(column.get()) + " is not a column that the files have"
                            + NearestName.hint(column.get(), names));
        }
        String text = prefix.or(() -> value).orElseThrow();
        checkUnique(place, "value in " + column.get(), text);
        return Optional.of(new Sender.Mark(column.get(), text, prefix.isPresent()));
    }

    private boolean checkUnique(JsonPointer place, String kind, String text) {
        boolean isNew = taken.add(List.of(kind, Sender.comparable(text)));
        if (!isNew) {
            problems.value(
                    place, MessageExcerpt.quoted(text) + " is another sender's " + kind + " too; give each their own");
        }
        return isNew;
    }
}
