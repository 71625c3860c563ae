@import io.landfall.bot.text.Texts
@param Texts texts
@param String dataset
@param String file = ""
<%-- Filled by picture.js, which the page must have among its assets, with picture.css. --%>
<section id="picture" class="picture" data-keep="${dataset}/${file}" data-address="/pictures/${dataset}" data-file="${file}">
  <h2>${texts.get("picture.title")}</h2>
  <p class="message failure" role="status" hidden></p>
  <form><p class="hint">${texts.get("picture.loading")}</p></form>
</section>
