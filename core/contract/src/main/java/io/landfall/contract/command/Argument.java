package io.landfall.contract.command;

import io.landfall.contract.message.Message;
import java.time.Duration;
import java.time.LocalDate;
import java.time.format.DateTimeParseException;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;

/**
 * An argument of commands. On Kafka every value is a text.
 *
 * @param key its name in a command
 * @param meaning describes the permitted values
 * @param form a regular expression that they match
 */
public record Argument<T>(String key, Message meaning, String form, Function<String, T> parser) {
    private static final String ANY = ".+";
    private static final String ID = "[0-9a-f]{16}";
    private static final String VERBATIM = ".{0,200}";
    private static final String SWITCH = "true|false";

    public static final Argument<String> DATASET = text("dataset", Message.of("argument.dataset"), ANY);
    public static final Argument<String> FILE_ID = text("fileId", Message.of("argument.file-id"), ID);
    public static final Argument<String> NAME = text("name", Message.of("argument.name"), ANY);
    public static final Argument<String> OTHER = text("other", Message.of("argument.other"), ANY);
    public static final Argument<LocalDate> FROM = day("from");
    public static final Argument<LocalDate> TO = day("to");
    public static final Argument<String> PERIOD =
            text("period", Message.of("closing.argument"), "[0-9]{4}(-(Q[1-4]|W[0-9]{2}|[0-9]{2}(-[0-9]{2})?))?");
    public static final Argument<String> FILES = text("files", Message.of("argument.files"), ANY);
    public static final Argument<String> VERSIONS =
            text("versions", Message.of("campaign.argument.versions"), "[0-9a-f]{16}-g[0-9a-g,-]+");
    public static final Argument<Boolean> REVISED = flag("revised");
    public static final Argument<Integer> REVISION =
            new Argument<>("revision", Message.of("argument.revision"), "[1-9][0-9]{0,5}", Integer::valueOf);
    public static final Argument<String> CONTRACT =
            text("contractSha256", Message.of("argument.contract"), "[0-9a-f]{64}");
    public static final Argument<Boolean> OLDER_CONTRACTS = flag("olderContracts");
    public static final Argument<Boolean> LOST_LINES = flag("lostLines");
    public static final Argument<Boolean> ANSWERED_LINES = flag("answeredLines");
    public static final Argument<Boolean> WITHOUT_CORRECTIONS = flag("withoutCorrections");
    public static final Argument<Boolean> WORKBOOK = flag("workbook");
    public static final Argument<String> LANGUAGE = text("language", Message.of("argument.language"), "[a-z]{2,3}");
    public static final Argument<String> ANSWERS =
            text("answers", Message.of("argument.answers"), "[0-9](,[0-9]){0,99}");
    public static final Argument<Boolean> ASK = flag("ask");
    public static final Argument<String> QUESTION = text("question", Message.of("argument.question"), ANY);
    public static final Argument<String> CHOICE = text("choice", Message.of("argument.choice"), ANY);
    public static final Argument<String> SENT_BY = text("sender", Message.of("argument.sender"), ANY);
    public static final Argument<String> CODE_HASH =
            text("codeSha256", Message.of("argument.code-hash"), "[0-9a-f]{64}");
    public static final Argument<Boolean> UNDO = flag("undo");
    public static final Argument<Boolean> LASTING = flag("lasting");
    public static final Argument<Boolean> ALL_FILES = flag("allFiles");
    public static final Argument<String> RENAME =
            text("rename", Message.of("argument.rename"), "[a-z][a-z0-9_]{0,63}=[a-z][a-z0-9_]{0,63}");
    public static final Argument<String> CHANGES = text("changes", Message.of("argument.changes"), ANY);
    public static final Argument<String> PREVIEW =
            text("preview", Message.of("formula.argument"), "(rule|limit):[1-9][0-9]{0,3}|[^:]{1,200}");
    public static final Argument<String> TITLE = text("title", Message.of("argument.title"), ".{1,200}");
    public static final Argument<String> PROPOSAL = text("proposal", Message.of("argument.dataset"), ANY);
    public static final Argument<Boolean> LEAVE_OUT = flag("leaveOut");
    public static final Argument<Boolean> WITH_FAILED = flag("withFailed");
    public static final Argument<String> LIST = text("list", Message.of("argument.list"), ID);
    public static final Argument<String> REASON = text("reason", Message.of("argument.reason"), ANY);
    public static final Argument<Long> GENERATION = count("generation", Message.of("argument.generation"));
    public static final Argument<Long> RETURN = count("return", Message.of("argument.return"));
    public static final Argument<Long> CHANGE =
            new Argument<>("change", Message.of("argument.change"), "[1-9][0-9]{0,17}", Long::valueOf);
    public static final Argument<String> COLUMN = text("column", Message.of("argument.column"), VERBATIM);
    public static final Argument<String> RULE = text("rule", Message.of("argument.rule"), VERBATIM);
    public static final Argument<String> VALUE = text("value", Message.of("argument.value"), VERBATIM);
    public static final Argument<Boolean> PART = flag("part");
    public static final Argument<String> BY = text("by", Message.of("argument.by"), VERBATIM);
    public static final Argument<String> TEXTS = text("texts", Message.of("form.argument.texts"), ANY);
    public static final Argument<String> PARAMETERS = text("parameters", Message.of("parameter.argument"), ANY);
    public static final Argument<String> SPELLINGS = text("spellings", Message.of("cell.argument.spellings"), ANY);
    public static final Argument<String> CELLS = text("cells", Message.of("argument.cells"), ANY);
    public static final Argument<String> LINES =
            text("lines", Message.of("argument.lines"), "[0-9]{1,18}(,[0-9]{1,18}){0,99}");
    public static final Argument<String> SHEET = text("sheet", Message.of("argument.sheet"), VERBATIM);
    public static final Argument<Long> ROW = count("row", Message.of("argument.row"));
    public static final Argument<Long> SKIP = count("skip", Message.of("argument.skip"));
    public static final Argument<Long> UNTIL =
            new Argument<>("until", Message.of("argument.until"), "[0-9]{1,12}", Long::valueOf);
    public static final Argument<String> PERSON = text("person", Message.of("argument.person"), ".{1,200}");
    public static final Argument<Boolean> FIRST = flag("first");
    public static final Argument<String> FORM =
            text("form", Message.of("builder.argument.name"), "[a-z][a-z0-9-]{0,63}");
    public static final Argument<String> PLAN = text("plan", Message.of("builder.argument.plan"), ANY);
    public static final Argument<String> SCHEDULE = text("schedule", Message.of("builder.argument.schedule"), ANY);
    public static final Argument<String> UPLOAD = text("upload", Message.of("builder.argument.upload"), ID);
    public static final Argument<Integer> VERSION =
            new Argument<>("version", Message.of("builder.argument.version"), "[1-9][0-9]{0,5}", Integer::valueOf);
    public static final Argument<String> SEES = text("sees", Message.of("builder.argument.sees"), ANY);
    public static final Argument<Boolean> REMOVE = flag("remove");
    public static final Argument<Boolean> DRY_RUN = flag("dryRun");
    public static final Argument<Duration> OLDER = new Argument<>(
            "older",
            Message.of("argument.duration"),
            "[0-9]{1,6}[smhd]",
            text -> Duration.parse((text.endsWith("d") ? "P" : "PT") + text));
    public static final Argument<String> RELEASE = text("release", Message.of("argument.release"), ANY);
    public static final Argument<String> SAVEPOINT_PATH = text("savepoint", Message.of("argument.savepoint"), ANY);
    public static final Argument<Integer> PARALLELISM =
            new Argument<>("parallelism", Message.of("argument.parallelism"), "[1-9][0-9]{0,2}|1000", Integer::valueOf);

