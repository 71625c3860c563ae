package io.landfall.job.landing.history;

import io.landfall.contract.layout.FileRef;
import io.landfall.contract.ledger.RawCopy;

/** A generation that holds a content, and where its untouched bytes lie. */
public record ContentHolder(FileRef file, RawCopy raw) {}
