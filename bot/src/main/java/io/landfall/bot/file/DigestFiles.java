package io.landfall.bot.file;

import java.util.List;

/**
 * What is known of the files.
 *
 * @param datasets of the files
 * @param stored how many of them are stored
 * @param working how many are on their way
 * @param asking how many wait for an answer
 * @param failed how many were not taken
 * @param rowsStored stored rows of all
 * @param rowsRejected rejected rows of all
 * @param attention the first ones that somebody should look at
 */
public record DigestFiles(
        List<String> datasets,
        long all,
        long stored,
        long working,
        long asking,
        long failed,
        long rowsStored,
        long rowsRejected,
        List<FileState> attention) {}
