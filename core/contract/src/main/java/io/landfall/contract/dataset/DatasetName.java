package io.landfall.contract.dataset;

import com.fasterxml.jackson.core.JsonPointer;
import io.landfall.contract.layout.FileRef;
import io.landfall.contract.layout.Layout;
import java.util.Locale;

/** The name of a dataset, which is also its folder. The standard allows any {@code id}, so it may have to be derived. */
final class DatasetName {
    private static final JsonPointer ID = JsonPointer.compile("/id");
    private static final String ANY_UUID = "\\p{XDigit}{8}(-\\p{XDigit}{4}){3}-\\p{XDigit}{12}";

    private DatasetName() {}

    /** The id itself, or its last part in lower case, or else the name of the table. The title is not used: people change it. */
    static String read(ContractDocument document, ContractProblems problems) {
        String id = document.text(ID).orElse("");
        String last = id.substring(id.lastIndexOf(':') + 1);
        String table = document.text(JsonPointer.compile("/schema/0/name")).orElse("");
        String name = FileRef.isDataset(id) ? id : cleaned(last.matches(ANY_UUID + "|[\\d.]+") ? table : last);
        if (!FileRef.isDataset(name)) {
            problems.value(
                    ID,
                    MessageExcerpt.quoted(id)
                            + " gives no name for the dataset's folder; use lowercase letters, digits and -, a letter first, at most 64");
        } else if (name.equals(Layout.NO_DATASET)) {
            problems.value(
                    ID, MessageExcerpt.quoted(name) + " is reserved for files without a contract; choose another name");
        }
        return name;
    }

    private static String cleaned(String text) {
        return text.toLowerCase(Locale.ROOT).replaceAll("[ _.]+", "-");
    }
}