    private static Argument<String> text(String key, Message meaning, String form) {
        return new Argument<>(key, meaning, form, text -> text);
    }

    private static Argument<Long> count(String key, Message meaning) {
        return new Argument<>(key, meaning, "[0-9]{1,9}", Long::valueOf);
    }

    private static Argument<Boolean> flag(String key) {
        return new Argument<>(key, Message.of("argument.boolean"), SWITCH, Boolean::valueOf);
    }

    private static Argument<LocalDate> day(String key) {
        return new Argument<>(key, Message.of("argument.day"), "[0-9]{4}-[0-9]{2}-[0-9]{2}", LocalDate::parse);
    }

    /** Whether it is either on or off. */
    public boolean isSwitch() {
        return form.equals(SWITCH);
    }

    /** Whether its value may be empty, and spaces around it count. */
    public boolean isVerbatim() {
        return form.equals(VERBATIM);
    }

    public boolean accepts(String value) {
        try {
            return Optional.of(value)
                    .filter(text -> text.matches("(?s)" + form))
                    .map(parser)
                    .isPresent();
        } catch (DateTimeParseException e) {
            return false;
        }
    }

    /** Its value among the arguments of a valid command. */
    public Optional<T> in(Map<String, String> arguments) {
        return Optional.ofNullable(arguments.get(key)).map(parser);
    }
}
