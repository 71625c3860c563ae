package io.landfall.contract.source;

import java.time.Instant;
import java.time.LocalDate;

/**
 * Data that the collector fetched.
 *
 * @param name of the input in its dataset
 * @param bytes length
 * @param fetchedAt when it was fetched, in milliseconds; names the version together with the length
 * @param sha256 of the content, in hex
 * @param asked names the request of an API whose answer it is; another address may give other columns
 * @param day first day that it is about
 * @param complete whether it never has to be fetched again
 * @param changed whether it is another content than before, so that it has to be processed
 */
public record CollectedInput(
        String name,
        long bytes,
        Instant fetchedAt,
        String sha256,
        String asked,
        LocalDate day,
        boolean complete,
        boolean changed) {}
