package io.landfall.contract.event;

import io.landfall.contract.message.Message;
import java.time.LocalDate;
import java.time.format.DateTimeParseException;
import java.util.regex.Pattern;

/** The arguments of commands and their permitted values. */
enum CommandArgument {
    DATASET("dataset", Message.of("argument.dataset"), "(?s).+"),
    FILE_ID("fileId", Message.of("argument.file-id"), "[0-9a-f]{16}"),
    NAME("name", Message.of("argument.name"), "(?s).+"),
    FROM("from", Message.of("argument.day"), "[0-9]{4}-[0-9]{2}-[0-9]{2}"),
    TO("to", Message.of("argument.day"), "[0-9]{4}-[0-9]{2}-[0-9]{2}"),
    FILES("files", Message.of("argument.files"), "(?s).+"),
    REVISED("revised", Message.of("argument.boolean"), "true|false"),
    REVISION("revision", Message.of("argument.revision"), "[1-9][0-9]{0,5}"),
    CONTRACT("contractSha256", Message.of("argument.contract"), "[0-9a-f]{64}"),
    OLDER_CONTRACTS("olderContracts", Message.of("argument.boolean"), "true|false"),
    WITHOUT_CORRECTIONS("withoutCorrections", Message.of("argument.boolean"), "true|false"),
    WORKBOOK("workbook", Message.of("argument.boolean"), "true|false"),
    LANGUAGE("language", Message.of("argument.language"), "[a-z]{2,3}"),
    ANSWERS("answers", Message.of("argument.answers"), "[0-9](,[0-9]){0,99}"),
    ASK("ask", Message.of("argument.boolean"), "true|false"),
    QUESTION("question", Message.of("argument.question"), "(?s).+"),
    CHOSEN("choice", Message.of("argument.choice"), "(?s).+"),
    LASTING("lasting", Message.of("argument.boolean"), "true|false"),
    ALL_FILES("allFiles", Message.of("argument.boolean"), "true|false"),
    RENAME("rename", Message.of("argument.rename"), "[a-z][a-z0-9_]{0,63}=[a-z][a-z0-9_]{0,63}"),
    LIST("list", Message.of("argument.list"), "[0-9a-f]{16}"),
    REASON("reason", Message.of("argument.reason"), "(?s).+"),
    DRY_RUN("dryRun", Message.of("argument.boolean"), "true|false"),
    OLDER("older", Message.of("argument.duration"), "[0-9]{1,6}[smhd]"),
    RELEASE("release", Message.of("argument.release"), "(?s).+"),
    SAVEPOINT("savepoint", Message.of("argument.savepoint"), "(?s).+"),
    PARALLELISM("parallelism", Message.of("argument.parallelism"), "[1-9][0-9]{0,2}|1000");

    private final String key;

    @SuppressWarnings("ImmutableEnumChecker") // a message is immutable
    private final Message meaning;

    private final Pattern form;

    CommandArgument(String key, Message meaning, String form) {
        this.key = key;
        this.meaning = meaning;
        this.form = Pattern.compile(form);
    }

    /** Its name in the command. */
    String key() {
        return key;
    }

    /** Description of the permitted values. */
    Message meaning() {
        return meaning;
    }

    /** Whether a value is permitted. */
    boolean accepts(String value) {
        return form.matcher(value).matches() && ((this != FROM && this != TO) || isInCalendar(value));
    }

    private static boolean isInCalendar(String day) {
        try {
            LocalDate.parse(day);
            return true;
        } catch (DateTimeParseException e) {
            return false;
        }
    }
}
