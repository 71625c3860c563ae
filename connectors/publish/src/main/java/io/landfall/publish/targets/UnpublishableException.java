package io.landfall.publish.targets;

import io.landfall.contract.ledger.FileParts;
import io.landfall.contract.ledger.Part;
import io.landfall.contract.message.Message;
import io.landfall.contract.text.UntrustedText;
import java.sql.SQLException;
import java.util.Objects;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** A target works, but does not take certain rows. Other files are not affected. */
public final class UnpublishableException extends SQLException {
    private static final long serialVersionUID = 2L;
    private static final int MAX_ERROR_LENGTH = 200;

    private final Message reason;
    private final String part;

    public UnpublishableException(Message reason) {
        this(reason, "", null);
    }

    public UnpublishableException(Message reason, Throwable cause) {
        this(reason, "", cause);
    }

    /** Refuses every file that has rows in a part. */
    public UnpublishableException(Message reason, Part part) {
        this(reason, part.path(), null);
    }

    private UnpublishableException(Message reason, String part, @Nullable Throwable cause) {
        super(reason.english(), cause);
        this.reason = reason;
        this.part = part;
    }

    /** The refusal that an error stands for. It quotes only the first line, because further lines can hold whole rows. */
    public static UnpublishableException of(Throwable error) {
        if (error instanceof UnpublishableException refusal) {
            return refusal;
        }
        String text = LocalParts.withoutPaths(Objects.requireNonNullElse(error.getMessage(), error.toString()));
        String line = UntrustedText.line(text.lines().findFirst().orElse(""), MAX_ERROR_LENGTH);
        return new UnpublishableException(Message.of("publish.error").with("error", line), error);
    }

    /** What is wrong, and what to do. */
    public Message reason() {
        return reason;
    }

    /** Whether a file is known to be refused, without trying it alone. */
    public boolean appliesTo(FileParts entry) {
        return Stream.of(Part.Kind.values())
                .flatMap(kind -> entry.parts(kind).stream())
                .anyMatch(its -> its.path().equals(part));
    }
}
