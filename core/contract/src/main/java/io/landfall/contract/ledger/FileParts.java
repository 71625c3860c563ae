package io.landfall.contract.ledger;

import io.landfall.contract.layout.FileRef;
import java.util.List;

/** Where the rows of one generation of a file are stored: the view of a {@link LedgerEntry} for code that reads them. */
public interface FileParts {
    FileRef file();

    List<Part> parts(Part.Kind kind);
}
