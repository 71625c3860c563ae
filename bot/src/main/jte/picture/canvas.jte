@import io.landfall.bot.text.Texts
@param Texts texts
@param String axis
@param String title
<%-- What chart.js draws in. --%>
<div class="chart panel" data-axis="${axis}" data-title="${title}" data-limit="${texts.get("picture.limit")}" data-pick="${texts.get("picture.pick")}"
    data-no-values="${texts.get("picture.no-values")}" data-rejected="${texts.get("picture.rejected")}" data-first-line="${texts.get("picture.first-line")}">
  <p class="readout"><span class="span"></span> <bdi class="phase"></bdi> <span class="marks"></span></p>
  <div class="panels"></div>
</div>
