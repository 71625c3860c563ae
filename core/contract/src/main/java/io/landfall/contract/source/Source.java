package io.landfall.contract.source;

/** Where rows of a dataset come from that are not in files. */
public sealed interface Source permits ApiSource, TopicSource {}
