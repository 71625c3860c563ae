package io.landfall.contract.source;

/**
 * How far the collector is with an order.
 *
 * @param wanted requests in all
 * @param answered those whose answers are there, fetched now or before
 * @param refused those that the API refuses
 * @param problem why it refuses the last one of them, or why there is a pause; empty if all goes well
 * @param done whether nothing is left to do
 */
public record FetchProgress(int wanted, int answered, int refused, String problem, boolean done) {}
