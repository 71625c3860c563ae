package io.landfall.contract.edit;

import com.fasterxml.jackson.annotation.JsonValue;
import io.landfall.contract.dataset.ContractKey;
import io.landfall.contract.dataset.ContractKeys;
import io.landfall.contract.message.Message;
import java.util.Locale;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** What an {@link Edit} can set. Edits are applied in this order, since later attributes depend on earlier ones. */
@SuppressWarnings("ImmutableEnumChecker") // messages and declared keys do not change
public enum Attribute {
    /** Of a column in its files. The column is added if it is new, and dropped if the header is empty. */
    HEADER(Message.of("edit.label.header")),
    /** Of a column or the dataset, for people. */
    TITLE(Message.of("edit.label.title")),
    /** A logical type, or {@code decimal(p,s)}. */
    TYPE(Message.of("edit.label.type")),
    FORMAT(Message.of("edit.label.format")),
    /** Of a timestamp: where it has its day and month. */
    ZONE(Message.of("edit.label.zone")),
    REQUIRED(Message.of("edit.label.required")),
    MINIMUM(Message.of("edit.label.minimum")),
    MAXIMUM(Message.of("edit.label.maximum")),
    ALLOWED(Message.of("edit.label.allowed")),
    ALIASES(ContractKeys.ALIASES),
    REPLACEMENTS(Message.of("edit.label.replacements")),
    FROM_SENDER(Message.of("edit.label.from-sender")),
    /** Where the value stands above the header. */
    FROM_TITLE(ContractKeys.FROM_TITLE),
    /** The level of the groups whose names it holds. */
    FROM_GROUP(ContractKeys.FROM_GROUP),
    FROM_SECTION(ContractKeys.FROM_SECTION),
    UNIT(Message.of("formula.label.unit")),
    /** It makes the column a computed one. */
    FORMULA(Message.of("formula.label.formula")),
    /** It makes the column the one that names the phases of a run. */
    PHASES(Message.of("formula.label.phases")),
    SPIKES(Message.of("formula.label.spikes")),
    /** The column that says debit or credit, and its words. */
    SIGN(ContractKeys.SIGN),
    /** This and all that follow belong to the dataset. */
    KEY(Message.of("edit.label.key")),
    SAME_KEY(Message.of("edit.label.same-key")),
    DELIVERY(Message.of("edit.label.delivery")),
    MONTH(Message.of("edit.label.month")),
    /** The columns that are added up. An empty list means none; an empty text has them guessed. */
    SUMS(Message.of("edit.label.sums")),
    CATEGORY(Message.of("edit.label.category")),
    /** {@code time} with {@code date} or {@code unit}, or else {@code rate}. Without a value the dataset is a table. */
    RECORDING(Message.of("run.label")),
    /** The columns that the reports of a recording show. */
    CHANNELS(Message.of("run.channels")),
    REPORT_LANGUAGE(Message.of("edit.label.report-language")),
    UNUSUAL(Message.of("edit.label.unusual")),
    /** What happens to a file in the inbox when it is stored. */
    AFTER(Message.of("edit.label.after")),
    SENDERS(Message.of("edit.label.senders")),
    EXPECTED(Message.of("edit.label.expected")),
    IGNORED_COLUMNS(ContractKeys.IGNORED_COLUMNS),
    INBOX_NAMES(ContractKeys.INBOX_NAMES),
    /** The whole list; a proposal is drafted again with it. */
    MARKS(ContractKeys.MARKS),
    /** How files relate. It removes {@link #SAME_KEY} and {@link #DELIVERY}, and each of them removes it. */
    SERIES(Message.of("series.label")),
    /** The columns that name the lines of a fixed form, and these lines. */
    FIXED_FORM(Message.of("lines.label")),
    /** The whole list. */
    FORM_SECTIONS(ContractKeys.FORM_SECTIONS),
    /** The whole list. */
    FORM_VERSIONS(ContractKeys.FORM_VERSIONS),
    /** The whole list. */
    RULES(Message.of("formula.label.rules")),
    /** The whole list. */
    LIMITS(Message.of("formula.label.limits")),
    /** The whole list. */
    PARAMETERS(ContractKeys.PARAMETERS),
    /** The numbers of which each sender's first time counts. */
    FIRST(Message.of("lines.first-columns")),
    /** The numbers of which each sender's last time counts. */
    LAST(Message.of("lines.last-columns")),
    /** The numbers of a form that take the mean over periods. */
    AVERAGED(Message.of("lines.averaged-columns")),
    /** The whole list. */
    FIGURES(Message.of("figure.label"));

    private final Message label;
    private final @Nullable ContractKey<?> key;

    /** One with its own cases in {@link Attributes}, {@link Edits} and {@link EditWords}. */
    Attribute(Message label) {
        this.label = label;
        this.key = null;
    }

    /** One that is read, set and worded as its key declares. It may stand anywhere in the list. */
    Attribute(ContractKey<?> key) {
        this.label = key.label();
        this.key = key;
    }

    /** Its declaration, if it has one. */
    public Optional<ContractKey<?>> key() {
        return Optional.ofNullable(key);
    }

    Message label() {
        return label;
    }

    /** Its name in commands. */
    @JsonValue
    public String word() {
        return name().toLowerCase(Locale.ROOT).replace('_', '-');
    }

    boolean isOfColumn() {
        return key == null ? compareTo(KEY) < 0 : key.isOfColumn();
    }

    boolean isOfDataset() {
        return this == TITLE || !isOfColumn();
    }
}
