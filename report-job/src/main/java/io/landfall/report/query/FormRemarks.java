package io.landfall.report.query;

import io.landfall.contract.message.Message;
import java.util.List;
import java.util.Optional;

/**
 * What is added to a filled form.
 *
 * @param warning the one line above its heading, if figures are incomplete or in doubt
 * @param texts the remarks that the form does not show itself
 * @param heading that of their own page or sheet; without one, they follow the form's text
 */
public record FormRemarks(Optional<Message> warning, List<String> texts, Optional<Message> heading) {

    public FormRemarks {
        texts = List.copyOf(texts);
    }

    /** Those of a form with queries, whose author has laid out its warnings. */
    public static FormRemarks atEnd(List<String> texts) {
        return new FormRemarks(Optional.empty(), texts, Optional.empty());
    }
}
