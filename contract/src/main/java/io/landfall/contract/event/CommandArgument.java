package io.landfall.contract.event;

import java.time.LocalDate;
import java.time.format.DateTimeParseException;
import java.util.regex.Pattern;

/** The arguments of commands and their permitted values. */
enum CommandArgument {
    DATASET("dataset", "the name of a dataset", "(?s).+"),
    FILE_ID("fileId", "the id of a file, 16 hex digits", "[0-9a-f]{16}"),
    FROM("from", "a day such as 2026-01-31", "[0-9]{4}-[0-9]{2}-[0-9]{2}"),
    TO("to", "a day such as 2026-01-31", "[0-9]{4}-[0-9]{2}-[0-9]{2}"),
    FILES("files", "names of files, such as run_*.csv", "(?s).+"),
    REVISED("revised", "true or false", "true|false"),
    REVISION("revision", "a number from 1 on", "[1-9][0-9]{0,5}"),
    CONTRACT("contractSha256", "the SHA-256 of a contract, 64 hex digits", "[0-9a-f]{64}"),
    OLDER_CONTRACTS("olderContracts", "true or false", "true|false"),
    WITHOUT_CORRECTIONS("withoutCorrections", "true or false", "true|false"),
    WORKBOOK("workbook", "true or false", "true|false"),
    ANSWERS("answers", "the places of the chosen answers, such as 0,1", "[0-9](,[0-9]){0,9}"),
    RENAME(
            "rename",
            "a column's name and its new one, such as cena=price",
            "[a-z][a-z0-9_]{0,63}=[a-z][a-z0-9_]{0,63}"),
    LIST("list", "the id of a list on HDFS, 16 hex digits", "[0-9a-f]{16}"),
    REASON("reason", "a reason that the file's sender will read", "(?s).+"),
    DRY_RUN("dryRun", "true or false", "true|false"),
    OLDER("older", "a number with s, m, h or d, such as 24h", "[0-9]{1,6}[smhd]"),
    RELEASE("release", "the id of a release", "(?s).+"),
    SAVEPOINT("savepoint", "the path or the name of a savepoint", "(?s).+"),
    PARALLELISM("parallelism", "a number from 1 to 1000", "[1-9][0-9]{0,2}|1000");

    private final String key;
    private final String meaning;
    private final Pattern form;

    CommandArgument(String key, String meaning, String form) {
        this.key = key;
        this.meaning = meaning;
        this.form = Pattern.compile(form);
    }

    /** Its name in the command. */
    String key() {
        return key;
    }

    /** Description of the permitted values. */
    String meaning() {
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
