package io.landfall.bot.page.picture;

import java.util.List;

/**
 * What stands around a chart or totals.
 *
 * @param version of the rows that they show
 * @param view {@code chart} or {@code totals}; empty if there is neither
 * @param hasBoth whether people can choose the other one
 * @param remarks which rows are missing, or why nothing is shown
 * @param isLarge whether it is made only on request
 */
public record PictureFrame(String version, String view, boolean hasBoth, List<String> remarks, boolean isLarge) {}
